// The part of the judge that needs a whole run: block times, views, and recovery from a lost log.
//
// It knows the faults that were injected and what the nodes said. It reads no replica's state or log, and uses no function or
// constant of consensus/.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <utility>

#include "tests/sim/checker.h"

namespace sanquan::sim {

class Witness {
  public:
    Witness(const World& world, Checker& checker)
        : world_(&world), checker_(&checker), last_word_(world.genesis()) {}

    void on_start(NodeId node) { views_.erase(node); }
    void on_loss(NodeId node) { losses_[node] = {signed_[node], {}, {}}; }
    void on_fresh_key(NodeId node) { losses_.erase(node); }
    // The node was handed a genuine certificate of its epoch.
    void on_certificate(NodeId node, const consensus::Vote& subject);
    // The node looked at this block while its clock showed `clock`.
    void on_seen(NodeId node, const BlockDigest& digest, TimeMs clock);
    void on_vote(NodeId node, const consensus::Vote& vote);
    // The node asks the others for their views, which shows that it abstains.
    void on_query(NodeId node, Epoch epoch);
    void on_final(const BlockDigest& digest);

    // The lowest view in which the node can be.
    [[nodiscard]] View view_of(NodeId node, Epoch epoch) { return views_[node][epoch]; }
    [[nodiscard]] bool has_lost(NodeId node) const { return losses_.contains(node); }
    [[nodiscard]] bool is_final(std::uint32_t transaction) const {
        return transactions_.contains(transaction);
    }
    // Whether a lost log excuses the node from voting in this epoch.
    [[nodiscard]] bool may_wait(NodeId node, Epoch epoch) const;
    // The last block that may be final: the parent of a restart order.
    [[nodiscard]] const BlockDigest& last_word() const { return last_word_; }
    // Views in which an honest node voted, and those of them in which one voted to nullify.
    [[nodiscard]] std::uint64_t views() const { return voted_.size(); }
    [[nodiscard]] std::uint64_t views_given_up() const { return given_up_.size(); }

  private:
    using Place = std::pair<Epoch, View>;
    using Views = std::map<Epoch, View>;
    struct Loss {
        Views earlier_life;  // its highest votes before the loss
        Views returned;      // its first votes since
        std::optional<Epoch> sure_after;
    };

    const World* world_;
    Checker* checker_;
    std::map<NodeId, Views> views_;
    std::map<NodeId, Views> signed_;
    std::map<NodeId, Loss> losses_;
    std::set<BlockDigest> timely_;
    std::set<std::uint32_t> transactions_;
    std::set<Place> voted_;
    std::set<Place> given_up_;
    Place last_word_at_;
    BlockDigest last_word_;
};

}  // namespace sanquan::sim
