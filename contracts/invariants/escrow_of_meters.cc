// Invariant escrow_of_meters: a meter has paid exactly the price of its claimed calls, and its escrow is the rest of the deposit.
//
// An open meter stands in both parties' lists. A closed one has neither escrow nor entries, and never changes again.
#include <set>

#include "contracts/core/records.h"
#include "contracts/invariants/all.h"
#include "contracts/money/meter_records.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/meter_keys.h"
#include "ledger/model/meter_messages.h"

namespace sanquan::contracts {
namespace {

bool is_meter_sound(const ReadView& view, const wire::MeterRecord& meter) {
    const auto offer = find_call_offer(view, meter.listing());
    if (!offer || meter.claimed() > meter.calls()) {
        return false;
    }
    const Result<Amount> deposit = cost_of_calls(*offer, meter.calls());
    const Result<Amount> paid = cost_of_calls(*offer, meter.claimed());
    if (!deposit || !paid || deposit->encode() != meter.deposit().amount() ||
        paid->encode() != meter.paid().amount()) {
        return false;
    }
    const bool is_open = meter.status() == wire::METER_OPEN;
    const auto escrow = load<wire::EscrowRecord>(view, keys::escrow(meter.id()));
    return escrow.has_value() == (is_open && meter.has_deposit()) &&
           (!escrow || (escrow->money().currency() == offer->price().currency() &&
                        escrow->money().amount() == deposit->minus(*paid)->encode())) &&
           exists<tables::MeterOf>(view, meter.buyer(), meter.id()) == is_open &&
           exists<tables::MeterOf>(view, meter.seller(), meter.id()) == is_open;
}

std::optional<std::string> flaw_of_meter(const ReadView& view, const std::string& id) {
    const auto meter = peek<tables::Meter>(view, id);
    if (meter && is_meter_sound(view, *meter)) {
        return std::nullopt;
    }
    return "the calls, payments, escrow and entries of meter " + id + " do not agree";
}

class EscrowOfMeters final : public Invariant {
  public:
    [[nodiscard]] std::string_view name() const override { return "escrow_of_meters"; }

    void visit(ByteView key, const SharedValue& before, const SharedValue& after) override {
        const ByteView id = key.substr(key.rfind('/') + 1);
        if (id.starts_with(keys::kMeterPrefix)) {
            touched_.emplace(id);
        }
        if (is_record(key, "meter")) {
            const auto was = record_in<wire::MeterRecord>(before);
            if (was->status() == wire::METER_CLOSED ||
                was->claimed() > record_in<wire::MeterRecord>(after)->claimed()) {
                undone_ = id;
            }
        }
    }

    [[nodiscard]] std::optional<std::string> finalize(const ReadView& view) override {
        if (!undone_.empty()) {
            return "a claim or the closing of meter " + undone_ + " was undone";
        }
        for (const std::string& id : touched_) {
            if (auto flaw = flaw_of_meter(view, id)) {
                return flaw;
            }
        }
        return std::nullopt;
    }

  private:
    std::set<std::string> touched_;
    std::string undone_;
};

}  // namespace

std::unique_ptr<Invariant> make_escrow_of_meters() { return std::make_unique<EscrowOfMeters>(); }

MaybeFlaw whole_escrow_of_meters(const WholeState& state) {
    const MaybeFlaw flaw =
        walk_ids(state, "meter/", [&](const Bytes& id) { return flaw_of_meter(state.view, id); });
    return flaw ? flaw : walk_ids(state, keys::escrow(keys::kMeterPrefix), [&](const Bytes& rest) {
        return flaw_of_meter(state.view, Bytes(keys::kMeterPrefix) + rest);
    });
}

}  // namespace sanquan::contracts
