#include "contracts/policy/withdrawn_content.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "contracts/policy/statements.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/content/content_claims.h"
#include "contracts/rights/content/content_verdicts.h"
#include "contracts/rights/sources.h"
#include "ledger/model/content_keys.h"

namespace sanquan::contracts {
namespace {

// The latest withdrawal on the holder that came after it took the content; empty if there is none.
std::string withdrawal_after(const ReadView& view, const Context& context,
                             const wire::ContentHolder& holder) {
    const wire::TwinsRecord twins = twins_of(view, holder.asset()).record;
    if (twins.withdrawals() == 0) {
        const auto open = uncounted_withdrawals(view, context, holder.asset());
        return open.empty() ? "" : open.back().id();
    }
    const auto latest = twins.standing().rbegin();
    return latest != twins.standing().rend() && latest->number() > holder.withdrawals()
               ? latest->statement()
               : "";
}

// BOUND: one that drops out is missed only if the leading group overrules all of these.
constexpr int kAuthoritysWithdrawalsMax = 4;

std::optional<wire::StatementRecord> authoritys_withdrawal(const ReadView& view, ByteView digest) {
    const auto record = peek<tables::DigestWithdrawn>(view, in_hex(digest));
    for (int i = record ? record->statements_size() : 0; i > 0; --i) {
        auto statement = find_statement(view, record->statements(i - 1));
        if (statement->ended_ms() == 0) {
            return statement;
        }
    }
    return std::nullopt;
}

// Since when the product has had this content. A processing that keeps the digest does not count.
std::uint64_t product_since(const ReadView& view, const std::string& code,
                            const wire::AssetRecord& product, ByteView digest) {
    for (const wire::ContentHolder& holder : holders_of(view, digest)) {
        if (holder.asset() == code) {
            return digest == product.content() ? holder.since_ms()
                                               : std::max(holder.since_ms(), holder.collected_ms());
        }
    }
    return content_since(view, code, product);
}

// The latest withdrawal on each source, and from rules version 4 on also what reaches a source from another asset.
std::vector<wire::StandingWithdrawal> withdrawals_on_sources(const ReadView& view,
                                                             const Context& context,
                                                             const std::string& product) {
    std::vector<wire::StandingWithdrawal> found;
    for (const wire::AggregationInput& source : sources_of_asset(view, product)) {
        const wire::TwinsRecord twins = twins_of(view, source.asset()).record;
        if (!twins.standing().empty()) {
            found.push_back(*twins.standing().rbegin());
        }
        if (!context.has(Change::kWithdrawalsFollowBytes)) {
            continue;
        }
        const auto asset = peek_asset(view, source.asset());
        const auto inherited =
            asset->source_class() == wire::PERSONAL_DATA
                ? find_statement(view,
                                 withdrawal_of(view, context, source.asset(), asset->content()))
                : authoritys_withdrawal(view, asset->content());
        if (inherited) {
            found.emplace_back().set_statement(inherited->id());
            found.back().set_time_ms(inherited->made_ms());
        }
    }
    return found;
}

}  // namespace

// Withdrawals from before the upgrade, or before the data was classed as personal, were never counted.
std::vector<wire::StatementMark> uncounted_withdrawals(const ReadView& view, const Context& context,
                                                       const std::string& code) {
    auto open = live_statements(view, context.time, {kWithdrawalForm, keys::asset(code)});
    if (!open.empty() &&
        (load_asset(view, code).source_class() != wire::PERSONAL_DATA ||
         load_ties(view, code).released() || twin_rests(view, code, load_asset(view, code)))) {
        open.clear();
    }
    return open;
}

// Only withdrawals on the asset's twins and on earlier holders of the content apply, because a copy
// must not stop the original. If an authority has awarded the content to an asset, withdrawals on
// the losing assets apply neither to it nor to its copies.
std::string withdrawal_of(const ReadView& view, const Context& context, const std::string& code,
                          ByteView digest) {
    const ContentHolders holders = holders_of(view, digest);
    const std::string first = twins_of(view, code).first;
    const auto own = std::ranges::find_if(
        holders, [&](const auto& holder) { return twins_of(view, holder.asset()).first == first; });
    const auto end = own == holders.end() ? own : own + 1;
    const auto origin = std::find_if(holders.begin(), end, [&](const auto& holder) {
        return own != holders.end() && holder.asset() == own->origin();
    });
    for (auto holder = origin == end ? holders.begin() : origin; holder != end; ++holder) {
        if (std::string statement = withdrawal_after(view, context, *holder); !statement.empty()) {
            return statement;
        }
    }
    const auto by_authority = context.has(Change::kWithdrawalsFollowBytes)
                                  ? authoritys_withdrawal(view, digest)
                                  : std::nullopt;
    return by_authority ? by_authority->id() : "";
}

std::string withdrawal_of_source(const ReadView& view, const Context& context,
                                 const std::string& code, const wire::AssetRecord& product,
                                 ByteView digest) {
    const auto withdrawals = withdrawals_on_sources(view, context, code);
    if (withdrawals.empty()) {
        return {};
    }
    const std::uint64_t since = std::max(peek_existing<tables::Derivation>(view, code)->time_ms(),
                                         product_since(view, code, product, digest));
    const auto came_first = [&](const std::string& statement) {
        const auto cleared =
            peek<wire::WithdrawalsRecord>(view, keys::content_cleared(code, digest));
        return cleared && std::ranges::count(cleared->statements(), statement) > 0;
    };
    for (const wire::StandingWithdrawal& withdrawal : withdrawals) {
        if (withdrawal.time_ms() > since ||
            (withdrawal.time_ms() == since && context.has(Change::kWithdrawalsFollowBytes) &&
             !came_first(withdrawal.statement()))) {
            return withdrawal.statement();
        }
    }
    return {};
}

Verdict refuse_withdrawn(const ReadView& view, const std::string& code,
                         const std::string& statement) {
    const std::string from = find_statement(view, statement)->asset();
    return refuse(Code::kContentWithdrawn, {fact("asset", code), fact("withdrawn_from", from)},
                  {fact("first", "process_asset"),
                   fact("command", "sanquan stops appeal statement/" + statement +
                                       (from == code ? "" : "/" + code))});
}

// A withdrawal stops trade only under the policy, as it does on the asset itself.
Verdict require_not_withdrawn(const ReadView& view, const Context& context, const std::string& code,
                              ByteView digest) {
    const std::string withdrawn = withdrawal_of(view, context, code, digest);
    return withdrawn.empty() || !policy_applies(view, context.height)
               ? kPass
               : refuse_withdrawn(view, code, withdrawn);
}

Verdict require_sources_not_withdrawn(const ReadView& view, const Context& context,
                                      const std::string& code, const wire::AssetRecord& product,
                                      ByteView digest) {
    if (!policy_applies(view, context.height)) {
        return kPass;
    }
    const std::string withdrawn = withdrawal_of_source(view, context, code, product, digest);
    return withdrawn.empty() ? kPass : refuse_withdrawn(view, code, withdrawn);
}

void note_cleared_withdrawals(Overlay& overlay, const Context& context, const std::string& product,
                              ByteView digest) {
    std::set<std::string> earlier;
    for (const auto& withdrawal : withdrawals_on_sources(overlay, context, product)) {
        if (withdrawal.time_ms() == context.time.value) {
            earlier.insert(withdrawal.statement());
        }
    }
    if (!earlier.empty()) {
        wire::WithdrawalsRecord record;
        record.mutable_statements()->Add(earlier.begin(), earlier.end());
        store(overlay, keys::content_cleared(product, digest), record);
    }
}

void note_authoritys_withdrawal(Overlay& overlay, const Context& context,
                                const wire::StatementRecord& statement) {
    if (!withdrawal_stands(overlay, statement) ||
        !holds_role(overlay, context, context.sender, wire::CYBER_SECURITY_AUTHORITY)) {
        return;
    }
    const auto asset = peek_asset(overlay, statement.asset());
    if (asset->content().empty()) {
        return;
    }
    const Bytes key = keys::content_withdrawn(asset->content());
    auto record = load<wire::WithdrawalsRecord>(overlay, key).value_or(wire::WithdrawalsRecord());
    if (record.statements_size() >= kAuthoritysWithdrawalsMax) {
        record.mutable_statements()->DeleteSubrange(0, 1);
    }
    record.add_statements(statement.id());
    store(overlay, key, record);
}

}  // namespace sanquan::contracts
