#include "contracts/assets/dataset_names.h"

#include <optional>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "ledger/crypto/digest.h"

namespace sanquan::contracts {
namespace {

// No part holds a control character, so line breaks keep them apart.
template <typename Owned>
Bytes owner_lines(const Owned& owned) {
    Bytes lines;
    for (const wire::OwnershipShare& owner : owned.owners()) {
        lines.append("\n").append(owner.organisation());
    }
    return lines;
}

// With `owners`, the key of their registration beside the one that has the name.
Bytes name_key(const wire::Dataset& dataset, const Context& context, const Bytes& owners = {}) {
    const Bytes body = dataset.catalogue() + '\n' + dataset.identifier() + owners;
    return keys::dataset_id(
        domain_digest(context.chain.hash, "dataset-id", context.chain.id, body).hex());
}

struct NamedAsset {
    std::string code;
    wire::AssetRecord record;
};

std::optional<NamedAsset> asset_named(const ReadView& view, const Bytes& key) {
    const auto entry = load<wire::DatasetIdRecord>(view, key);
    if (!entry) {
        return std::nullopt;
    }
    return NamedAsset{entry->asset(), load_asset(view, entry->asset())};
}

void file_name(Overlay& overlay, const Bytes& key, const std::string& code) {
    wire::DatasetIdRecord entry;
    entry.set_asset(code);
    store(overlay, key, entry);
}

bool lives_or_may_return(const NamedAsset& asset, const Context& context) {
    return !has_ended(asset.record.status()) || context.time.value < asset.record.appeal_ends_ms();
}

Verdict name_taken(const wire::Dataset& dataset, const NamedAsset& holder) {
    const std::vector<Fact> facts = {fact("identifier", dataset.identifier()),
                                     fact("asset", holder.code)};
    return has_ended(holder.record.status())
               ? refuse(Code::kDuplicateDataset, facts,
                        {fact("not_before", TimeMs{holder.record.appeal_ends_ms()})})
               : refuse(Code::kDuplicateDataset, facts);
}

bool excludes_rival(const NamedAsset& holder, const wire::RegisterAsset& rival,
                    const Context& context, const ReadView& view) {
    if (has_ended(holder.record.status())) {
        return false;
    }
    if (!holder.record.certificate().empty() || owner_lines(holder.record) == owner_lines(rival)) {
        return true;
    }
    const std::string registrant =
        load_existing<wire::DatasetRecord>(view, keys::dataset(holder.code)).registered_by();
    return registrant == context.sender ||
           holds_role(view, context, registrant, wire::INFORMATISATION_AUTHORITY) ||
           holds_role(view, context, registrant, wire::SECTOR_AUTHORITY, rival.sector());
}

}  // namespace

Verdict check_name_open(const wire::RegisterAsset& operation, const Context& context,
                        const ReadView& view) {
    const wire::Dataset& dataset = operation.dataset();
    const auto holder = asset_named(view, name_key(dataset, context));
    if (!holder) {
        return kPass;
    }
    if (!context.has(Change::kNamesHeldByCertificate)) {
        return lives_or_may_return(*holder, context) ? name_taken(dataset, *holder) : kPass;
    }
    if (excludes_rival(*holder, operation, context, view)) {
        return name_taken(dataset, *holder);
    }
    const auto own = asset_named(view, name_key(dataset, context, owner_lines(operation)));
    return own && !has_ended(own->record.status()) ? name_taken(dataset, *own) : kPass;
}

std::vector<std::string> enter_name(const wire::RegisterAsset& operation, const std::string& code,
                                    const Context& context, Overlay& overlay) {
    std::vector<std::string> earlier;
    Bytes key = name_key(operation.dataset(), context);
    if (const auto holder = asset_named(overlay, key)) {
        earlier.push_back(holder->code);
        const Bytes beside = name_key(operation.dataset(), context, owner_lines(operation));
        if (const auto own = asset_named(overlay, beside)) {
            earlier.push_back(own->code);
        }
        if (lives_or_may_return(*holder, context)) {
            key = beside;
        }
    }
    file_name(overlay, key, code);
    return earlier;
}

Verdict check_name_uncertified(const std::string& code, const Context& context,
                               const ReadView& view) {
    if (!context.has(Change::kNamesHeldByCertificate)) {
        return kPass;
    }
    const auto entry = load_existing<wire::DatasetRecord>(view, keys::dataset(code));
    const auto holder = asset_named(view, name_key(entry.dataset(), context));
    if (!holder || holder->code == code || holder->record.certificate().empty() ||
        !lives_or_may_return(*holder, context)) {
        return kPass;
    }
    // Owners who register again need not wait for an appeal that only they could make. Nobody else may waive it for them.
    const bool starts_again = has_ended(holder->record.status()) &&
                              share_of(holder->record, entry.registered_by()) > 0 &&
                              owner_lines(holder->record) == owner_lines(load_asset(view, code));
    return starts_again ? kPass : name_taken(entry.dataset(), *holder);
}

void award_name(const std::string& code, const Context& context, Overlay& overlay) {
    if (context.has(Change::kNamesHeldByCertificate)) {
        const auto entry = load_existing<wire::DatasetRecord>(overlay, keys::dataset(code));
        file_name(overlay, name_key(entry.dataset(), context), code);
    }
}

}  // namespace sanquan::contracts
