// Invariant custody_adds_up: a custody account's sums explain its balance, and equal what its lines and payouts hold.
#include <map>
#include <optional>

#include "contracts/bank/custody_book.h"
#include "contracts/invariants/all.h"
#include "ledger/model/bank_keys.h"

namespace sanquan::contracts {
namespace {

class CustodyAddsUp final : public Invariant {
  public:
    [[nodiscard]] std::string_view name() const override { return "custody_adds_up"; }

    void visit(ByteView key, const SharedValue& before, const SharedValue& after) override {
        visit_side(key, before, -1);
        visit_side(key, after, 1);
    }

    [[nodiscard]] std::optional<std::string> finalize(const ReadView& /*view*/) override {
        const MaybeFlaw found = flaw();
        return found ? std::optional(found->key + " " + found->what) : std::nullopt;
    }

    void add(ByteView key, const wire::CustodyRecord& head, int sign) {
        Drift& drift = add_sums(Bytes(key), head, -sign);
        for (const std::int64_t part : {head.terms().opening(), head.issued(), head.held(),
                                        head.waiting_in(), head.own(), head.by_hand()}) {
            drift.unexplained += wrapped(part, sign);
        }
        for (const std::int64_t part : {head.waiting_out(), head.unrecovered(), head.balance()}) {
            drift.unexplained -= wrapped(part, sign);
        }
        drift.unbooked += wrapped(head.balance(), sign) - wrapped(head.terms().opening(), sign);
    }

    void add(ByteView key, const wire::BankLineRecord& line, int sign) {
        wire::CustodyRecord sums;
        count_line(sums, line, 1);
        const std::size_t start = key.find('/') + 1;
        const Bytes account = keys::join({"custody", key.substr(start, key.rfind('/') - start)});
        add_sums(account, sums, sign).unbooked -= wrapped(line.entry().change(), sign);
    }

    void add(ByteView /*key*/, const wire::PayoutRecord& payout, int sign) {
        wire::CustodyRecord sums;
        count_payout(sums, payout, 1);
        add_sums(keys::custody(payout.money().currency(), payout.bank()), sums, sign);
    }

    [[nodiscard]] MaybeFlaw flaw() const {
        for (const auto& [key, drift] : drifts_) {
            if (drift != Drift()) {
                return Flaw{key, drift.unexplained != 0
                                     ? "has a balance that its sums do not explain"
                                     : "disagrees with its lines and payouts"};
            }
        }
        return std::nullopt;
    }

  private:
    // Each is zero in a sound account. They wrap, so that a damaged state cannot overflow them.
    struct Drift {
        std::uint64_t unexplained = 0;
        std::uint64_t unbooked = 0;
        std::uint64_t held = 0;
        std::uint64_t waiting_in = 0;
        std::uint64_t waiting_out = 0;
        std::uint64_t own = 0;
        std::uint64_t by_hand = 0;
        bool operator==(const Drift&) const = default;
    };

    static std::uint64_t wrapped(std::int64_t sum, int sign) {
        return static_cast<std::uint64_t>(sum) * static_cast<std::uint64_t>(sign);
    }

    Drift& add_sums(const Bytes& account, const wire::CustodyRecord& sums, int sign) {
        Drift& drift = drifts_[account];
        drift.held += wrapped(sums.held(), sign);
        drift.waiting_in += wrapped(sums.waiting_in(), sign);
        drift.waiting_out += wrapped(sums.waiting_out(), sign);
        drift.own += wrapped(sums.own(), sign);
        drift.by_hand += wrapped(sums.by_hand(), sign);
        return drift;
    }

    void visit_side(ByteView key, const SharedValue& value, int sign) {
        if (!value) {
            return;
        }
        if (is_record(key, "custody")) {
            add(key, *value->as<wire::CustodyRecord>(), sign);
        } else if (is_record(key, "bank-line")) {
            add(key, *value->as<wire::BankLineRecord>(), sign);
        } else {
            add(key, *value->as<wire::PayoutRecord>(), sign);
        }
    }

    std::map<Bytes, Drift> drifts_;  // by the account's key
};

}  // namespace

std::unique_ptr<Invariant> make_custody_adds_up() { return std::make_unique<CustodyAddsUp>(); }

MaybeFlaw whole_custody_adds_up(const WholeState& state) {
    CustodyAddsUp sums;
    const auto add = [&](const Bytes& key, const Bytes& /*id*/, const auto& record) -> MaybeFlaw {
        sums.add(key, record, 1);
        return std::nullopt;
    };
    MaybeFlaw flaw = walk_records<wire::CustodyRecord>(state, "custody/", add);
    if (!flaw) {
        flaw = walk_records<wire::BankLineRecord>(state, "bank-line/", add);
    }
    if (!flaw) {
        flaw = walk_records<wire::PayoutRecord>(state, "payout/", add);
    }
    return flaw ? flaw : sums.flaw();
}

}  // namespace sanquan::contracts
