// An asset takes on content by its first certificate, by processing, by an amendment or as a collected batch.
// It keeps its claim to all content that it ever had.
#include <algorithm>
#include <cstdint>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/doors/content/guards.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/content_verdicts.h"
#include "ledger/model/content_keys.h"

namespace sanquan::contracts::content_door {
namespace {

void store_holders(Overlay& overlay, ByteView digest, const ContentHolders& holders) {
    wire::ContentHoldersRecord record;
    record.mutable_holders()->Add(holders.begin(), holders.end());
    store(overlay, keys::content_holders(digest), record);
}

ContentHolders::iterator find_holder(ContentHolders& holders, const std::string& code) {
    return std::ranges::find_if(holders, [&](const auto& one) { return one.asset() == code; });
}

// The first holder stays, because its duties reach every later one. A full list refuses nobody.
void add_holder(const ReadView& view, ContentHolders& holders, const wire::ContentHolder& holder) {
    if (std::ssize(holders) >= kTiedAssetsMax) {
        const auto ended = std::find_if(holders.begin() + 1, holders.end(), [&](const auto& one) {
            return has_ended(load_asset(view, lead_of(view, one.asset())).status());
        });
        if (ended == holders.end()) {
            return;
        }
        holders.erase(ended);
    }
    holders.push_back(holder);
}

Verdict become_copy(Passage& passage, const std::string& code, const ContentClaim& claim,
                    const wire::ContentHolder& earlier, ByteView digest) {
    Overlay& overlay = passage.overlay;
    passage.outcome.facts.push_back(fact("copy_of", claim.earlier));
    passage.outcome.facts.push_back(fact("copy_title", wire::CopyTitle_Name(claim.title)));
    wire::ContentTiesRecord ties = load_ties(overlay, code);
    ties.set_copy_of(claim.earlier);
    ties.set_title(claim.title);
    store(overlay, keys::content_ties(code), ties);
    if (claim.title == wire::COPY_TWIN) {
        SANQUAN_TRY_PASS(join_twins(passage, code, claim.earlier));
    }
    // A decision against an asset that has ended frees the true owner of what a squatter declared.
    if (claim.title != wire::COPY_DECIDED ||
        !has_ended(load_asset(overlay, lead_of(overlay, claim.earlier)).status())) {
        inherit_duties(passage, code, earlier, digest);
    }
    return kPass;
}

// `holder` describes the asset. `is_named` says that digest/<content> names it if nobody came before.
Verdict take_content(Passage& passage, wire::ContentHolder holder, ByteView digest, bool is_named) {
    const std::string code = holder.asset();
    // The contract has already entered the asset under digest/<content> in place of one that ended.
    const ReadView& before = passage.before();
    const ContentClaim claim =
        claim_to(before, passage.context, code, load_asset(passage.overlay, code), digest);
    if (claim.lacks_title()) {
        return refuse_copy(code, claim.earlier, digest);
    }
    ContentHolders holders = holders_of(before, digest);
    if (!claim.earlier.empty()) {
        SANQUAN_TRY_PASS(
            become_copy(passage, code, claim, *find_holder(holders, claim.earlier), digest));
    }
    if (holders.empty() && is_named && holder.withdrawals() == 0 && holder.since_ms() == 0) {
        return kPass;
    }
    if (holders.empty() || claim.title > wire::COPY_TWIN) {
        holder.set_decided(claim.title == wire::COPY_DECIDED);
        add_holder(passage.overlay, holders, holder);
    }
    store_holders(passage.overlay, digest, holders);
    return kPass;
}

// Assets that were certified under rules version 1 hold their content from its first change on.
void remember_content(Overlay& overlay, const std::string& code, const wire::AssetRecord& asset) {
    ContentHolders holders = holders_of(overlay, asset.content());
    const bool is_new = holders.empty();
    if (is_new) {
        holders.emplace_back().set_asset(code);
    }
    const auto own = find_holder(holders, code);
    if (own != holders.end() && (is_new || own->desensitised() != asset.desensitised())) {
        own->set_desensitised(asset.desensitised());
        store_holders(overlay, asset.content(), holders);
    }
}

// Going back to the raw data must not keep the mark that its desensitising earned.
void unmark_raw_content(Passage& passage, const std::string& code, ByteView digest) {
    const ReadView& view = passage.before();
    const auto is_own_and_raw = [&](const wire::ContentHolder& holder) {
        return lead_of(view, holder.asset()) == lead_of(view, code) &&
               !is_desensitised(view, holder, digest);
    };
    if (std::ranges::any_of(holders_of(view, digest), is_own_and_raw)) {
        wire::AssetRecord asset = load_asset(passage.overlay, code);
        asset.set_desensitised(false);
        store(passage.overlay, keys::asset(code), asset);
    }
}

}  // namespace

Verdict guard_content(Passage& passage, const Written<wire::AssetRecord>& asset) {
    const wire::AssetRecord& was = *asset.before;
    const wire::AssetRecord& is = *asset.after;
    const bool is_first = was.certificate().empty();
    const bool changes = was.content() != is.content();
    if (is.content().empty() || (!is_first && !changes && was.processings() == is.processings())) {
        return kPass;
    }
    const std::string code(asset.id);
    wire::ContentHolder holder;
    holder.set_asset(code);
    holder.set_withdrawals(is_first ? 0 : settle_withdrawals(passage, code));
    holder.set_since_ms(is.derived() ? content_since(passage.overlay, code, is) : 0);
    if (!is_first && !was.content().empty()) {
        remember_content(passage.overlay, code, was);
    }
    if (changes && was.desensitised()) {
        unmark_raw_content(passage, code, is.content());
    }
    return is_first || changes ? take_content(passage, holder, is.content(), /*is_named=*/true)
                               : kPass;
}

Verdict guard_batch(Passage& passage, const Written<wire::CollectionRecord>& collection) {
    if (!collection.after || collection.after->contents().empty()) {
        return kPass;
    }
    wire::ContentHolder holder;
    holder.set_asset(std::string(collection.id));
    holder.set_withdrawals(settle_withdrawals(passage, holder.asset()));
    return take_content(passage, holder, *collection.after->contents().rbegin(),
                        /*is_named=*/false);
}

}  // namespace sanquan::contracts::content_door
