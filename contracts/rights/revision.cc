#include "contracts/rights/revision.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/grants/pledges.h"

namespace sanquan::contracts {
namespace {

// Rules version 1 wrote no revisions, but its drafts and mandates outlive the upgrade.
std::uint64_t last_unrecorded_change_ms(const ReadView& view, const Context& context,
                                        const std::string& code) {
    const auto index =
        load<wire::GrantIndexRecord>(view, keys::grants(code)).value_or(wire::GrantIndexRecord());
    if (index.open_deliveries() > 0) {
        return context.time.value;  // a delivery has no time on record
    }
    const auto processing = peek<wire::ProcessingRecord>(
        view, keys::processing(code, load_asset(view, code).processings()));
    return std::max<std::uint64_t>(
        processing ? processing->time_ms() : 0,
        index.grants().empty() ? 0 : peek_term(view, *index.grants().rbegin())->granted_ms());
}

wire::RevisionRecord load_revision(const ReadView& view, const Context& context,
                                   const std::string& code) {
    if (auto recorded = load<wire::RevisionRecord>(view, keys::revision(code))) {
        return std::move(*recorded);
    }
    wire::RevisionRecord first;
    first.set_number(1);
    first.set_changed_ms(last_unrecorded_change_ms(view, context, code));
    return first;
}

}  // namespace

void note_revision(Overlay& overlay, const Context& context, const std::string& code) {
    if (!context.has(Change::kSaleAsSigned)) {
        return;
    }
    wire::RevisionRecord revision = load_revision(overlay, context, code);
    if (!std::equal(context.signers.begin(), context.signers.end(), revision.signers().begin(),
                    revision.signers().end())) {
        revision.set_earlier_ms(revision.changed_ms());
        revision.mutable_signers()->Assign(context.signers.begin(), context.signers.end());
    }
    revision.set_number(revision.number() + 1);
    revision.set_changed_ms(context.time.value);
    store_shared(overlay, keys::revision(code), std::move(revision));
}

void note_grant(Overlay& overlay, const Context& context, const wire::GrantRight& terms) {
    if (!context.has(Change::kSaleAsSigned)) {
        return;
    }
    const std::string& code = terms.asset();
    if (terms.parent().empty() && share_of(*peek_asset(overlay, code), terms.holder()) > 0) {
        // Without a record, this grant would later be taken for an unrecorded change.
        store(overlay, keys::revision(code), load_revision(overlay, context, code));
    } else {
        note_revision(overlay, context, code);
    }
}

TimeMs last_unseen_change(const ReadView& view, const Context& context, const std::string& code,
                          const wire::AssetRecord& asset, const std::string& party) {
    // Assets that are only ever bought and sold cost one read.
    if (asset.processings() == 0 && !asset.derived() && asset.status() != wire::ASSET_CHANGED &&
        !exists<tables::Grants>(view, code)) {
        return {};
    }
    const wire::RevisionRecord revision = load_revision(view, context, code);
    const bool signed_it =
        std::binary_search(revision.signers().begin(), revision.signers().end(), party);
    const TimeMs last{signed_it ? revision.earlier_ms() : revision.changed_ms()};
    return context.has(Change::kSaleShowsBurdens)
               ? std::max(last, last_change_of_sources(view, code, asset, party))
               : last;
}

}  // namespace sanquan::contracts
