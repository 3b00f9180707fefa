#include "client/portal/portal_members.h"

#include <fmt/core.h>

#include <algorithm>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/lib/download_request.h"
#include "client/lib/transaction_builder.h"
#include "client/portal/seller_forwarder.h"
#include "client/support/answer.h"
#include "ledger/base/number.h"
#include "ledger/crypto/digest.h"
#include "ledger/model/wire_keys.h"

namespace sanquan::portal {
namespace {

constexpr std::uint64_t kSignedWindowMs = 60'000;
constexpr std::size_t kKnownKeysMax = 16'384;

// `name` ends with "=". No value has that sign, so the first match is the part.
std::string authorization_part(const ServerRequest& request, std::string_view name) {
    const std::string& header = request.header("authorization");
    const std::size_t at = header.find(name);
    const std::size_t first = at == std::string::npos ? header.size() : at + name.size();
    return header.substr(first, header.find(',', first) - first);
}

Status check_signed_time(const ServerRequest& request) {
    if (!request.has_header("authorization")) {
        return fail(Code::kAuthenticationRequired, "sign the request");
    }
    const auto time = parse_whole<std::uint64_t>(authorization_part(request, "ts="));
    const std::uint64_t now = client::now_ms().value;
    if (!time || *time > now + kSignedWindowMs ||
        *time + kSignedWindowMs + request.age_ms() < now) {
        return fail(
            Code::kAuthenticationFailed,
            fmt::format("ts is more than a minute away from the portal's clock, which says {}",
                        now));
    }
    return {};
}

}  // namespace

Bytes make_request_message(const Chain& chain, const ServerRequest& request,
                           const std::string& time_ms) {
    return domain_message("api-request", chain.id,
                          fmt::format("{}\n{}\n{}\n{}", request.method, request.target, time_ms,
                                      hash(chain.content_hash(), {request.body}).hex()));
}

Status verify_signed_request(const Chain& chain, const ServerRequest& request,
                             const PublicKey& key) {
    SANQUAN_TRY(check_signed_time(request));
    return verify(key, make_request_message(chain, request, authorization_part(request, "ts=")),
                  from_hex(authorization_part(request, "signature=")).value_or(Bytes()))
               ? Status()
               : fail(Code::kAuthenticationFailed, "the signature does not verify");
}

std::string claimed_key_id(const ServerRequest& request) {
    const Bytes named = from_hex(authorization_part(request, "key=")).value_or(Bytes());
    if (const auto whole = PublicKey::decode(named)) {
        return whole->id().hex();
    }
    return named.size() == kKeyIdBytes ? to_hex(named) : "";
}

Status PortalMembers::verify_either(const ServerRequest& request, const PublicKey& key) const {
    if (!request.target.starts_with(kSellersPath)) {
        return verify_signed_request(chain_, request, key);
    }
    SANQUAN_TRY(check_signed_time(request));
    const SellerTarget aim(request);
    SANQUAN_TRY_ASSIGN(
        const auto signer,
        client::verify_download(chain_.id, {aim.organisation, aim.target, request.header("range")},
                                request.header("authorization")));
    return signer.key == key.id() ? Status() : fail(Code::kAuthenticationFailed);
}

Result<PortalMember> PortalMembers::identify(const ServerRequest& request, NodeForwarder& nodes) {
    SANQUAN_TRY(check_signed_time(request));
    const std::string id = claimed_key_id(request);
    const auto answer = id.empty() ? fail(Code::kNotFound) : api::get_key(nodes, id);
    if (!answer && answer.error().code != Code::kNotFound) {
        return tl::unexpected(answer.error());
    }
    if (!answer || !answer->live() || answer->powers().empty()) {
        return fail(Code::kAuthenticationFailed, "this is not a member's key in force");
    }
    wire::PublicKey written;
    SANQUAN_TRY(read_record(answer->key().json(), written));
    SANQUAN_TRY_ASSIGN(const PublicKey key, from_wire(written));
    SANQUAN_TRY(verify_either(request, key));
    const auto powers = answer->powers();
    PortalMember member{answer->organisation(), id,
                        std::ranges::count(powers, "POWER_ADMINISTER") > 0,
                        std::ranges::count(powers, "POWER_DECIDE") > 0, powers};
    const std::scoped_lock lock(mutex_);
    if (known_.size() >= kKnownKeysMax) {
        known_.clear();
    }
    known_[id] = {member.organisation, key,
                  std::chrono::steady_clock::now() + std::chrono::minutes(1)};
    return member;
}

std::string PortalMembers::recognise(const ServerRequest& request) {
    std::unique_lock lock(mutex_);
    const auto found = known_.find(claimed_key_id(request));
    if (found == known_.end() || found->second.until < std::chrono::steady_clock::now()) {
        return {};
    }
    const Known known = found->second;
    lock.unlock();
    return verify_either(request, known.key) ? known.organisation : "";
}

}  // namespace sanquan::portal
