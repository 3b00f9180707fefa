// The meters that the service knows. It keeps their permits fresh, claims their calls, and closes them when they are over.
//
// Only the network thread touches it. Workers get copies.
#pragma once

#include <chrono>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "client/seller/calls/buyer_logs.h"
#include "client/seller/calls/meter_ledger.h"

namespace sanquan::seller {

// Calls are claimed when the oldest has waited this long, or when there are this many.
struct ClaimSchedule {
    std::chrono::milliseconds interval{5'000};
    std::uint64_t calls = 10'000;
};

struct Meter {
    MeterTerms terms;
    std::shared_ptr<BuyerLog> log;
    MeterCount count;
    std::uint64_t running = 0;
    std::string pass_hex;  // once it has been verified
    CallSums sums;

    MeterPermit permit;
    std::shared_ptr<const ServedApi> api;  // a copy of the permit's, which running calls keep
    SteadyTime renewal_due;
    bool is_asking = false;
    std::vector<std::function<void()>> waiting;  // for the next permit

    std::optional<SteadyTime> unclaimed_since;
    SteadyTime no_claim_before;
    std::chrono::seconds claim_pause{0};  // grows while claims fail
    SteadyTime used;
    std::uint64_t round = 0;  // of the list that last named it

    // What the ledger's last answer says now.
    [[nodiscard]] Code permission(SteadyTime now) const {
        return now < permit.good_until ? permit.code : Code::kLedgerUnavailable;
    }
    // Whether it takes no new calls, ever.
    [[nodiscard]] bool is_over() const {
        return terms.stage != MeterStage::kOpen || count.answered >= terms.calls;
    }
    [[nodiscard]] std::uint64_t unclaimed() const { return count.answered - terms.claimed; }
};

class KnownMeters {
  public:
    KnownMeters(const std::filesystem::path& folder, ClaimSchedule rhythm, const CallLinks& links,
                NetworkThread& network)
        : rhythm_(rhythm), links_(links), network_(network), logs_(folder, network) {}

    [[nodiscard]] std::shared_ptr<Meter> find(std::string_view id) const;

    // Asks the ledger about a meter, and adds it if `accepts` agrees. That function runs on a worker.
    void meet(const std::string& id, std::function<bool(const MeterTerms&)> accepts,
              std::function<void(const Result<std::shared_ptr<Meter>>&)> done);

    // Whether the meter's permit is still good. It asks for the next one in time, so busy meters never wait.
    bool has_permit(const std::shared_ptr<Meter>& meter, SteadyTime now);

    [[nodiscard]] CallSums& strangers() { return strangers_; }

    void tick(SteadyTime now);
    // Claims whatever is left. It blocks.
    void stop();

  private:
    struct Listed;

    std::shared_ptr<Meter> learn(const MeterTerms& terms, std::shared_ptr<BuyerLog> log);
    void renew(const std::shared_ptr<Meter>& meter, SteadyTime now);
    void list_meters();
    void take_list(const Listed& listed);
    void end_round(SteadyTime now);
    [[nodiscard]] bool is_claim_due(Meter& meter, SteadyTime now) const;
    void claim_due(SteadyTime now);
    CallReport take_report();

    ClaimSchedule rhythm_;
    const CallLinks& links_;
    NetworkThread& network_;
    BuyerLogs logs_;
    std::map<std::string, std::shared_ptr<Meter>, std::less<>> meters_;
    CallSums strangers_;

    std::string cursor_;
    std::uint64_t round_ = 1;
    bool is_round_whole_ = true;  // every listed meter's log is open
    bool is_claiming_ = false;
    // Each is SteadyTime::max() while its job runs.
    SteadyTime list_due_;
    SteadyTime report_due_;
    SteadyTime removal_due_;
};

}  // namespace sanquan::seller
