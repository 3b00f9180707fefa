#include "node/service/health_watch.h"

#include <algorithm>
#include <functional>
#include <tuple>
#include <utility>

#include "consensus/quorum.h"
#include "ledger/display/time_left.h"
#include "node/base/log.h"

namespace sanquan::node {
namespace {

constexpr std::uint64_t kSilentLooks = 3;
// A restart or a crossed dial displaces one connection. Two processes displace each other for ever.
constexpr std::uint64_t kTwinDisplacements = 3;
constexpr auto kTwinMemory = std::chrono::seconds(30);
// A busy node is often a few blocks behind.
constexpr std::uint64_t kBehindBlocks = 64;
// A starting node needs this long to meet its peers.
constexpr auto kSettling = std::chrono::seconds(3);
constexpr auto kForecastLineEvery = std::chrono::seconds(30);

std::size_t votes_needed(const HealthReadings& vitals) {
    return consensus::quorum_size(static_cast<std::uint16_t>(vitals.validators.size()));
}

// SECURITY: the faulty validators alone must not take a node out of service, so their number of claims is skipped.
std::uint64_t blocks_behind(const HealthReadings& vitals) {
    std::vector<Height> claims = vitals.claims;
    std::ranges::sort(claims, std::greater<>());
    const std::size_t faulty = vitals.validators.size() - votes_needed(vitals);
    const Height own = vitals.status.height;
    return claims.size() > faulty ? std::max(claims[faulty], own).value - own.value : 0;
}

std::string quorum_figures(const NodeHealth& health) {
    return std::to_string(health.connected) + " of " + std::to_string(health.validators) +
           " connected, " +
           (health.voting < health.connected ? std::to_string(health.voting) + " voting, " : "") +
           std::to_string(health.needed) + " needed";
}

// The peers may have pruned what this node needs, and then waiting does not help.
std::string missing_block(const HealthReadings& vitals, const NodeHealth& health) {
    constexpr std::uint64_t kUnservedMs = 2'000;
    return health.blocks_behind == 0 || vitals.awaits_snapshot || health.quiet_ms < kUnservedMs
               ? ""
               : "needs block " + std::to_string(vitals.status.height.value + 1) +
                     ", which no peer has sent";
}

std::pair<std::string, std::string> readiness_of(const HealthReadings& vitals,
                                                 const NodeHealth& health, bool is_stalled,
                                                 std::optional<std::uint64_t> minutes_left) {
    if (!vitals.status.alarm().empty()) {
        return {vitals.status.diverged ? "diverged" : "halted", vitals.status.alarm()};
    }
    const std::string missing = missing_block(vitals, health);
    // Before the quorum, because a node that is behind may count the validators of an old epoch.
    if (health.blocks_behind > kBehindBlocks && !is_stalled) {
        return {"catching_up",
                missing.empty() ? "catching up, " + std::to_string(health.blocks_behind) +
                                      " to go" + (minutes_left ? time_left_text(*minutes_left) : "")
                                : missing};
    }
    if (health.voting < health.needed) {
        return {"no_quorum", "no quorum: " + quorum_figures(health)};
    }
    if (vitals.awaits_snapshot) {
        return {"catching_up", "catching up, waiting for a snapshot"};
    }
    if (is_stalled) {
        return {"stalled", "stalled: no block for " + std::to_string(health.quiet_ms / 1'000) +
                               " s" + (missing.empty() ? "" : "; it " + missing)};
    }
    return {"ready", ""};
}

std::string names_where(const NodeHealth& health, bool (*matches)(const NodePresence&)) {
    std::string names;
    for (const NodePresence& node : health.nodes) {
        if (matches(node)) {
            names.append(names.empty() ? "" : ",").append(node.name);
        }
    }
    return names;
}

std::uint64_t whole_ms(HealthWatch::Clock::duration span) {
    return static_cast<std::uint64_t>(
        std::max<std::int64_t>(0, span / std::chrono::milliseconds(1)));
}

}  // namespace

void HealthWatch::look(const HealthReadings& vitals, Clock::time_point now) {
    count_votes(vitals, now);
    follow_catch_up(vitals, now);
    if (now - started_ >= kSettling) {
        log_changes(vitals.status.name, judge(vitals, now));
    }
}

void HealthWatch::follow_catch_up(const HealthReadings& vitals, Clock::time_point now) {
    const std::uint64_t behind = blocks_behind(vitals);
    std::unique_lock lock(mutex_);
    forecast_.note(behind > kBehindBlocks ? behind : 0, now);
    const auto minutes = forecast_.minutes_left();
    if (!minutes || now < next_forecast_line_) {
        return;
    }
    next_forecast_line_ = now + kForecastLineEvery;
    lock.unlock();
    log(LogLevel::kInfo, "catching_up",
        {{"height", vitals.status.height}, {"blocks_left", behind}, {"minutes_left", *minutes}});
}

void HealthWatch::count_votes(const HealthReadings& vitals, Clock::time_point now) {
    const std::lock_guard lock(mutex_);
    const bool has_progressed =
        std::exchange(height_, vitals.status.height) != vitals.status.height;
    if (has_progressed) {
        progressed_ = now;
    }
    std::set<std::string> heard;
    for (const auto& [name, votes] : vitals.votes_heard) {
        if (std::exchange(peers_[name].votes_heard, votes) != votes) {
            heard.insert(name);
        }
    }
    // Silence means nothing while the ledger is idle, or while this node fetches old blocks.
    const std::size_t own_vote = vitals.validators.count(vitals.status.name);
    const bool was_due = has_progressed && heard.size() + own_vote >= votes_needed(vitals);
    for (const std::string& name : vitals.listed) {
        if (heard.contains(name) || !vitals.connected.contains(name) ||
            !vitals.validators.contains(name)) {
            peers_[name].looks_missed = 0;
        } else if (was_due) {
            ++peers_[name].looks_missed;
        }
    }
}

void HealthWatch::on_connected(const std::string& node, bool displaces, Clock::time_point now,
                               std::uint64_t earlier_votes) {
    const std::lock_guard lock(mutex_);
    Peer& peer = peers_[node];
    peer.earlier_votes = earlier_votes;
    if (!displaces || now - peer.displaced > kTwinMemory) {
        peer.displacements = 0;
    }
    if (displaces) {
        ++peer.displacements;
        peer.displaced = now;
    }
}

NodeHealth HealthWatch::judge(const HealthReadings& vitals, Clock::time_point now) const {
    const NodeStatus& own = vitals.status;
    NodeHealth health;
    health.wrong_vote_key = vitals.validators.contains(own.name) && !vitals.has_listed_key;
    health.votes = vitals.has_listed_key && own.abstaining.empty() && own.alarm().empty();
    health.awaits_snapshot = vitals.awaits_snapshot;
    health.validators = vitals.validators.size();
    health.needed = votes_needed(vitals);
    health.blocks_behind = blocks_behind(vitals);
    health.uptime_ms = whole_ms(now - started_);
    const std::lock_guard lock(mutex_);
    health.quiet_ms = height_ == own.height ? whole_ms(now - progressed_) : 0;
    for (const std::string& name : vitals.listed) {
        const Peer peer = peers_.contains(name) ? peers_.at(name) : Peer();
        NodePresence& node = health.nodes.emplace_back();
        node.name = name;
        node.validator = vitals.validators.contains(name);
        node.connected = name == own.name || vitals.connected.contains(name);
        // A node that was set up anew lacks this epoch's key, so it counts only once it has voted.
        const bool has_voted =
            vitals.votes_heard.contains(name) && vitals.votes_heard.at(name) > peer.earlier_votes;
        const bool is_in_doubt =
            vitals.rekeyed.contains(name) && !has_voted && !vitals.votes_heard.empty();
        node.votes = name == own.name ? health.votes
                                      : node.validator && node.connected && !is_in_doubt &&
                                            peer.looks_missed < kSilentLooks;
        node.duplicated =
            peer.displacements >= kTwinDisplacements && now - peer.displaced <= kTwinMemory;
        health.connected += node.validator && node.connected ? 1U : 0U;
        health.voting += node.votes ? 1U : 0U;
    }
    std::tie(health.state, health.reason) = readiness_of(
        vitals, health, health.quiet_ms > whole_ms(stall_after_), forecast_.minutes_left());
    return health;
}

void HealthWatch::log_changes(const std::string& name, const NodeHealth& health) {
    const auto begins = [this](const char* topic, const std::string& state) {
        const std::lock_guard lock(mutex_);
        return std::exchange(logged_[topic], state) != state && !state.empty();
    };
    if (begins("readiness", health.state)) {
        if (health.is_ready()) {
            log(LogLevel::kInfo, "ready", {{"node", name}, {"validators", quorum_figures(health)}});
        } else {
            log(health.state == "catching_up" ? LogLevel::kWarn : LogLevel::kError, "not_ready",
                {{"node", name}, {"why", health.reason}, {"action", "run sanquan doctor"}});
        }
    }
    const std::string missing =
        names_where(health, [](const NodePresence& one) { return one.validator && !one.votes; });
    if (begins("missing", missing)) {
        log(LogLevel::kWarn, "validators_missing",
            {{"names", missing},
             {"validators",
              quorum_figures(health) +
                  (health.voting == health.needed ? ": one more failure stops the ledger" : "")}});
    }
    if (begins("key", health.wrong_vote_key && health.state != "catching_up" ? name : "")) {
        log(LogLevel::kError, "not_voting",
            {{"node", name},
             {"why", "vote_key is not the one that the ledger lists"},
             {"action",
              "set keys.vote_key in node.toml to this epoch's key, and restart the node"}});
    }
    const std::string twins =
        names_where(health, [](const NodePresence& one) { return one.duplicated; });
    if (begins("twins", twins)) {
        log(LogLevel::kError, "key_used_twice",
            {{"names", twins},
             {"action", "two processes may run with this key; have its operator stop one"}});
    }
}

}  // namespace sanquan::node
