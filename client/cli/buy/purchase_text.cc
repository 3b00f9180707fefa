#include "client/cli/buy/purchase_text.h"

#include <filesystem>
#include <system_error>

#include "client/cli/buy/holding_text.h"
#include "client/cli/queries/order_text.h"
#include "client/cli/shell/command.h"
#include "client/support/repeated_command.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli::buy {
namespace {

std::string buy_command(const Context& context, const PurchaseFlags& flags,
                        const std::string& listing, const std::string& reference) {
    return visible(repeated_command({"buy", listing},
                                    {{"out", flags.out.string()},
                                     {"as", flags.as},
                                     {"purpose", flags.purpose},
                                     {"reference", reference},
                                     {"voucher", flags.voucher.string()},
                                     {"sealed", flags.sealed}},
                                    context.profile_dir));
}

std::string continuing_command(const Context& context, const PurchaseFlags& flags,
                               const trade::Order& order) {
    return flags.names_order()
               ? buy_command(context, flags, order.id(), "")
               : buy_command(context, flags, order.record.listing(), flags.reference);
}

// The earlier purchase's id makes a reference that no earlier purchase has used, and that is the same whenever it is suggested.
std::string again_advice(const Context& context, const PurchaseFlags& flags,
                         const std::string& id) {
    if (flags.names_order() || flags.again_advice) {
        return flags.again_advice.value_or("");
    }
    return context.say("To buy again on purpose, name a new reference:\n    {0}",
                       "如确需再次购买，请指定新的业务编号：\n    {0}",
                       buy_command(context, flags, flags.listing, "after-" + id));
}

std::string dispute_advice(const Context& context, const PurchaseFlags& flags,
                           const trade::Order& order) {
    const std::string id = visible(order.id());
    const std::string as = flag_with("as", flags.as);
    std::string text = context.say(
        "You have complained about order {0}. Its price stays in escrow until the "
        "decision. To follow the case:\n    sanquan trade show {0}{1}\n    sanquan waiting{1}",
        "本方已就订单 {0} 提出投诉，裁定前价款继续托管。查看进展：\n    sanquan trade "
        "show {0}{1}\n    sanquan waiting{1}",
        id, as);
    // Before rules version 4 a complaint had no remedies, and it stopped the download.
    if (order.shown.has_remedies()) {
        text += '\n' + order_outlook(context, order.shown, flags.as) +
                context.say("To download meanwhile:\n    sanquan fetch {0}{1}{2}",
                            "其间仍可下载：\n    sanquan fetch {0}{1}{2}", id,
                            visible(flag_with("out", flags.out.string())), as);
    } else if (order.is_sealed()) {
        text += context.say("\n  The order is sealed, so without a decision the seller is paid.",
                            "\n  该订单为密封交付，逾期无人裁定的，价款付给卖方。");
    }
    return text;
}

}  // namespace

std::uint64_t output_size(const std::filesystem::path& file) {
    std::error_code error;
    const std::uint64_t size = std::filesystem::file_size(file, error);
    return error ? 0 : size;
}

std::string output_line(const Context& context, const std::filesystem::path& file) {
    return context.say("{0} ({1}) has the registered fingerprint.\n",
                       "{0}（{1}）与登记的指纹一致。\n", visible(file.string()),
                       trade::size_words(static_cast<double>(output_size(file))));
}

std::string sealed_notice(const Context& context) {
    return context.say(
        "This order is sealed. If the bytes are wrong, this command proves it and you are "
        "refunded.\nThe proof puts 16 KiB of what you received on the ledger for ever.\nA "
        "complaint that nobody decides pays the seller, even a complaint about quality.\n"
        "From rules version 4 on, you can prevent that by taking it to a stand-in in time.",
        "本订单为密封交付。数据有误时，本命令将自动举证并取回价款。\n举证会将所收数据中的 16 KiB "
        "永久留在账本上。\n投诉逾期无人裁定的，价款付给卖方；对质量的投诉也是如此。\n"
        "自第 4 版规则起，本方及时提请监管方处理的，价款须待裁定。");
}

std::string subscription_notice(const Context& context) {
    return context.say(
        "This command accepts the newest edition once its fingerprint is right.\nThe price stays "
        "in escrow, and the seller is paid month by month. If the editions stop, you can complain "
        "about the rest.",
        "最新版次的指纹核对无误后，本命令即予验收。\n价款作为预付款托管，按月付给卖方；停止更新的，"
        "本方可就余额投诉。");
}

std::string agreeing_advice(const Context& context, const PurchaseFlags& flags,
                            const trade::Offer& offer) {
    const std::string command =
        flags.must_renew
            ? renew_command(context, flags.as, offer, /*names_plan=*/true, /*names_price=*/true) +
                  flags.renew_options
            : buy_command(context, flags, offer.id, flags.reference) +
                  flag_with("max-price", money_flag_text(context, offer.price));
    return context.say("To agree:\n    {0}", "如同意，请运行：\n    {0}", command);
}

std::string unpaid_fee_advice(const Context& context, const BuyerFlags& flags,
                              const trade::Order& order) {
    return context.say(
        "An order whose price lacks the fee per use gives no download. To accept it unseen and "
        "then "
        "pay the fee:\n    sanquan trade accept --order {0} --received {1}{2}\n"
        "    sanquan trade settle --order {0}{2}\n    sanquan fetch {0} -o FILE{2}",
        "订单价款未含使用费的，不能下载。如愿不经查看先行验收，再支付使用费：\n"
        "    sanquan trade accept --order {0} --received {1}{2}\n"
        "    sanquan trade settle --order {0}{2}\n    sanquan fetch {0} -o 文件名{2}",
        visible(order.id()), to_hex(order.content), flag_with("as", flags.as));
}

std::string acceptance_notice(const Context& context, const PurchaseFlags& flags) {
    return flags.inspect
               ? context.say(
                     "Accepting ends your right to complain, so with --inspect this command "
                     "stops before it accepts.",
                     "验收后不能再投诉。已指定 --inspect，本命令将在验收前停止。")
               : context.say(
                     "Accepting ends your right to complain. This command accepts once the "
                     "fingerprint is right and the file is as described.\nTo open the file first, "
                     "add --inspect.",
                     "验收后不能再投诉。指纹无误且文件与描述相符的，本命令即予验收。\n如需先查看文"
                     "件，请加上 "
                     "--inspect。");
}

std::string already_bought_advice(const Context& context, const PurchaseFlags& flags,
                                  const api::OwnPurchase& own) {
    if (own.order().empty()) {
        return context.say(
            "You hold licence {0}. To download under it:\n    sanquan fetch {0}{1}{2}\n  {3}",
            "本方持有许可 {0}。下载命令：\n    sanquan fetch {0}{1}{2}\n  {3}",
            visible(own.grant()), visible(flag_with("out", flags.out.string())),
            flag_with("as", flags.as), again_advice(context, flags, own.grant()));
    }
    return context.say(
        "To get the file and the voucher of your order {0}, without paying again:\n    {1}\n  {2}",
        "取得本方订单 {0} 的文件和凭证（无需再次付款）：\n    {1}\n  {2}", visible(own.order()),
        buy_command(context, flags, own.listing(), own.reference()),
        again_advice(context, flags, own.order()));
}

bool can_complain(Context& context, const trade::Order& order) {
    return context.ledger_time() <= order.complaint_deadline;
}

std::string too_late_advice(const Context& context, const BuyerFlags& flags,
                            const trade::Order& order) {
    return context.say(
        "The time to complain has ended. The order stays open until you, the seller or the "
        "exchange settle it:\n    sanquan trade settle --order {0}{1}",
        "投诉期限已过。订单须由本方、卖方或交易所结算：\n    sanquan trade settle --order {0}{1}",
        visible(order.id()), flag_with("as", flags.as));
}

std::string complaint_advice(Context& context, const PurchaseFlags& flags,
                             const trade::Order& order) {
    if (!can_complain(context, order)) {
        return too_late_advice(context, flags, order);
    }
    const std::string deadline = time_text(order.complaint_deadline, context.zone);
    const std::string command = continuing_command(context, flags, order);
    return order.record.has_price()
               ? context.say(
                     "You can complain until {0}. If you stay silent, the seller is paid "
                     "{1}. To complain:\n    {2} --complain REASON",
                     "可在 {0} 前投诉；逾期未投诉，卖方将获得 {1}。投诉命令：\n    {2} --complain "
                     "理由",
                     deadline, trade::price_words(context, order.record.price()), command)
               : context.say("You can complain until {0}:\n    {1} --complain REASON",
                             "可在 {0} 前投诉：\n    {1} --complain 理由", deadline, command);
}

std::string acceptance_advice(const Context& context, const PurchaseFlags& flags,
                              const trade::Order& order) {
    return context.say("To accept:\n    {0}", "验收命令：\n    {0}",
                       continuing_command(context, flags, order));
}

std::string misdescription_advice(Context& context, const PurchaseFlags& flags,
                                  const trade::Order& order) {
    return complaint_advice(context, flags, order) +
           context.say("\n  To accept the file all the same:\n    {0} --accept-anyway",
                       "\n  如仍愿验收该文件：\n    {0} --accept-anyway",
                       continuing_command(context, flags, order));
}

std::string order_advice(Context& context, const PurchaseFlags& flags, const trade::Order& order) {
    const std::string id = visible(order.id());
    const std::string command = continuing_command(context, flags, order);
    const wire::OrderStatus status = order.status();
    if (status == wire::FUNDED && order.is_confirmed()) {
        return context.say(
            "Order {0} waits for the seller's key until {1}. Run this command again to check the "
            "copy or to get your money back. If a key comes and you stay silent, the seller is "
            "paid.\n    {2}",
            "订单 {0} 等待卖方公布密钥，期限为 {1}。请再次运行本命令以核对副本或取回价款。"
            "若密钥已公布而本方未予理会，卖方将获得价款。\n    {2}",
            id, time_text({order.seal.release_deadline_ms()}, context.zone), command);
    }
    if (status == wire::FUNDED &&
        context.ledger_time().value > order.record.delivery_deadline_ms()) {
        return context.say("Order {0} was not delivered in time. To get your money back:\n    {1}",
                           "订单 {0} 逾期未交付。取回价款的命令：\n    {1}", id, command);
    }
    if (status == wire::FUNDED) {
        return context.say(
            "Order {0} waits for its delivery until {1}. Run this command again before then to "
            "go on, or afterwards to get your money back. If the seller records a delivery and "
            "you stay silent, it is paid.\n    {2}",
            "订单 {0} 等待交付，期限为 {1}。期限前再次运行本命令可继续，期限后运行则取回价款。"
            "若卖方记录交付而本方未予理会，卖方将获得价款。\n    {2}",
            id, time_text({order.record.delivery_deadline_ms()}, context.zone), command);
    }
    if (status == wire::DELIVERED) {
        return context.say(
            "Order {0} is recorded as delivered, and you have not accepted it. "
            "The same command tries again.\n  {1}",
            "订单 {0} 已记录交付，本方尚未验收。再次运行本命令可重试。\n  {1}", id,
            complaint_advice(context, flags, order));
    }
    if (status == wire::DELIVERY_ACCEPTED) {
        return context.say(
            "Order {0} is accepted, but not settled yet. To finish it later:\n    {1}",
            "订单 {0} 已验收，尚未结算。稍后可用此命令完成：\n    {1}", id, command);
    }
    if (order.is_disputed()) {
        return dispute_advice(context, flags, order);
    }
    if (status == wire::REFUNDED) {
        return context.say("Order {0} was refunded. {1}", "订单 {0} 已退款。{1}", id,
                           again_advice(context, flags, id));
    }
    return context.say("Order {0} is settled, and this command will not pay for it again. {1}",
                       "订单 {0} 已结算，本命令不会重复付款。{1}", id,
                       again_advice(context, flags, id));
}

}  // namespace sanquan::cli::buy
