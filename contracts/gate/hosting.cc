#include "contracts/gate/hosting.h"

#include <algorithm>
#include <cstdint>
#include <memory>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/money/meter_records.h"
#include "contracts/policy/provision.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content/content_ties.h"
#include "contracts/rights/editions/succession.h"
#include "ledger/model/delivery_keys.h"
#include "ledger/model/edition_keys.h"
#include "ledger/model/hosting_keys.h"
#include "ledger/model/ownership_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: one record lists them, and one operation can end them all.
constexpr int kHostedAssetsMax = 1'000;

// Former owners and operators count, because they still owe the files of the licences that they sold.
bool sells_or_sold(const ReadView& view, const std::string& seller, const std::string& code) {
    if (share_of(*peek_asset(view, code), seller) > 0 ||
        exists<tables::GrantSeller>(view, code, seller)) {
        return true;
    }
    const auto held = or_blank(peek<tables::Right>(view, code, seller));
    return std::ranges::any_of(held->grants(), [&](const std::string& id) {
        return peek_existing<tables::Grant>(view, id)->right() == wire::OPERATION_MANAGEMENT;
    });
}

Verdict require_host_standing(const ReadView& view, const Context& context,
                              const std::string& host) {
    return standing_offer(view, context, host) ? kPass
                                               : refuse(Code::kNotAHost, {fact("host", host)});
}

// The host then keeps its copy as long as any other, whereas it deletes what it may not hold at once.
bool has_provision_ended(const ReadView& view, const Context& context, const Hosting& hosting,
                         bool has_consent) {
    const std::string& code = hosting.asset;
    const auto stated = find_provision(view, context, code);
    if (has_consent) {
        return !stated && approved_way(view, code);
    }
    if (!is_agreed(view, hosting)) {
        return false;
    }
    // The host took the file under an earlier provision, such as an opening, which needed no consent.
    const bool is_over =
        !stated ||
        peek_existing<tables::Hosted>(view, hosting.host, code, hosting.seller)->since_ms() <
            peek_existing<tables::Statement>(view, stated->statement)->made_ms();
    return or_blank(peek<tables::Channel>(view, code))->channel() == wire::CHANNEL_OPEN ||
           (is_over && exists<tables::ChannelBasis>(view, code));
}

Verdict require_hostable_data(const ReadView& view, const Context& context,
                              const Hosting& hosting) {
    const std::string& code = hosting.asset;
    const bool is_raw =
        is_raw_public_data(view, context, code, peek_asset(view, code)->content()) ||
        (!hosting.content.empty() && is_raw_public_data(view, context, code, hosting.content));
    if (is_raw && context.has(Change::kProvision)) {
        if (is_open_data(view, context, code)) {
            return kPass;
        }
        const bool has_consent =
            find_consent(view, context, kHostingConsentForm, code, hosting.host).has_value();
        if (has_provision_ended(view, context, hosting, has_consent)) {
            return refuse(Code::kProvisionEnded, {fact("asset", code)});
        }
        if (has_consent) {
            return kPass;
        }
    }
    return is_raw ? refuse(Code::kRawDataNotHosted, {fact("asset", code)},
                           {fact("operation", "process_asset")})
                  : kPass;
}

// Data of unknown class has the duties of public data, as in the requirements.
bool counts_as_public(const ReadView& view, const Context& context, const std::string& code) {
    return peek_asset(view, code)->source_class() <= wire::PUBLIC_DATA ||
           is_also_public_data(view, context, code);
}

Bytes public_data_subject(const std::string& code) { return keys::asset(code) + "/public"; }
Bytes unprocessed_subject(const std::string& code) { return keys::asset(code) + "/unprocessed"; }

bool withholds_raw_data(const ReadView& view, const Context& context, const std::string& code) {
    return counts_as_public(view, context, code) && !is_open_data(view, context, code);
}

// While the present content is marked, every processing so far was a correction.
bool awaits_processing(const ReadView& view, const std::string& code) {
    const auto first = peek<wire::ProcessingRecord>(view, keys::processing(code, 1));
    return !first || first->steps().empty() ||
           exists<tables::RawEdition>(view, code, in_hex(peek_asset(view, code)->content()));
}

bool stays_unprocessed(const ReadView& view, const std::string& code, ByteView content) {
    const auto first = peek<wire::ProcessingRecord>(view, keys::processing(code, 1));
    return (first && !first->steps().empty() && first->steps(0).input() == content) ||
           exists<tables::RawEdition>(view, code, in_hex(content));
}

// When a condition held. A change before the first sale, or through a twin, has no recorded time.
Spans spans_of_condition(const ReadView& view, ByteView subject, bool holds_now) {
    Spans spans = spans_of(view, subject);
    const bool is_noted = !spans.empty() && spans.back().until == kUntilDecided;
    if (holds_now && !is_noted) {
        spans.push_back({0, kUntilDecided});
    } else if (is_noted && !holds_now) {
        spans.pop_back();
    }
    return spans;
}

// Records that the condition has changed. Its past stays as it was read before.
void note_condition(const ReadView& before, Overlay& overlay, ByteView subject, TimeMs now,
                    bool holds_now) {
    note_stop(overlay, subject, now, holds_now ? kUntilDecided : 0);
    if (!holds_now) {
        const Span last = spans_of_condition(before, subject, /*holds_now=*/true).back();
        note_past_stop(overlay, subject, {last.from, now.value});
    }
}

bool may_have_weeks(const ReadView& view, const Context& context, const std::string& code) {
    return context.has(Change::kDatesAndWeeks) && exists<tables::Clock>(view, code);
}

}  // namespace

bool is_raw_public_data(const ReadView& view, const Context& context, const std::string& code,
                        ByteView content) {
    return counts_as_public(view, context, code) && !peek_asset(view, code)->derived() &&
           is_unprocessed(view, code, content);
}

Spans public_data_spans(const ReadView& view, const Context& context, const std::string& code) {
    if (peek_asset(view, code)->derived()) {
        return {};
    }
    return spans_of_condition(view, public_data_subject(code),
                              withholds_raw_data(view, context, code));
}

void note_public_data(const ReadView& before, Overlay& overlay, const Context& context,
                      const std::string& code) {
    if (!may_have_weeks(before, context, code)) {
        return;
    }
    const bool withholds = withholds_raw_data(overlay, context, code);
    if (withholds != withholds_raw_data(before, context, code)) {
        note_condition(before, overlay, public_data_subject(code), context.time, withholds);
    }
}

bool is_unprocessed(const ReadView& view, const std::string& code, ByteView content) {
    return awaits_processing(view, code) || stays_unprocessed(view, code, content);
}

Spans unprocessed_spans(const ReadView& view, const std::string& code, ByteView content) {
    if (stays_unprocessed(view, code, content)) {
        return {{0, kUntilDecided}};
    }
    return spans_of_condition(view, unprocessed_subject(code), awaits_processing(view, code));
}

void note_processed_data(const ReadView& before, Overlay& overlay, const Context& context,
                         const std::string& code) {
    if (!may_have_weeks(before, context, code)) {
        return;
    }
    const bool awaits = awaits_processing(overlay, code);
    if (awaits != awaits_processing(before, code)) {
        note_condition(before, overlay, unprocessed_subject(code), context.time, awaits);
    }
}

Shared<wire::HostServiceRecord> standing_offer(const ReadView& view, const Context& context,
                                               const std::string& host) {
    const auto offer = peek<tables::HostService>(view, host);
    if (!offer || require_active(view, context, host).refused()) {
        return nullptr;
    }
    const wire::Role role = offer->sector().empty() ? wire::EXCHANGE : wire::PLATFORM_COMPANY;
    return holds_role(view, context, host, role, offer->sector()) ? offer : nullptr;
}

Shared<wire::HostRecord> chosen_host(const ReadView& view, const std::string& seller) {
    return peek<tables::Host>(view, seller);
}

Verdict require_no_host(const ReadView& view, const std::string& seller) {
    const auto chosen = chosen_host(view, seller);
    return chosen ? refuse(Code::kHostedElsewhere, {fact("host", chosen->host())},
                           {fact("operation", "end_hosting")})
                  : kPass;
}

Verdict may_choose_host(const ReadView& view, const Context& context, const std::string& seller,
                        const std::string& host) {
    SANQUAN_TRY_PASS(require_host_standing(view, context, host));
    if (const auto own = peek<tables::Service>(view, seller)) {
        return refuse(Code::kHasOwnService, {fact("address", own->address())},
                      {fact("operation", "publish_service")});
    }
    return or_blank(chosen_host(view, seller))->host() == host ? kPass
                                                               : require_no_host(view, seller);
}

Verdict may_begin_hosting(const ReadView& view, const Context& context, const Hosting& hosting) {
    SANQUAN_TRY_PASS(require_asset(view, hosting.asset));
    if (is_agreed(view, hosting)) {
        return require_hosting(view, context, hosting);
    }
    SANQUAN_TRY_PASS(may_choose_host(view, context, hosting.seller, hosting.host));
    if (!sells_or_sold(view, hosting.seller, hosting.asset)) {
        return refuse(Code::kNotTheSeller, {fact("sender", hosting.seller)});
    }
    SANQUAN_TRY_PASS(require_hostable_data(view, context, hosting));
    return or_blank(chosen_host(view, hosting.seller))->assets_size() < kHostedAssetsMax
               ? kPass
               : refuse(Code::kHostedAssetsFull, {fact("host", hosting.host)},
                        {fact("at_most", std::uint64_t{kHostedAssetsMax})});
}

bool is_agreed(const ReadView& view, const Hosting& hosting) {
    const auto record = peek<tables::Hosted>(view, hosting.host, hosting.asset, hosting.seller);
    return record && record->ended_ms() == 0;
}

Verdict require_hosting(const ReadView& view, const Context& context, const Hosting& hosting) {
    if (!is_agreed(view, hosting)) {
        return refuse(Code::kNotHosted, {fact("host", hosting.host), fact("asset", hosting.asset)});
    }
    SANQUAN_TRY_PASS(require_hostable_data(view, context, hosting));
    return require_host_standing(view, context, hosting.host);
}

std::string host_of(const ReadView& view, const Context& context, const std::string& seller,
                    const std::string& asset) {
    const auto chosen = chosen_host(view, seller);
    return chosen && require_hosting(view, context, {chosen->host(), seller, asset}).passed()
               ? chosen->host()
               : std::string();
}

bool hosts_order(const ReadView& view, const Context& context, const std::string& host,
                 const wire::OrderRecord& order) {
    const auto hosts_for = [&](const std::string& seller) {
        return require_hosting(view, context, {host, seller, order.asset()}).passed();
    };
    return (hosts_for(order.seller()) || hosts_for(server_of(view, order))) &&
           !find_call_offer(view, order.listing());
}

bool has_hosted(const ReadView& view, const std::string& organisation,
                const wire::OrderRecord& order) {
    const auto has_hosted_for = [&](const std::string& seller) {
        const auto record = peek<tables::Hosted>(view, organisation, order.asset(), seller);
        return record && (record->ended_ms() == 0 || record->ended_ms() >= order.placed_ms());
    };
    return has_hosted_for(order.seller()) ||
           std::ranges::any_of(heirs_of(view, order), has_hosted_for, &Heir::organisation);
}

Verdict require_not_its_host(const ReadView& view, const std::string& office,
                             const wire::OrderRecord& order) {
    return has_hosted(view, office, order)
               ? refuse(Code::kHostIsNoArbiter, {fact("host", office)},
                        {fact("signers", "informatisation-authority, leading-group")})
               : kPass;
}

Shared<wire::ServiceRecord> service_of(const ReadView& view, const Context& context,
                                       const std::string& seller) {
    const auto chosen = chosen_host(view, seller);
    if (!chosen) {
        return peek<tables::Service>(view, seller);
    }
    const auto offer = standing_offer(view, context, chosen->host());
    return offer ? std::make_shared<const wire::ServiceRecord>(offer->service()) : nullptr;
}

Shared<wire::ServiceRecord> service_for(const ReadView& view, const Context& context,
                                        const std::string& seller, const std::string& asset) {
    return chosen_host(view, seller) && host_of(view, context, seller, asset).empty()
               ? nullptr
               : service_of(view, context, seller);
}

std::optional<wire::UndeliverableRecord> undeliverable_mark(const ReadView& view,
                                                            const Context& context,
                                                            const std::string& seller,
                                                            const std::string& asset) {
    auto mark = load<wire::UndeliverableRecord>(view, keys::undeliverable(asset, seller));
    if (!mark && chosen_host(view, seller) && host_of(view, context, seller, asset).empty() &&
        sells_or_sold(view, seller, asset)) {
        mark.emplace().set_since_ms(context.time.value);
    }
    return mark;
}

}  // namespace sanquan::contracts
