#include "client/support/session.h"

#include <algorithm>
#include <utility>

#include "client/lib/ledger_client.h"
#include "client/support/directory.h"

namespace sanquan::inline support {

Session::Session() : directory_(std::make_unique<Directory>(*this)) {}

Session::~Session() = default;

Result<client::Profile*> Session::profile() {
    if (!profile_) {
        SANQUAN_TRY_ASSIGN(profile_, client::load_profile(profile_dir));
    }
    return &*profile_;
}

Result<Chain> Session::chain() const {
    if (!profile_) {
        SANQUAN_TRY_ASSIGN(profile_, client::load_profile(profile_dir));
    }
    return profile_->chain;
}

Result<client::KeyRing*> Session::keys() {
    if (!keys_) {
        SANQUAN_TRY_ASSIGN(const auto* known, profile());
        keys_.emplace(known->keys_dir, known->passphrase_file);
    }
    return &*keys_;
}

Result<std::vector<client::NodeAddress>> Session::nodes() {
    SANQUAN_TRY_ASSIGN(auto found, all_nodes());
    if (node.empty()) {
        std::erase_if(found, [](const auto& address) { return address.audit; });
    }
    return found;
}

Result<std::vector<client::NodeAddress>> Session::all_nodes() {
    SANQUAN_TRY_ASSIGN(const auto* known, profile());
    if (node.empty()) {
        return known->nodes;
    }
    for (const auto& address : known->nodes) {
        if (address.name == node) {
            return std::vector<client::NodeAddress>{address};
        }
    }
    return fail(Code::kBadProfile, "the profile has no node '" + node + "'");
}

TimeMs Session::ledger_time() {
    if (!ledger_time_) {
        if (!profile()) {
            return client::now_ms();
        }
        // SECURITY: --node only chooses whom to ask first. Other nodes must confirm a time ahead of the clock.
        auto asked = profile_->nodes;
        std::partition(asked.begin(), asked.end(),
                       [this](const auto& address) { return address.name == node; });
        ledger_time_ = client::LedgerClient(profile_->chain, std::move(asked)).ledger_time();
    }
    return std::max(*ledger_time_, client::now_ms());
}

}  // namespace sanquan::inline support
