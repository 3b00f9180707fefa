// `sanquan get` and `bid-commitment`: plain building blocks for scripts and sealed bids.
#include <boost/json/serialize.hpp>
#include <iostream>

#include "client/cli/operations/commands.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/input.h"
#include "client/lib/ledger_client.h"
#include "client/support/aliases.h"
#include "client/support/directory.h"
#include "client/support/reader.h"
#include "client/support/wait_notice.h"
#include "client/support/write_file.h"
#include "ledger/codec/json_format.h"
#include "ledger/crypto/random.h"
#include "ledger/model/bid_commitment.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

struct GetFlags {
    std::vector<std::string> targets;
    std::string as;
    std::string out;
};

struct BidFlags {
    std::string tender;
    std::string bidder;
    std::string currency = "CNY";
    std::string amount;
    std::string proposal;
    std::string salt;
};

// The paths given as arguments, or one per line of standard input where the only argument is "-".
std::vector<std::string> targets_of(const GetFlags& flags) {
    if (flags.targets != std::vector<std::string>{"-"}) {
        return flags.targets;
    }
    const Wait wait = wait_for_input();
    std::vector<std::string> targets;
    for (std::string line; std::getline(std::cin, line);) {
        if (!line.empty()) {
            targets.push_back(line);
        }
    }
    return targets;
}

json::object refusal_line(const std::string& target, const Error& error) {
    return {{"target", target},
            {"error",
             {{"code", text(error.code)},
              {"number", static_cast<std::uint32_t>(error.code)},
              {"detail", error.context}}}};
}

// One line per path, in order, over one kept connection; what is refused has a line too.
Status get_each(Context& context, client::LedgerClient& ledger,
                const std::vector<std::string>& targets) {
    for (const auto& target : targets) {
        const auto answer = ledger.get(target);
        if (!answer) {
            context.exit = ExitCode::kRefused;
        }
        std::cout << json::serialize(answer ? *answer : refusal_line(target, answer.error()))
                  << '\n';
    }
    return {};
}

Status get(Context& context, const GetFlags& flags) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    const auto targets = targets_of(flags);
    if (!flags.out.empty()) {
        if (targets.size() != 1) {
            return fail(Code::kBadRequest, "--out takes one path");
        }
        SANQUAN_TRY_ASSIGN(const Bytes content, ledger.get_file(targets.front()));
        return replace_file(flags.out, content);
    }
    if (targets != flags.targets || targets.size() != 1) {
        return get_each(context, ledger, targets);
    }
    SANQUAN_TRY_ASSIGN(const auto answer, ledger.get(targets.front()));
    std::cout << json::serialize(answer) << '\n';
    return {};
}

Status commit_bid(Context& context, const BidFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(const std::string bidder, organisation_named(context, flags.bidder));
    const std::string salt = flags.salt.empty() ? to_hex(random_bytes(kDigestBytes)) : flags.salt;
    SANQUAN_TRY_ASSIGN(const auto price,
                       context.directory().parse_money(flags.amount + ':' + flags.currency));
    wire::RevealBid reveal;
    const json::object opening{
        {"tender", flags.tender},
        {"price", {{"currency", flags.currency}, {"amount", price.amount.to_string()}}},
        {"proposal", flags.proposal},
        {"salt", salt}};
    SANQUAN_TRY(from_json(opening, reveal));
    const Digest commitment = bid_commitment(profile->chain, bidder, reveal);
    show(context, {{"commitment", commitment.hex()}, {"salt", salt}},
         context.say("commitment {0}\nsalt, to be kept until the reveal {1}\nsealed price {2}\n",
                     "承诺值 {0}\n盐值（请保存至开标） {1}\n密封的报价 {2}\n", commitment.hex(),
                     salt, context.directory().money(price.amount.to_string(), price.currency)));
    return {};
}

void add_get(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<GetFlags>();
    auto* command = app.add_command("get", "Read paths of the HTTP API (docs/openapi.yaml)",
                                    "读取 HTTP 接口路径（见 docs/openapi.yaml）",
                                    "sanquan get '/v1/assets?sector=S12&limit=5'\n"
                                    "  sanquan get --as regulator - < paths.txt");
    command->add_options({
        {"target", &flags->targets,
         "Paths with query; - reads them from standard input, one per line",
         "带查询参数的路径；- 表示从标准输入逐行读取", mandatory()},
        {"--as", &flags->as, "Authenticate as this organisation (signed challenge)",
         "以该机构身份查询（签名应答）"},
        {"--out", &flags->out, "Write the response to a file", "将答复写入文件"},
    });
    on_call(command, context, [&context, flags] { return get(context, *flags); });
}

}  // namespace

void add_raw_commands(Subcommand& app, Context& context) {
    add_get(app, context);
    const auto flags = std::make_shared<BidFlags>();
    auto* command = app.add_command(
        "bid-commitment", "Compute a sealed bid's commitment for submit_bid; reveal_bid opens it",
        "计算密封投标的承诺值，供 submit_bid 使用；开标时用 reveal_bid 公开报价",
        "sanquan bid-commitment --tender TENDER --bidder platform-company --amount 990000 \\\n"
        "    --proposal 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08");
    command->add_options({
        {"--tender", &flags->tender, "Tender id", "招标编号", mandatory()},
        {"--bidder", &flags->bidder, "Organisation that bids", "投标机构", mandatory()},
        {"--currency", &flags->currency, "ISO 4217 (default CNY)", "币种（ISO 4217，默认 CNY）"},
        {"--amount", &flags->amount, "Price, such as 125.00; without a decimal point, minor units",
         "价格，如 125.00；不带小数点时以最小货币单位计", mandatory()},
        {"--proposal", &flags->proposal, "SHA-256 (SM suite: SM3) of the bid documents",
         "投标文件的 SHA-256（国密套件为 SM3）", mandatory()},
        {"--salt", &flags->salt, "64 hexadecimal digits (default: random)",
         "64 位十六进制（默认随机）"},
    });
    on_call(command, context, [&context, flags] { return commit_bid(context, *flags); });
}

}  // namespace sanquan::cli
