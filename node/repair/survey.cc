#include "node/repair/survey.h"

#include <algorithm>
#include <set>
#include <utility>

#include "contracts/governance/lost_history.h"
#include "ledger/store/data_directory.h"
#include "node/base/shadow_directory.h"
#include "node/first_start.h"
#include "node/first_state.h"
#include "node/membership.h"
#include "node/repair/folder_source.h"
#include "node/repair/opened_folder.h"
#include "node/repair/peer_source.h"

namespace sanquan::node {
namespace {

namespace fs = std::filesystem;

fs::path real_path(const fs::path& path) {
    std::error_code error;
    const fs::path real = fs::weakly_canonical(fs::absolute(path), error);
    return error ? path : real;
}

class Surveyor {
  public:
    Surveyor(const NodeConfig& config, const Genesis& genesis, const SurveyOptions& options)
        : config_(config),
          genesis_(genesis),
          options_(options),
          data_(real_path(config.data_dir)),
          unknown_(options.without.begin(), options.without.end()) {}

    Result<Survey> run(const fs::path& scratch) {
        SANQUAN_TRY_ASSIGN(const auto stores, list_stores());
        for (const fs::path& store : stores) {
            add_folder(store);
        }
        std::ranges::stable_sort(survey_.sources, std::greater(),
                                 [](const auto& source) { return source->holding.reached; });
        SANQUAN_TRY_ASSIGN(const auto peers, list_peers(scratch));
        SANQUAN_TRY(add_peers(peers));
        std::ranges::stable_sort(survey_.sources, {},
                                 [](const auto& source) { return source->holding.kind; });
        return std::move(survey_);
    }

  private:
    // A folder whose identity is damaged still counts, because each block names its chain too.
    [[nodiscard]] Status check_folder(const fs::path& folder) const {
        if (const auto identity = DataDirectory::read_identity(posix_env(), folder);
            identity && identity->chain != genesis_.chain.id) {
            return fail(Code::kWrongChainDirectory,
                        folder.string() + " belongs to another ledger; check --from and --config");
        }
        if (const auto lock = lock_for_reading(folder / "lock");
            folder != data_ && !lock && lock.error().code == Code::kDirectoryLocked) {
            return fail(Code::kDirectoryLocked,
                        "a node runs on " + folder.string() +
                            "; leave that folder out, because running nodes are asked anyway");
        }
        return {};
    }

    [[nodiscard]] Result<std::set<fs::path>> list_stores() const {
        std::set<fs::path> stores;
        for (const std::string& folder : options_.from) {
            const auto found = find_block_stores(folder);
            if (found.empty()) {
                return fail(Code::kDirectoryMissing,
                            folder +
                                " holds no blocks; name a backup or a data directory, and "
                                "check that its disk is mounted");
            }
            for (const fs::path& store : found) {
                SANQUAN_TRY(check_folder(store.parent_path()));
                stores.insert(store);
            }
        }
        for (const fs::path& folder : {data_, data_.parent_path()}) {
            for (const fs::path& store : find_block_stores(folder)) {
                if (check_folder(store.parent_path())) {
                    stores.insert(store);
                }
            }
        }
        return stores;
    }

    bool is_left_out(const std::function<bool(const std::string&)>& is_meant) {
        std::erase_if(unknown_, is_meant);
        return std::ranges::any_of(options_.without, is_meant);
    }

    void add_folder(const fs::path& store) {
        if (is_left_out([&](const std::string& word) {
                return real_path(word) == store || real_path(word) == store.parent_path();
            })) {
            return;
        }
        auto source = make_folder_source(genesis_.chain, store, options_.progress);
        if (store == real_path(data_ / "blocks")) {
            source->holding.kind = SourceKind::kOwn;
            source->holding.name = data_;
        } else if (source->holding.blocks.empty()) {
            source->holding.reached = 0;  // nothing shows that it is of this ledger
        }
        survey_.sources.push_back(std::move(source));
    }

    // The newest state knows the nodes that were admitted after genesis.
    Result<std::vector<PinnedPeer>> list_peers(const fs::path& scratch) {
        options_.progress("reading the ledger's list of nodes", 0, 0);
        std::vector<PinnedPeer> peers;
        const auto read_state = [&](const OpenedFolder& folder) {
            const auto head = folder.state.head();
            peers = peers_of(*head, config_);
            survey_.lost_before =
                contracts::recorded_loss(*head, folder.state.height()).first_block;
            return Status();
        };
        if (std::ranges::none_of(survey_.sources, [&](const auto& source) {
                return source->holding.reached > 0 &&
                       with_opened_folder(genesis_, source->holding.name, scratch, read_state);
            })) {
            SANQUAN_TRY_ASSIGN(const auto state, make_genesis_state(scratch / "genesis", genesis_,
                                                                    state_options(genesis_)));
            peers = peers_of(*state->head(), config_);
        }
        for (const PeerConfig& peer : config_.peers) {
            if (peer.name != config_.name &&
                std::ranges::count(peers, peer.name, &PinnedPeer::name) == 0) {
                peers.push_back({peer.name, SpkiHash{}, peer.address});
            }
        }
        return peers;
    }

    Status add_peers(const std::vector<PinnedPeer>& peers) {
        SANQUAN_TRY_ASSIGN(PeerNetworkOptions network, asking_options(config_, genesis_.chain));
        std::set<std::string> names;
        for (const PinnedPeer& peer : peers) {
            if (!is_left_out([&](const std::string& word) { return word == peer.name; })) {
                names.insert(peer.name);
                network.peers.push_back(peer);
                // A node without an address can only call us.
                network.listen = peer.address.host.empty() ? config_.peer_listen : network.listen;
            }
        }
        if (!unknown_.empty()) {
            return fail(Code::kBadConfig, "--without " + *unknown_.begin() +
                                              " names no source; --dry-run without it lists them");
        }
        options_.progress("connecting to the other nodes", 0, 0);
        const auto line = std::make_shared<PeerLine>();
        SANQUAN_TRY(line->connect(std::move(network), names, options_.wait));
        for (const std::string& name : names) {
            survey_.sources.push_back(
                make_peer_source(genesis_.chain, line, name, survey_.held(), options_.progress));
        }
        return {};
    }

    const NodeConfig& config_;
    const Genesis& genesis_;
    const SurveyOptions& options_;
    const fs::path data_;
    std::set<std::string> unknown_;  // the words of `without` that have named nothing yet
    Survey survey_;
};

}  // namespace

std::uint64_t Survey::reached() const {
    std::uint64_t highest = 0;
    for (const auto& source : sources) {
        highest = std::max(highest, source->holding.reached);
    }
    return highest;
}

HeightSet Survey::held() const {
    HeightSet all;
    for (const auto& source : sources) {
        all.add(source->holding.blocks);
    }
    return all;
}

HeightSet Survey::held_by(SourceKind kind) const {
    HeightSet all;
    for (const auto& source : sources) {
        all.add(source->holding.kind == kind ? source->holding.blocks : HeightSet());
    }
    return all;
}

SharedBlock Survey::block(Height height) const {
    for (const auto& source : sources) {
        if (SharedBlock found = source->read(height).block) {
            return found;
        }
    }
    return nullptr;
}

std::vector<Holding> Survey::holdings() const {
    std::vector<Holding> all;
    all.reserve(sources.size());
    for (const auto& source : sources) {
        all.push_back(source->holding);
    }
    return all;
}

Result<Survey> survey_sources(const NodeConfig& config, const Genesis& genesis,
                              const fs::path& scratch, const SurveyOptions& options) {
    return Surveyor(config, genesis, options).run(scratch);
}

}  // namespace sanquan::node
