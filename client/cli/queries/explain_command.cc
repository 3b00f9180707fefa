// `sanquan explain CODE | TXID`: what a code means, or why a transaction was refused, in English
// or 中文.
#include <algorithm>
#include <array>
#include <boost/json/array.hpp>
#include <cctype>
#include <utility>

#include "client/cli/queries/commands.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/fact_text.h"
#include "client/cli/shell/receipt_text.h"
#include "client/support/answer.h"
#include "client/support/reader.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/organisation_id.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

constexpr std::size_t kTransactionIdDigits = 64;

// "key-revoked" as KEY_REVOKED, and "0042" as 42.
std::string code_spelling(std::string text) {
    for (char& letter : text) {
        letter = letter == '-'
                     ? '_'
                     : static_cast<char>(std::toupper(static_cast<unsigned char>(letter)));
    }
    return text.erase(0, std::min(text.find_first_not_of('0'), text.size() - 1));
}

// The command that takes an id which `explain` does not.
std::string command_for_id(const std::string& id) {
    if (parse_asset_code(id)) {
        return "sanquan asset show " + id;
    }
    constexpr auto kCommands =
        std::to_array<std::pair<const char*, const char*>>({{"A-", "record show application/"},
                                                            {"D-", "draft show "},
                                                            {"F-", "record show franchise/"},
                                                            {"G-", "record show grant/"},
                                                            {"GP-", "record show proposal/"},
                                                            {"L-", "market show "},
                                                            {"M-", "record show mandate/"},
                                                            {"N-", "record show negotiation/"},
                                                            {"O-", "trade show "},
                                                            {"T-", "record show tender/"},
                                                            {"V-", "record show voucher/"}});
    for (const auto& [prefix, command] : kCommands) {
        if (id.starts_with(prefix)) {
            return std::string("sanquan ").append(command).append(id).append(" --as ORGANISATION");
        }
    }
    return check_organisation_id(id) ? "sanquan org show " + id : "sanquan explain SIG_INVALID";
}

const char* group_name(const Context& context, CodeGroup group) {
    switch (group) {
        case CodeGroup::kOk:
            return context.say("accepted", "已接受");
        case CodeGroup::kMalformed:
            return context.say("malformed: sending the same bytes again cannot help",
                               "格式错误：重发相同字节无济于事");
        case CodeGroup::kUnauthorised:
            return context.say("unauthorised: the sender may not do this",
                               "未授权：发送方无权操作");
        case CodeGroup::kConflict:
            return context.say("conflict: the ledger's state does not allow it now",
                               "冲突：账本当前状态不允许");
        case CodeGroup::kExpired:
            return context.say("too late or too early", "时间不符：过早或过晚");
        case CodeGroup::kLimit:
            return context.say("a limit was reached", "达到上限");
        case CodeGroup::kOperating:
            return context.say("a node or machine failed; another may succeed",
                               "节点或机器故障，换一个可能成功");
    }
    return "";
}

void explain_code(const Context& context, Code code) {
    const CodeInfo& entry = info(code);
    show(context,
         {{"code", entry.text},
          {"number", static_cast<std::uint32_t>(code)},
          {"group", group_name(context, entry.group)},
          {"en", entry.english},
          {"zh", entry.chinese}},
         fmt::format("{0}  {1}\n  {2}\n  {3}\n{4}", paint(context, 'b', std::string(entry.text)),
                     static_cast<std::uint32_t>(code),
                     context.chinese ? entry.chinese : entry.english,
                     group_name(context, entry.group), refusal_advice(context, code, {})));
}

Status explain(Context& context, const std::string& what, const std::string& as) {
    if (const auto code = find_code(code_spelling(what))) {
        explain_code(context, *code);
        return {};
    }
    if (what.size() != kTransactionIdDigits) {
        return fail(
            Code::kBadRequest,
            context.say("'{0}' is neither a code nor a transaction id of 64 digits; try {1}",
                        "'{0}' 既不是结果代码，也不是 64 位的提交编号；请尝试 {1}", what,
                        command_for_id(what)));
    }
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, as));
    const auto found = ledger.get("/v1/transactions/" + what);
    if (!found && found.error().code == Code::kNotFound) {
        return fail(Code::kNotFound, context.say("transaction {0} is not in any block yet",
                                                 "提交 {0} 尚未写入任何区块", what));
    }
    SANQUAN_TRY_ASSIGN(const auto answer, found);
    show(context, answer, receipt_text(context, answer));
    return {};
}

}  // namespace

void add_explain_command(Subcommand& app, Context& context) {
    struct Flags {
        std::string what;
        std::string as;
    };
    const auto flags = std::make_shared<Flags>();
    auto* command = app.add_command("explain", "Explain a code or the outcome of a transaction",
                                    "说明代码含义，或提交结果及其原因",
                                    "sanquan explain KEY_REVOKED\n"
                                    "  sanquan explain 3fa9… --as data-exchange");
    command->add_options({
        {"what", &flags->what, "A code, its number, or a transaction id",
         "代码、代码编号或提交编号", mandatory()},
        {"--as", &flags->as, "Query as this organisation to see the facts",
         "以该机构身份查询，可查看判定依据"},
    });
    on_call(command, context,
            [&context, flags] { return explain(context, flags->what, flags->as); });
}

}  // namespace sanquan::cli
