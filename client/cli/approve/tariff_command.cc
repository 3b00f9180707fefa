// `sanquan market tariff` shows the exchanges' tariffs, or publishes the sender's.
#include <boost/json/object.hpp>
#include <memory>
#include <string>

#include "client/cli/approve/commands.h"
#include "client/cli/operations/send_transaction.h"
#include "client/support/directory.h"
#include "client/support/reader.h"
#include "client/trade/sell/listing/tariff.h"

namespace sanquan::cli {
namespace {

constexpr RulesVersion kRulesWithTariffs = 4;

struct TariffFlags {
    std::string files;
    std::string calls;
    SendOptions sending;
};

Remark tariffs_remark(Context& context, const trade::Tariffs& tariffs) {
    Remark remark;
    boost::json::object& shown = remark.members["tariffs"].emplace_object();
    for (const auto& [exchange, tariff] : tariffs) {
        shown[exchange] = {{"files", tariff.files}, {"calls", tariff.calls}};
        remark.text +=
            context.say("{0} asks {1} for files and {2} for calls.\n",
                        "{0}的服务费：数据文件 {1}，接口调用 {2}。\n",
                        context.directory().organisation(exchange), trade::share_text(tariff.files),
                        trade::share_text(tariff.calls));
    }
    if (tariffs.empty()) {
        remark.text =
            context.say("No exchange has published a tariff.\n", "尚无交易中心公布收费标准。\n");
    }
    return remark;
}

// A fee that is not typed stays as it is.
Status read_tariff_fee(const Context& context, const char* flag, const std::string& typed,
                       std::uint32_t& fee) {
    const auto read = typed.empty() ? fee : trade::parse_share(typed);
    if (!read || *read > trade::kTariffMax) {
        return fail(Code::kBadRequest,
                    context.say("{0} {1}: write a share of up to {2}, such as 2.5%",
                                "{0} {1}：请填写不超过 {2} 的比例，如 2.5%", flag, typed,
                                trade::share_text(trade::kTariffMax)));
    }
    fee = *read;
    return {};
}

Status run_tariff(Context& context, TariffFlags flags) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, ""));
    const auto get = [&](const std::string& target) { return ledger.get(target); };
    SANQUAN_TRY_ASSIGN(auto tariffs, trade::load_tariffs(get));
    if (flags.files.empty() && flags.calls.empty()) {
        const Remark all = tariffs_remark(context, tariffs);
        show(context, all.members, all.text);
        return {};
    }
    if (flags.sending.as.empty()) {
        return fail(Code::kBadRequest,
                    context.say("name the exchange with --as", "请用 --as 指定交易中心"));
    }
    if (const auto rules = ledger.rules();
        rules != client::kRulesUnknown && rules < kRulesWithTariffs) {
        return fail(Code::kFormUnknown,
                    context.say("a tariff needs rules version 4; see `sanquan status`",
                                "收费标准需要第 4 版规则；见 `sanquan status`"));
    }
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    const std::string exchange = profile->organisation_id(flags.sending.as);
    trade::Tariff& own = tariffs[exchange];
    SANQUAN_TRY(read_tariff_fee(context, "--files", flags.files, own.files));
    SANQUAN_TRY(read_tariff_fee(context, "--calls", flags.calls, own.calls));
    flags.sending.remark = [&](const std::string& /*statement*/) {
        return tariffs_remark(context, {{exchange, own}});
    };
    return send_operation(context, trade::make_tariff_statement(own), flags.sending);
}

}  // namespace

void add_tariff_command(Subcommand& market, Context& context) {
    const auto flags = std::make_shared<TariffFlags>();
    auto* command =
        market.add_command("tariff", "Show the exchanges' fees, or publish your exchange's",
                           "查看或公布交易中心的收费标准",
                           "sanquan market tariff --files 3% --calls 5% --as data-exchange");
    command->add_note(
        "Sellers' programs write the tariff into new listings. Running listings keep their fee.\n",
        "卖方程序按收费标准填写新挂牌的分成；已有挂牌的费率不变。\n");
    command->add_options({
        {"--files", &flags->files, "Your share of each payment for a file, as 3% or 300",
         "数据文件每笔收入的服务费比例，写作 3% 或 300"},
        {"--calls", &flags->calls, "Your share of each payment for calls",
         "接口调用每笔收入的服务费比例"},
        {"--as", &flags->sending.as, "The exchange (alias or id)", "交易中心（别名或编号）"},
        {"--out", &flags->sending.out, "Write the transaction to this file, for other signers",
         "将提交内容写入该文件，供其他签署人签名"},
    });
    on_call(command, context, [&context, flags] { return run_tariff(context, *flags); });
}

}  // namespace sanquan::cli
