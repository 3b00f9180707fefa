// Records when a hosted asset has nobody who may deliver it. contracts/rights/stops/delivery_stops.h reads that.
#include <string_view>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/policy/subjects.h"
#include "contracts/postconditions/stop/guards.h"
#include "contracts/rights/stops/delivery_stops.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/delivery_keys.h"
#include "ledger/model/edition_keys.h"
#include "ledger/model/hosting_keys.h"

namespace sanquan::contracts::stop_postcondition {
namespace {

// Null unless the host has both an offer and its role, which may have run out.
Shared<wire::RoleRecord> role_of_host(const ReadView& view, std::string_view host) {
    const auto offer = peek<tables::HostService>(view, host);
    return offer ? peek<wire::RoleRecord>(view, hosting_role(host, *offer)) : nullptr;
}

// The keys of offers and roles both begin with the organisation.
template <typename Record>
Verdict clock_host(WriteSet& writes, const Written<Record>& written) {
    const std::string_view host = kind_of_key(written.id);
    const auto before = role_of_host(writes.before(), host);
    const auto after = role_of_host(writes.overlay, host);
    if (!before && !after) {
        return kPass;
    }
    const TimeMs now = writes.context.time;
    const Bytes subject = keys::host_service(host);
    if (before && before->valid_until_ms() != 0 && before->valid_until_ms() < now.value) {
        note_past_stops(writes.overlay, subject, {{before->valid_until_ms(), now.value}});
    }
    // A former platform that wins a franchise ahead of time hosts again only when that begins.
    const auto resumes = after ? after->granted_ms() : kUntilDecided;
    note_stop(writes.overlay, subject, now, resumes > now.value ? resumes : 0);
    return kPass;
}

// An asset that leaves its host takes the host's past stops along, so that its licences keep what they have gained.
Verdict clock_hosting(WriteSet& writes, const Written<wire::HostedRecord>& written) {
    const wire::HostedRecord& hosted = *written.after;
    const TimeMs now = writes.context.time;
    const Bytes subject = keys::undeliverable(hosted.asset(), hosted.seller());
    if (hosted.ended_ms() == 0) {
        note_stop(writes.overlay, subject, now, 0);
        return kPass;
    }
    note_past_hosting(writes.overlay, writes.context, hosted);
    Spans spans = common_spans(stops_of_host(writes.overlay, now, hosted.host()),
                               {{hosted.since_ms(), now.value}});
    spans.push_back({now.value, kUntilDecided});
    note_past_stops(writes.overlay, subject, spans);
    note_past_stops(writes.overlay, keys::service(hosted.seller()),
                    {{hosted.since_ms(), kUntilDecided}});
    return kPass;
}

Verdict clock_own_server(WriteSet& writes, const Written<wire::ServiceRecord>& service) {
    if (service.before) {
        note_past_service(writes.overlay, writes.context, service.id,
                          service.before->published_ms());
    }
    if (service.after) {
        note_stop(writes.overlay, keys::service(service.id), writes.context.time, 0);
    }
    return kPass;
}

}  // namespace

Verdict guard_hosts(WriteSet& writes) {
    if (!writes.context.has(Change::kHostsStopTheClock)) {
        return kPass;
    }
    SANQUAN_TRY_PASS(writes.each<tables::Role>(clock_host<wire::RoleRecord>));
    SANQUAN_TRY_PASS(writes.each<tables::HostService>(clock_host<wire::HostServiceRecord>));
    SANQUAN_TRY_PASS(writes.each<tables::Hosted>(clock_hosting));
    return writes.each<tables::Service>(clock_own_server);
}

}  // namespace sanquan::contracts::stop_postcondition
