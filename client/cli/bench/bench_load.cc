#include "client/cli/bench/bench_load.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <boost/json/serialize.hpp>
#include <chrono>
#include <cmath>
#include <cstdlib>
#include <ctime>
#include <future>
#include <limits>
#include <map>
#include <optional>
#include <thread>
#include <utility>

#include "client/lib/bundles.h"
#include "ledger/crypto/random.h"
#include "ledger/crypto/signature.h"
#include "ledger/crypto/signing_key.h"

namespace sanquan::cli {
namespace {

using Clock = std::chrono::steady_clock;

double seconds_since(Clock::time_point start) {
    return std::chrono::duration<double>(Clock::now() - start).count();
}

void count(const Result<client::SubmitAnswer>& answer, LoadResult& result) {
    if (answer && answer->accepted) {
        ++result.accepted;
        return;
    }
    ++result.failed;
    result.failure =
        answer ? boost::json::serialize(answer->body).substr(0, 400) : to_string(answer.error());
}

Result<std::vector<client::SignedTransaction>> sign_all(const MakeTransaction& make,
                                                        std::size_t transactions) {
    std::vector<client::SignedTransaction> ready;
    ready.reserve(transactions);
    for (std::size_t i = 0; i < transactions; ++i) {
        SANQUAN_TRY_ASSIGN(auto one, make());
        ready.push_back(std::move(one));
    }
    return ready;
}

// The value of a line "NAME VALUE" of Prometheus text; nothing without one.
std::optional<double> metric(const std::string& text, const std::string& name) {
    const auto line = text.find("\n" + name + " ");
    return line == std::string::npos
               ? std::nullopt
               : std::optional(std::strtod(text.c_str() + line + name.size() + 2, nullptr));
}

// What the nodes that answer, and this process, have used since they began. On a machine that does
// other work too it says what a transaction costs; the clock does not.
double processor_seconds(const std::vector<client::NodeAddress>& nodes) {
    timespec own{};
    clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &own);
    double sum = static_cast<double>(own.tv_sec) + static_cast<double>(own.tv_nsec) / 1e9;
    client::HttpRequest request;
    request.target = "/metrics";
    for (const client::NodeAddress& node : nodes) {
        const auto response = client::HttpClient(node).request(request, std::chrono::seconds(5));
        sum += response ? metric(response->body, "process_cpu_seconds_total").value_or(0) : 0;
    }
    return sum;
}

}  // namespace

bool is_accepted(const client::SubmitResult& sent) {
    return sent.response && sent.response->status == 200 &&
           sent.response->body.find(R"("accepted":true)") != std::string::npos;
}

void wait_until_idle(const std::vector<client::NodeAddress>& nodes) {
    constexpr double kIdleSecondsPerNode = 0.03;
    double spent = processor_seconds(nodes);
    // A node begins to index up to two seconds after the last block.
    for (int second = 0, idle = 0; second < 30 && idle < 2; ++second) {
        std::this_thread::sleep_for(std::chrono::seconds(1));
        const double before = std::exchange(spent, processor_seconds(nodes));
        idle =
            spent - before < kIdleSecondsPerNode * static_cast<double>(nodes.size()) ? idle + 1 : 0;
    }
}

void Stopwatch::start() {
    spent_before_ = processor_seconds(nodes_);
    began_ = client::now_ms();
    start_ = Clock::now();
}

double Stopwatch::seconds() const { return seconds_since(start_); }

void Stopwatch::stop(LoadResult& result) const {
    result.began = began_;
    result.seconds = seconds();
    result.processor_seconds = processor_seconds(nodes_) - spent_before_;
}

Rotation::Rotation(std::size_t transactions, std::size_t period)
    : transactions_(transactions), period_(std::max<std::size_t>(period, 1)) {
    for (std::size_t number = 0; number < std::min(transactions_, period_); ++number) {
        ready_.insert(number);
    }
}

std::optional<std::size_t> Rotation::next() {
    if (ready_.empty()) {
        return std::nullopt;
    }
    return ready_.extract(ready_.begin()).value();
}

void Rotation::answered(std::size_t number) {
    if (number + period_ < transactions_) {
        ready_.insert(number + period_);
    }
}

Result<LoadResult> run_load(const std::vector<client::NodeAddress>& nodes,
                            const std::vector<client::NodeAddress>& all_nodes,
                            const MakeTransaction& make, const LoadShape& shape) {
    const bool is_timed = shape.seconds > 0;
    const std::size_t transactions =
        is_timed ? std::numeric_limits<std::size_t>::max() / 2 : shape.transactions;
    std::map<std::size_t, client::SignedTransaction> ready;
    std::size_t made = 0;
    const auto sign_first = [&](std::size_t count) -> Status {
        for (; made < count; ++made) {
            SANQUAN_TRY_ASSIGN(ready[made], make());
        }
        return {};
    };
    Status signing = sign_first(is_timed ? 0 : transactions);
    LoadResult result;
    result.answers.resize(shape.keeps_answers ? transactions : 0);
    Rotation rotation(transactions, shape.period);
    Stopwatch watch(all_nodes);
    client::BulkOptions options;
    options.wait = client::Stage::kFinal;
    options.connections = std::min({shape.connections, shape.period, transactions});
    options.connected = [&] { watch.start(); };
    const auto submit = shape.bundled ? client::submit_bundled : client::submit_all;
    SANQUAN_TRY(submit(
        nodes, options,
        [&]() -> std::optional<client::SubmitTask> {
            const auto at = rotation.next();
            if (at && signing && watch.has_time(shape.seconds)) {
                signing = sign_first(*at + 1);
            }
            // What is signed must be sent even after the end, because the next load counts on those sales.
            auto one = at && signing ? ready.extract(*at) : decltype(ready)::node_type();
            return one ? std::optional(client::SubmitTask{*at, std::move(one.mapped())})
                       : std::nullopt;
        },
        [&](const client::SubmitResult& sent) {
            rotation.answered(sent.number);
            if (is_accepted(sent)) {
                ++result.accepted;
                if (shape.keeps_answers) {
                    result.answers[sent.number] = *sent.response;
                }
                return;
            }
            count(sent.response ? client::parse_submit_answer(*sent.response)
                                : tl::unexpected(sent.response.error()),
                  result);
        }));
    SANQUAN_TRY(signing);
    SANQUAN_TRY(shape.finish ? shape.finish() : Status());
    watch.stop(result);
    return result;
}

Result<LoadResult> run_paced(const Chain& chain, const std::vector<client::NodeAddress>& nodes,
                             const MakeTransaction& make, const LoadShape& shape,
                             std::size_t per_second) {
    SANQUAN_TRY_ASSIGN(const auto ready, sign_all(make, shape.transactions));
    const std::chrono::duration<double> step(1.0 / static_cast<double>(per_second));
    std::atomic<std::size_t> next{0};
    const auto start = Clock::now();
    const auto send_some = [&](std::size_t first_node) {
        auto own_order = nodes;
        std::rotate(own_order.begin(),
                    own_order.begin() + static_cast<std::ptrdiff_t>(first_node % nodes.size()),
                    own_order.end());
        client::LedgerClient ledger(chain, std::move(own_order));
        LoadResult sent;
        for (std::size_t at = next++; at < ready.size(); at = next++) {
            const auto due = start + static_cast<double>(at) * step;
            std::this_thread::sleep_until(std::chrono::time_point_cast<Clock::duration>(due));
            count(ledger.submit(ready[at], client::Stage::kFinal), sent);
        }
        return sent;
    };
    std::vector<std::future<LoadResult>> senders;
    senders.resize(std::min(shape.connections, shape.period));
    for (std::size_t i = 0; i < senders.size(); ++i) {
        senders[i] = std::async(std::launch::async, send_some, i);
    }
    LoadResult result;
    for (auto& sender : senders) {
        const LoadResult part = sender.get();
        result.accepted += part.accepted;
        result.failed += part.failed;
        result.failure = part.failed > 0 ? part.failure : result.failure;
    }
    result.seconds = seconds_since(start);
    return result;
}

Result<std::vector<double>> run_light(client::LedgerClient& ledger, const MakeTransaction& make,
                                      client::Stage stage, std::size_t transactions,
                                      std::size_t per_second) {
    std::vector<double> milliseconds;
    const auto step = std::chrono::duration<double>(1.0 / static_cast<double>(per_second));
    auto due = Clock::now();
    for (std::size_t i = 0; i < transactions; ++i) {
        SANQUAN_TRY_ASSIGN(const auto one, make());
        const auto start = Clock::now();
        SANQUAN_TRY_ASSIGN(const auto answer, ledger.submit(one, stage));
        if (!answer.accepted) {
            return fail(Code::kRefusedByLedger, boost::json::serialize(answer.body).substr(0, 400));
        }
        milliseconds.push_back(seconds_since(start) * 1'000);
        due += std::chrono::duration_cast<Clock::duration>(step);
        std::this_thread::sleep_until(due);
    }
    std::sort(milliseconds.begin(), milliseconds.end());
    return milliseconds;
}

Result<ExecutionWork> execution_work(const std::vector<client::NodeAddress>& nodes) {
    ExecutionWork work;
    for (const auto& node : nodes) {
        client::HttpClient http(node);
        client::HttpRequest request;
        request.target = "/metrics";
        SANQUAN_TRY_ASSIGN(const auto answer, http.request(request, std::chrono::seconds(10)));
        const auto operations = metric(answer.body, "sanquan_operations_total");
        const auto seconds = metric(answer.body, "sanquan_execute_seconds_total");
        if (!operations || !seconds) {
            return fail(Code::kBadAnswer, node.name + " does not report its execution time");
        }
        work.operations += *operations;
        work.processor_seconds += *seconds;
    }
    return work;
}

double sync_milliseconds(const std::filesystem::path& folder) {
    constexpr std::size_t kSyncs = 200;
    std::string name = (folder / "sync-XXXXXX").string();
    const int file = ::mkostemp(name.data(), O_CLOEXEC);
    if (file < 0) {
        return 0;
    }
    ::unlink(name.c_str());
    const std::string page(4'096, '\0');
    std::vector<double> times;
    while (times.size() < kSyncs) {
        const auto start = Clock::now();
        if (::write(file, page.data(), page.size()) < 0 || ::fdatasync(file) != 0) {
            break;
        }
        times.push_back(seconds_since(start) * 1'000);
    }
    ::close(file);
    std::sort(times.begin(), times.end());
    return times.size() == kSyncs ? times[kSyncs / 2] : 0;
}

double signature_ceiling(KeyAlgorithm algorithm, unsigned cores) {
    const auto key = SigningKey::generate(algorithm);
    const Bytes message = random_bytes(300);
    const Bytes signature = key.sign(message);
    const auto start = Clock::now();
    const auto verify_some = [&] {
        std::uint64_t verified = 0;
        while (seconds_since(start) < 0.5) {
            for (int i = 0; i < 100; ++i) {
                verified += verify(key.public_key(), message, signature) ? 1U : 0U;
            }
        }
        return static_cast<double>(verified) / seconds_since(start);
    };
    std::vector<std::future<double>> others;
    for (unsigned core = 1; core < cores; ++core) {
        others.push_back(std::async(std::launch::async, verify_some));
    }
    double sum = verify_some();
    for (auto& other : others) {
        sum += other.get();
    }
    return sum / cores;
}

double percentile(const std::vector<double>& values, double share) {
    if (values.empty()) {
        return 0;
    }
    return values[static_cast<std::size_t>(
        std::lround(share * static_cast<double>(values.size() - 1)))];
}

}  // namespace sanquan::cli
