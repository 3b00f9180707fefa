#include "contracts/assets/asset_registration.h"

#include "contracts/assets/dataset_checks.h"
#include "contracts/assets/dataset_names.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/periods.h"
#include "contracts/core/rules.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/content/content_verdicts.h"
#include "ledger/base/amount.h"
#include "ledger/base/limits.h"
#include "ledger/model/asset_code.h"

namespace sanquan::contracts {

namespace {

Verdict check_owners(const wire::RegisterAsset& operation) {
    if (operation.owners().empty() ||
        operation.owners_size() > static_cast<int>(limits::kOwnersMax)) {
        return refuse(Code::kBadOwners,
                      {fact("owners", static_cast<std::uint64_t>(operation.owners_size()))});
    }
    std::uint64_t sum = 0;
    std::string_view previous;
    for (const wire::OwnershipShare& owner : operation.owners()) {
        if (owner.organisation() <= previous) {
            return refuse(Code::kBadOwners, {fact("owner", owner.organisation())});
        }
        previous = owner.organisation();
        if (owner.basis_points() == 0) {
            return refuse(Code::kBadShares, {fact("owner", owner.organisation()),
                                             fact("basis_points", std::uint64_t{0})});
        }
        sum += owner.basis_points();
    }
    return sum == kBasisPointsWhole ? kPass
                                    : refuse(Code::kBadShares, {fact("sum", sum)},
                                             {fact("sum", std::uint64_t{kBasisPointsWhole})});
}

Verdict check_classification(const wire::RegisterAsset& operation) {
    const auto missing = [](std::string_view field) {
        return refuse(Code::kClassificationMissing, {fact("missing", field)});
    };
    if (operation.level() < wire::GENERAL || operation.level() > wire::CORE) {
        return missing("level");
    }
    const bool may_be_unknown = operation.has_details() && operation.content().empty();
    if (operation.source_class() <
            (may_be_unknown ? wire::SOURCE_CLASS_UNSPECIFIED : wire::PUBLIC_DATA) ||
        operation.source_class() > wire::PERSONAL_DATA) {
        return missing("source_class");
    }
    if (operation.dataset().access() < wire::PUBLIC ||
        operation.dataset().access() > wire::NON_PUBLIC) {
        return missing("dataset.access");
    }
    return operation.dataset().media_type().empty() ? missing("dataset.media_type") : kPass;
}

std::uint64_t last_serial(const wire::RegisterAsset& operation, const ReadView& view) {
    const auto record = load<wire::AssetSerialRecord>(
        view, keys::asset_serial(operation.region(), operation.sector()));
    return record ? record->last() : 0;
}

wire::AssetRecord make_record(const wire::RegisterAsset& operation, TimeMs notice_ends) {
    wire::AssetRecord asset;
    asset.set_status(wire::ASSET_PUBLIC_NOTICE);
    asset.set_stage(wire::REGISTERED);
    asset.set_level(operation.level());
    asset.set_source_class(operation.source_class());
    asset.set_access(operation.dataset().access());
    *asset.mutable_owners() = operation.owners();
    asset.set_content(operation.content());
    asset.set_responsible_officer(operation.responsible_officer());
    asset.set_notice_ends_ms(notice_ends.value);
    return asset;
}

}  // namespace

Verdict preflight_registration(const wire::RegisterAsset& operation) {
    // Only rules version 2 admits details, and programs that send none keep the checks that they know.
    if (operation.has_details()) {
        SANQUAN_TRY_PASS(check_dataset(operation.dataset(), operation.details()));
        SANQUAN_TRY_PASS(check_dataset_forms(operation.dataset(), operation.details()));
    } else {
        SANQUAN_TRY_PASS(check_dataset(operation.dataset()));
    }
    SANQUAN_TRY_PASS(check_owners(operation));
    SANQUAN_TRY_PASS(check_classification(operation));
    return operation.content().empty() ? kPass : check_digest("content", operation.content());
}

Verdict check_registration(const wire::RegisterAsset& operation, const Context& context,
                           const ReadView& view) {
    SANQUAN_TRY_PASS(require_sector(view, operation.sector()));
    if (!is_sector_shape(operation.sector())) {  // such a sector can give no asset code
        return refuse(Code::kSectorUnknown, {fact("sector", operation.sector())},
                      {fact("sector", "a capital letter and two digits")});
    }
    const auto sender = find_organisation(view, context.sender);
    SANQUAN_ASSERT(sender != nullptr);  // the registry has asked
    if (operation.region() != sender->region() || !is_region_shape(operation.region())) {
        return refuse(Code::kRegionMismatch, {fact("region", operation.region())},
                      {fact("region", sender->region())});
    }
    for (const wire::OwnershipShare& owner : operation.owners()) {
        SANQUAN_TRY_PASS(require_registered(view, owner.organisation()));
    }
    if (!operation.responsible_officer().empty()) {
        SANQUAN_TRY_PASS(require_registered(view, operation.responsible_officer()));
    }
    SANQUAN_TRY_PASS(check_name_open(operation, context, view));
    if (last_serial(operation, view) >= kAssetSerialMax) {
        return refuse(Code::kSerialExhausted,
                      {fact("region", operation.region()), fact("sector", operation.sector())});
    }
    return kPass;
}

Verdict owners_agree(const wire::RegisterAsset& operation, const Context& context,
                     const ReadView& view) {
    for (const wire::OwnershipShare& owner : operation.owners()) {
        if (!context.signers.contains(owner.organisation())) {
            return refuse(Code::kOwnerSignatureMissing,
                          {fact("missing_signature_of", owner.organisation())});
        }
        SANQUAN_TRY_PASS(require_signer(view, context, owner.organisation()));
    }
    return kPass;
}

Registered write_registration(const wire::RegisterAsset& operation, const Context& context,
                              Overlay& overlay) {
    const std::uint64_t serial = last_serial(operation, overlay) + 1;
    wire::AssetSerialRecord counter;
    counter.set_last(serial);
    store(overlay, keys::asset_serial(operation.region(), operation.sector()), counter);

    const TimeMs notice_ends =
        add_periods(overlay, context.chain.profile, context.time,
                    parameter(overlay, context, Parameter::kAssetNoticePeriods));
    Registered registered{format({operation.region(), operation.sector(), serial}),
                          make_record(operation, notice_ends)};
    // What a secrecy or cyber-security authority said of the data does not go away with its registration.
    for (const std::string& earlier : enter_name(operation, registered.code, context, overlay)) {
        const wire::AssetRecord last = load_asset(overlay, earlier);
        const wire::Level said = std::max(last.security_level(), registered.asset.security_level());
        registered.asset.set_security_level(said);
        registered.asset.set_level(std::max(registered.asset.level(), said));
        for (const wire::ReviewMark& mark : last.reviews()) {
            if (!mark.passed() && mark.kind() != wire::SECTOR_REVIEW) {
                set_review(registered.asset, mark);
            }
        }
    }

    wire::DatasetRecord dataset;
    *dataset.mutable_dataset() = operation.dataset();
    dataset.set_registered_by(context.sender);
    dataset.set_registered_ms(context.time.value);
    store(overlay, keys::dataset(registered.code), dataset);
    if (operation.details().ByteSizeLong() != 0) {
        wire::DatasetDetailsRecord details;
        *details.mutable_details() = operation.details();
        store(overlay, keys::dataset_details(registered.code), details);
    }

    inherit_verdicts(overlay, context, registered.code, registered.asset);
    store(overlay, keys::asset(registered.code), registered.asset);
    return registered;
}

}  // namespace sanquan::contracts
