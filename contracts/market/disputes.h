// Where the dispute 争议 about an order stands, and what its panels have ruled. Rulings and their finality are worked out
// when somebody asks. SettleOrder and CancelOrder carry a final ruling out. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

enum class DisputeStatus : std::uint8_t { kOpened, kPanel, kDecided, kAppealed, kFinal, kClosed };

// "OPENED" for kOpened.
std::string_view name_of(DisputeStatus status);

struct Ruling {
    std::uint32_t refund_basis_points = 0;
    TimeMs final_from;  // unless an appeal, or the ruling on one, comes first
};

// A complaint from before the upgrade has no record, so this makes one from the order.
wire::DisputeRecord dispute_of(const ReadView& view, const wire::OrderRecord& order);

// The ruling that stands at `now`: the highest refund that a majority of the panel supports.
std::optional<Ruling> standing_ruling(const ReadView& view, const wire::DisputeRecord& dispute,
                                      ChainProfile profile, TimeMs now);
// The same, while the order waits for it to be carried out.
std::optional<Ruling> pending_ruling(const ReadView& view, const Context& context,
                                     const wire::OrderRecord& order);

DisputeStatus dispute_status(const ReadView& view, const wire::OrderRecord& order,
                             const wire::DisputeRecord& dispute, ChainProfile profile, TimeMs now);

// The panel of the present instance. It has no seats until it is convened.
const wire::Panel& sitting_panel(const wire::DisputeRecord& dispute);

// Whether an arbiter alone may no longer decide the complaint.
bool needs_panel(const ReadView& view, const Context& context, const wire::OrderRecord& order);

}  // namespace sanquan::contracts
