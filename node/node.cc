#include "node/node.h"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <fstream>
#include <sstream>

#include "contracts/genesis_state.h"
#include "ledger/base/limits.h"
#include "ledger/base/quorum.h"
#include "node/base/log.h"
#include "node/base/node_key.h"
#include "node/base/wall_clock.h"
#include "node/directory_setup.h"
#include "node/membership.h"
#include "node/scrub/rebuilt_stores.h"
#include "node/scrub/scrubber.h"
#include "node/scrub/staged_repair.h"
#include "node/scrub/state_rescue.h"
#include "node/snapshot_guard.h"
#include "node/verifier/signature_tables.h"

namespace sanquan::node {
namespace {

// A rule cannot be stopped half-way, and nothing may be answered or signed from damaged state.
[[noreturn]] void exit_for_state_damage(const std::string& directory, const Error& error) {
    constexpr int kDamagedData = 5;  // kExitDamaged of node/commands/command.h
    log(LogLevel::kError, "state_damaged",
        {{"error", to_string(error)}, {"action", "the node stops; see docs/operate/recover.md"}});
    restart_for_repair(directory);
    std::_Exit(kDamagedData);
}

constexpr std::size_t kVerdictsMax = 200'000;
// Clients, gossip (of all peers together), serving listed nodes and others: the last ones' answers are built when their
// turn comes and weigh much. The fifth queue reads records and checks ranges ahead of the executor.
constexpr WorkQueueLimits kWorkQueues{
    {{20'000, 64U << 20U}, {20'000, 64U << 20U}, {512, 1U << 20U}, {64, 1U << 20U}, {8, 0}}};
constexpr std::uint64_t kGossipAgainHeartbeats = 2;
constexpr std::uint64_t kGossipAgainMsMax = 60'000;
// Of one key; an honest node waits for the answer before it asks again.
constexpr InboxLimits kQuestions{4, 1U << 20U};

Result<Bytes> read_file(const std::filesystem::path& path, std::size_t bytes_max,
                        const char* what) {
    auto bytes = read_whole_file(posix_env(), path.string(), bytes_max);
    if (!bytes) {
        return fail(bytes.error().code,
                    std::string(what) + " " + path.string() + ": " + bytes.error().context);
    }
    return bytes;
}

// Nodes that may connect, with room for some that are admitted while this one runs.
std::size_t expected_peers(const Genesis& genesis) {
    constexpr std::size_t kLater = 8;
    return static_cast<std::size_t>(genesis.message.validators_size()) +
           static_cast<std::size_t>(genesis.message.audit_nodes_size()) + kLater;
}

// What one peer's gossip may take of the queue: an equal part, and no less than one full frame.
InboxLimits gossip_share(const Genesis& genesis) {
    const WorkLimits& all = kWorkQueues[static_cast<std::size_t>(WorkClass::kGossip)];
    const std::size_t peers = expected_peers(genesis);
    return {std::max<std::size_t>(1'000, all.tasks / peers),
            std::max(limits::kFrameBytesMax, all.bytes / peers)};
}

WorkQueueLimits work_queues(const Genesis& genesis) {
    WorkQueueLimits queues = kWorkQueues;
    const InboxLimits share = gossip_share(genesis);
    const std::size_t peers = expected_peers(genesis);
    queues[static_cast<std::size_t>(WorkClass::kGossip)] = {share.tasks * peers,
                                                            share.bytes * peers};
    return queues;
}

std::uint64_t heartbeat_ms(const NodeConfig& config, const Genesis& genesis) {
    return config.consensus.heartbeat_ms > 0 ? config.consensus.heartbeat_ms
                                             : genesis.message.heartbeat_ms();
}

std::uint64_t view_timeout_ms(const NodeConfig& config, const Genesis& genesis) {
    return config.consensus.view_timeout_ms > 0 ? config.consensus.view_timeout_ms
                                                : genesis.message.view_timeout_ms();
}

// Even an idle ledger makes a block per heartbeat, although a few leaders in a row may fail.
std::chrono::milliseconds stall_after(const NodeConfig& config, const Genesis& genesis) {
    return std::chrono::milliseconds(3 * heartbeat_ms(config, genesis) +
                                     5 * view_timeout_ms(config, genesis));
}

consensus::Timing timing_of(const NodeConfig& config, const Genesis& genesis) {
    const auto ticks = [&](std::uint64_t ms) {
        return static_cast<std::uint32_t>(
            std::clamp<std::uint64_t>(ms / config.consensus.tick_ms, 1, 10'000'000));
    };
    consensus::Timing timing;
    timing.view_timeout = ticks(view_timeout_ms(config, genesis));
    timing.view_timeout_max = std::max(ticks(30'000), timing.view_timeout);
    timing.retransmit = ticks(200);
    timing.retransmit_max = ticks(2'000);
    timing.heartbeat = ticks(heartbeat_ms(config, genesis));
    return timing;
}

}  // namespace

Result<Genesis> load_genesis(const NodeConfig& config) {
    SANQUAN_TRY_ASSIGN(const Bytes file, read_file(config.genesis, kGenesisBytesMax, "genesis"));
    auto genesis = decode_genesis(file);
    if (!genesis) {
        return fail(genesis.error().code, config.genesis.string() + ": " + genesis.error().context);
    }
    return genesis;
}

Result<std::unique_ptr<Node>> Node::open(const NodeConfig& config, bool key_is_new) {
    std::unique_ptr<Node> node(new Node());
    node->config_ = config;
    SANQUAN_TRY_ASSIGN(node->genesis_, load_genesis(config));
    if (!config.restart_order.empty()) {
        SANQUAN_TRY_ASSIGN(node->restart_order_, load_restart_order(config.restart_order));
    }
    SANQUAN_TRY(node->open_identity(config));
    SANQUAN_TRY(node->open_stores(config));
    SANQUAN_TRY(suspect_snapshot(*node->state_));
    SANQUAN_TRY(node->make_parts(config));
    SANQUAN_TRY(node->check_listing(key_is_new || node->restart_order_));
    SANQUAN_TRY(node->make_network(config));
    SANQUAN_TRY(node->make_snapshot_join(config));
    node->make_service(config);
    node->make_scrubber(config);
    return node;
}

Node::Node() : questions_(kQuestions) {}

Node::~Node() { stop(); }

Status Node::open_identity(const NodeConfig& config) {
    SANQUAN_TRY_ASSIGN(tls_key_, open_node_key(config, config.keys.tls_key));
    SANQUAN_TRY_ASSIGN(tls_certificate_,
                       read_file(config.keys.tls_certificate, 64U << 10U, "keys.tls_certificate"));
    SANQUAN_TRY_ASSIGN(own_key_, spki_hash(*tls_key_));
    if (config.role == NodeRole::kValidator) {
        SANQUAN_TRY_ASSIGN(vote_key_, open_node_key(config, config.keys.vote_key));
    }
    return {};
}

Status Node::check_listing(bool key_is_new) const {
    const PublicKey* vote_key = vote_key_ ? &vote_key_->public_key() : nullptr;
    const auto listing = find_listing(*executor_->head()->state, config_.name, own_key_, vote_key);
    if (!listing && !key_is_new) {
        return fail(listing.error().code,
                    listing.error().context + "; see `sanquan node list` and docs/operate/keys.md");
    }
    if (listing && *listing == Listing::kUnknownKey) {
        log(LogLevel::kWarn, "node_key_not_listed_yet",
            {{"name", config_.name},
             {"height", executor_->head()->height()},
             {"action",
              "none if the key was registered after this height; otherwise correct [keys] in "
              "node.toml"}});
    }
    if (!listing || *listing == Listing::kUnknownName) {
        log(LogLevel::kWarn, "node_not_listed",
            {{"name", config_.name},
             {"height", executor_->head()->height()},
             {"action",
              "the leading group admits nodes; until its own ledger says so this one follows"}});
    }
    return {};
}

Status Node::open_stores(const NodeConfig& config) {
    Env& env = posix_env();
    const DirectoryIdentity identity = identity_of(genesis_, config.name);
    auto directory = DataDirectory::open(env, config.data_dir.string(), identity);
    if (!directory && directory.error().code == Code::kDirectoryMissing &&
        config.role == NodeRole::kAudit) {
        // An audit node signs nothing, so that starting anew forgets nothing.
        SANQUAN_TRY(initialise(config, Beginning::kNew));
        directory = DataDirectory::open(env, config.data_dir.string(), identity);
    }
    if (!directory) {
        const Error& error = directory.error();
        return error.code == Code::kDirectoryMissing
                   ? fail(error.code,
                          error.context +
                              "; if this validator has ever run: sanquan-node init --config FILE "
                              "--after-loss, so that it cannot vote twice; a new validator of a "
                              "running ledger uses --joining instead, and a founder's first start "
                              "needs neither")
                   : tl::unexpected(error);
    }
    directory_ = std::move(*directory);
    SANQUAN_TRY(resume_exchange(directory_->path()));
    SANQUAN_TRY(install_snapshot(env, directory_->path()));
    SANQUAN_TRY(install_repairs(directory_->path()));
    SANQUAN_TRY_ASSIGN(auto kv, open_salvaging_leveldb(directory_->file("blocks")));
    SANQUAN_TRY(restore_version_record(*kv, genesis_.chain.hash));
    SANQUAN_TRY_ASSIGN(blocks_, BlockStore::open(std::move(kv), genesis_.chain.hash));
    StateOptions options;
    options.history_from = blocks_->pruned_to();
    options.segment_bytes = config.history.state_file_bytes;
    options.checkpoint_bytes = 2 * options.segment_bytes;
    options.hash = genesis_.chain.hash;
    options.reappends_per_entry = genesis_.message.state_reappends_per_entry();
    options.on_damage = std::bind_front(exit_for_state_damage, directory_->path());
    SANQUAN_TRY_ASSIGN(
        state_, config.scrub.megabytes_per_second == 0
                    ? StateStore::open(env, directory_->file("state"), options)
                    : open_repaired_state({directory_->path(), genesis_, *blocks_}, options));
    if (blocks_->pruned_to().value > 0 && state_->height().value == 0) {
        return fail(Code::kCorrupt,
                    "state/ was lost, and the blocks that made it are pruned. Keep blocks/, "
                    "which may be the only copy, and run `sanquan-node repair --config node.toml`");
    }
    if (config.role == NodeRole::kValidator) {
        SANQUAN_TRY_ASSIGN(recorder_,
                           VoteRecorder::open(env, directory_->file("votes"), genesis_.chain));
    }
    return {};
}

Status Node::make_parts(const NodeConfig& config) {
    SANQUAN_TRY_ASSIGN(TableAlarm* const table_alarm, choose_signature_tables(config));
    verifier_ = std::make_unique<Verifier>(genesis_.chain, kVerdictsMax, table_alarm);
    workers_ = std::make_unique<WorkerPool>(config.limits.signature_threads, work_queues(genesis_));
    pool_ = std::make_unique<TxPool>(TxPoolLimits{config.limits.pool_transactions,
                                                  config.limits.pool_bytes,
                                                  config.limits.organisation_transactions});
    waiters_ = std::make_unique<OutcomeWaiters>();
    ExecutorParts parts{genesis_.chain,
                        *state_,
                        *blocks_,
                        *pool_,
                        *workers_,
                        [this](const PublicKey& key, ByteView message, ByteView signature) {
                            return verifier_->check(key, message, signature);
                        },
                        BatchLimits{config.limits.block_transactions, config.limits.block_bytes,
                                    limits::kWeightPerBlockMax},
                        std::chrono::milliseconds(config.consensus.clock_drift_ms),
                        wall_clock,
                        upgrade_barrier(),
                        [this] { return directory_->mark_later_rules(posix_env()); }};
    parts.behind_ms = std::max(parts.behind_ms, 4 * view_timeout_ms(config, genesis_));
    // A third of the short turn that a leader gets after a failure (SPEC 6.2).
    parts.gather_max = std::chrono::milliseconds(
        std::min<std::uint64_t>(view_timeout_ms(config, genesis_) / 12, 100));
    executor_ = std::make_unique<Executor>(std::move(parts), executor_events());
    GenesisBlock genesis;
    genesis.raw = genesis_.bytes;
    genesis.header = genesis_header(genesis_);
    SANQUAN_TRY_ASSIGN(genesis.writes, contracts::genesis_state(genesis_));
    SANQUAN_TRY(executor_->recover(genesis));
    learn_epochs(*executor_->head()->epochs);
    range_server_ = std::make_unique<RangeServer>(genesis_.chain, *blocks_);
    snapshot_server_ = std::make_unique<SnapshotServer>(*blocks_, *state_, *range_server_);
    writes_server_ = std::make_unique<WritesServer>(WritesServerParts{
        [this](Height height) { return writes_of(genesis_.chain, *blocks_, *state_, height); },
        [this](std::function<void()> task) {
            return workers_->post(WorkClass::kServing, 0, std::move(task));
        },
        [this](PeerNumber peer, const SharedFrame& frame) {
            network_->send(peer, Lane::kCatchUp, frame);
        }});
    return {};
}

UpgradeBarrier Node::upgrade_barrier() const {
    return {[this] {
        KnownRules known{{config_.name, kNewestRules}};
        for (const PeerInfo& peer : network_->connected()) {
            if (peer.pinned) {
                known.emplace(peer.name, peer.rules);
            }
        }
        return known;
    }};
}

void Node::learn_epochs(const EpochPlan& plan) {
    if (plan.before()) {
        verifier_->set_validators(plan.before()->validators);
    }
    verifier_->set_validators(plan.latest().validators);
}

ExecutorEvents Node::executor_events() {
    ExecutorEvents events;
    events.on_final = [this](const SharedExecution& block) {
        // ORDER: before anybody asks for certificates of the epoch that this block has decided on.
        if (EpochPlan::is_changed_by(block->writes)) {
            learn_epochs(*block->epochs);
        }
        if (changes_nodes(block->writes)) {
            network_->set_peers(peers_of(*block->state, config_));
        }
        service_->on_final(*block);
        runner_->on_work_changed();
    };
    events.on_evicted = [this](const std::vector<std::pair<TransactionId, Error>>& evicted) {
        waiters_->on_evicted(evicted);
    };
    events.on_diverged = [this](const Error& error, const ExecutedBlock& block) {
        if (service_ != nullptr && service_->on_diverged(error, block)) {
            network_->broadcast(Lane::kCatchUp,
                                encode_peer_message(FetchWritesMessage{block.height()}),
                                /*followers_too=*/false);
        }
    };
    events.on_failure = [this](const Error& error) { fail_for_good(error); };
    return events;
}

Status Node::make_network(const NodeConfig& config) {
    PeerNetworkOptions options;
    options.chain = genesis_.chain.id;
    options.name = config.name;
    options.build = build_id();
    options.listen = config.peer_listen;
    options.certificate_pem = tls_certificate_;
    SANQUAN_TRY_ASSIGN(options.key, node_tls_key(*tls_key_));
    options.peers = peers_of(*executor_->head()->state, config);
    options.follower = config.role == NodeRole::kAudit;
    options.followers_max = config.limits.sync_sessions;
    auto network = PeerNetwork::make(std::move(options), *this);
    if (!network) {
        return tl::unexpected(name_tls_files(network.error(), "keys", config.keys.tls_key,
                                             config.keys.tls_certificate));
    }
    network_ = std::move(*network);
    intake_ = std::make_unique<Intake>(IntakeParts{
        genesis_.chain, *pool_, *blocks_, *workers_, *verifier_,
        [this] { return executor_->head(); }, wall_clock,
        [this](const SharedTransaction&) { runner_->on_work_changed(); },
        [this](std::vector<Bytes> transactions) {
            const SharedFrame frame =
                encode_peer_message(TransactionsMessage{std::move(transactions)});
            // Who proposes nothing learns of them with their block.
            for (const PeerInfo& peer : network_->connected()) {
                if (peer.validator) {
                    network_->send(peer.number, Lane::kTransactions, frame);
                }
            }
        },
        [this] { timers_->post([] {}); }, [this](const PeerInfo& peer) { network_->cut(peer); },
        gossip_share(genesis_),
        std::chrono::milliseconds(
            std::min(kGossipAgainHeartbeats * heartbeat_ms(config, genesis_), kGossipAgainMsMax)),
        upgrade_barrier()});
    runner_ = std::make_unique<EffectsRunner>(RunnerParts{
        genesis_.chain, vote_key_ ? &*vote_key_ : nullptr, recorder_.get(), *verifier_, *executor_,
        *blocks_, *pool_, *network_, std::chrono::milliseconds(config.consensus.tick_ms),
        std::chrono::milliseconds(config.consensus.clock_drift_ms), wall_clock, restart_order_,
        [this](const PeerInfo& peer, const BlockDigest& digest) {
            serve(peer, [this, digest] {
                return encode_peer_message(range_server_->answer(FetchBlockMessage{digest}));
            });
        },
        [this](const Error& error) { fail_for_good(error); },
        [this](std::function<void()> task) {
            return workers_->post(WorkClass::kReadAhead, 0, std::move(task));
        }});
    return {};
}

Status Node::make_snapshot_join(const NodeConfig& config) {
    Env& env = posix_env();
    const std::string& directory = directory_->path();
    if (config.catch_up.snapshot_blocks == 0) {
        return discard_snapshot(env, directory);
    }
    // What an earlier run executed is never given up for a snapshot, unless that was begun before.
    if (blocks_->height()->value > 0 && !has_snapshot(env, directory)) {
        return {};
    }
    const std::vector<Validator> founders = genesis_validators(genesis_).validators;
    const bool is_founder =
        std::any_of(founders.begin(), founders.end(),
                    [&](const Validator& one) { return one.name == config.name; });
    snapshot_join_ = std::make_unique<SnapshotJoin>(SnapshotJoinParts{
        {env, directory, genesis_.chain, genesis_.bytes, *verifier_, limits::kValidityWindowMsMax},
        config.catch_up.snapshot_blocks,
        [this] { return executor_->head()->height(); },
        [this] { return network_->connected(); },
        [this](PeerNumber peer, const SharedFrame& frame) {
            return network_->send(peer, Lane::kCatchUp, frame);
        },
        [this](bool is_held) { runner_->hold_catch_up(is_held); },
        [this] {
            const std::lock_guard lock(mutex_);
            must_reopen_ = true;
            ended_.notify_all();
        },
        quorum_of(founders.size()) - (is_founder ? 1U : 0U)});
    return {};
}

void Node::make_service(const NodeConfig& config) {
    timers_ = std::make_unique<Strand>("timers");
    if (config.role == NodeRole::kAudit) {
        full_check_ = std::make_unique<FullCheck>(
            *executor_, std::chrono::hours(config.audit.whole_state_hours),
            [this](const Error& error, Height height) { service_->on_breach(error, height); });
    }
    service_ = std::make_unique<LedgerServiceImpl>(
        ServiceParts{genesis_,
                     config.name,
                     config.role == NodeRole::kAudit ? "audit" : "validator",
                     build_id(),
                     config.role == NodeRole::kAudit ? &*tls_key_ : nullptr,
                     *state_,
                     *blocks_,
                     *pool_,
                     *workers_,
                     *verifier_,
                     *executor_,
                     *runner_,
                     *network_,
                     *intake_,
                     *waiters_,
                     wall_clock,
                     [this] { timers_->post([] {}); },
                     full_check_.get(),
                     config,
                     vote_key_ ? &vote_key_->public_key() : nullptr,
                     stall_after(config, genesis_)});
    pruner_ = std::make_unique<Pruner>(
        PrunerParts{genesis_, config.history, config.data_dir, *blocks_, *state_, *executor_,
                    *network_, [this](const Error& error) { fail_for_good(error); }});
    service_->set_history([this] { return pruner_->status(); });
}

Status Node::start() {
    SANQUAN_TRY(take_restart_order());
    executor_->start();
    SANQUAN_TRY(runner_->start(timing_of(config_, genesis_)));
    if (snapshot_join_ != nullptr) {
        snapshot_join_->start();
    }
    network_->start();
    pruner_->start();
    if (scrubber_ != nullptr) {
        scrubber_->start();
    }
    timers_->start([this] {
        const auto now = OutcomeWaiters::Clock::now();
        const auto next = std::min(
            {waiters_->expire(now), intake_->gossip_due(now), service_->watch_health(now)});
        return full_check_ == nullptr ? next : std::min(next, full_check_->on_timer(now));
    });
    log(LogLevel::kInfo, "node_started",
        {{"name", config_.name},
         {"role", config_.role == NodeRole::kAudit ? "audit" : "validator"},
         {"chain", genesis_.chain.id.hex()},
         {"build", build_id()}});
    return {};
}

void Node::end_waits() { waiters_->stop(); }

void Node::stop() {
    {
        const std::lock_guard lock(mutex_);
        if (std::exchange(stopped_, true)) {
            return;
        }
    }
    // Against the flow: no new frames, then no new events, then no new blocks.
    if (waiters_ != nullptr) {
        waiters_->stop();
    }
    if (scrubber_ != nullptr) {
        scrubber_->stop();
    }
    if (network_ != nullptr) {
        network_->stop();
    }
    if (pruner_ != nullptr) {
        pruner_->stop();
    }
    if (snapshot_join_ != nullptr) {
        snapshot_join_->stop();
    }
    if (runner_ != nullptr) {
        runner_->stop();
    }
    if (full_check_ != nullptr) {
        full_check_->stop();
    }
    if (executor_ != nullptr) {
        executor_->stop();
    }
    if (timers_ != nullptr) {
        timers_->stop();
    }
    // Workers may still hold tasks that name the parts below them.
    workers_.reset();
}

std::optional<Error> Node::wait() {
    std::unique_lock lock(mutex_);
    ended_.wait(lock, [this] { return stop_requested_ || must_reopen_ || failure_.has_value(); });
    rescue(lock);
    return failure_;
}

bool Node::must_reopen() const {
    const std::lock_guard lock(mutex_);
    return must_reopen_ && !stop_requested_ && !failure_;
}

void Node::request_stop() {
    const std::lock_guard lock(mutex_);
    stop_requested_ = true;
    ended_.notify_all();
}

void Node::fail_for_good(const Error& error) {
    const std::lock_guard lock(mutex_);
    if (!failure_) {
        failure_ = error;
    }
    ended_.notify_all();
}

void Node::on_connected(const PeerInfo& peer) {
    if (snapshot_join_ != nullptr) {
        snapshot_join_->on_connected(peer);
    }
    runner_->input().on_connected(peer);
    service_->on_connected(peer);
    if (peer.validator) {
        // It missed our gossip, and it may be the next leader.
        timers_->post([this, number = peer.number] {
            for (std::vector<Bytes>& transactions : intake_->backlog()) {
                network_->send(number, Lane::kTransactions,
                               encode_peer_message(TransactionsMessage{std::move(transactions)}));
            }
        });
    }
}

void Node::on_disconnected(const PeerInfo& peer) { runner_->input().on_disconnected(peer); }

}  // namespace sanquan::node
