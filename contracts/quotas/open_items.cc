#include "contracts/quotas/open_items.h"

#include <algorithm>
#include <cstdint>
#include <limits>

#include "contracts/core/explain.h"
#include "contracts/core/operation_rows.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/quotas/daily_quota.h"
#include "contracts/rights/asset_records.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

struct ItemKind {
    ByteView word;  // in the keys of the list and of references
    Parameter places;
    Bytes (*key_to_erase)(ByteView id);  // null: the record outlives its place
};

constexpr ItemKind kNegotiationItems{"negotiation", Parameter::kOpenNegotiationsMax,
                                     &keys::negotiation};
constexpr ItemKind kDraftItems{"draft", Parameter::kOpenDraftsMax, &keys::draft};
constexpr ItemKind kAssetItems{"asset", Parameter::kUncertifiedAssetsMax, nullptr};

constexpr std::uint64_t kNoOwnExpiry = std::numeric_limits<std::uint64_t>::max();

struct NewItem {
    std::string id;
    std::string reference;
    std::string sector;
    std::uint64_t expires_ms = kNoOwnExpiry;
};

Verdict take_place(const ItemKind& kind, const NewItem& item, const Context& context,
                   Overlay& overlay) {
    if (has_office_quota(overlay, context, item.sector)) {
        return kPass;
    }
    const Bytes key = keys::open_items(context.sender, kind.word);
    auto open = load<wire::OpenItemsRecord>(overlay, key).value_or(wire::OpenItemsRecord());
    auto& items = *open.mutable_items();
    if (static_cast<std::uint64_t>(items.size()) >= parameter(overlay, context, kind.places)) {
        const auto first = std::min_element(
            items.begin(), items.end(),
            [](const auto& a, const auto& b) { return a.expires_ms() < b.expires_ms(); });
        if (context.time.value < first->expires_ms()) {
            return refuse(Code::kTooManyOpen,
                          {fact("kind", kind.word), parameter_fact(overlay, context, kind.places)},
                          {fact("not_before", TimeMs{first->expires_ms()})});
        }
        if (kind.key_to_erase != nullptr) {
            overlay.erase(kind.key_to_erase(first->id()));
            overlay.erase(keys::reference(context.sender, kind.word, first->reference()));
        }
        items.erase(first);
    }
    wire::OpenItem& added = *items.Add();
    added.set_id(item.id);
    added.set_reference(item.reference);
    added.set_expires_ms(std::min(
        item.expires_ms, context.time.value + parameter(overlay, context, Parameter::kOpenTermMs)));
    store(overlay, key, open);
    return kPass;
}

// Items of offices, and those from before the upgrade, have no place to free.
void free_place(const ItemKind& kind, ByteView member, ByteView id, Overlay& overlay) {
    const Bytes key = keys::open_items(member, kind.word);
    auto open = load<wire::OpenItemsRecord>(overlay, key).value_or(wire::OpenItemsRecord());
    auto& items = *open.mutable_items();
    const auto found =
        std::find_if(items.begin(), items.end(), [&](const auto& item) { return item.id() == id; });
    if (found == items.end()) {
        return;
    }
    items.erase(found);
    if (items.empty()) {
        overlay.erase(key);
    } else {
        store(overlay, key, open);
    }
}

Verdict free_closed_draft(const std::string& id, Overlay& overlay) {
    const auto record = load_existing<wire::DraftRecord>(overlay, keys::draft(id));
    if (record.status() != wire::DRAFT_OPEN) {
        free_place(kDraftItems, record.submitter(), id, overlay);
    }
    return kPass;
}

Verdict free_closed_asset(const std::string& id, bool is_certified, Overlay& overlay) {
    const auto dataset = load<wire::DatasetRecord>(overlay, keys::dataset(id));
    if (dataset && (is_certified || has_ended(load_asset(overlay, id).status()))) {
        free_place(kAssetItems, dataset->registered_by(), id, overlay);
    }
    return kPass;
}

Verdict track_item(const wire::Negotiate& step, const std::string& id, const Context& context,
                   Overlay& overlay) {
    if (step.negotiation().empty()) {
        return take_place(kNegotiationItems, {id, step.reference(), {}}, context, overlay);
    }
    const auto record = load_existing<wire::NegotiationRecord>(overlay, keys::negotiation(id));
    if (record.state() == wire::FINALIZED || record.state() == wire::TERMINATED) {
        free_place(kNegotiationItems, record.consumer(), id, overlay);
    }
    return kPass;
}

Verdict track_item(const wire::SubmitDraft& draft, const std::string& id, const Context& context,
                   Overlay& overlay) {
    return take_place(kDraftItems, {id, draft.reference(), {}, draft.expires_ms()}, context,
                      overlay);
}

Verdict track_item(const wire::SignDraft&, const std::string& id, const Context& /*context*/,
                   Overlay& overlay) {
    return free_closed_draft(id, overlay);
}

Verdict track_item(const wire::CancelDraft&, const std::string& id, const Context& /*context*/,
                   Overlay& overlay) {
    return free_closed_draft(id, overlay);
}

Verdict track_item(const wire::RegisterAsset&, const std::string& id, const Context& context,
                   Overlay& overlay) {
    return take_place(kAssetItems, {id, {}, std::string{sector_of(id)}}, context, overlay);
}

Verdict track_item(const wire::AggregateAssets&, const std::string& id, const Context& context,
                   Overlay& overlay) {
    return take_place(kAssetItems, {id, {}, std::string{sector_of(id)}}, context, overlay);
}

Verdict track_item(const wire::CertifyAsset&, const std::string& id, const Context& /*context*/,
                   Overlay& overlay) {
    return free_closed_asset(id, /*is_certified=*/true, overlay);
}

Verdict track_item(const wire::ChangeAssetStatus&, const std::string& id,
                   const Context& /*context*/, Overlay& overlay) {
    return free_closed_asset(id, /*is_certified=*/false, overlay);
}

Verdict track_item(const wire::ResolveObjection&, const std::string& id, const Context& /*context*/,
                   Overlay& overlay) {
    return free_closed_asset(id, /*is_certified=*/false, overlay);
}

}  // namespace

Verdict track_open_items(const wire::Operation& operation, const std::string& subject,
                         const Context& context, Overlay& overlay) {
    if (!context.has(Change::kOpenItemsBounded)) {
        return kPass;
    }
    return apply_if_named<columns::kOpenItems>(operation, [&](const auto& message) {
        return track_item(message, subject, context, overlay);
    });
}

}  // namespace sanquan::contracts
