#include "client/cli/buy/offer_text.h"

#include <string_view>

#include "client/cli/buy/holding_text.h"
#include "client/cli/queries/call_price.h"
#include "client/cli/queries/content_text.h"
#include "client/cli/queries/edition_text.h"
#include "client/cli/queries/vat_text.h"
#include "client/cli/shell/record_text.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "ledger/codec/calls.pb.h"

namespace sanquan::cli::buy {

std::string term_text(const Context& context, const trade::Offer& offer, const char* field) {
    const auto* value = offer.listing.terms().json().if_contains(field);
    return value == nullptr ? std::string() : value_text(context, field, *value);
}

std::string offer_text(const Context& context, const trade::Offer& offer) {
    // A sealed order gets the registered file, which may not be the edition that the listing describes.
    const bool is_described =
        !offer.calls &&
        (offer.about.has_inspections() ? offer.about.inspections() : offer.about.inspections_v2())
                .file() == to_hex(offer.content);
    std::string text = is_described ? product_content_text(context, offer.about.json()) : "";
    const auto add = [&](std::string_view field, const std::string& value) {
        if (!value.empty()) {
            text += fmt::format("  {0}: {1}\n", field_label(context, field), value);
        }
    };
    const auto add_text = [&](std::string_view field, std::string_view value) {
        add(field, value_text(context, field, boost::json::string(value)));
    };
    add_text("asset", offer.terms.asset());
    add("description", value_text(context, "description", offer.about.description().json()));
    add_text("media_type", offer.about.media_type());
    add_text("content", to_hex(offer.content));
    add_text("seller", offer.seller);
    for (const char* field : kLicenceFields) {
        add(field, term_text(context, offer, field));
    }
    if (const std::string plan = plan_text(context, offer.plan); !plan.empty()) {
        text += context.say("  plan: {0}\n", "  套餐: {0}\n", plan);
    }
    if (offer.is_series) {
        add("series", series_text(context, offer.about.series()));
    }
    add("price", paint(context, 'b',
                       offer.calls ? calls_price_words(context, offer)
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
    if (const auto series = offer.about.series(); series.overdue()) {
        text +=
            paint(context, 'y',
                  context.say("warning: this series has been overdue since {0}. Ask its seller "
                              "whether more editions will come.\n",
                              "警告：该系列自 {0} 起逾期未更新。请向卖方确认是否还会发布新版次。\n",
                              time_text({series.due_ms()}, context.zone)));
    }
    if (offer.is_undeliverable) {
        text += paint(context, 'y',
                      context.say("The seller's service has reported that it cannot deliver all of "
                                  "this offer.\n",
                                  "卖方的交付服务已报告：该挂牌目前无法完整交付。\n"));
    }
    return text + changed_terms_text(context, offer) + running_licence_text(context, offer);
}

std::string calls_price_words(const Context& context, const trade::Offer& offer) {
    const bool is_priced = offer.calls && offer.calls->per_calls() > 0;
    std::string each =
        is_priced ? per_call_words(context, *offer.calls) : context.say("free calls", "免费调用");
    if (!offer.terms.has_price()) {
        return each;
    }
    const wire::Money& entry = offer.terms.price();
    const std::string price =
        context.directory().money(trade::amount_of(entry).to_string(), entry.currency());
    const auto count = trade::counted_uses(offer.terms);
    return count && !is_priced
               ? context.say("{0} for {1} calls", "{0}，含 {1} 次调用", price, *count)
               : context.say("{0}, then {1}", "先付 {0}，此后{1}", price, each);
}

std::string calls_price_words(const Context& context, const api::Listing& listing) {
    trade::Offer offer;
    const bool is_read = read_record(listing.terms().json(), offer.terms) &&
                         read_record(listing.calls().json(), offer.calls.emplace());
    return is_read ? calls_price_words(context, offer) : "-";
}

std::string call_command(const Context& context, const api::Listing& listing,
                         const std::string& as) {
    const bool is_free = !listing.calls().has_price() && !listing.terms().has_price();
    return visible("sanquan call " + shell_word(listing.id()) + ' ' +
                   shell_word(listing.calls().routes().front().name()) +
                   (is_free ? "" : context.say(" --limit MONEY", " --limit 金额")) +
                   flag_with("as", as));
}

}  // namespace sanquan::cli::buy
