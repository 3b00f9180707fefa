// An asset takes on content by its first certificate, by processing, by an amendment or as a collected batch.
// It keeps its claim to all content that it ever had.
#include <algorithm>
#include <cstdint>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/postconditions/content/guards.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/content/content_verdicts.h"
#include "contracts/rights/content/trivial_content.h"
#include "ledger/model/content_keys.h"

namespace sanquan::contracts::content_postcondition {
namespace {

ContentHolders::iterator find_holder(ContentHolders& holders, const std::string& code) {
    return std::ranges::find_if(holders, [&](const auto& one) { return one.asset() == code; });
}

// The first holder stays, because its duties reach every later one. A full list refuses nobody.
// Those who lost a decision must not keep its winner out.
wire::ContentHolder* add_holder(const ReadView& view, ContentHolders& holders,
                                const wire::ContentHolder& holder, bool is_decided) {
    if (const auto own = find_holder(holders, holder.asset()); own != holders.end()) {
        return &*own;
    }
    if (std::ssize(holders) >= kTiedAssetsMax) {
        const auto spare = std::find_if(holders.begin() + 1, holders.end(), [&](const auto& one) {
            return one.ceded() || has_ended(load_asset(view, lead_of(view, one.asset())).status());
        });
        if (spare == holders.end() && !is_decided) {
            return nullptr;
        }
        holders.erase(spare == holders.end() ? spare - 1 : spare);
    }
    return &holders.emplace_back(holder);
}

// A buyer of the asset must learn that a part of its content is also registered as another asset.
void note_shared_part(WriteSet& writes, const std::string& code, const std::string& other) {
    wire::ContentTiesRecord ties = load_ties(writes.overlay, code);
    ties.set_shares_with(other);
    store(writes.overlay, keys::content_ties(code), ties);
    note_burden(writes.overlay, writes.context, code);
}

// An exclusive right on a feed covers its batches. Only an exclusive licence covers former content.
Verdict require_part_free(const WriteSet& writes, const wire::ContentHolder& earlier) {
    const auto is_taken = [&](wire::Right right) {
        return has_exclusive_right(writes.overlay, writes.context, earlier.asset(), right);
    };
    if (is_taken(wire::USAGE) ||
        (earlier.collected_ms() != 0 && is_taken(wire::OPERATION_MANAGEMENT))) {
        return refuse(Code::kContentExclusive, {fact("asset", earlier.asset())},
                      {fact("after", "the end of the exclusive right")});
    }
    return kPass;
}

Verdict become_copy(WriteSet& writes, const std::string& code, const ContentClaim& claim,
                    const wire::ContentHolder& earlier, ByteView digest) {
    Overlay& overlay = writes.overlay;
    writes.outcome.facts.push_back(fact("copy_of", claim.earlier));
    writes.outcome.facts.push_back(fact("copy_title", wire::CopyTitle_Name(claim.title)));
    const bool is_part = claim.title == wire::COPY_PART;
    // One batch does not make a feed the copy of another asset.
    if (is_part && load_asset(overlay, code).content() != digest) {
        note_shared_part(writes, code, claim.earlier);
    } else {
        SANQUAN_TRY_PASS(is_part ? require_part_free(writes, earlier) : Verdict(kPass));
        wire::ContentTiesRecord ties = load_ties(overlay, code);
        // A consent to other content keeps its effect on exclusive licences.
        if (!is_part || ties.title() != wire::COPY_CONSENTED) {
            ties.set_copy_of(claim.earlier);
            ties.set_title(claim.title);
        }
        store(overlay, keys::content_ties(code), ties);
    }
    if (is_part) {
        note_shared_part(writes, claim.earlier, code);
    } else if (claim.title == wire::COPY_TWIN) {
        SANQUAN_TRY_PASS(join_twins(writes, code, claim.earlier));
    }
    // A decision says that the earlier asset was no original, so nothing that its owners declared binds.
    if (claim.title != wire::COPY_DECIDED) {
        inherit_duties(writes, code, earlier, digest);
    }
    return kPass;
}

// Of two assets of the same owners, the title to a part goes to the one whose whole content it is.
void list_copy_as_holder(const ReadView& view, ContentHolders& holders,
                         const wire::ContentHolder& holder, const wire::ContentHolder& earlier,
                         wire::CopyTitle title) {
    const bool is_decided = title == wire::COPY_DECIDED;
    wire::ContentHolder* own = add_holder(view, holders, holder, is_decided);
    if (own == nullptr) {
        return;
    }
    own->set_decided(is_decided);
    own->set_consented(title == wire::COPY_CONSENTED);
    own->set_ceded(title == wire::COPY_PART && holder.collected_ms() != 0);
    own->set_origin(is_decided ? holder.asset() : earlier.origin());
    const auto giver = find_holder(holders, earlier.asset());
    if (title == wire::COPY_PART && !own->ceded() && giver != holders.end()) {
        giver->set_ceded(true);
    }
}

// Unless it is a batch, digest/<content> names the asset if nobody came before.
Verdict take_content(WriteSet& writes, const wire::ContentHolder& holder, ByteView digest) {
    const std::string& code = holder.asset();
    // The contract has already entered the asset under digest/<content> in place of one that ended.
    const ReadView& before = writes.before();
    const ContentClaim claim =
        claim_to(before, writes.context, code, load_asset(writes.overlay, code), digest);
    if (claim.lacks_title()) {
        return refuse_copy(code, claim.earlier, digest);
    }
    if (is_trivial_content(writes.context, digest)) {
        return kPass;
    }
    ContentHolders holders = holders_of(before, digest);
    if (holders.empty() && holder.collected_ms() == 0 && holder.withdrawals() == 0 &&
        holder.since_ms() == 0) {
        return kPass;
    }
    if (!claim.earlier.empty()) {
        const auto giver = find_holder(holders, claim.earlier);
        const wire::ContentHolder earlier = giver == holders.end() ? holders.front() : *giver;
        SANQUAN_TRY_PASS(become_copy(writes, code, claim, earlier, digest));
        if (claim.title != wire::COPY_TWIN) {
            list_copy_as_holder(writes.overlay, holders, holder, earlier, claim.title);
        }
    } else if (holders.empty() || load_asset(before, code).certificate().empty()) {
        holders.assign(1, holder);  // its registration came before every batch
    }
    store_holders(writes.overlay, digest, holders);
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
void unmark_raw_content(WriteSet& writes, const std::string& code, ByteView digest) {
    const ReadView& view = writes.before();
    const auto is_own_and_raw = [&](const wire::ContentHolder& holder) {
        return lead_of(view, holder.asset()) == lead_of(view, code) &&
               !is_desensitised(view, holder, digest);
    };
    if (std::ranges::any_of(holders_of(view, digest), is_own_and_raw)) {
        wire::AssetRecord asset = load_asset(writes.overlay, code);
        asset.set_desensitised(false);
        store(writes.overlay, keys::asset(code), asset);
    }
}

}  // namespace

void store_holders(Overlay& overlay, ByteView digest, const ContentHolders& holders) {
    wire::ContentHoldersRecord record;
    record.mutable_holders()->Add(holders.begin(), holders.end());
    store(overlay, keys::content_holders(digest), record);
}

Verdict guard_content(WriteSet& writes, const Written<wire::AssetRecord>& asset) {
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
    holder.set_withdrawals(is_first ? 0 : settle_withdrawals(writes, code));
    holder.set_since_ms(is.derived() ? content_since(writes.overlay, code, is) : 0);
    if (!is_first && !was.content().empty()) {
        remember_content(writes.overlay, code, was);
    }
    if (changes && was.desensitised()) {
        unmark_raw_content(writes, code, is.content());
    }
    if (!is_first && !changes) {
        return kPass;
    }
    SANQUAN_TRY_PASS(take_content(writes, holder, is.content()));
    return is_first ? kPass : note_licensed(writes, code);
}

Verdict guard_batch(WriteSet& writes, const Written<wire::CollectionRecord>& collection) {
    if (!collection.after || collection.after->contents().empty()) {
        return kPass;
    }
    wire::ContentHolder holder;
    holder.set_asset(std::string(collection.id));
    holder.set_withdrawals(settle_withdrawals(writes, holder.asset()));
    holder.set_collected_ms(writes.context.time.value);
    SANQUAN_TRY_PASS(take_content(writes, holder, *collection.after->contents().rbegin()));
    return note_licensed(writes, holder.asset());
}

}  // namespace sanquan::contracts::content_postcondition
