// ReviseDataset 修订: changes what a dataset says about itself. Narrower access needs nobody's review.
// Wider access and another classification send the asset back to the reviews that trade depends on.
#include <set>
#include <utility>

#include "contracts/assets/dataset_checks.h"
#include "contracts/assets/dataset_revisions.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/wire_versions.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content/content_verdicts.h"
#include "contracts/rights/revision.h"

namespace sanquan::contracts {
namespace {

// Requirements are chosen by these keywords, so they classify the asset as its source class does.
std::set<std::string> coded_keywords(const DatasetEntry& entry) {
    std::set<std::string> coded;
    for (const std::string& word : entry.record.dataset().keywords()) {
        if (word.starts_with("label:") || word.starts_with("class:") ||
            word.starts_with("schema:")) {
            coded.insert(word);
        }
    }
    return coded;
}

std::set<std::string> licences_stated(const DatasetEntry& entry) {
    const wire::DatasetDetails& details = entry.more.details();
    std::set<std::string> licences = {"", details.license_name(), details.license_text()};
    for (const wire::Distribution& distribution : details.distributions()) {
        licences.insert(distribution.license());
    }
    return licences;
}

struct Revising {
    DatasetEntry before;
    DatasetEntry after;

    Revising(const wire::ReviseDataset& operation, const Context& context, const ReadView& view)
        : before(load_dataset_entry(view, context, operation.asset())),
          after(make_revised(before, operation)) {}

    [[nodiscard]] bool has_certificate() const { return !before.asset.certificate().empty(); }
    [[nodiscard]] bool widens() const { return after.asset.access() < before.asset.access(); }
    [[nodiscard]] bool relabels() const { return coded_keywords(before) != coded_keywords(after); }
    [[nodiscard]] bool changes_class() const {
        return before.asset.source_class() != after.asset.source_class();
    }
    [[nodiscard]] bool reclassifies() const {
        return changes_class() || relabels() ||
               before.record.dataset().real_time() != after.record.dataset().real_time();
    }
    [[nodiscard]] bool relicenses() const {
        return before.record.dataset().license() != after.record.dataset().license() ||
               licences_stated(before) != licences_stated(after);
    }
};

// Whoever registered a catalogue for others keeps it current, but decides nothing for owners who can speak.
bool speaks_for_owners(const std::string& code, const Revising& change, const Context& context,
                       const ReadView& view) {
    const wire::AssetRecord& asset = change.before.asset;
    const bool is_authority = impartial_authority(view, context, code, asset).passed();
    if (!has_claimed_owner(view, asset)) {
        return is_authority;
    }
    if (change.before.record.registered_by() != context.sender || change.widens()) {
        return false;
    }
    if (change.has_certificate()) {
        return is_authority && !change.relicenses() && !change.reclassifies();
    }
    return is_authority || (share_of(asset, context.sender) == 0 &&
                            holds_role(view, context, context.sender, wire::EXCHANGE));
}

// Owners may take on duties by themselves, but neither shed them nor stop a licence that they have sold.
bool needs_authority(const std::string& code, const Revising& change, const Context& context,
                     const ReadView& view) {
    if (change.relabels() || (change.reclassifies() && is_sold(view, context, code))) {
        return true;
    }
    return change.changes_class() && change.after.asset.source_class() != wire::PERSONAL_DATA &&
           (change.has_certificate() ||
            change.before.asset.source_class() != wire::SOURCE_CLASS_UNSPECIFIED);
}

Verdict check_revised_shape(const Revising& change) {
    const wire::Dataset& was = change.before.record.dataset();
    const wire::Dataset& is = change.after.record.dataset();
    if (was.catalogue() != is.catalogue() || was.identifier() != is.identifier()) {
        return refuse(Code::kDatasetRenamed, {fact("identifier", was.identifier())});
    }
    SANQUAN_TRY_PASS(check_dataset(is, change.after.more.details()));
    if (is.access() == wire::ACCESS_LEVEL_UNSPECIFIED || is.media_type().empty()) {
        return refuse(
            Code::kClassificationMissing,
            {fact("missing", is.media_type().empty() ? "dataset.media_type" : "dataset.access")});
    }
    // Only new values are judged: a wrong date from the registration must not keep access from being narrowed.
    const wire::DatasetRevisionRecord undoing = make_revision(change.after, change.before);
    return undoing.changed().empty()
               ? refuse(Code::kNothingRevised)
               : check_dataset_forms(undoing.dataset_before(), undoing.details_before());
}

// A revision must not give a product what its aggregation would have been refused.
Verdict check_within_sources(const std::string& code, const Revising& change,
                             const ReadView& view) {
    const wire::AssetRecord& asset = change.after.asset;
    const auto derivation = load<wire::DerivationRecord>(view, keys::derivation(code))
                                .value_or(wire::DerivationRecord());
    for (const wire::AggregationInput& input : derivation.inputs()) {
        const wire::AssetRecord source = load_asset(view, input.asset());
        if (change.widens() && asset.access() < source.access()) {
            return refuse(Code::kRestrictedPublication, {fact("input", input.asset())},
                          {fact("access_at_least", wire::AccessLevel_Name(source.access()))});
        }
        if (change.changes_class() && asset.source_class() != wire::PERSONAL_DATA &&
            source.source_class() == wire::PERSONAL_DATA && !source.desensitised()) {
            return refuse(Code::kSourceClassLost, {fact("input", input.asset())},
                          {fact("source_class", "PERSONAL_DATA")});
        }
    }
    return kPass;
}

// The entry of an asset that is disputed, stopped or ended is evidence: it can only be hidden or marked as gone.
Verdict check_open_to_revision(const std::string& code, const Revising& change,
                               const Context& context, const ReadView& view) {
    DatasetEntry withdrawn = change.before;
    withdrawn.record.mutable_dataset()->set_access(change.after.asset.access());
    withdrawn.more.set_gone(change.after.more.gone());
    if (!change.widens() && make_revision(std::move(withdrawn), change.after).changed().empty()) {
        return kPass;
    }
    const wire::AssetStatus status = change.before.asset.status();
    if (status != wire::ASSET_PUBLIC_NOTICE && !is_certified(status)) {
        return refuse(has_ended(status) ? Code::kAssetEnded : Code::kAssetStatus,
                      {fact("status", name_of(status))});
    }
    return require_not_frozen(view, context, keys::asset(code));
}

}  // namespace

Verdict ReviseDatasetContract::preflight(const Operation& operation, const Context& context) {
    if (!is_known(context.rules, operation.source_class())) {
        return refuse(Code::kBadChoice, {fact("field", "source_class")});
    }
    if (!is_known(context.rules, operation.dataset().access())) {
        return refuse(Code::kBadChoice, {fact("field", "dataset.access")});
    }
    if (operation.gone() && operation.restored()) {
        return refuse(Code::kBadChoice, {fact("field", "gone, restored")});
    }
    return check_reason(operation.reason());
}

Verdict ReviseDatasetContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    const std::string& code = operation.asset();
    SANQUAN_TRY_PASS(require_asset(view, code));
    const Revising change(operation, context, view);
    SANQUAN_TRY_PASS(check_revised_shape(change));
    if (!speaks_for_owners(code, change, context, view)) {
        SANQUAN_TRY_PASS(require_owner_signatures(view, context, change.before.asset));
    }
    SANQUAN_TRY_PASS(check_open_to_revision(code, change, context, view));
    if (needs_authority(code, change, context, view)) {
        SANQUAN_TRY_PASS(require_impartial_signer(view, context, code, change.before.asset));
    }
    if (change.widens()) {
        SANQUAN_TRY_PASS(
            no_negative_review(code, with_all_verdicts(view, context, code, change.before.asset)));
    }
    return check_within_sources(code, change, view);
}

Outcome ReviseDatasetContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    Revising change(operation, context, overlay);
    wire::DatasetRevisionRecord revision = make_revision(change.before, change.after);
    revision.set_reason(operation.reason());
    const bool reopens =
        (change.widens() || change.reclassifies()) && !change.after.asset.reviews().empty();
    if (reopens) {
        reopen_reviews(change.after.asset, context.time);
    }
    if (change.has_certificate()) {  // a buyer gets the entry that it signed for
        note_revision(overlay, context, operation.asset());
    }
    Outcome outcome = write_revision(operation.asset(), std::move(change.after),
                                     std::move(revision), context, overlay);
    if (reopens) {
        outcome.facts.push_back(fact("reviews", "reopened"));
    }
    return outcome;
}

}  // namespace sanquan::contracts
