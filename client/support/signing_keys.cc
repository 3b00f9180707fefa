#include "client/support/signing_keys.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <memory>

#include "client/api/requests.h"
#include "client/lib/ledger_client.h"
#include "client/lib/transaction_builder.h"

namespace sanquan::inline support {
namespace {

bool is_live(const auto& entry, TimeMs now) {
    const std::uint64_t until = entry.valid_until_ms();
    return entry.revoked_ms() == 0 && entry.valid_from_ms() <= now.value &&
           (until == 0 || now.value < until);
}

SigningKeys live_keys(const SigningKeys& held, const api::Organisation& register_entry,
                      TimeMs now) {
    const auto live = live_key_ids(register_entry, now);
    SigningKeys signing;
    std::copy_if(held.begin(), held.end(), std::back_inserter(signing),
                 [&](const auto* key) { return live.contains(key->id().hex()); });
    // An employee's key must sign alone. So it yields to any other, and among several the one with the most powers signs.
    std::map<std::string, std::size_t> limited;
    for (const auto& entry : register_entry.team_keys()) {
        if (entry.signs_alone()) {
            limited[entry.key_id()] = entry.powers().size();
        }
    }
    const auto is_limited = [&](const auto* key) { return limited.contains(key->id().hex()); };
    if (!signing.empty() && std::ranges::all_of(signing, is_limited)) {
        return {std::ranges::max(signing, {},
                                 [&](const auto* key) { return limited.at(key->id().hex()); })};
    }
    std::erase_if(signing, is_limited);
    return signing;
}

Result<SigningKeys> ask(Session& session, const std::string& organisation) {
    SANQUAN_TRY_ASSIGN(auto* ring, session.keys());
    SANQUAN_TRY_ASSIGN(auto held, ring->keys_of(organisation));
    // The ledger may know an organisation by the wallet's key when its first file is made.
    SANQUAN_TRY_ASSIGN(const auto* of_wallet, ring->wallet_key_of(organisation));
    SigningKeys all = held;
    if (of_wallet != nullptr && of_wallet->id() != held.front()->id()) {
        all.push_back(of_wallet);
    }
    if (all.size() == 1) {
        return held;
    }
    const auto entry = register_entry_of(session, organisation);
    if (entry) {
        const SigningKeys live = live_keys(all, *entry, session.ledger_time());
        return live.empty() ? held : live;
    }
    if (entry.error().code != Code::kNotFound) {
        session.warn(session.say(
            "no node could report which keys are registered, so all {0} key files sign: {1}",
            "无节点可查询已登记密钥，故使用 {0} 的全部密钥文件签名：{1}", organisation,
            held.size()));
    }
    return held;
}

}  // namespace

std::set<std::string> live_key_ids(const api::Organisation& register_entry, TimeMs now) {
    std::set<std::string> live;
    const auto add_live = [&](const auto& keys) {
        for (const auto& entry : keys) {
            if (is_live(entry, now)) {
                live.insert(entry.key_id());
            }
        }
    };
    add_live(register_entry.keys());
    add_live(register_entry.team_keys());
    return live;
}

Result<api::Organisation> register_entry_of(Session& session, const std::string& organisation) {
    SANQUAN_TRY_ASSIGN(const auto* profile, session.profile());
    SANQUAN_TRY_ASSIGN(const auto all, session.all_nodes());
    // Audit nodes last: while a ledger is halted and its validators are stopped, they alone answer.
    std::vector<client::NodeAddress> nodes;
    for (const bool audit : {false, true}) {
        std::copy_if(all.begin(), all.end(), std::back_inserter(nodes),
                     [&](const auto& node) { return node.audit == audit; });
    }
    client::LedgerClient ledger(profile->chain, std::move(nodes));
    return api::get_organisation(ledger, organisation);
}

Result<std::string> region_of(Session& session, const std::string& organisation) {
    SANQUAN_TRY_ASSIGN(const auto entry, register_entry_of(session, organisation));
    return entry.organisation().region();
}

SigningKeys registered_keys(const SigningKeys& held, const api::Organisation& register_entry,
                            TimeMs now) {
    const SigningKeys live = live_keys(held, register_entry, now);
    return live.empty() ? held : live;
}

SigningKeysOf signing_keys(Session& session) {
    const auto known = std::make_shared<std::map<std::string, SigningKeys>>();
    return [&session, known](const std::string& organisation) -> Result<SigningKeys> {
        const auto found = known->find(organisation);
        if (found != known->end()) {
            return found->second;
        }
        SANQUAN_TRY_ASSIGN(auto keys, ask(session, organisation));
        return known->emplace(organisation, std::move(keys)).first->second;
    };
}

SigningKeysOf keys_here(Session& session) {
    return [&session,
            known = signing_keys(session)](const std::string& organisation) -> Result<SigningKeys> {
        SANQUAN_TRY_ASSIGN(auto* ring, session.keys());
        SANQUAN_TRY_ASSIGN(const auto files, ring->organisations());
        if (std::find(files.begin(), files.end(), organisation) != files.end()) {
            return known(organisation);
        }
        auto derived = ring->keys_of(organisation);
        if (!derived && derived.error().code == Code::kNoSigningKey) {
            return SigningKeys();
        }
        SANQUAN_TRY(derived);
        // A wallet has a key for everybody; the register says whose keys follow from it. Where it lists none, nobody
        // else has them either, and the ledger says what is missing.
        const auto entry = register_entry_of(session, organisation);
        const auto now = session.ledger_time();
        return entry && !live_key_ids(*entry, now).empty() ? live_keys(*derived, *entry, now)
                                                           : *derived;
    };
}

}  // namespace sanquan::inline support
