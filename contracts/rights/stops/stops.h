// When an asset, an organisation, a listing or a grant was stopped. A stop costs one write, however many licences it
// concerns; clock.h works out their ends from it. Pure.
//
// Example: for the term [0, 30) and the stops [10, 15), [32, 34) and [40, 50), end_after returns
// 37. The first stop moves the end to 35, so the second counts too. The third begins after the end.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::wire {
class Operation;
}  // namespace sanquan::wire

namespace sanquan::contracts {

// The end of a stop that lasts until somebody decides, and of the licences that wait for it.
inline constexpr std::uint64_t kUntilDecided = UINT64_MAX;

// In milliseconds, without `until` itself.
struct Span {
    std::uint64_t from = 0;
    std::uint64_t until = 0;
};
using Spans = std::vector<Span>;

void add_spans(const Spans& more, Spans& spans);
// The same time, ascending and without overlap.
Spans merged_spans(Spans spans);
// The time that lies in both, likewise.
Spans common_spans(Spans one, Spans other);
// The time that lies in the first and not in the second, likewise.
Spans spans_without(Spans spans, Spans left_out);

// When a term ends that stands still during the stops. A stop postpones only an end that has not come yet.
std::uint64_t end_after(Span term, Spans stops);

// The term of a licence that was settled late began at the acceptance deadline.
std::uint64_t term_start(const wire::GrantRecord& licence, const wire::OrderRecord& order);

// The recorded stops of the record at `subject`.
wire::StopsRecord stops_of(const ReadView& view, ByteView subject);
Spans spans_of(const ReadView& view, ByteView subject);
void add_stops(const ReadView& view, ByteView subject, Spans& spans);

// When the subject's freeze ends; 0 without one.
std::uint64_t frozen_until(const ReadView& view, const Context& context, ByteView subject);

// When the asset's use resumes if nobody acts. A cancellation counts, because an appeal may undo it.
std::uint64_t use_resumes(const ReadView& view, const Context& context, std::string_view code);

// Whether an office or an objection keeps buyers from using the asset now.
bool is_use_stopped(const ReadView& view, const Context& context, std::string_view code);

// Records that the subject is stopped from now until `until`. A time in the past ends the running
// stop.
void note_stop(Overlay& overlay, ByteView subject, TimeMs now, std::uint64_t until,
               std::uint64_t sold_until_ms = 0);

// Records a stop after it has ended, such as the time of a complaint that was upheld.
void note_past_stop(Overlay& overlay, ByteView subject, Span span);
// The same for several, ascending, with one write.
void note_past_stops(Overlay& overlay, ByteView subject, const Spans& spans);

// Records the stops that an accepted operation began, prolonged or ended. It never refuses.
Verdict note_stops(const wire::Operation& operation, const Context& context, Overlay& overlay);

}  // namespace sanquan::contracts
