// sanquan-node: a validator or audit node, and the tools that look at its data directory.
//
// Exit codes: 0 done · 1 internal · 2 usage · 3 configuration, genesis or keys · 4 data directory · 5 damaged data ·
// 6 address cannot be bound · 7 storage failed while running · 8 diverged.
#include <google/protobuf/stubs/logging.h>
#include <pthread.h>
#include <sys/resource.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <atomic>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <fstream>
#include <iostream>
#include <map>
#include <mutex>
#include <thread>

#include "ledger/codec/json_format.h"
#include "ledger/codec/strict_json.h"
#include "ledger/crypto/key_store.h"
#include "node/base/log.h"
#include "node/gateway/gateway.h"
#include "node/node.h"
#include "node/vectors.h"
#include "node/verify_data.h"

namespace sanquan::node {
namespace {

constexpr const char* kHelpOfNode = R"(Examples:
  sanquan network create --dir net                      a network on this machine, with all the files below
  sanquan-node init --config net/nodes/NAME/node.toml   a validator's data directory, once in its life
  sanquan-node --config net/nodes/NAME/node.toml        run it; SIGTERM or Ctrl-C stops it in order
  sanquan-node verify-data net/nodes/NAME/data          re-check a stopped node's data, changing nothing

Exit codes:
  0  done, or stopped as asked
  1  internal error: start again; report it if it comes back
  2  wrong command line
  3  configuration, genesis or keys: the message names the file
  4  data directory: missing, locked by a running node, another node's, or without its vote log
  5  damaged data: keep a copy, then fetch the blocks anew from the other nodes
  6  the address is in use
  7  storage failed while running: make room, start again
  8  started with a restart order that its state contradicts: keep the directory, ask the other operators
     (a node whose state differs while it runs goes on and says so: `sanquan status`, /metrics, the log)

Every key of node.toml: network-config/README.md. The log goes to standard error or to log.file.
)";
constexpr const char* kHelpOfInit = R"(Examples:
  sanquan-node init --config net/nodes/NAME/node.toml
  sanquan-node init --config net/nodes/NAME/node.toml --after-loss

A second init of the same validator could make it vote twice, which breaks the ledger's safety: it is refused while the
directory stands, and with the directory gone --after-loss is the only right way. Audit nodes need no init.
)";
constexpr const char* kHelpOfVerify = R"(Examples:
  sanquan-node verify-data net/nodes/NAME/data
  sanquan-node verify-data --json net/nodes/NAME/data   one object: the figures, or {"error": {"code", "detail", ...}}

Checks every byte, certificate and receipt, executes all blocks again, and holds every ledger invariant against all that
then stands in the state: money, escrows, settlements, shares, exclusive rights and franchises, grants and their
parents, who can still sign. The directory is opened for reading only; the work, as large as the state, goes to a
directory under TMPDIR. Exit 0 in order, 4 no such directory or a node runs on it, 5 damaged, or INVARIANT_BREACH: a rule
of this release let something through; the message names the file, the block, or the invariant and the key.

The folder index is derived from the blocks and read last: when it alone is damaged, the message says so, and it may be
removed. The folder join is left out: a snapshot that the node is still fetching, no data of it until a start has put it
in place; then it is checked like all else.
)";
constexpr const char* kHelpOfRestart = R"(Examples:
  sanquan-node restart --config net/nodes/NAME/node.toml --vote-key data-exchange=key.json > restart.json
  sanquan sign restart.json --as leading-group-1 --also leading-group-2 --out restart.tx
  sanquan-node --config net/nodes/NAME/node.toml --restart-order restart.tx       each validator, with the same file

For a ledger that cannot go on: more validators have lost their vote logs than it tolerates, so that the others are no
quorum. The first command says where this stopped node's ledger ends and writes the order that starts it again; among several
nodes the latest epoch counts, and within it the highest view (if two name the same one, the higher block). A node that was
still fetching blocks says so; any that has a higher block goes before it. The leading group signs that order, and every
validator starts with it.
The whole course: network-config/README.md, "More logs are lost than the ledger tolerates".
)";
constexpr const char* kHelpOfVectors = R"(Example:
  sanquan-node vectors --in questions.jsonl > answers.jsonl

One question a line, one answer a line, in the same order (tests/vectors/README.md).
)";

enum ExitCode : int {
    kExitOk = 0,
    kExitInternal = 1,
    kExitUsage = 2,
    kExitConfig = 3,
    kExitDirectory = 4,
    kExitDamaged = 5,
    kExitAddress = 6,
    kExitStorage = 7,
    kExitDiverged = 8,
};

int exit_code_of(const Error& error, bool running) {
    static const std::map<Code, int> kCodes = {
        {Code::kDirectoryMissing, kExitDirectory},
        {Code::kDirectoryExists, kExitDirectory},
        {Code::kDirectoryLocked, kExitDirectory},
        {Code::kWrongChainDirectory, kExitDirectory},
        {Code::kWrongNodeDirectory, kExitDirectory},
        {Code::kVoteLogMissing, kExitDirectory},
        {Code::kVoteLogExists, kExitDirectory},
        {Code::kCorrupt, kExitDamaged},
        {Code::kStateMismatch, kExitDamaged},
        {Code::kCertificateInvalid, kExitDamaged},
        {Code::kBlockInvalid, kExitDamaged},
        {Code::kInvariantBreach, kExitDamaged},
        {Code::kAddressInUse, kExitAddress},
        {Code::kDiverged, kExitDiverged},
        {Code::kInternal, kExitInternal},
    };
    const auto found = kCodes.find(error.code);
    // A start without room needs what a node needs that ran out of it: room, and another start.
    const bool is_storage =
        running || error.context.find(std::strerror(ENOSPC)) != std::string::npos;
    return found != kCodes.end() ? found->second : is_storage ? kExitStorage : kExitConfig;
}

int refuse(const Error& error, bool running = false) {
    std::cerr << "sanquan-node: " << to_string(error) << '\n'
              << "  " << info(error.code).english << '\n';
    return exit_code_of(error, running);
}

Result<Bytes> read_text(const std::filesystem::path& path) {
    constexpr std::size_t kTextBytesMax = 4U << 20U;
    std::ifstream stream(path, std::ios::binary);
    Bytes text(kTextBytesMax + 1, '\0');
    stream.read(text.data(), static_cast<std::streamsize>(text.size()));
    text.resize(static_cast<std::size_t>(stream.gcount()));
    if (!stream.is_open() || stream.bad() || text.size() > kTextBytesMax) {
        return fail(Code::kIo, path.string() + ": cannot be read, or has more than 4 MiB");
    }
    return text;
}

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
    SANQUAN_TRY_ASSIGN(const auto passphrase,
                       load_passphrase(config.keys.passphrase_file.string()));
    SANQUAN_TRY_ASSIGN(const auto key, load_key(config.client.tls_key.string(), passphrase));
    gateway.key_pem = key.plain_pem();
    if (!config.client.client_ca.empty()) {
        SANQUAN_TRY_ASSIGN(gateway.client_ca_pem, read_text(config.client.client_ca));
    }
    gateway.console_dir = config.client.console_dir;
    gateway.index_dir = config.data_dir / "index";
    gateway.limits.connections_max = connections;
    auto started = Gateway::start(std::move(gateway), service);
    if (!started) {
        return tl::unexpected(name_tls_files(started.error(), "client", config.client.tls_key,
                                             config.client.tls_certificate));
    }
    return started;
}

// SIGTERM and SIGINT end the process: in order while a node runs, at once while one starts, which can be cut off anywhere as a
// crash can. Everything else of the process runs with them blocked.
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

    // The node that a signal stops from now on, or none.
    void watch_over(Node* node) {
        const std::lock_guard lock(mutex_);
        node_ = node;
    }

  private:
    static sigset_t watched() {
        sigset_t set;
        sigemptyset(&set);
        sigaddset(&set, SIGTERM);
        sigaddset(&set, SIGINT);
        sigaddset(&set, SIGUSR1);  // the destructor's; from anybody else it means nothing
        return set;
    }

    void run() {
        const sigset_t set = watched();
        int signal = 0;
        while (sigwait(&set, &signal) == 0 && !over_) {
            if (signal == SIGUSR1) {
                continue;
            }
            log(LogLevel::kInfo, "signal", {{"number", std::uint64_t(signal)}});
            const std::lock_guard lock(mutex_);
            if (node_ == nullptr) {
                log(LogLevel::kInfo, "node_stopped", {{"why", "it had not started yet"}});
                ::_exit(kExitOk);
            }
            node_->request_stop();
        }
    }

    std::mutex mutex_;
    Node* node_ = nullptr;
    std::atomic<bool> over_ = false;
    std::thread thread_;
};

struct RunningNode {
    std::unique_ptr<Node> node;
    std::unique_ptr<Gateway> gateway;  // none: no API
};

Result<RunningNode> start_node(const NodeConfig& config, std::size_t connections, bool key_is_new) {
    RunningNode running;
    SANQUAN_TRY_ASSIGN(running.node, Node::open(config, key_is_new));
    SANQUAN_TRY(running.node->start());
    if (config.client.enabled) {
        SANQUAN_TRY_ASSIGN(running.gateway,
                           start_gateway(config, connections, running.node->service()));
    }
    return running;
}

// Until a signal, a failure, or a snapshot that it is to be opened anew on.
std::optional<Error> wait_for_end(SignalWatch& signals, RunningNode& running) {
    signals.watch_over(running.node.get());
    auto failure = running.node->wait();
    // ORDER: whoever waits hears of the stop while the gateway still passes it on; and the node, which holds replies of the
    // gateway's sessions, drops them while what they belong to still lives.
    running.node->end_waits();
    if (running.gateway != nullptr) {
        running.gateway->stop();
    }
    running.node->stop();
    signals.watch_over(nullptr);
    running.gateway.reset();
    return failure;
}

int run(const std::filesystem::path& file, bool key_is_new, const std::string& restart_order) {
    SignalWatch signals;
    auto config = load_config(file);
    if (!config) {
        return refuse(config.error());
    }
    config->restart_order = restart_order;
    if (const Status status = start_log(config->log.level, config->log.file); !status) {
        return refuse(status.error());
    }
    const std::size_t connections = reserve_descriptors(config->limits);
    bool must_reopen = false;
    do {
        auto running = start_node(*config, connections, key_is_new);
        if (!running) {
            return refuse(running.error());
        }
        if (const auto failure = wait_for_end(signals, *running)) {
            return refuse(*failure, /*running=*/true);
        }
        must_reopen = running->node->must_reopen();
    } while (must_reopen);
    log(LogLevel::kInfo, "node_stopped");
    return kExitOk;
}

struct InitFlags {
    std::string config;
    bool after_loss = false;
    bool joining = false;
};

CLI::App* add_init(CLI::App& app, InitFlags& flags) {
    CLI::App* init = app.add_subcommand("init", "Make the data directory, once in a node's life");
    init->footer(kHelpOfInit);
    init->add_option("--config", flags.config, "TOML file of this node")->required();
    init->add_flag("--after-loss", flags.after_loss,
                   "The directory of a validator was lost: abstain until voting is safe");
    init->add_flag("--joining", flags.joining,
                   "A validator that joins a running ledger, or begins with a fresh vote key: it "
                   "has never voted")
        ->excludes("--after-loss");
    return init;
}

int init(const InitFlags& flags) {
    const auto config = load_config(flags.config);
    if (!config) {
        return refuse(config.error());
    }
    const Beginning beginning = flags.after_loss ? Beginning::kAfterLoss
                                : flags.joining  ? Beginning::kJoining
                                                 : Beginning::kNew;
    if (const Status status = initialise(*config, beginning); !status) {
        return refuse(status.error());
    }
    std::cout << "initialised " << config->data_dir.string() << " for " << config->name << '\n';
    return kExitOk;
}

struct RestartFlags {
    std::string config;
    std::vector<std::string> vote_keys;  // "NODE=FILE"
    std::vector<std::string> tls_keys;   // the same
    std::string reason = "vote logs were lost";
};

CLI::App* add_restart(CLI::App& app, RestartFlags& flags) {
    CLI::App* restart = app.add_subcommand(
        "restart", "Prepare the order with which the leading group restarts a halted ledger");
    restart->footer(kHelpOfRestart);
    restart->add_option("--config", flags.config, "TOML file of this stopped node")->required();
    restart->add_option("--vote-key", flags.vote_keys,
                        "NODE=FILE: the fresh vote key of a validator whose log is lost, as "
                        "`sanquan node new-key --kind vote --print` writes it");
    restart->add_option("--tls-key", flags.tls_keys,
                        "NODE=FILE: its fresh TLS key, where that is lost too (--kind tls)");
    restart->add_option("--reason", flags.reason, "Why, as it will stand on the ledger");
    return restart;
}

// "NODE=FILE" to the registration that `sanquan node new-key --print` wrote there.
Status read_fresh_key(const std::string& text, FreshKeys& keys) {
    const auto equals = text.find('=');
    if (equals == std::string::npos) {
        return fail(Code::kBadRequest, "a fresh key is NODE=FILE, not '" + text + "'");
    }
    const std::string file = text.substr(equals + 1);
    SANQUAN_TRY_ASSIGN(const auto document, read_text(file));
    SANQUAN_TRY_ASSIGN(const auto json, parse_strict_json(document, document.size()));
    const Status status = json.is_object()
                              ? from_json(json.get_object(), keys[text.substr(0, equals)])
                              : fail(Code::kBadRequest, "no JSON object");
    return status ? status : fail(status.error().code, file + ": " + status.error().context);
}

// The document that the leading group signs goes to standard output; what it is about, beside it.
int prepare_restart(const RestartFlags& flags) {
    const auto config = load_config(flags.config);
    if (!config) {
        return refuse(config.error());
    }
    // Standard output is the document's.
    if (const Status status = start_log("warn", {}); !status) {
        return refuse(status.error());
    }
    FreshKeys vote_keys;
    FreshKeys tls_keys;
    for (const auto& [texts, keys] :
         {std::pair(&flags.vote_keys, &vote_keys), std::pair(&flags.tls_keys, &tls_keys)}) {
        for (const std::string& text : *texts) {
            if (const Status status = read_fresh_key(text, *keys); !status) {
                return refuse(status.error());
            }
        }
    }
    auto point = Node::restart_point(*config, vote_keys, tls_keys);
    if (!point) {
        return refuse(point.error());
    }
    point->order.set_reason(flags.reason);
    std::cerr << "this node's ledger ends in epoch " << point->epoch.value << " with view "
              << point->view.value << ", block " << point->height.value << ' ' << point->block.hex()
              << '\n'
              << (point->was_fetching ? "it was still fetching blocks: any node that has a higher "
                                        "block goes before it\n"
                                      : "");
    std::cout << boost::json::serialize(
                     boost::json::object{{"restart_ledger", to_json(point->order)}})
              << '\n';
    return kExitOk;
}

// What to do about a directory that does not pass. A breach in it is no news of a transaction that was undone.
std::string_view advice(const Error& error) {
    return error.code == Code::kInvariantBreach ? "The blocks are in order, but what they lead to "
                                                  "breaks an invariant: a rule has a bug. "
                                                  "Keep the directory and report it."
                                                : info(error.code).english;
}

int refuse_data(const Error& error, bool json) {
    if (!json) {
        std::cerr << "sanquan-node: " << to_string(error) << "\n  " << advice(error) << '\n';
        return exit_code_of(error, /*running=*/false);
    }
    std::cout << boost::json::serialize(boost::json::object{
                     {"error",
                      boost::json::object{{"code", std::string(text(error.code))},
                                          {"number", static_cast<std::uint32_t>(error.code)},
                                          {"en", std::string(advice(error))},
                                          {"detail", error.context}}}})
              << '\n';
    return exit_code_of(error, /*running=*/false);
}

void print(const DataReport& report, bool json) {
    if (json) {
        std::cout << boost::json::serialize(
                         boost::json::object{{"chain", report.chain.hex()},
                                             {"began_at", report.began_at.value},
                                             {"height", report.height.value},
                                             {"state_root", report.state_root.hex()},
                                             {"transactions", report.transactions},
                                             {"keys", report.keys},
                                             {"signatures", report.signatures},
                                             {"ok", true}})
                  << '\n';
        return;
    }
    std::cout << "chain " << report.chain.hex() << "\nbegan_at " << report.began_at.value
              << "\nheight " << report.height.value << "\nstate_root " << report.state_root.hex()
              << "\ntransactions " << report.transactions << "\nkeys " << report.keys
              << "\nsignatures " << report.signatures << "\nok\n";
}

int verify(const std::filesystem::path& directory, bool json) {
    // A name that nobody can have taken before us: what is written there is trusted.
    std::string scratch =
        (std::filesystem::temp_directory_path() / "sanquan-verify-XXXXXX").string();
    if (::mkdtemp(scratch.data()) == nullptr) {
        return refuse_data({Code::kIo, scratch + ": cannot be made; TMPDIR names the place"}, json);
    }
    const auto report = verify_data(directory, scratch);
    if (!report) {
        return refuse_data(report.error(), json);
    }
    print(*report, json);
    return kExitOk;
}

int answer_vectors(const std::string& input) {
    if (input == "-") {
        return run_vectors(std::cin, std::cout, build_id());
    }
    std::ifstream file(input, std::ios::binary);
    if (!file) {
        return refuse({Code::kIo, input + ": cannot be read"});
    }
    return run_vectors(file, std::cout, build_id());
}

}  // namespace
}  // namespace sanquan::node

int main(int argc, char** argv) {
    // SECURITY: the library would write a line to standard error for every malformed message of a stranger.
    google::protobuf::SetLogHandler(nullptr);
    CLI::App app{"sanquan-node: a validator or audit node of a Sanquan ledger"};
    app.set_version_flag("--version", sanquan::node::build_id());
    app.require_subcommand(0, 1);
    app.footer(sanquan::node::kHelpOfNode);
    std::string config;
    app.add_option("--config", config, "TOML file of this node (network-config/README.md)");
    bool key_is_new = false;
    app.add_flag("--key-is-new", key_is_new,
                 "Start though the ledger, as far as it is known here, lists other keys: they were "
                 "replaced since");
    std::string restart_order;
    app.add_option("--restart-order", restart_order,
                   "File of the order with which the leading group restarts a halted ledger "
                   "(sanquan-node restart --help)");
    sanquan::node::InitFlags init_flags;
    CLI::App* init = sanquan::node::add_init(app, init_flags);
    CLI::App* verify =
        app.add_subcommand("verify-data", "Re-check every byte of a data directory, offline");
    verify->footer(sanquan::node::kHelpOfVerify);
    std::string directory;
    verify->add_option("DIR", directory, "data_dir of a stopped node")->required();
    bool json = false;
    verify->add_flag("--json", json, "One JSON object on standard output, failures too");
    sanquan::node::RestartFlags restart_flags;
    CLI::App* restart = sanquan::node::add_restart(app, restart_flags);
    CLI::App* vectors = app.add_subcommand("vectors", "Answer test vectors: JSON Lines in and out");
    vectors->footer(sanquan::node::kHelpOfVectors);
    std::string input = "-";
    vectors->add_option("--in", input, "File of questions; - for standard input");
    try {
        app.parse(argc, argv);
    } catch (const CLI::ParseError& error) {
        // The library's own codes are above 100; help and version are no errors.
        return app.exit(error) == 0 ? 0 : 2;
    }
    try {
        if (init->parsed()) {
            return sanquan::node::init(init_flags);
        }
        if (verify->parsed()) {
            return sanquan::node::verify(directory, json);
        }
        if (restart->parsed()) {
            return sanquan::node::prepare_restart(restart_flags);
        }
        if (vectors->parsed()) {
            return sanquan::node::answer_vectors(input);
        }
        if (config.empty()) {
            std::cerr << "sanquan-node: name the node's file: sanquan-node --config FILE\n";
            return 2;
        }
        return sanquan::node::run(config, key_is_new, restart_order);
    } catch (const std::exception& error) {
        std::cerr << "sanquan-node: INTERNAL: " << error.what() << '\n';
        return 1;
    }
}
