#include "contracts/assets/dataset_revisions.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/stops/standing.h"
#include "ledger/codec/canonical.h"

namespace sanquan::contracts {
namespace {

// A list that is stated replaces the earlier one instead of extending it.
template <typename Part>
void merge_stated(const Part& stated, Part& part) {
    std::vector<const google::protobuf::FieldDescriptor*> fields;
    Part::GetReflection()->ListFields(stated, &fields);
    for (const auto* field : fields) {
        if (field->is_repeated()) {
            Part::GetReflection()->ClearField(&part, field);
        }
    }
    part.MergeFrom(stated);
}

// Empties both parts, and returns the fields of `before` that differ.
template <typename Part>
Part take_changed(Part& before, Part& after, std::string_view prefix,
                  wire::DatasetRevisionRecord& revision) {
    Part earlier;
    for (int index = 0; index < Part::descriptor()->field_count(); ++index) {
        const auto* field = Part::descriptor()->field(index);
        Part was;
        Part is;
        Part::GetReflection()->SwapFields(&before, &was, {field});
        Part::GetReflection()->SwapFields(&after, &is, {field});
        if (encode(was) != encode(is)) {
            revision.add_changed(std::string(prefix).append(field->name()));
            earlier.MergeFrom(was);
        }
    }
    return earlier;
}

}  // namespace

DatasetEntry load_dataset_entry(const ReadView& view, const Context& context,
                                const std::string& code) {
    return {load_asset_now(view, context, code),
            load_existing<wire::DatasetRecord>(view, keys::dataset(code)),
            load<wire::DatasetDetailsRecord>(view, keys::dataset_details(code))
                .value_or(wire::DatasetDetailsRecord())};
}

DatasetEntry make_revised(DatasetEntry entry, const wire::ReviseDataset& operation) {
    wire::Dataset& dataset = *entry.record.mutable_dataset();
    wire::DatasetDetails& details = *entry.more.mutable_details();
    const std::string& licence = operation.dataset().license();
    if (operation.replace()) {
        wire::Dataset name;
        name.set_catalogue(dataset.catalogue());
        name.set_identifier(dataset.identifier());
        dataset = std::move(name);
        details.Clear();
    } else if (!licence.empty() &&
               licence != dataset.license()) {  // these describe the earlier one
        details.clear_license_name();
        details.clear_license_text();
    }
    merge_stated(operation.dataset(), dataset);
    merge_stated(operation.details(), details);
    entry.asset.set_access(dataset.access());
    if (operation.source_class() != wire::SOURCE_CLASS_UNSPECIFIED) {
        entry.asset.set_source_class(operation.source_class());
    }
    if (operation.gone() || operation.restored() || operation.replace()) {
        entry.more.set_gone(operation.gone());
    }
    return entry;
}

wire::DatasetRevisionRecord make_revision(DatasetEntry before, DatasetEntry after) {
    wire::DatasetRevisionRecord revision;
    *revision.mutable_dataset_before() = take_changed(
        *before.record.mutable_dataset(), *after.record.mutable_dataset(), "", revision);
    *revision.mutable_details_before() = take_changed(
        *before.more.mutable_details(), *after.more.mutable_details(), "details.", revision);
    if (before.asset.source_class() != after.asset.source_class()) {
        revision.add_changed("source_class");
        revision.set_source_class_before(before.asset.source_class());
    }
    if (before.more.gone() != after.more.gone()) {
        revision.add_changed(after.more.gone() ? "gone" : "restored");
    }
    return revision;
}

Outcome write_revision(const std::string& code, DatasetEntry entry,
                       wire::DatasetRevisionRecord revision, const Context& context,
                       Overlay& overlay) {
    const std::uint32_t number = entry.more.revisions() + 1;
    entry.more.set_revisions(number);
    revision.set_revised_by(context.sender);
    revision.set_time_ms(context.time.value);
    store(overlay, keys::asset(code), entry.asset);
    store(overlay, keys::dataset(code), entry.record);
    store(overlay, keys::dataset_details(code), entry.more);
    store(overlay, keys::dataset_revision(code, number), revision);
    std::string changed;
    for (const std::string& field : revision.changed()) {
        changed.append(changed.empty() ? "" : ", ").append(field);
    }
    return {code, {fact("revision", std::uint64_t{number}), fact("fields", changed)}};
}

bool has_claimed_owner(const ReadView& view, const wire::AssetRecord& asset) {
    return std::any_of(asset.owners().begin(), asset.owners().end(), [&](const auto& owner) {
        return load_existing<wire::OrganisationRecord>(view,
                                                       keys::organisation(owner.organisation()))
                   .threshold() != 0;
    });
}

Verdict require_impartial_signer(const ReadView& view, const Context& context,
                                 std::string_view code, const wire::AssetRecord& asset) {
    for (const std::string& signer : context.signers) {
        const Context as_signer{
            context.chain,           context.height, context.time,    context.transaction,
            context.operation_index, signer,         context.signers, context.rules};
        if (impartial_authority(view, as_signer, code, asset).passed() &&
            require_active(view, context, signer).passed()) {
            return kPass;
        }
    }
    return refuse(Code::kSignatureRequired, {fact("asset", code)},
                  {fact("signature_of", "an authority that owns no part of the asset")});
}

}  // namespace sanquan::contracts
