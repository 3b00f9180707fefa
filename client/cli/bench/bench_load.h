// Load for `sanquan bench`: many transactions at once, or so many a second; and what executing them cost the nodes.
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "client/lib/bulk_submitter.h"
#include "client/lib/ledger_client.h"
#include "client/lib/transaction_builder.h"

namespace sanquan::cli {

using MakeTransaction = std::function<Result<client::SignedTransaction>()>;

struct LoadResult {
    std::uint64_t accepted = 0;
    std::uint64_t failed = 0;
    TimeMs began;
    double seconds = 0;
    double processor_seconds = 0;               // of all nodes and this program, meanwhile
    std::string failure;                        // the last one
    std::vector<client::HttpResponse> answers;  // in the order of making, if the shape keeps them
};

// Measures the time of a load, and the processor time that all nodes and this program spend meanwhile.
class Stopwatch {
  public:
    explicit Stopwatch(std::vector<client::NodeAddress> all_nodes) : nodes_(std::move(all_nodes)) {}

    void start();
    [[nodiscard]] double seconds() const;
    [[nodiscard]] bool has_time(std::size_t limit) const {
        return seconds() < static_cast<double>(limit);
    }
    void stop(LoadResult& result) const;

  private:
    std::vector<client::NodeAddress> nodes_;
    double spent_before_ = 0;
    TimeMs began_;
    std::chrono::steady_clock::time_point start_;
};

// Which transaction may be sent next when number k and number k + `period` trade the same assets:
// the later one waits for the answer to the earlier, whatever order answers come in.
class Rotation {
  public:
    Rotation(std::size_t transactions, std::size_t period);

    // The lowest number whose assets rest; nothing when all that are left wait for an answer.
    std::optional<std::size_t> next();
    void answered(std::size_t number);

  private:
    std::size_t transactions_;
    std::size_t period_;
    std::set<std::size_t> ready_;
};

struct LoadShape {
    std::size_t transactions = 1;
    std::size_t connections = 1;
    std::size_t period = 1;  // of Rotation; no more than so many are under way at once
    bool keeps_answers = false;
    bool bundled = true;  // small transactions share HTTP requests
    // Unless it is 0, the load lasts this long, whatever `transactions` says, and is signed as it goes.
    std::size_t seconds = 0;
    std::function<Status()> finish = nullptr;  // runs after the last answer, before the clock stops
};

// Whether the ledger accepted every operation. It does not parse the answer, since the load shares its cores with the nodes.
bool is_accepted(const client::SubmitResult& sent);

// Signs everything and connects first, then sends to `nodes` with many under way at once; the clock runs from the
// first byte sent to the last answer "final". What is spent is asked of `all_nodes`.
Result<LoadResult> run_load(const std::vector<client::NodeAddress>& nodes,
                            const std::vector<client::NodeAddress>& all_nodes,
                            const MakeTransaction& make, const LoadShape& shape);

// Signs everything first, then sends `per_second` of them, each at its moment whether or not the earlier ones are answered,
// as long as no more than `connections` are under way. Assets rest for a whole `period`.
Result<LoadResult> run_paced(const Chain& chain, const std::vector<client::NodeAddress>& nodes,
                             const MakeTransaction& make, const LoadShape& shape,
                             std::size_t per_second);

// Milliseconds from sending to the answer, ascending; one transaction at a time, `per_second` of
// them.
Result<std::vector<double>> run_light(client::LedgerClient& ledger, const MakeTransaction& make,
                                      client::Stage stage, std::size_t transactions,
                                      std::size_t per_second);

// Waits, for at most half a minute, until the nodes have indexed the set-up. They would otherwise slow the measurement of
// the ceiling, which flatters every ratio to it.
void wait_until_idle(const std::vector<client::NodeAddress>& nodes);

// What all nodes together executed since their start, by their own /metrics.
struct ExecutionWork {
    double operations = 0;
    double processor_seconds = 0;  // rules and authenticated state
};
Result<ExecutionWork> execution_work(const std::vector<client::NodeAddress>& nodes);

// Signatures of 300-byte messages that so many cores verify a second, each of them, all at work at once for half a
// second: a core alone is faster than one beside busy ones, and a network under load keeps all of them busy.
double signature_ceiling(KeyAlgorithm algorithm, unsigned cores);

// The median of 200 syncs of 4 KiB in `folder`, in milliseconds; 0 when nothing can be written there.
double sync_milliseconds(const std::filesystem::path& folder);

// The value below which `share` (0 to 1) of the ascending `values` lie; 0 for none.
double percentile(const std::vector<double>& values, double share);

}  // namespace sanquan::cli
