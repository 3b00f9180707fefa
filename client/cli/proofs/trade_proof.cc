#include "client/cli/proofs/trade_proof.h"

#include <algorithm>
#include <boost/json/array.hpp>

#include "client/support/money_text.h"
#include "client/support/visible.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli {
namespace {

std::string proven_text(const Context& context, const wire::Text& text) {
    return visible((context.chinese && !text.zh().empty()) || text.en().empty() ? text.zh()
                                                                                : text.en());
}

// SECURITY: anybody may choose any name, so the id stands beside it.
std::string proven_party(const Context& context, const NamedParty& party) {
    return context.say("{0} ({1})", "{0}（{1}）", proven_text(context, party.name),
                       visible(party.id));
}

std::string proven_money(const VerifiedTrade& trade, Amount amount) {
    return visible(trade.currency) + ' ' + decimal_text(amount.to_string(), trade.exponent);
}

std::string payee_sentence(const Context& context, const VerifiedTrade& trade) {
    const std::string payee = proven_party(context, trade.payments.front().payee);
    const std::string money = proven_money(trade, trade.payments.front().amount);
    const std::string title = proven_text(context, trade.title);
    return trade.type == TradeType::kSale
               ? context.say("{0} received {1} from the sale of “{2}”",
                             "{0}从《{2}》的所有权转让中获得 {1}", payee, money, title)
               : context.say("{0} received {1} from a paid use of “{2}”",
                             "{0}从《{2}》的付费使用中获得 {1}", payee, money, title);
}

std::string terms_sentence(const Context& context, const VerifiedTrade& trade,
                           const TradeTerms& terms) {
    const std::string buyer = proven_party(context, terms.buyer);
    const std::string seller = proven_party(context, terms.seller);
    const std::string title = proven_text(context, trade.title);
    if (trade.currency.empty()) {
        return context.say("{0} got a free licence to “{2}” from {1}",
                           "{0}从{1}免费获得《{2}》的使用许可", buyer, seller, title);
    }
    const std::string price = proven_money(trade, terms.price);
    if (trade.type == TradeType::kLicence) {
        return context.say("{0} bought a licence to “{2}” from {1} for {3}",
                           "{0}以 {3} 向{1}购得《{2}》的使用许可", buyer, seller, title, price);
    }
    return trade.type == TradeType::kSale
               ? context.say("{0} bought the ownership of “{2}” from {1} for {3}",
                             "{0}以 {3} 向{1}购得《{2}》的所有权", buyer, seller, title, price)
               : context.say("{0} paid {3} to use “{2}” under a grant from {1}",
                             "{0}依据{1}的授权使用《{2}》，支付 {3}", buyer, seller, title, price);
}

boost::json::object proven_text_json(const wire::Text& text) {
    return {{"en", text.en()}, {"zh", text.zh()}};
}

boost::json::object proven_party_json(const NamedParty& party) {
    return {{"id", party.id}, {"name", proven_text_json(party.name)}};
}

}  // namespace

std::string trade_sentence(const Context& context, const VerifiedTrade& trade) {
    return context.say(
        "{0} on {1}.", "{1}，{0}。",
        trade.terms ? terms_sentence(context, trade, *trade.terms) : payee_sentence(context, trade),
        time_text(trade.time, context.zone));
}

std::string trade_details(const Context& context, const VerifiedTrade& trade) {
    std::string text = context.say("  trade  {0}\n  asset  {1}\n", "  交易  {0}\n  资产  {1}\n",
                                   visible(trade.id), visible(trade.asset));
    if (trade.terms && !trade.terms->grant.empty()) {
        text += context.say("  grant  {0}\n", "  授权  {0}\n", visible(trade.terms->grant));
    }
    for (const TradePayment& payment : trade.payments) {
        text +=
            context.say("  paid   {0} to {1}\n", "  付款  {0}，收款方 {1}\n",
                        proven_money(trade, payment.amount), proven_party(context, payment.payee));
    }
    if (trade.is_deposit) {
        text += context.say(
            "  paid   into a deposit, from which the seller is paid for calls or month by month\n",
            "  付款  已转为预付款，随调用或按月付给卖方\n");
    }
    return text + trade_limits(context);
}

std::string trade_limits(const Context& context) {
    return context.say(
        "  This does not prove that the right still holds, or that nothing was refunded.\n",
        "  本凭证不证明该权利至今有效，也不证明此后没有退款。\n");
}

boost::json::object trade_json(const Context& context, const VerifiedTrade& trade) {
    const auto money = [&](Amount amount) {
        return boost::json::object{{"currency", trade.currency}, {"amount", amount.to_string()}};
    };
    boost::json::object object{{"kind", name(trade.type)},
                               {"id", trade.id},
                               {"time_ms", std::to_string(trade.time.value)},
                               {"asset", trade.asset},
                               {"title", proven_text_json(trade.title)}};
    if (trade.terms) {
        object["seller"] = proven_party_json(trade.terms->seller);
        object["buyer"] = proven_party_json(trade.terms->buyer);
        if (!trade.currency.empty()) {
            object["price"] = money(trade.terms->price);
        }
        if (!trade.terms->grant.empty()) {
            object["grant"] = trade.terms->grant;
        }
    }
    boost::json::array payments;
    for (const TradePayment& payment : trade.payments) {
        payments.push_back(boost::json::object{{"payee", proven_party_json(payment.payee)},
                                               {"money", money(payment.amount)}});
    }
    object["payments"] = std::move(payments);
    if (trade.is_deposit) {
        object["deposit"] = true;
    }
    object["sentence"] = trade_sentence(context, trade);
    return object;
}

}  // namespace sanquan::cli
