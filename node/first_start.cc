#include "node/first_start.h"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <set>

#include "consensus/quorum.h"
#include "node/base/node_key.h"
#include "node/catchup/checked_range.h"
#include "node/node.h"

namespace sanquan::node {
namespace {

constexpr auto kFirstBlockWait = std::chrono::seconds(2);
constexpr std::size_t kOwnCertificateBytesMax = 64U << 10U;

// Asks each peer for block 1.
class FirstBlockPoll final : private PeerEvents {
  public:
    FirstBlockPoll(const Chain& chain, const ValidatorSet& founders)
        : chain_(chain),
          verifier_(chain, limits::kValidatorsMax),
          faults_(consensus::fault_bound(static_cast<std::uint16_t>(founders.validators.size()))) {
        verifier_.set_validators(founders);
    }

    Result<bool> ledger_runs(PeerNetworkOptions options) {
        const std::size_t peers = options.peers.size();
        SANQUAN_TRY_ASSIGN(network_, PeerNetwork::make(std::move(options), *this));
        network_->start();
        {
            std::unique_lock lock(mutex_);
            changed_.wait_for(lock, kFirstBlockWait,
                              [&] { return runs_ || answered_.size() == peers; });
        }
        network_->stop();
        return runs_;
    }

  private:
    void on_connected(const PeerInfo& peer) override {
        network_->send(peer.number, Lane::kCatchUp,
                       encode_peer_message(FetchRangeMessage{Height{1}, 1}));
    }
    void on_disconnected(const PeerInfo& /*peer*/) override {}
    bool on_frame(const PeerInfo& peer, Bytes body) override {
        const auto message = decode_peer_message(body);
        const auto* range = message ? std::get_if<RangeMessage>(&*message) : nullptr;
        const std::lock_guard lock(mutex_);
        if (range != nullptr && answered_.insert(peer.name).second) {
            // SECURITY: at one liar's word all founders would abstain, and the ledger would never begin. A peer that began
            // with a snapshot has only its word.
            claims_ += range->finalized.value > 0 ? 1U : 0U;
            runs_ = runs_ || claims_ > faults_ || is_proven(*range);
            changed_.notify_all();
        }
        return message.has_value();
    }
    bool is_proven(const RangeMessage& message) {
        if (message.blocks.empty()) {
            return false;
        }
        const auto range = check_range(chain_, verifier_, message);
        return range && !range->is_restart;
    }

    Chain chain_;
    Verifier verifier_;
    std::size_t faults_;
    std::unique_ptr<PeerNetwork> network_;
    std::mutex mutex_;  // guards what follows
    std::condition_variable changed_;
    std::set<std::string> answered_;
    std::size_t claims_ = 0;
    bool runs_ = false;
};

}  // namespace

Result<PeerNetworkOptions> asking_options(const NodeConfig& config, const Chain& chain) {
    PeerNetworkOptions options;
    options.chain = chain.id;
    options.name = config.name;
    options.build = build_id();
    SANQUAN_TRY_ASSIGN(options.key, open_tls_key(config, config.keys.tls_key));
    SANQUAN_TRY_ASSIGN(options.certificate_pem,
                       read_whole_file(posix_env(), config.keys.tls_certificate.string(),
                                       kOwnCertificateBytesMax));
    options.follower = true;
    return options;
}

Status check_first_start(const NodeConfig& config) {
    // The node of an existing directory may be running, and a second connection with its key would displace it.
    if (config.role != NodeRole::kValidator ||
        posix_env().exists((config.data_dir / "votes").string())) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const Genesis genesis, load_genesis(config));
    SANQUAN_TRY_ASSIGN(const SigningKey vote_key, open_node_key(config, config.keys.vote_key));
    const ValidatorSet founders = genesis_validators(genesis);
    if (std::none_of(founders.validators.begin(), founders.validators.end(),
                     [&](const Validator& one) { return one.vote_key == vote_key.public_key(); })) {
        return {};  // initialise() refuses it, with the advice that fits
    }
    SANQUAN_TRY_ASSIGN(PeerNetworkOptions options, asking_options(config, genesis.chain));
    for (const PeerConfig& peer : config.peers) {
        if (peer.name != config.name) {
            // No pin: the peer's key may have changed since genesis, and its answer can only cause a refusal.
            options.peers.push_back({peer.name, SpkiHash{}, peer.address});
        }
    }
    FirstBlockPoll poll(genesis.chain, founders);
    SANQUAN_TRY_ASSIGN(const bool runs, poll.ledger_runs(std::move(options)));
    if (runs) {
        return fail(Code::kVoteLogMissing,
                    "the ledger already has blocks, so " + config.name +
                        " may have voted; run init again with --after-loss, or with --first-start "
                        "if this validator has never run");
    }
    return {};
}

}  // namespace sanquan::node
