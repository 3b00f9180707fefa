#include "client/cli/buy/offer_text.h"

#include <optional>
#include <string_view>

#include "client/cli/buy/holding_text.h"
#include "client/cli/queries/call_price.h"
#include "client/cli/queries/edition_text.h"
#include "client/cli/queries/vat_text.h"
#include "client/cli/shell/record_text.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "ledger/codec/calls.pb.h"
#include "ledger/codec/json_format.h"

namespace sanquan::cli::buy {

std::string offer_text(const Context& context, const trade::Offer& offer) {
    std::string text;
    const auto add = [&](std::string_view field, const std::string& value) {
        if (!value.empty()) {
            text += fmt::format("  {0}: {1}\n", field_label(context, field), value);
        }
    };
    const auto add_member = [&](const boost::json::object& object, std::string_view field) {
        const auto* value = object.if_contains(field);
        add(field, value == nullptr ? "" : value_text(context, field, *value));
    };
    const boost::json::object& terms = member_object(offer.listing, "terms");
    add_member(terms, "asset");
    for (const char* field : {"description", "media_type", "content"}) {
        add_member(offer.about, field);
    }
    add_member(offer.listing, "seller");
    for (const char* field :
         {"licence_term_ms", "actions", "exclusive", "purposes", "constraints"}) {
        add_member(terms, field);
    }
    if (const std::string plan = plan_text(context, offer.plan); !plan.empty()) {
        text += context.say("  plan: {0}\n", "  套餐: {0}\n", plan);
    }
    if (offer.is_series) {
        add("series", series_text(context, member_object(offer.about, "series")));
    }
    add("price", paint(context, 'b',
                       sells_calls(offer.listing) ? calls_price_words(context, offer.listing)
                                                  : trade::price_words(context, offer.price)) +
                     vat_suffix(context, offer.about));
    if (offer.listed_price) {
        text += context.say("You agreed this price with the seller. The listed price is {0}.\n",
                            "此价格由本方与卖方磋商议定，挂牌价为 {0}。\n",
                            trade::price_words(context, *offer.listed_price));
    }
    if (offer.first_fee) {
        text += context.say("The price includes the fee of {0} for the first download.\n",
                            "价格已含首次下载的使用费 {0}。\n",
                            trade::price_words(context, *offer.first_fee));
    }
    if (offer.is_undeliverable) {
        text += paint(context, 'y',
                      context.say("The seller's service has reported that it cannot deliver all of "
                                  "this offer.\n",
                                  "卖方的交付服务已报告：该挂牌目前无法完整交付。\n"));
    }
    return text + changed_terms_text(context, offer) + running_licence_text(context, offer);
}

std::string calls_price_words(const Context& context, const boost::json::object& listing) {
    wire::CallOffer offer;
    const bool is_priced =
        from_json(member_object(listing, "calls"), offer) && offer.per_calls() > 0;
    std::string each =
        is_priced ? per_call_words(context, offer) : context.say("free calls", "免费调用");
    const boost::json::object& entry = member_object(member_object(listing, "terms"), "price");
    if (entry.empty()) {
        return each;
    }
    const std::string price =
        context.directory().money(member_text(entry, "amount"), member_text(entry, "currency"));
    wire::CreateListing terms;
    const auto count = read_record(member_object(listing, "terms"), terms)
                           ? trade::counted_uses(terms)
                           : std::nullopt;
    return count && !is_priced
               ? context.say("{0} for {1} calls", "{0}，含 {1} 次调用", price, *count)
               : context.say("{0}, then {1}", "先付 {0}，此后{1}", price, each);
}

std::string call_command(const Context& context, const boost::json::object& listing,
                         const std::string& as) {
    const boost::json::object& calls = member_object(listing, "calls");
    const auto routes = member_objects(calls, "routes");
    const bool is_free =
        !calls.contains("price") && !member_object(listing, "terms").contains("price");
    return visible("sanquan call " + shell_word(member_text(listing, "id")) + ' ' +
                   shell_word(routes.empty() ? "" : member_text(routes.front(), "name")) +
                   (is_free ? "" : context.say(" --limit MONEY", " --limit 金额")) +
                   flag_with("as", as));
}

}  // namespace sanquan::cli::buy
