#include "node/gateway/views/period.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "ledger/base/number.h"
#include "ledger/base/rfc3339.h"
#include "ledger/display/time_text.h"
#include "ledger/model/block.h"

namespace sanquan::node {
namespace {

// The first and the last millisecond that a date or a time stands for.
struct Instants {
    std::int64_t first = 0;
    std::int64_t last = 0;
};

std::optional<Height> height_in(const std::string& text) {
    const auto number = parse_whole<std::uint64_t>(text);
    return number ? std::optional(Height{*number}) : std::nullopt;
}

// A query turns a "+" that was not escaped into a space.
std::string with_plus(std::string text) {
    constexpr std::size_t kOffsetBytes = 6;
    if (text.size() >= kOffsetBytes && text[text.size() - kOffsetBytes] == ' ') {
        text[text.size() - kOffsetBytes] = '+';
    }
    return text;
}

Result<Instants> instants_in(const std::string& text, std::int32_t zone_minutes) {
    if (const auto midnight = parse_rfc3339(text + "T00:00:00Z")) {
        const std::int64_t first = (*midnight - zone_minutes * 60) * 1'000;
        return Instants{first, first + 86'399'999};
    }
    const auto instant = parse_rfc3339_ms(with_plus(text));
    if (!instant) {
        return fail(Code::kBadRequest,
                    "expected a height, a date such as 2026-12-01, or a time such as "
                    "2026-12-01T09:30:00+08:00");
    }
    return Instants{*instant, *instant};
}

TimeMs time_at(std::int64_t instant) {
    return {static_cast<std::uint64_t>(std::max<std::int64_t>(instant, 0))};
}

Result<Block> load_final_block(const LedgerService& ledger, Height height) {
    SANQUAN_TRY_ASSIGN(StoredBlock stored, ledger.block(height));
    return decode_block(std::move(stored.block), ledger.chain());
}

Result<Height> first_height_of(const LedgerService& ledger, const std::string& text,
                               std::int32_t zone_minutes) {
    if (const auto height = height_in(text)) {
        return std::max(*height, Height{1});
    }
    SANQUAN_TRY_ASSIGN(const Instants instants, instants_in(text, zone_minutes));
    SANQUAN_TRY_ASSIGN(const Height before, height_at(ledger, time_at(instants.first - 1)));
    return before.next();
}

// A table that ends with the last block of a node that is catching up would be short, and look complete.
Status check_caught_up(const LedgerService& ledger, const Call& call, Height head) {
    constexpr std::uint64_t kUsualLagBlocks = 64;
    if (height_in(call.parameter("to").value_or("")) ||
        height_in(call.parameter("at").value_or(""))) {
        return {};
    }
    const std::uint64_t behind = ledger.health().blocks_behind;
    if (behind > kUsualLagBlocks) {
        return fail(Code::kNodeBehind, "this node has only reached block " +
                                           std::to_string(head.value) + " of " +
                                           std::to_string(head.value + behind) +
                                           "; ask another node, or name a height with `at`");
    }
    return {};
}

}  // namespace

Result<BlockStamp> load_stamp(const LedgerService& ledger, Height height) {
    SANQUAN_TRY_ASSIGN(const PastState past, ledger.state_at(height));
    BlockStamp stamp{height, past.state.time, past.state.root,
                     genesis_block_digest(ledger.chain())};
    if (height.value > 0) {
        SANQUAN_TRY_ASSIGN(const Block block, load_final_block(ledger, height));
        stamp.digest = block.digest;
    }
    return stamp;
}

Result<Height> height_at(const LedgerService& ledger, TimeMs time) {
    const StateSnapshot now = ledger.state();
    if (now.time <= time) {
        return now.height;
    }
    Height early;
    Height late = now.height;
    bool lacks_early = false;
    while (early.next() < late) {
        const Height middle{early.value + (late.value - early.value) / 2};
        const auto block = load_final_block(ledger, middle);
        if (!block && block.error().code != Code::kHistoryPruned) {
            return tl::unexpected(block.error());
        }
        if (block && block->header.time > time) {
            late = middle;
        } else {
            early = middle;
            lacks_early = !block;
        }
    }
    if (lacks_early) {
        return fail(Code::kHistoryPruned, "this node's blocks begin after that time, at height " +
                                              std::to_string(late.value) +
                                              "; ask a node with the whole history");
    }
    return early;
}

Result<std::int32_t> zone_of(const Call& call) {
    const auto zone = parse_zone_offset(with_plus(call.parameter("zone").value_or("+08:00")));
    if (!zone) {
        return fail(Code::kBadRequest, "zone must be Z or an offset such as +08:00");
    }
    return zone->minutes_east;
}

Result<Height> last_height_of(const LedgerService& ledger, const std::string& text,
                              std::int32_t zone_minutes) {
    if (const auto height = height_in(text)) {
        return *height;
    }
    SANQUAN_TRY_ASSIGN(const Instants instants, instants_in(text, zone_minutes));
    return height_at(ledger, time_at(instants.last));
}

Result<Period> period_of(const LedgerService& ledger, const Call& call) {
    Period period;
    SANQUAN_TRY_ASSIGN(period.zone_minutes, zone_of(call));
    const auto day = call.parameter("day");
    if (day &&
        (call.parameter("from") || call.parameter("to") || !parse_rfc3339(*day + "T00:00:00Z"))) {
        return fail(Code::kBadRequest,
                    "day takes a date such as 2026-12-01, and replaces from and to");
    }
    const auto from = day ? day : call.parameter("from");
    const auto begins = instants_in(from.value_or(""), period.zone_minutes);
    const auto ends = instants_in(call.parameter("to").value_or(""), period.zone_minutes);
    if (begins && ends && begins->first > ends->last) {
        return fail(Code::kBadRequest, "from is later than to");
    }
    const Height head = ledger.state().height;
    std::optional<Height> last;
    for (const char* name : {"day", "to", "at"}) {
        if (const auto text = call.parameter(name)) {
            SANQUAN_TRY_ASSIGN(const Height height,
                               last_height_of(ledger, *text, period.zone_minutes));
            last = std::min(height, last.value_or(height));
        }
    }
    if (last.value_or(head) >= head) {
        SANQUAN_TRY(check_caught_up(ledger, call, head));
    }
    SANQUAN_TRY_ASSIGN(period.to, load_stamp(ledger, last.value_or(head)));
    if (from) {
        SANQUAN_TRY_ASSIGN(period.from, first_height_of(ledger, *from, period.zone_minutes));
        // A start in the future would otherwise depend on this node's height.
        period.from = std::min(period.from, period.to.height.next());
    }
    return period;
}

}  // namespace sanquan::node
