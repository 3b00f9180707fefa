#include "tests/sim/simulator.h"

#include <algorithm>
#include <cstdio>
#include <numeric>

#include "tests/sim/drills.h"
#include "tests/sim/villains.h"

namespace sanquan::sim {

using namespace consensus;

namespace {

constexpr std::uint64_t kCalmTicksMax = 20'000;
constexpr std::uint64_t kCalmBlocks = 6;
constexpr std::uint64_t kPaceBlocks = 14;

std::string brief(const NetMessage& net) {
    if (net.block_request) {
        return "block? " + net.block_request->short_hex();
    }
    if (!net.message) {
        return "block " + net.block->short_hex();
    }
    return std::visit(
        [](const auto& value) -> std::string {
            using T = std::decay_t<decltype(value)>;
            const auto vote_text = [](const Vote& vote) {
                return std::string(to_string(vote.kind)) + " e" + std::to_string(vote.epoch.value) +
                       " v" + std::to_string(vote.view.value) + ' ' + vote.digest.short_hex();
            };
            if constexpr (std::is_same_v<T, SignedVote>) {
                return vote_text(value.vote) + " by " + std::to_string(value.signer.value);
            } else if constexpr (std::is_same_v<T, Certificate>) {
                return "certificate " + vote_text(value.subject);
            } else if constexpr (std::is_same_v<T, SignedProposal>) {
                return "proposal v" + std::to_string(value.proposal.view.value) + ' ' +
                       value.proposal.digest.short_hex() + " on v" +
                       std::to_string(value.proposal.parent_view.value);
            } else if constexpr (std::is_same_v<T, FetchCertificates>) {
                return "certificates? " + std::to_string(value.first.value) + ".." +
                       std::to_string(value.last.value);
            } else if constexpr (std::is_same_v<T, FetchProposal>) {
                return "proposal? " + std::to_string(value.view.value);
            } else if constexpr (std::is_same_v<T, StatusHint>) {
                return "hint e" + std::to_string(value.epoch.value) + " v" +
                       std::to_string(value.view.value) + " f" +
                       std::to_string(value.finalized.value);
            } else if constexpr (std::is_same_v<T, ViewQuery>) {
                return "view? e" + std::to_string(value.epoch.value);
            } else {
                return "report v" + std::to_string(value.report.view.value);
            }
        },
        *net.message);
}

// Five sets of 4 to 7 out of 8 nodes, in any order.
std::vector<std::vector<NodeId>> random_sets(Random& random) {
    std::vector<std::vector<NodeId>> sets(5, std::vector<NodeId>(8));
    for (auto& set : sets) {
        std::iota(set.begin(), set.end(), NodeId{0});
        for (std::size_t i = 1; i < set.size(); ++i) {
            std::swap(set[i], set[random.below(i + 1)]);
        }
        set.resize(4 + random.below(4));
    }
    return sets;
}

WorldOptions world_options(const SimOptions& options) {
    // Epochs and rotation follow from the seed, so that one number replays everything.
    Random random(options.seed ^ 0xE90C4ULL);
    WorldOptions world;
    world.validators = options.nodes;
    world.nodes = options.nodes;
    if (options.drill == nullptr && random.percent(60)) {
        world.epoch_blocks = 4 + random.below(12);
        if (random.percent(60)) {
            world.nodes = static_cast<std::uint16_t>(options.nodes + 1);
        }
        if (!options.steady && random.percent(30)) {
            world.nodes = 8;
            world.sets = {{0, 1, 2, 3}, {4, 5, 6, 7}};
            if (random.percent(60)) {
                world.sets = random_sets(random);
            }
        }
    }
    return world;
}

Timing sim_timing() {
    Timing timing;
    timing.view_timeout = 20;
    timing.view_timeout_max = 640;
    timing.retransmit = 10;
    timing.retransmit_max = 40;
    timing.heartbeat = 200;
    return timing;
}

}  // namespace

std::uint64_t Random::next() {
    state_ += 0x9E3779B97F4A7C15ULL;
    std::uint64_t value = state_;
    value = (value ^ (value >> 30U)) * 0xBF58476D1CE4E5B9ULL;
    value = (value ^ (value >> 27U)) * 0x94D049BB133111EBULL;
    return value ^ (value >> 31U);
}

Simulator::Simulator(const SimOptions& options)
    : options_(options),
      random_(options.seed),
      world_(world_options(options)),
      checker_(world_),
      witness_(world_, checker_),
      timing_(sim_timing()) {
    for (NodeId id = 0; id < world_.options().nodes; ++id) {
        nodes_.push_back(std::make_unique<SimNode>(id, world_, timing_, *this));
    }
    choose_setting();
}

Simulator::~Simulator() = default;

void Simulator::choose_setting() {
    if (options_.steady || options_.drill != nullptr) {
        result_.villain = "none";
        return;
    }
    const std::uint64_t f = tolerated();
    const std::uint64_t villains = random_.percent(70) ? 1 + random_.below(f) : 0;
    result_.villain = villains == 0 ? "none" : "";
    for (std::uint64_t i = 0; i < villains; ++i) {
        const auto id = static_cast<NodeId>(random_.below(world_.options().nodes));
        if (villains_.contains(id)) {
            continue;
        }
        villains_.emplace(id, make_villain(*this, id, *nodes_[id], random_.below(kVillainKinds)));
        checker_.set_faulty(id);
        result_.villain += (i > 0 ? "+" : "") + villains_[id]->name();
    }
    crash_permille_ = random_.below(4) * 3;
    amnesia_percent_ = random_.percent(70) ? 50 : 0;
    reckless_ = random_.percent(30);
    clock_percent_ = random_.below(3) * 15;
}

void Simulator::note(const std::string& what) {
    for (const char c : what) {
        result_.trace_hash =
            (result_.trace_hash ^ static_cast<unsigned char>(c)) * 0x100000001B3ULL;
    }
    result_.trace_hash ^= now_ * 0x9E3779B97F4A7C15ULL;
    if (options_.trace) {
        std::printf("%8.1f %s\n", static_cast<double>(now_) / 10.0, what.c_str());
    }
}

void Simulator::schedule(Happening happening) {
    happening.order = ++order_;
    queue_.push(std::move(happening));
}

bool Simulator::cut(NodeId from, NodeId to) const {
    return cuts_.contains({from, to}) || isolated_.contains(from) || isolated_.contains(to);
}

void Simulator::isolate() {
    for (NodeId id = 0; id < options_.nodes && isolated_.size() < tolerated(); ++id) {
        if (!villains_.contains(id)) {
            isolated_.insert(id);
        }
    }
    for (NodeId id = 0; id < nodes_.size(); ++id) {
        hint_isolated(id);
    }
}

void Simulator::hint_isolated(NodeId node) {
    for (const NodeId other : isolated_) {
        if (const auto index = world_.index_of(nodes_[node]->epoch(), other)) {
            nodes_[node]->step(ReachChanged{*index, calm_});
        }
    }
}

void Simulator::transmit(NodeId from, NodeId to, const NetMessage& message) {
    if (const auto villain = villains_.find(from); villain != villains_.end()) {
        villain->second->outgoing(to, message);
        return;
    }
    const auto* query = message.message ? std::get_if<ViewQuery>(&*message.message) : nullptr;
    // Whoever lost its last blocks may be back in an epoch that is over, where nobody needs its votes.
    if (query != nullptr && query->epoch == latest_epoch()) {
        witness_.on_query(from, query->epoch);
    }
    deliver_later(from, to, message);
}

void Simulator::deliver_later(NodeId from, NodeId to, const NetMessage& message) {
    if (to >= nodes_.size() || to == from || (loses && loses(from, to, message))) {
        return;
    }
    ++sent_;
    const std::uint64_t copies = 1 + (random_.percent(duplicate_percent_) ? 1U : 0U);
    for (std::uint64_t copy = 0; copy < copies; ++copy) {
        if (cut(from, to) || random_.percent(loss_percent_)) {
            continue;
        }
        Happening happening;
        happening.kind = Happening::Kind::kDeliver;
        happening.time = now_ + 1 + random_.below(delay_max_);
        happening.node = to;
        happening.from = from;
        happening.message = std::make_shared<NetMessage>(message);
        schedule(std::move(happening));
    }
}

void Simulator::task_ready(NodeId node, Task task) {
    if (task.kind == Task::Kind::kCheck) {
        witness_.on_seen(node, task.proposal->digest, task.arrived);
    }
    Happening happening;
    happening.kind = Happening::Kind::kTask;
    happening.time = now_ + 1 + random_.below(task_max_);
    if (task.kind == Task::Kind::kSync || task.kind == Task::Kind::kStore ||
        task.kind == Task::Kind::kStartEpoch) {
        // Syncs finish in order, and so do commits.
        happening.time = std::max(happening.time, ordered_until_[node]);
        ordered_until_[node] = happening.time;
    }
    happening.node = node;
    happening.life = lives_[node];
    happening.task = std::make_shared<Task>(std::move(task));
    schedule(std::move(happening));
}

void Simulator::on_signed(NodeId node, const SignedVote& vote) {
    checker_.on_vote(node, vote);
    witness_.on_vote(node, vote.vote);
}

void Simulator::on_decided(NodeId node, const Vote& vote) {
    const SimNode& voter = *nodes_[node];
    if (vote.kind == VoteKind::kNotarize) {
        witness_.on_seen(node, vote.digest, voter.clock());
    }
    // The replica's own word can count against it, but cannot clear it.
    const View seen = witness_.view_of(node, vote.epoch);
    checker_.on_decided(node, vote, seen > vote.view ? seen : voter.replica().status().view,
                        voter.executed(vote.digest));
}

void Simulator::on_signed(NodeId node, const SignedProposal& proposal) {
    checker_.on_proposal(node, proposal);
}

void Simulator::on_commit(NodeId node, const Commit& commit) {
    note("node " + std::to_string(node) + " commits height " +
         std::to_string(commit.blocks.back().facts.height.value));
    checker_.on_commit(node, commit);
    for (const CommittedBlock& block : commit.blocks) {
        witness_.on_final(block.digest);
    }
}

void Simulator::on_evidence(NodeId node, const Evidence& evidence) {
    if (const auto* pair = std::get_if<std::pair<Certificate, Certificate>>(&evidence.proof)) {
        note("node " + std::to_string(node) + " holds " + brief({pair->first, {}, {}}) + " and " +
             brief({pair->second, {}, {}}));
    }
    checker_.on_evidence(node, evidence);
}

// Villains serve no blocks, and nobody may depend on them.
const SimNode* Simulator::peer(NodeId node) const {
    const bool serves = node < nodes_.size() && nodes_[node]->up() && !villains_.contains(node);
    return serves ? nodes_[node].get() : nullptr;
}

void Simulator::handle(const Happening& happening) {
    const NodeId id = happening.node;
    SimNode& node = *nodes_[id];
    ++result_.events;
    switch (happening.kind) {
        case Happening::Kind::kTick: {
            Happening next = happening;
            next.time = now_ + kUnitsPerTick;
            schedule(std::move(next));
            node.tick();
            if (const auto villain = villains_.find(id); villain != villains_.end()) {
                villain->second->tick();
            }
            break;
        }
        case Happening::Kind::kDeliver:
            deliver(happening.from, id, *happening.message);
            break;
        case Happening::Kind::kTask:
            if (happening.life == lives_[id]) {
                perform(id, *happening.task);
            }
            break;
        case Happening::Kind::kRestart:
            if (!node.up() && happening.life == lives_[id]) {
                damage_disk(id);
                start(id);
            }
            break;
    }
}

void Simulator::deliver(NodeId from, NodeId to, const NetMessage& net) {
    if (options_.drill == nullptr || options_.trace) {
        note(std::to_string(from) + "->" + std::to_string(to) + ' ' + brief(net));
    }
    if (const auto villain = villains_.find(to); villain != villains_.end()) {
        villain->second->incoming(from, net);
        if (!villain->second->hears(from)) {
            return;
        }
    }
    const auto* certificate = net.message ? std::get_if<Certificate>(&*net.message) : nullptr;
    if (certificate != nullptr && checker_.honest(from) &&
        certificate->subject.epoch == nodes_[to]->epoch()) {
        witness_.on_certificate(to, certificate->subject);
    }
    nodes_[to]->deliver(from, net);
}

void Simulator::perform(NodeId id, const Task& task) {
    const bool durable_step = task.kind == Task::Kind::kSync || task.kind == Task::Kind::kStore ||
                              task.kind == Task::Kind::kStartEpoch;
    if (!durable_step || calm_) {
        nodes_[id]->perform(task);
        return;
    }
    ++result_.durable_steps;
    // Crashes fall on durable steps far more often than chance would have it.
    const bool here = options_.steady ? result_.durable_steps == options_.crash_step
                                      : random_.below(1000) < crash_permille_;
    if (!here) {
        nodes_[id]->perform(task);
        return;
    }
    const bool after = options_.steady ? options_.crash_after : random_.percent(50);
    if (after && task.kind != Task::Kind::kSync) {
        nodes_[id]->perform(task);
    }
    crash(id, after && task.kind == Task::Kind::kSync);
}

// `durable`: the sync that waits first was done, but nothing that waits for it has left.
void Simulator::crash(NodeId node, bool durable) {
    if (!nodes_[node]->up()) {
        return;
    }
    note("crash " + std::to_string(node) + (durable ? " after" : " before") + " a sync");
    nodes_[node]->crash(durable);
    ++lives_[node];
    ++result_.crashes;
    Happening restart;
    restart.kind = Happening::Kind::kRestart;
    restart.time = now_ + kUnitsPerTick * (1 + random_.below(200));
    restart.node = node;
    restart.life = lives_[node];
    schedule(std::move(restart));
}

void Simulator::run_until(std::uint64_t time) {
    while (!queue_.empty() && queue_.top().time <= time && checker_.violations().empty()) {
        const Happening happening = queue_.top();
        queue_.pop();
        now_ = std::max(now_, happening.time);  // a pause makes it late
        handle(happening);
    }
    now_ = time;
}

void Simulator::submit() {
    const std::uint32_t transaction = transactions_++;
    for (const auto& node : nodes_) {
        node->add_transaction(transaction);
    }
}

void Simulator::repartition() {
    if (!isolated_.empty()) {
        return;
    }
    cuts_.clear();
    const std::uint64_t shape = random_.below(4);
    const auto count = static_cast<NodeId>(nodes_.size());
    std::vector<std::uint64_t> side;
    for (NodeId i = 0; i < count; ++i) {
        side.push_back(random_.below(2));
    }
    for (NodeId from = 0; from < count; ++from) {
        for (NodeId to = 0; to < count; ++to) {
            const bool across = side[from] != side[to];
            if ((shape == 1 && across) || (shape == 2 && across && side[from] == 0) ||
                (shape == 3 && random_.percent(25))) {
                cuts_.insert({from, to});
            }
        }
    }
    constexpr std::uint64_t kDelays[] = {5, 20, 100, 400};
    constexpr std::uint64_t kLosses[] = {0, 0, 5, 20, 40};
    constexpr std::uint64_t kTasks[] = {1, 5, 50};
    delay_max_ = kDelays[random_.below(4)];
    loss_percent_ = kLosses[random_.below(5)];
    duplicate_percent_ = random_.below(3) * 10;
    task_max_ = kTasks[random_.below(3)];
    note("network: delay " + std::to_string(delay_max_) + " loss " + std::to_string(loss_percent_) +
         " cuts " + std::to_string(cuts_.size()));
}

// Tells a node whether it has a connection to another, be it true or not (SPEC 6.3).
void Simulator::hint_reach() {
    SimNode& node = *nodes_[random_.below(nodes_.size())];
    const ReplicaIndex other{static_cast<std::uint16_t>(random_.below(options_.nodes))};
    node.step(ReachChanged{other, random_.percent(50)});
}

void Simulator::trouble() {
    const std::uint64_t end = now_ + options_.trouble_ticks * kUnitsPerTick;
    while (now_ < end && checker_.violations().empty()) {
        run_until(now_ + (20 + random_.below(150)) * kUnitsPerTick);
        if (random_.percent(60)) {
            submit();
        }
        if (!options_.steady && random_.percent(40)) {
            repartition();
        }
        if (!options_.steady && isolated_.empty() && random_.percent(30)) {
            hint_reach();
        }
        if (random_.percent(clock_percent_)) {
            disturb_clock();
        }
        if (random_.percent(clock_percent_ / 5)) {
            pause(random_.below(200));
        }
        if (reckless_ && lacks_quorum() && random_.percent(10)) {
            order_restart();
        }
        if (random_.percent(crash_permille_ * 2)) {
            crash(static_cast<NodeId>(random_.below(nodes_.size())), random_.percent(50));
        }
        if (random_.percent(crash_permille_ / 3)) {
            note("power cut");
            for (NodeId id = 0; id < nodes_.size(); ++id) {
                crash(id, random_.percent(50));
            }
        }
    }
}

void Simulator::heal() {
    calm_ = true;
    cuts_.clear();
    for (NodeId id = 0; id < nodes_.size(); ++id) {
        hint_isolated(id);
    }
    isolated_.clear();
    delay_max_ = 20;
    loss_percent_ = 0;
    duplicate_percent_ = 0;
    task_max_ = 5;
    crash_permille_ = 0;
    note("heal");
    set_clocks(0);
    if (clock_percent_ > 0) {
        nodes_[random_.below(size())]->clock_offset_ms = -1'000;
    }
    if (!options_.steady) {
        retire_some();
    }
    run_for(250);
    // A new connection begins catching up, which finds the blocks that only an audit node still has.
    for (NodeId id = 0; id < size() && blocks_lost_; ++id) {
        task_ready(id, {Task::Kind::kCatchUp, {}, {}, {}, {}});
    }
}

bool Simulator::load(std::uint64_t blocks, std::uint64_t ticks_max) {
    const std::uint64_t goal = agreed() + blocks;
    const auto is_behind = [&](const auto& node) {
        return node->up() && checker_.honest(node->id()) && node->chain().size() <= goal;
    };
    std::uint64_t next_height = 0;
    for (std::uint64_t ticks = 1; ticks <= ticks_max && checker_.violations().empty(); ++ticks) {
        if (agreed() >= next_height && agreed() < goal) {
            next_height = agreed() + 1;
            submit();
        }
        run_for(1);
        if (std::ranges::none_of(nodes_, is_behind)) {
            return true;
        }
        // With more than f faults the protocol promises agreement only, and the operators step in.
        if (ticks % 1'000 == 0 && reckless_ && lacks_quorum()) {
            order_restart();
        }
    }
    return false;
}

void Simulator::demand(const std::string& what, std::uint64_t figure, std::uint64_t bound) {
    if (figure > bound) {
        checker_.violation(what + ": " + std::to_string(figure) + ", at most " +
                           std::to_string(bound));
    }
}

void Simulator::check_progress() {
    const std::uint64_t before = agreed();
    if (!load(kCalmBlocks, kCalmTicksMax) && checker_.violations().empty()) {
        checker_.violation("liveness: all is healed, yet an honest node stays below height " +
                           std::to_string(before + kCalmBlocks));
    }
}

// Once the timeouts have come down again, a block takes little time, few views and few bytes.
void Simulator::check_pace() {
    delay_max_ = 6;
    task_max_ = 2;
    for (const auto& node : nodes_) {
        for (std::uint16_t seat = 0; seat < size(); ++seat) {
            node->step(ReachChanged{ReplicaIndex{seat}, true});
        }
    }
    load(kPaceBlocks, kCalmTicksMax);
    const auto logged = [this] {
        std::uint64_t bytes = 0;
        for (const auto& node : nodes_) {
            bytes += checker_.honest(node->id()) ? node->log_bytes() : 0;
        }
        return bytes / size();
    };
    note("pace");
    const TimeMs began = now();
    const std::uint64_t views = witness_.views();
    const std::uint64_t bytes = logged();
    const std::uint64_t orders = result_.restart_orders;
    const std::uint32_t transaction = transactions_;
    load(kPaceBlocks, kCalmTicksMax);
    if (orders == result_.restart_orders) {
        if (!witness_.is_final(transaction)) {
            checker_.violation("pace: a waiting transaction is in no final block");
        }
        demand("pace: ms a block", (now().value - began.value) / kPaceBlocks, 3'000);
        demand("pace: views a block", (witness_.views() - views) / kPaceBlocks, 3);
        demand("pace: bytes logged a block", (logged() - bytes) / kPaceBlocks, 5'000);
    }
}

void Simulator::run_drill(const Drill& drill) {
    delay_max_ = 4;
    task_max_ = 2;
    load(3 + random_.below(8), kCalmTicksMax);
    note(drill.name);
    result_.figure = drill.measure(*this);
    demand(std::string(drill.name) + ", " + drill.unit, result_.figure, drill.bound);
}

void Simulator::check_quiet() {
    if (!villains_.empty() || !checker_.violations().empty()) {
        return;
    }
    run_until(now_ + 1'000 * kUnitsPerTick);
    const std::uint64_t before = sent_;
    const std::uint64_t height = agreed();
    run_until(now_ + 1'000 * kUnitsPerTick);
    if (reckless_ && lacks_quorum()) {
        return;
    }
    // Five heartbeats, each one block: proposal, opening, three rounds of votes. Twice that is
    // quiet enough.
    const std::uint64_t n = world_.options().nodes;
    const std::uint64_t allowed = 6 * n * n * 10;
    if (sent_ - before > allowed) {
        checker_.violation("quiet: an idle network sent " + std::to_string(sent_ - before) +
                           " messages in 1000 ticks");
    }
    if (agreed() < height + 3 && checker_.violations().empty()) {
        checker_.violation("liveness: no heartbeat");
    }
}

SimResult Simulator::run() {
    for (const auto& node : nodes_) {
        node->start();
        Happening tick;
        tick.time = random_.below(kUnitsPerTick);
        tick.node = node->id();
        schedule(std::move(tick));
    }
    for (const auto& [id, villain] : villains_) {
        villain->begin();
    }
    if (options_.drill != nullptr) {
        run_drill(*options_.drill);
    } else {
        trouble();
        heal();
        check_progress();
        if (!options_.steady) {
            check_pace();
            check_quiet();
        }
    }
    for (const auto& node : nodes_) {
        if (options_.trace && !checker_.violations().empty()) {
            std::printf("--- node %u %s\n%s\n", node->id(),
                        checker_.honest(node->id()) ? "" : "villain",
                        node->up() ? node->replica().describe().c_str() : "down");
        }
    }
    result_.violations = checker_.violations();
    result_.height = agreed();
    result_.evidence = checker_.evidence_seen();
    result_.epochs = latest_epoch().value;
    return result_;
}

}  // namespace sanquan::sim
