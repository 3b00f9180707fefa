// Invariant legs_together: a signed agreement has settled every licence, an unsigned one none, and
// no payee has returned more than it received.
#include <set>

#include "contracts/core/records.h"
#include "contracts/invariants/all.h"
#include "ledger/base/amount.h"
#include "ledger/codec/agreement.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {
namespace {

bool is_leg_settled(const ReadView& view, const wire::AgreedLicence& licence) {
    const auto order = peek<tables::Order>(view, licence.order());
    return order && order->status() == wire::SETTLED && order->listing() == licence.listing() &&
           order->buyer() == licence.holder() && order->usage_grant() == licence.grant() &&
           order->price().amount() == licence.price().amount();
}

std::optional<std::string> flaw_of_agreement(const ReadView& view, const std::string& id) {
    const auto agreement = peek<tables::Agreement>(view, id);
    if (!agreement) {
        return "agreement " + id + " was deleted";
    }
    for (const wire::AgreedLicence& licence : agreement->licences()) {
        if (is_leg_settled(view, licence) != (agreement->signed_ms() != 0)) {
            return "the legs of agreement " + id + " were not settled together";
        }
    }
    for (const wire::AgreementEntry& entry : agreement->entries()) {
        const auto paid = Amount::decode(entry.paid().amount());
        const auto returned = Amount::decode(entry.returned().amount());
        if (!paid || !returned || *returned > *paid) {
            return "agreement " + id + " returned more than was paid";
        }
    }
    return std::nullopt;
}

class LegsTogether final : public Invariant {
  public:
    [[nodiscard]] std::string_view name() const override { return "legs_together"; }

    void visit(ByteView key, const SharedValue& /*before*/, const SharedValue& /*after*/) override {
        if (is_record(key, "agreement")) {
            touched_.emplace(key.substr(key.find('/') + 1));
        }
    }

    [[nodiscard]] std::optional<std::string> finalize(const ReadView& view) override {
        for (const std::string& id : touched_) {
            if (auto flaw = flaw_of_agreement(view, id)) {
                return flaw;
            }
        }
        return std::nullopt;
    }

  private:
    std::set<std::string> touched_;
};

}  // namespace

std::unique_ptr<Invariant> make_legs_together() { return std::make_unique<LegsTogether>(); }

MaybeFlaw whole_legs_together(const WholeState& state) {
    return walk_records<wire::AgreementRecord>(
        state, "agreement/", [&](const Bytes& key, const Bytes& id, const wire::AgreementRecord&) {
            const auto what = flaw_of_agreement(state.view, id);
            return what ? MaybeFlaw(Flaw{key, *what}) : std::nullopt;
        });
}

}  // namespace sanquan::contracts
