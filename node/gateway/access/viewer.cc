#include "node/gateway/access/viewer.h"

#include <google/protobuf/descriptor.h>

#include <algorithm>
#include <vector>

#include "contracts/parties/team_keys.h"
#include "ledger/base/limits.h"
#include "ledger/base/number.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/crypto/digest.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/state_keys.h"
#include "node/reports/record_texts.h"

namespace sanquan::node {
namespace {

constexpr std::uint64_t kWindowMs = 60'000;
constexpr std::string_view kScheme = "Sanquan ";

struct Challenge {
    KeyId key;
    std::string timestamp;
    Bytes signature;
};

tl::unexpected<Error> refuse(std::string what) {
    return fail(Code::kAuthenticationFailed, std::move(what));
}

// "key=..., ts=..., signature=...", each once, in any order.
Result<Challenge> parse_challenge(std::string_view text) {
    if (!text.starts_with(kScheme)) {
        return refuse("the scheme must be Sanquan");
    }
    text.remove_prefix(kScheme.size());
    std::map<std::string, std::string, std::less<>> parts;
    while (!text.empty()) {
        const auto comma = text.find(',');
        std::string_view part = text.substr(0, comma);
        text = comma == std::string_view::npos ? "" : text.substr(comma + 1);
        while (part.starts_with(' ')) {
            part.remove_prefix(1);
        }
        const auto equals = part.find('=');
        if (equals == std::string_view::npos || parts.size() > 3 ||
            !parts.emplace(part.substr(0, equals), part.substr(equals + 1)).second) {
            return refuse("expected: Sanquan key=…, ts=…, signature=…");
        }
    }
    const auto signature = from_hex(parts["signature"]);
    const auto key = KeyId::parse(parts["key"]);
    if (!key || !signature || parts["ts"].empty() || parts.size() != 3) {
        return refuse("expected: Sanquan key=…, ts=…, signature=…");
    }
    return Challenge{*key, parts["ts"], *signature};
}

Status check_time(const std::string& timestamp, TimeMs now) {
    const auto time = parse_whole<std::uint64_t>(timestamp);
    if (!time || *time > now.value + kWindowMs || *time + kWindowMs < now.value) {
        return refuse("ts is more than a minute away from this node's clock, which says " +
                      std::to_string(now.value));
    }
    return {};
}

// A key that is in force.
Result<contracts::KeyWithPowers> active_key(const StateSnapshot& state, const KeyId& id) {
    contracts::KeyWithPowers key = contracts::find_key(*state.view, id.view());
    if (!key.record) {
        return refuse("key " + id.hex() + " is not registered");
    }
    const wire::KeyRecord& record = *key.record;
    const auto now = state.time.value;
    const bool revoked = record.revoked_ms() != 0 && record.revoked_ms() <= now;
    const bool ended = record.valid_until_ms() != 0 && record.valid_until_ms() <= now;
    if (revoked || ended || record.valid_from_ms() > now) {
        return refuse("key " + id.hex() + " is revoked or outside its validity period");
    }
    return key;
}

// SECURITY: every other route, also one that is added later, takes a delivery key for an anonymous caller.
bool knows_delivery_keys(std::string_view path) {
    const auto is_list_or_item = [path](std::string_view list) {
        return path == list || path.substr(0, path.rfind('/')) == list;
    };
    constexpr std::string_view kAssets = "/v1/assets/";
    if (path.starts_with(kAssets)) {
        const std::string_view part =
            path.substr(std::min(path.size(), kAssets.size() + kAssetCodeBytes));
        return part == "/customers" || part == "/inspections" || part == "/editions" ||
               part.starts_with("/editions/");
    }
    if (path.starts_with("/v1/services/")) {
        return path.ends_with("/assets");
    }
    return path.starts_with("/v1/hosts/") || path == "/v1/access" || path == "/v1/deposits" ||
           is_list_or_item("/v1/market/orders") || is_list_or_item("/v1/meters");
}

MaybeViewer viewer_of(const Call& call, const StateSnapshot& state, const KeyId& id,
                      const contracts::KeyWithPowers& key) {
    const std::string& organisation = key.record->organisation();
    *call.credentials = {id.hex(), organisation};
    Viewer viewer;
    viewer.organisation = organisation;
    if (!key.has(contracts::power::kRead)) {
        viewer.only_delivers = true;
        return knows_delivery_keys(call.path) ? MaybeViewer(viewer) : MaybeViewer();
    }
    viewer.team_key = key.team ? id.bytes() : Bytes();
    viewer.sees_everything = has_role(state, organisation, wire::AUDITOR) ||
                             has_role(state, organisation, wire::INFORMATISATION_AUTHORITY);
    return viewer;
}

}  // namespace

Bytes challenge_message(const Chain& chain, std::string_view method, std::string_view target,
                        std::string_view timestamp, ByteView body) {
    Bytes text(method);
    text.append("\n").append(target).append("\n").append(timestamp).append("\n");
    text.append(hash(chain.content_hash(), {body}).hex());
    return domain_message("api-request", chain.id, text);
}

Result<MaybeViewer> identify(const Call& call, const Chain& chain, const StateSnapshot& state) {
    if (call.authorization.empty()) {
        if (!call.certificate_key) {
            return MaybeViewer();
        }
        const auto known = active_key(state, call.certificate_key->id());
        // Browsers offer whatever certificate they have: one that nobody registered leaves its
        // holder anonymous.
        return known ? viewer_of(call, state, call.certificate_key->id(), *known) : MaybeViewer();
    }
    SANQUAN_TRY_ASSIGN(const auto challenge, parse_challenge(call.authorization));
    call.credentials->key = challenge.key.hex();
    SANQUAN_TRY(check_time(challenge.timestamp, call.received));
    SANQUAN_TRY_ASSIGN(const auto known, active_key(state, challenge.key));
    const wire::KeyRecord& record = *known.record;
    const PublicKey key{static_cast<KeyAlgorithm>(record.key().algorithm()), record.key().key()};
    const Bytes message =
        challenge_message(chain, call.method, call.target, challenge.timestamp, call.body);
    if (!verify(key, message, challenge.signature)) {
        return refuse("the signature does not verify");
    }
    return viewer_of(call, state, challenge.key, known);
}

bool has_role(const StateSnapshot& state, const std::string& organisation, wire::Role role,
              const std::string& scope) {
    const auto bytes = state.view->get(keys::role(organisation, role, scope));
    if (!bytes) {
        return false;
    }
    const auto record = decode<wire::RoleRecord>(*bytes, limits::kStateValueBytesMax);
    return record && (role != wire::PLATFORM_COMPANY || record->granted_ms() <= state.time.value) &&
           (record->valid_until_ms() == 0 || record->valid_until_ms() > state.time.value);
}

bool names(const google::protobuf::Message& message, const std::string& organisation) {
    return reports::any_text(message,
                             [&](const std::string& text) { return text == organisation; });
}

}  // namespace sanquan::node
