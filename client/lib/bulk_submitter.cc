#include "client/lib/bulk_submitter.h"

#include <algorithm>
#include <array>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <exception>
#include <iterator>
#include <memory>
#include <utility>

#include "client/lib/bundles.h"
#include "client/lib/connection.h"
#include "client/lib/submit_doubt.h"

namespace sanquan::client {
namespace {

namespace asio = boost::asio;
using asio::awaitable;

constexpr auto kBackOff = std::chrono::milliseconds(50);
constexpr std::array<std::pair<Stage, std::string_view>, 3> kStages = {
    {{Stage::kAdmitted, "admitted"}, {Stage::kFinal, "final"}, {Stage::kSealed, "sealed"}}};

using Trust = std::shared_ptr<ServerTrust>;

// A bundle is answered when its last transaction is, so larger ones would leave more places idle.
constexpr std::size_t kBundleSize = 32;
constexpr std::size_t kBundledBytesMax = 4U << 10U;  // of one transaction

// The first lane that joins a bundle sends it on its own connection, while the others wait.
struct Bundle {
    explicit Bundle(asio::io_context& context)
        : answered(context, asio::steady_timer::time_point::max()) {}
    asio::steady_timer answered;
    Bytes body;
    std::vector<TransactionId> ids;
    std::vector<Result<HttpResponse>> responses;  // none if the node takes no bundles
    SubmitDoubt doubt;                            // about an answer that could not be split
};

// One for each node.
struct Bundling {
    bool enabled = false;
    std::shared_ptr<Bundle> gathering = nullptr;
};

struct Shared {
    asio::io_context& context;
    const std::vector<NodeAddress>& nodes;
    std::vector<Trust> trusts;
    const BulkOptions& options;
    const std::function<std::optional<SubmitTask>()>& next;
    const std::function<void(const SubmitResult&)>& done;
    std::string query;
    std::vector<Bundling> bundling;
    std::size_t under_way = 0;
    // Never expires. Idle lanes wait on it, and cancelling wakes them.
    asio::steady_timer& idle;
};

bool worth_another_try(const Result<HttpResponse>& response) {
    return !response || response->status == 429 || response->status == 503;
}

// Bundles borrow from the address's budget, which single transactions do not.
bool is_over_budget(const HttpResponse& response) {
    return response.status == 429 &&
           response.body.find(R"("code":"RATE_LIMITED")") != std::string::npos;
}

// One connection's life: takes tasks until there are none, moving to the next node when its own
// fails.
class Lane {
  public:
    Lane(Shared& shared, std::size_t node) : shared_(shared), node_(node) { attach(); }

    // A node that is not reachable shows with the first task.
    awaitable<void> connect() {
        [[maybe_unused]] const Status opened =
            co_await connection_->open(std::chrono::steady_clock::now() + kConnectTimeout);
    }

    awaitable<void> run() {
        while (true) {
            std::optional<SubmitTask> task = shared_.next();
            if (task) {
                ++shared_.under_way;
                shared_.idle.cancel_one();  // the last result may have released several tasks
                SubmitResult result = co_await submit(std::move(*task));
                --shared_.under_way;
                shared_.done(result);
            } else if (shared_.options.ask_again && shared_.under_way > 0) {
                co_await shared_.idle.async_wait(kWait);
            } else {
                break;
            }
        }
        connection_->close();
    }

  private:
    void attach() {
        connection_ = std::make_unique<Connection>(shared_.context, shared_.nodes[node_],
                                                   shared_.trusts[node_]);
    }

    awaitable<SubmitResult> submit(SubmitTask task) {
        const auto start = std::chrono::steady_clock::now();
        Result<HttpResponse> response = fail(Code::kUnreachable);
        SubmitDoubt doubt;
        for (std::uint32_t attempt = 0; attempt < shared_.options.attempts_max; ++attempt) {
            if (attempt > 0) {
                asio::steady_timer timer(shared_.context, kBackOff * (1U << (attempt - 1)));
                co_await timer.async_wait(kWait);
                node_ = (node_ + 1) % shared_.nodes.size();
                attach();
            }
            if (attempt == 0 && shared_.bundling[node_].enabled &&
                task.transaction.raw.size() <= kBundledBytesMax) {
                response = co_await send_bundled(&task.transaction, &doubt);
            } else {
                response = co_await send_alone(task.transaction.raw);
            }
            doubt.note(response);
            if (!worth_another_try(response)) {
                break;
            }
        }
        SubmitResult result;
        result.number = task.number;
        result.id = task.transaction.id;
        result.response = doubt.settle(std::move(response));
        result.node = shared_.nodes[node_].name;
        result.latency = std::chrono::duration_cast<std::chrono::microseconds>(
            std::chrono::steady_clock::now() - start);
        co_return result;
    }

    awaitable<Result<HttpResponse>> post(const char* path, const char* content_type, Bytes body) {
        HttpRequest request;
        request.method = "POST";
        request.target = path + shared_.query;
        request.content_type = content_type;
        request.body = std::move(body);
        return exchange(connection_->make(request));
    }

    awaitable<Result<HttpResponse>> send_alone(const Bytes& raw) {
        return post("/v1/transactions", "application/x-protobuf", raw);
    }

    awaitable<Result<HttpResponse>> send_bundled(const SignedTransaction* transaction,
                                                 SubmitDoubt* doubt) {
        auto& gathering = shared_.bundling[node_].gathering;
        if (gathering == nullptr || gathering->ids.size() == kBundleSize) {
            gathering = std::make_shared<Bundle>(shared_.context);
        }
        const std::shared_ptr<Bundle> bundle = gathering;
        const std::size_t place = bundle->ids.size();
        bundle->ids.push_back(transaction->id);
        append_to_bundle(transaction->raw, bundle->body);
        if (place == 0) {
            co_await lead(bundle);
        } else {
            co_await bundle->answered.async_wait(kWait);
        }
        if (bundle->responses.empty()) {
            *doubt = bundle->doubt;
            co_return co_await send_alone(transaction->raw);
        }
        co_return std::move(bundle->responses[place]);
    }

    awaitable<void> lead(std::shared_ptr<Bundle> bundle) {
        // However this ends, the other lanes must go on.
        const std::shared_ptr<void> wake(nullptr, [&bundle](void*) { bundle->answered.cancel(); });
        // Every lane that is ready gets its turn to join. Nobody waits for a clock.
        for (std::size_t seen = 0; seen < bundle->ids.size();) {
            seen = bundle->ids.size();
            co_await asio::post(shared_.context, asio::use_awaitable);
        }
        Bundling& bundling = shared_.bundling[node_];
        if (bundling.gathering == bundle) {
            bundling.gathering = nullptr;
        }
        if (bundle->ids.size() == 1) {
            co_return;
        }
        auto sending = post("/v1/transactions:bundle", "application/vnd.sanquan.bundle",
                            std::move(bundle->body));
        const Result<HttpResponse> response = co_await std::move(sending);
        if (worth_another_try(response)) {
            bundle->responses.assign(bundle->ids.size(), response);
            co_return;
        }
        auto answers = split_bundle_answer(*response, bundle->ids);
        if (!answers || std::ranges::any_of(*answers, is_over_budget)) {
            bundling.enabled = false;
        }
        if (answers) {
            std::move(answers->begin(), answers->end(), std::back_inserter(bundle->responses));
        } else {
            bundle->doubt.note(response);
        }
    }

    awaitable<Result<HttpResponse>> exchange(Connection::Request request) {
        if (!connection_->is_open()) {
            Status opened =
                co_await connection_->open(std::chrono::steady_clock::now() + kConnectTimeout);
            if (!opened) {
                co_return tl::unexpected(std::move(opened).error());
            }
        }
        co_return co_await connection_->exchange(
            std::move(request), std::chrono::steady_clock::now() + shared_.options.timeout +
                                    std::chrono::milliseconds(2'000));
    }

    Shared& shared_;
    std::size_t node_;
    std::unique_ptr<Connection> connection_;
};

Status run_lanes(const std::vector<NodeAddress>& nodes, const BulkOptions& options,
                 const std::function<std::optional<SubmitTask>()>& next,
                 const std::function<void(const SubmitResult&)>& done, bool bundles) {
    if (nodes.empty()) {
        return fail(Code::kBadProfile, "no node to send to");
    }
    std::vector<Trust> trusts;
    for (const auto& node : nodes) {
        SANQUAN_TRY_ASSIGN(auto trust, make_server_trust(node));
        trusts.push_back(std::move(trust));
    }
    asio::io_context context{1};
    asio::steady_timer idle(context, asio::steady_timer::time_point::max());
    Shared shared{.context = context,
                  .nodes = nodes,
                  .trusts = std::move(trusts),
                  .options = options,
                  .next = next,
                  .done = done,
                  .query = "?wait=" + std::string(name(options.wait)) +
                           "&timeout_ms=" + std::to_string(options.timeout.count()),
                  .bundling = std::vector<Bundling>(nodes.size(), Bundling{bundles}),
                  .idle = idle};
    std::vector<std::unique_ptr<Lane>> lanes;
    for (std::size_t i = 0; i < std::max<std::size_t>(options.connections, 1); ++i) {
        lanes.push_back(std::make_unique<Lane>(shared, i % nodes.size()));
    }
    const auto all = [&](awaitable<void> (Lane::*part)()) {
        shared.context.restart();
        for (const auto& lane : lanes) {
            // However a lane ends, the idle ones must look again. Otherwise they would wait for ever.
            asio::co_spawn(shared.context, ((*lane).*part)(),
                           [&idle](const std::exception_ptr&) { idle.cancel(); });
        }
        shared.context.run();
    };
    if (options.connected) {
        all(&Lane::connect);
        options.connected();
    }
    all(&Lane::run);
    return {};
}

}  // namespace

std::string_view name(Stage stage) {
    for (const auto& [value, text] : kStages) {
        if (value == stage) {
            return text;
        }
    }
    return {};
}

Result<Stage> parse_stage(std::string_view name) {
    for (const auto& [value, text] : kStages) {
        if (text == name) {
            return value;
        }
    }
    return fail(Code::kBadRequest, "wait must be admitted, final or sealed");
}

Status submit_all(const std::vector<NodeAddress>& nodes, const BulkOptions& options,
                  const std::function<std::optional<SubmitTask>()>& next,
                  const std::function<void(const SubmitResult&)>& done) {
    return run_lanes(nodes, options, next, done, /*bundles=*/false);
}

Status submit_bundled(const std::vector<NodeAddress>& nodes, const BulkOptions& options,
                      const std::function<std::optional<SubmitTask>()>& next,
                      const std::function<void(const SubmitResult&)>& done) {
    return run_lanes(nodes, options, next, done, /*bundles=*/true);
}

}  // namespace sanquan::client
