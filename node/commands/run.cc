// `sanquan-node --config FILE`: runs the node and its gateway until a signal or a failure stops them.
#include <pthread.h>
#include <sys/resource.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <atomic>
#include <csignal>
#include <iostream>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <utility>

#include "ledger/display/console_files.h"
#include "ledger/store/file_check.h"
#include "ledger/store/storage_faults.h"
#include "node/base/log.h"
#include "node/base/log_limiter.h"
#include "node/base/node_key.h"
#include "node/commands/command.h"
#include "node/commands/late_address.h"
#include "node/commands/live_config.h"
#include "node/commands/service_manager.h"
#include "node/gateway/gateway.h"
#include "node/node.h"
#include "node/scrub/state_rescue.h"
#include "node/snapshot_guard.h"

namespace sanquan::node {
namespace {

constexpr const char* kHelpOfNode = R"(Examples:
  sanquan network create --strict --dir net             create a network on this machine, with all the files below
  sanquan-node init --config net/nodes/NAME/node.toml   create a validator's data directory (only once)
  sanquan-node --config net/nodes/NAME/node.toml        run it; SIGTERM or Ctrl-C stops it cleanly
  sanquan-node verify-data net/nodes/NAME/data          re-check a stopped node's data, changing nothing

Exit codes:
  0  done, or stopped as asked
  1  internal error: restart, and report it if it recurs
  2  invalid command line
  3  configuration, genesis or keys: the message names the file
  4  data directory: missing, locked by a running node, another node's, or without its vote log
  5  damaged data: keep the directory, and run sanquan-node repair
  6  the address is in use (one that the machine does not have yet is waited for)
  7  storage failed while running: free some disk space and restart
  8  started with a restart order that its state contradicts: keep the directory, ask the other operators
     (a node whose state diverges keeps running and reports it: `sanquan status`, /metrics, the log)
  9  repair has not heard a source that may have the missing blocks

Every key of node.toml: docs/reference/configuration.md. The log goes to standard error or to log.file.
SIGHUP reopens the log, and reloads [log], [limits] and the certificates of [client].
)";

// What the stores (LevelDB keeps up to 1,000 tables open, three times), the logs and the validators' connections need.
constexpr std::size_t kOwnDescriptors = 3'600;

// Makes room for limits.client_connections: clients must not be able to take the descriptors that the stores need, since
// a store that cannot open a file stops the node. How many connections there is room for.
std::size_t reserve_descriptors(const LimitConfig& limits) {
    const std::size_t own = kOwnDescriptors + limits.sync_sessions;
    ::rlimit limit{};
    if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) {
        return limits.client_connections;
    }
    const ::rlim_t wanted = own + limits.client_connections;
    if (limit.rlim_cur < wanted) {
        limit.rlim_cur = std::min(limit.rlim_max, wanted);
        ::setrlimit(RLIMIT_NOFILE, &limit);
        ::getrlimit(RLIMIT_NOFILE, &limit);
    }
    if (limit.rlim_cur >= wanted) {
        return limits.client_connections;
    }
    const std::size_t room =
        std::max<std::size_t>(limit.rlim_cur > own ? limit.rlim_cur - own : 0, limit.rlim_cur / 4);
    log(LogLevel::kWarn, "few_descriptors",
        {{"limit", std::uint64_t{limit.rlim_cur}},
         {"wanted", std::uint64_t{wanted}},
         {"client_connections", std::uint64_t{room}},
         {"action", "raise the hard limit (ulimit -Hn) or lower limits.client_connections"}});
    return std::min<std::size_t>(room, limits.client_connections);
}

Result<std::unique_ptr<Gateway>> start_gateway(const NodeConfig& config, std::size_t connections,
                                               LedgerService& service) {
    GatewayConfig gateway;
    gateway.host = config.client.listen.host;
    gateway.port = config.client.listen.port;
    SANQUAN_TRY_ASSIGN(gateway.certificate_pem, read_text(config.client.tls_certificate));
    SANQUAN_TRY_ASSIGN(gateway.key, open_tls_key(config, config.client.tls_key));
    if (!config.client.client_ca.empty()) {
        SANQUAN_TRY_ASSIGN(gateway.client_ca_pem, read_text(config.client.client_ca));
    }
    gateway.console_dir =
        config.client.console_dir.empty() ? installed_console() : config.client.console_dir;
    gateway.index_dir = config.data_dir / "index";
    gateway.access_log = config.access_log;
    gateway.limits.connections_max = connections;
    gateway.limits.portals = config.client.portals;
    auto started = Gateway::start(std::move(gateway), service);
    if (!started) {
        return tl::unexpected(name_tls_files(started.error(), "client", config.client.tls_key,
                                             config.client.tls_certificate));
    }
    return started;
}

// SIGTERM and SIGINT end the process: in order while a node runs, at once while one starts, which can be cut off anywhere as a
// crash can. SIGHUP reloads the configuration once a node runs. Everything else of the process runs with them blocked.
class SignalWatch {
  public:
    SignalWatch() {
        const sigset_t set =
            watched();  // blocked before any thread is made, so that all inherit it
        pthread_sigmask(SIG_BLOCK, &set, nullptr);
        std::signal(SIGPIPE, SIG_IGN);
        thread_ = std::thread([this] { run(); });
    }
    ~SignalWatch() {
        over_ = true;
        pthread_kill(thread_.native_handle(), SIGUSR1);
        thread_.join();
    }
    SignalWatch(const SignalWatch&) = delete;
    SignalWatch& operator=(const SignalWatch&) = delete;

    // Signals act on `node` and `config` until release().
    void watch_over(Node& node, LiveConfig& config) {
        const std::lock_guard lock(mutex_);
        node_ = &node;
        config_ = &config;
        reloading_ = false;
        reload_if_asked();
    }

    void release() {
        const std::lock_guard lock(mutex_);
        node_ = nullptr;
        config_ = nullptr;
    }

    // Whether the node was stopped only to take new settings.
    bool is_reloading() {
        const std::lock_guard lock(mutex_);
        return reloading_ && !stopping_;
    }

  private:
    static sigset_t watched() {
        sigset_t set;
        sigemptyset(&set);
        sigaddset(&set, SIGTERM);
        sigaddset(&set, SIGINT);
        sigaddset(&set, SIGHUP);
        sigaddset(&set, SIGUSR1);  // the destructor's; from anybody else it means nothing
        return set;
    }

    // With mutex_ held.
    void reload_if_asked() {
        if (node_ != nullptr && !stopping_ && std::exchange(reload_asked_, false) &&
            config_->reload()) {
            notify_service_manager("RELOADING=1");
            reloading_ = true;
            node_->request_stop();
        }
    }

    void run() {
        const sigset_t set = watched();
        int signal = 0;
        while (sigwait(&set, &signal) == 0 && !over_) {
            if (signal == SIGUSR1) {
                continue;
            }
            const std::lock_guard lock(mutex_);
            if (signal == SIGHUP) {
                reload_asked_ = true;
                reload_if_asked();
                continue;
            }
            log(LogLevel::kInfo, "signal", {{"number", std::uint64_t(signal)}});
            notify_service_manager("STOPPING=1");
            stopping_ = true;
            if (node_ == nullptr) {
                log(LogLevel::kInfo, "node_stopped", {{"why", "it had not started yet"}});
                ::_exit(kExitOk);
            }
            node_->request_stop();
        }
    }

    std::mutex mutex_;
    Node* node_ = nullptr;
    LiveConfig* config_ = nullptr;
    bool reload_asked_ = false;
    bool reloading_ = false;
    bool stopping_ = false;
    std::atomic<bool> over_ = false;
    std::thread thread_;
};

// Logs at most one line per store and second, since any client can repeat a read that fails.
void log_storage_faults(const std::string& name) {
    listen_for_storage_faults(
        [name, limiter = LogLimiter()](const std::string& store, const Error& error) mutable {
            if (const auto left_out = limiter.admit(store, LogLimiter::Clock::now())) {
                log(LogLevel::kError, "storage_fault",
                    {{"node", name},
                     {"store", store},
                     {"error", to_string(error)},
                     {"left_out", *left_out},
                     {"action", "check the disk; see docs/operate/recover.md"}});
            }
        });
}

struct RunningNode {
    std::unique_ptr<Node> node;
    std::unique_ptr<Gateway> gateway;  // none: no API
};

Result<RunningNode> start_node(const NodeConfig& config, std::size_t connections, bool key_is_new) {
    wait_for_addresses(config);
    RunningNode running;
    SANQUAN_TRY(guard_against_snapshot([&]() -> Status {
        SANQUAN_TRY_ASSIGN(running.node, Node::open(config, key_is_new));
        return {};
    }));
    SANQUAN_TRY(running.node->start());
    if (config.client.enabled) {
        SANQUAN_TRY_ASSIGN(running.gateway,
                           start_gateway(config, connections, running.node->service()));
    }
    return running;
}

// Until a signal, a failure, or a snapshot that it is to be opened anew on.
std::optional<Error> wait_for_end(SignalWatch& signals, RunningNode& running, LiveConfig& config) {
    notify_service_manager("READY=1");
    signals.watch_over(*running.node, config);
    auto failure = running.node->wait();
    // ORDER: whoever waits hears of the stop while the gateway still passes it on; and the node, which holds replies of the
    // gateway's sessions, drops them while what they belong to still lives.
    running.node->end_waits();
    if (running.gateway != nullptr) {
        running.gateway->stop();
    }
    running.node->stop();
    signals.release();
    running.gateway.reset();
    return failure;
}

struct RunFlags {
    std::string config;
    bool key_is_new = false;
    std::string restart_order;
};

int run(const RunFlags& flags) {
    if (flags.config.empty()) {
        std::cerr << "sanquan-node: a configuration file is required: sanquan-node --config FILE\n";
        return kExitUsage;
    }
    SignalWatch signals;
    auto config = load_config(flags.config);
    if (!config) {
        return refuse(config.error());
    }
    config->restart_order = flags.restart_order;
    if (const Status status = start_log(config->log.level, config->log.file); !status) {
        return refuse(status.error());
    }
    log_storage_faults(config->name);
    if (config->scrub.megabytes_per_second > 0) {
        allow_restart_for_repair();
    }
    LiveConfig live(flags.config, std::move(*config));
    bool must_reopen = false;
    do {
        const std::size_t connections = reserve_descriptors(live.current().limits);
        auto running = start_node(live.current(), connections, flags.key_is_new);
        if (!running) {
            return refuse(name_damaged_tables(live.current().data_dir, running.error()));
        }
        if (const auto failure = wait_for_end(signals, *running, live)) {
            return refuse(*failure, /*running=*/true);
        }
        must_reopen = running->node->must_reopen() || signals.is_reloading();
    } while (must_reopen);
    log(LogLevel::kInfo, "node_stopped");
    return kExitOk;
}

}  // namespace

Command add_run_command(CLI::App& app) {
    const auto flags = std::make_shared<RunFlags>();
    app.footer(kHelpOfNode);
    app.add_option("--config", flags->config,
                   "TOML file of this node (docs/reference/configuration.md)");
    app.add_flag("--key-is-new", flags->key_is_new,
                 "Start even though the local copy of the ledger still lists this node's old keys");
    app.add_option("--restart-order", flags->restart_order,
                   "File with the leading group's order to restart a halted ledger (sanquan-node "
                   "restart --help)");
    return {&app, [flags] { return run(*flags); }};
}

}  // namespace sanquan::node
