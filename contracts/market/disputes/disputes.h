// Where the dispute 争议 about an order stands, and what its panels have ruled. Rulings and their finality are worked out
// when somebody asks. SettleOrder, CancelOrder and SettleDeposit carry a final ruling out. Pure.
//
// Example: the three members of a panel propose refunds of 0%, 40% and 100%. Two of them support at
// least 40%, so the ruling is 40%.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/codec/escrow.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

enum class DisputeStatus : std::uint8_t { kOpened, kPanel, kDecided, kAppealed, kFinal, kClosed };

// "OPENED" for kOpened.
std::string_view name_of(DisputeStatus status);

struct Ruling {
    std::uint32_t refund_basis_points = 0;
    TimeMs final_from;  // unless an appeal, or the ruling on one, comes first

    // The last moment at which it is not final. Both are kUntilDecided during an appeal that does not lapse.
    [[nodiscard]] TimeMs final_after() const;
};

// Whether a complaint about the order's delivery, or about its deposit, is open.
bool is_disputed(const ReadView& view, const wire::OrderRecord& order);
Verdict require_disputed(const ReadView& view, const wire::OrderRecord& order);  // kOrderStatus

// When the latest complaint was made; 0 for one under rules version 1.
TimeMs complained_at(const ReadView& view, const wire::OrderRecord& order);

// The stored record, or one that names only the parties.
wire::HearingRecord hearing_record(const ReadView& view, const wire::OrderRecord& order);

// Whether a side has taken the complaint to the stand-ins.
bool is_referred(const ReadView& view, const wire::OrderRecord& order);

// What the sender says now.
wire::Plea make_plea(const Context& context, const std::string& reason);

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
wire::Panel& mutable_sitting_panel(wire::DisputeRecord& dispute);

bool has_seat(const wire::Panel& panel, const std::string& organisation);

// The present instance has not ruled: kDisputeStatus.
Verdict require_no_ruling(const ReadView& view, const Context& context,
                          const wire::OrderRecord& order, const wire::DisputeRecord& dispute);

// Whether the network asks for panels, by its parameter or by its policy.
bool are_panels_required(const ReadView& view, const Context& context);

// Whether the complaint is beyond what an arbiter may decide alone.
bool needs_panel(const ReadView& view, const Context& context, const wire::OrderRecord& order);

}  // namespace sanquan::contracts
