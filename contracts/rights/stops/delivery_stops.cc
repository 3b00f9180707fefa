#include "contracts/rights/stops/delivery_stops.h"

#include <cstdint>
#include <utility>

#include "contracts/core/records.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "ledger/codec/edition.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/delivery_keys.h"
#include "ledger/model/edition_keys.h"
#include "ledger/model/hosting_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: the corrections of one edition that the clock follows.
constexpr int kClockedCorrectionsMax = 16;

Bytes withdrawals_subject(std::string_view seller) { return keys::service(seller) + "/withdrawn"; }

Bytes past_services_subject(std::string_view seller) { return keys::service(seller) + "/served"; }

Bytes past_hosting_subject(std::string_view code, std::string_view seller) {
    return keys::join({"asset", code, "hosted-for", seller});
}

Bytes without_share_subject(std::string_view code, std::string_view organisation) {
    return keys::join({"asset", code, "not-owned-by", organisation});
}

Shared<wire::HostedRecord> present_hosting(const ReadView& view, std::string_view code,
                                           std::string_view seller) {
    const auto chosen = peek<tables::Host>(view, seller);
    const auto hosted = chosen ? peek<tables::Hosted>(view, chosen->host(), code, seller) : nullptr;
    return hosted && hosted->ended_ms() == 0 ? hosted : nullptr;
}

}  // namespace

Spans stops_of_edition(const ReadView& view, std::string_view code, ByteView content,
                       std::uint32_t number) {
    if (number == 0) {
        return spans_of(view, keys::content(content));
    }
    Spans spans;
    std::uint64_t from = 0;
    for (int step = 0; number != 0 && step <= kClockedCorrectionsMax; ++step) {
        const auto edition = peek_existing<wire::EditionRecord>(view, keys::edition(code, number));
        number = edition->replaced_by();
        const std::uint64_t until = number == 0 ? kUntilDecided : edition->replaced_ms();
        add_spans(common_spans(spans_of(view, keys::content(edition->content())), {{from, until}}),
                  spans);
        from = until;
    }
    return spans;
}

Bytes hosting_role(std::string_view host, const wire::HostServiceRecord& offer) {
    return keys::role(host, offer.sector().empty() ? wire::EXCHANGE : wire::PLATFORM_COMPANY,
                      offer.sector());
}

Spans stops_of_host(const ReadView& view, TimeMs now, std::string_view host) {
    Spans spans = spans_of(view, keys::host_service(host));
    add_stops(view, keys::organisation(host), spans);
    // A role runs out without an operation.
    if (const auto offer = peek<tables::HostService>(view, host)) {
        const std::uint64_t ends =
            or_blank(peek<wire::RoleRecord>(view, hosting_role(host, *offer)))->valid_until_ms();
        if (ends != 0 && ends <= now.value) {
            spans.push_back({ends, kUntilDecided});
        }
    }
    return spans;
}

Spans stops_of_hosting(const ReadView& view, TimeMs now, std::string_view code,
                       std::string_view seller) {
    // A server of the seller's own ends the stops of all its assets with one write.
    Spans spans = spans_of(view, keys::service(seller));
    if (!spans.empty()) {
        spans = common_spans(spans, spans_of(view, keys::undeliverable(code, seller)));
    }
    if (const auto hosted = present_hosting(view, code, seller)) {
        add_spans(common_spans(stops_of_host(view, now, hosted->host()),
                               {{hosted->since_ms(), kUntilDecided}}),
                  spans);
    }
    return spans;
}

Spans marked_spans(const ReadView& view, std::string_view code, std::string_view seller) {
    Spans spans = spans_of(view, keys::past_marks(code, seller));
    if (const auto mark =
            peek<wire::UndeliverableRecord>(view, keys::undeliverable(code, seller))) {
        spans.push_back({mark->since_ms(), kUntilDecided});
    }
    return spans;
}

void clear_undeliverable(Overlay& overlay, const Context& context, std::string_view code,
                         std::string_view seller) {
    const Bytes key = keys::undeliverable(code, seller);
    const auto mark = peek<wire::UndeliverableRecord>(overlay, key);
    if (!mark) {
        return;
    }
    if (context.has(Change::kDatesAndWeeks) && mark->since_ms() < context.time.value) {
        note_past_stop(overlay, keys::past_marks(code, seller),
                       {mark->since_ms(), context.time.value});
    }
    overlay.erase(key);
}

Spans withdrawn_spans(const ReadView& view, std::string_view seller) {
    return spans_of(view, withdrawals_subject(seller));
}

void note_service_withdrawn(Overlay& overlay, const Context& context, std::string_view seller) {
    if (context.has(Change::kDatesAndWeeks)) {
        note_stop(overlay, withdrawals_subject(seller), context.time, kUntilDecided);
    }
}

void note_service_resumed(Overlay& overlay, const Context& context, std::string_view seller) {
    if (context.has(Change::kDatesAndWeeks)) {
        note_stop(overlay, withdrawals_subject(seller), context.time, 0);
    }
}

Spans spans_served_as_owner(const ReadView& view, TimeMs now, std::string_view code,
                            std::string_view owner) {
    Spans unable = spans_of(view, without_share_subject(code, owner));
    if (unable.empty() && share_of(*peek_asset(view, code), owner) == 0) {
        return {};
    }
    add_stops(view, keys::organisation(owner), unable);
    add_spans(stops_of_hosting(view, now, code, owner), unable);
    add_spans(marked_spans(view, code, owner), unable);

    Spans served = spans_of(view, past_services_subject(owner));
    add_stops(view, past_hosting_subject(code, owner), served);
    if (const auto service = peek<tables::Service>(view, owner)) {
        served.push_back({service->published_ms(), kUntilDecided});
    }
    if (const auto hosted = present_hosting(view, code, owner)) {
        served.push_back({hosted->since_ms(), kUntilDecided});
    }
    return spans_without(std::move(served), std::move(unable));
}

void note_past_service(Overlay& overlay, const Context& context, std::string_view seller,
                       std::uint64_t since_ms) {
    if (context.has(Change::kDatesAndWeeks) && since_ms < context.time.value) {
        note_past_stop(overlay, past_services_subject(seller), {since_ms, context.time.value});
    }
}

void note_past_hosting(Overlay& overlay, const Context& context, const wire::HostedRecord& hosted) {
    if (context.has(Change::kDatesAndWeeks) && hosted.since_ms() < hosted.ended_ms()) {
        note_past_stop(overlay, past_hosting_subject(hosted.asset(), hosted.seller()),
                       {hosted.since_ms(), hosted.ended_ms()});
    }
}

void note_series_owners(Overlay& overlay, const Context& context, std::string_view code,
                        const wire::AssetRecord& before, const wire::AssetRecord& after) {
    if (!context.has(Change::kDatesAndWeeks)) {
        return;
    }
    for (const wire::OwnershipShare& owner : before.owners()) {
        if (share_of(after, owner.organisation()) == 0) {
            note_stop(overlay, without_share_subject(code, owner.organisation()), context.time,
                      kUntilDecided);
        }
    }
    for (const wire::OwnershipShare& owner : after.owners()) {
        if (share_of(before, owner.organisation()) != 0) {
            continue;
        }
        const Bytes subject = without_share_subject(code, owner.organisation());
        if (spans_of(overlay, subject).empty()) {
            note_past_stop(overlay, subject, {0, context.time.value});
        } else {
            note_stop(overlay, subject, context.time, 0);
        }
    }
}

}  // namespace sanquan::contracts
