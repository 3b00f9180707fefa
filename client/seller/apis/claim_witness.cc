#include "client/seller/apis/claim_witness.h"

#include <algorithm>
#include <map>
#include <mutex>
#include <tuple>
#include <utility>

namespace sanquan::seller {
namespace {

// A process that stops may have one claim on its way, and then sends a last one.
constexpr int kPartingClaimsMax = 2;

class ClaimWitness final : public MeterLedger {
  public:
    ClaimWitness(std::unique_ptr<MeterLedger> ledger,
                 std::function<void(const ForeignClaim&)> on_foreign)
        : ledger_(std::move(ledger)), on_foreign_(std::move(on_foreign)) {}

    Result<MeterPermit> ask(const std::string& meter) override {
        SANQUAN_TRY_ASSIGN(auto permit, ledger_->ask(meter));
        observe(permit.terms);
        return permit;
    }

    Result<MeterPage> list(const std::string& cursor) override {
        SANQUAN_TRY_ASSIGN(auto page, ledger_->list(cursor));
        for (const MeterTerms& terms : page.meters) {
            observe(terms);
        }
        if (page.next_cursor.empty()) {
            const std::scoped_lock lock(mutex_);
            std::erase_if(meters_, [&](const auto& entry) { return entry.second.round < round_; });
            ++round_;
        }
        return page;
    }

    Result<MeterTerms> claim(const MeterTerms& meter, const MeterCount& count,
                             bool closes) override {
        // The count of this claim would cover another's that has come since the last look.
        std::ignore = ask(meter.id);
        const std::uint64_t before = note_sent(meter.id, count.answered);
        auto after = ledger_->claim(meter, count, closes);
        if (after) {
            observe(*after);
        } else if (after.error().code == Code::kMeterClaimed) {
            note_sent(meter.id, before);
        }
        return after;
    }

  private:
    struct Claims {
        std::uint64_t seen = 0;
        std::uint64_t sent = 0;  // it may arrive long after its timeout
        int foreign = 0;
        std::uint64_t round = 0;
    };

    std::uint64_t note_sent(const std::string& meter, std::uint64_t calls) {
        const std::scoped_lock lock(mutex_);
        return std::exchange(meters_[meter].sent, calls);
    }

    void observe(const MeterTerms& terms) {
        std::unique_lock lock(mutex_);
        Claims& claims = meters_.try_emplace(terms.id, Claims{.seen = terms.claimed}).first->second;
        const std::uint64_t explained = std::max(claims.seen, claims.sent);
        claims.seen = std::max(claims.seen, terms.claimed);
        claims.round = round_;
        if (terms.claimed > explained) {
            const ForeignClaim found{terms.id, terms.claimed - explained,
                                     ++claims.foreign > kPartingClaimsMax};
            lock.unlock();
            on_foreign_(found);
        }
    }

    std::unique_ptr<MeterLedger> ledger_;
    std::function<void(const ForeignClaim&)> on_foreign_;
    std::mutex mutex_;
    std::map<std::string, Claims> meters_;  // one that a whole round has not named is closed
    std::uint64_t round_ = 0;
};

}  // namespace

std::unique_ptr<MeterLedger> make_claim_witness(
    std::unique_ptr<MeterLedger> ledger, std::function<void(const ForeignClaim&)> on_foreign) {
    return std::make_unique<ClaimWitness>(std::move(ledger), std::move(on_foreign));
}

}  // namespace sanquan::seller
