#include "client/cli/buy/offer.h"

#include <algorithm>
#include <cstdint>
#include <string_view>

#include "client/cli/buy/call_offer.h"
#include "client/cli/queries/answer_text.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/record_text.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "ledger/codec/json_format.h"

namespace sanquan::cli::buy {
namespace {

constexpr std::uint64_t kWeekMs = 604'800'000;

Status check_orderable(const Context& context, const Offer& offer) {
    if (member_text(offer.listing, "effective_status") != "LISTED") {
        return fail(
            find_code(member_text(offer.listing, "blocked_by")).value_or(Code::kListingStatus),
            context.say("the listing is {0}; see `sanquan market show {1}`",
                        "挂牌状态为 {0}；参见 `sanquan market show {1}`",
                        status_text(context, offer.listing), member_text(offer.listing, "id")));
    }
    if (offer.terms.mode() == wire::EXCHANGE_MODE || offer.terms.mode() == wire::COOPERATION_MODE) {
        return fail(Code::kAgreementRequired);
    }
    if (const std::string code = member_text(offer.about, "download"); code != "OK") {
        return fail(
            find_code(code).value_or(Code::kBadAnswer),
            context.say(
                "this listing gives no download, so nothing was ordered. If the seller delivers in "
                "another way, use `sanquan trade order`",
                "该挂牌不提供下载，未下单。若卖方另行交付，请用 `sanquan trade order` 下单"));
    }
    return {};
}

Result<std::string> choose_purpose(const Context& context, const PurchaseFlags& flags,
                                   const Offer& offer) {
    const auto& offered = offer.terms.purposes();
    if (flags.purpose.empty() && offered.size() == 1) {
        return offered.Get(0);
    }
    if (offered.empty() || std::ranges::find(offered, flags.purpose) != offered.end()) {
        return flags.purpose;
    }
    return fail(Code::kPurposeNotOffered,
                context.say("give --purpose one of these: {0}", "请用 --purpose 指定其中之一：{0}",
                            value_text(context, "purposes", to_json(offer.terms).at("purposes"))));
}

}  // namespace

Result<Offer> load_offer(Buyer& buyer, const std::string& listing) {
    SANQUAN_TRY_ASSIGN(const auto answer,
                       buyer.get("/v1/market/listings/" + client::percent_encode(listing)));
    Offer offer;
    offer.listing = member_object(answer, "listing");
    offer.about = member_object(answer, "about");
    offer.seller = member_text(offer.listing, "seller");
    SANQUAN_TRY(from_json(member_object(offer.listing, "terms"), offer.terms));
    SANQUAN_TRY_ASSIGN(offer.content, from_hex(member_text(offer.about, "content")));
    return offer;
}

Result<OwnPurchase> load_own_purchase(Buyer& buyer, const std::string& listing) {
    SANQUAN_TRY_ASSIGN(auto answer, buyer.get("/v1/market/listings/" +
                                              client::percent_encode(listing) + "/purchase"));
    return OwnPurchase{answer["already_bought"] != boost::json::value(false),
                       member_text(answer, "reference"), member_text(answer, "order"),
                       member_text(answer, "listing"), member_text(answer, "grant")};
}

std::string offer_text(const Context& context, const Offer& offer) {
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
    add("price", paint(context, 'b',
                       sells_calls(offer.listing) ? calls_price_words(context, offer.listing)
                                                  : price_words(context, offer.terms.price())));
    return text;
}

Result<wire::PlaceOrder> make_order(Context& context, const PurchaseFlags& flags,
                                    const Offer& offer, const std::string& reference) {
    SANQUAN_TRY(check_orderable(context, offer));
    SANQUAN_TRY(check_max_price(context, flags, offer.terms.price()));
    SANQUAN_TRY_ASSIGN(const std::string purpose, choose_purpose(context, flags, offer));
    wire::PlaceOrder order;
    order.set_client_reference(reference);
    order.set_listing(flags.listing);
    order.set_purpose(purpose);
    if (flags.sealed) {
        const std::string code = member_text(offer.about, "sealed");
        if (code == text(Code::kNotInSuite)) {
            return fail(Code::kNotInSuite,
                        context.say("sealed delivery uses SHA-256 and AES; leave out --sealed",
                                    "密封交付使用 SHA-256 和 AES；请去掉 --sealed"));
        }
        if (code != "OK") {
            return fail(find_code(code).value_or(Code::kSealedNotOffered),
                        context.say("nothing was ordered", "未下单"));
        }
        order.set_sealed_content(offer.content);
    }
    if (offer.terms.has_price()) {
        *order.mutable_price() = offer.terms.price();
    }
    const std::uint64_t longest = member_number(offer.listing, "acceptance_ms_max");
    const std::uint64_t usual = longest == 0 ? kWeekMs : std::min(kWeekMs, longest);
    const auto asked = static_cast<std::uint64_t>(flags.accept_within.count());
    order.set_delivery_deadline_ms(context.ledger_time().value +
                                   static_cast<std::uint64_t>(flags.deliver_within.count()));
    order.set_acceptance_deadline_ms(order.delivery_deadline_ms() + (asked > 0 ? asked : usual));
    return order;
}

}  // namespace sanquan::cli::buy
