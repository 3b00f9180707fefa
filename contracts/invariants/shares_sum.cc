// Invariant shares_sum: the ownership shares of every asset and company sum to 10,000 basis points, each owner
// named once.
#include "contracts/invariants/all.h"
#include "ledger/base/amount.h"
#include "ledger/base/assert.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {
namespace {

// An asset that is gone counts as one without owners.
template <typename Record>
std::optional<std::string> flaw_of_shares(const Record& record) {
    std::uint64_t sum = 0;
    std::string_view previous;
    bool ordered = true;
    for (const wire::OwnershipShare& owner : record.owners()) {
        sum += owner.basis_points();
        ordered = ordered && previous < owner.organisation() && owner.basis_points() > 0;
        previous = owner.organisation();
    }
    if (sum != kBasisPointsWhole || !ordered) {
        return "has shares of " + std::to_string(sum);
    }
    return std::nullopt;
}

class SharesSum final : public Invariant {
  public:
    [[nodiscard]] std::string_view name() const override { return "shares_sum"; }

    void visit(ByteView key, const SharedValue& /*before*/, const SharedValue& after) override {
        if (is_record(key, "asset")) {
            judge<wire::AssetRecord>(key, after);
        } else if (is_record(key, "stakes")) {
            judge<wire::StakesRecord>(key, after);
        }
    }

    [[nodiscard]] std::optional<std::string> finalize(const ReadView& /*view*/) override {
        return breach_;
    }

  private:
    template <typename Record>
    void judge(ByteView key, const SharedValue& after) {
        if (const auto flaw = flaw_of_shares(*record_in<Record>(after))) {
            breach_ = std::string(key) + " " + *flaw;
        }
    }

    std::optional<std::string> breach_;
};

}  // namespace

std::unique_ptr<Invariant> make_shares_sum() { return std::make_unique<SharesSum>(); }

MaybeFlaw whole_shares_sum(const WholeState& state) {
    const auto check = [](const Bytes& key, const Bytes& /*id*/, const auto& record) -> MaybeFlaw {
        auto what = flaw_of_shares(record);
        return what ? MaybeFlaw(Flaw{key, *std::move(what)}) : std::nullopt;
    };
    MaybeFlaw flaw = walk_records<wire::AssetRecord>(state, "asset/", check);
    return flaw ? flaw : walk_records<wire::StakesRecord>(state, "stakes/", check);
}

}  // namespace sanquan::contracts
