#include "contracts/postconditions/office/officer.h"

#include <algorithm>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "contracts/postconditions/office/confirmation.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/named_officer.h"
#include "ledger/codec/state_office.pb.h"
#include "ledger/model/office_keys.h"

namespace sanquan::contracts::office {
namespace {

Verdict require_accepted(const WriteSet& writes, const std::string& officer) {
    SANQUAN_TRY_PASS(require_signer(writes.overlay, writes.context, officer));
    return require_confirmed(writes.overlay, officer);
}

void wait_for_officer(WriteSet& writes, std::string_view code, wire::AssetRecord asset) {
    wire::NamedOfficerRecord named;
    named.set_organisation(asset.responsible_officer());
    for (const wire::OwnershipShare& owner : asset.owners()) {
        named.add_owners(owner.organisation());
    }
    asset.clear_responsible_officer();
    store(writes.overlay, keys::asset(code), asset);
    store(writes.overlay, keys::named_officer(code), named);
    writes.outcome.facts.push_back(fact("officer_must_sign", named.organisation()));
}

void install_officer(WriteSet& writes, const std::string& code, wire::AssetRecord asset,
                     const std::string& officer) {
    asset.set_responsible_officer(officer);
    store(writes.overlay, keys::asset(code), asset);
    writes.outcome.facts.push_back(fact("responsible_officer", officer));
}

Verdict accept_office(WriteSet& writes, const std::string& code, const std::string& signer) {
    const wire::AssetRecord asset = load_asset(writes.overlay, code);
    if (waiting_officer(writes.overlay, code, asset) != signer) {
        return refuse(Code::kNotNamedOfficer, {fact("sender", signer), fact("asset", code)},
                      {fact("sender", "the organisation that the present owners named"),
                       fact("operation", "amend_asset")});
    }
    writes.overlay.erase(keys::named_officer(code));
    install_officer(writes, code, asset, signer);
    return kPass;
}

// The office passes to an owner, because an empty one would let the officer stop all trade.
Verdict resign_office(WriteSet& writes, const std::string& code, const std::string& signer) {
    const wire::AssetRecord asset = load_asset(writes.overlay, code);
    if (share_of(asset, signer) > 0) {
        return refuse(Code::kOfficerIsOwner, {fact("sender", signer), fact("asset", code)},
                      {fact("operation", "amend_asset")});
    }
    const auto largest = std::max_element(
        asset.owners().begin(), asset.owners().end(),
        [](const auto& a, const auto& b) { return a.basis_points() < b.basis_points(); });
    install_officer(writes, code, asset, largest->organisation());
    return kPass;
}

}  // namespace

Verdict guard_officer(WriteSet& writes, const Written<wire::AssetRecord>& asset) {
    if (!asset.after || asset.after->responsible_officer().empty()) {
        return kPass;
    }
    const std::string& officer = asset.after->responsible_officer();
    if (asset.before && asset.before->responsible_officer().empty() &&
        exists<tables::OfficerNamed>(writes.overlay, asset.id)) {
        writes.overlay.erase(keys::named_officer(asset.id));
    }
    if (share_of(*asset.after, officer) > 0 ||
        (asset.before && asset.before->responsible_officer() == officer)) {
        return kPass;
    }
    Verdict verdict = require_accepted(writes, officer);
    if (verdict.passed() || asset.before) {
        return verdict;
    }
    wait_for_officer(writes, asset.id, *asset.after);
    return kPass;
}

Verdict change_officer(WriteSet& writes, const wire::StatementRecord& statement) {
    const std::string& form = statement.terms().form();
    const bool accepts = form == "officer-acceptance";
    if ((!accepts && form != "officer-resignation") ||
        is_own_form(writes.overlay, writes.context.height, form)) {
        return kPass;
    }
    return accepts ? accept_office(writes, statement.asset(), statement.signer())
                   : resign_office(writes, statement.asset(), statement.signer());
}

}  // namespace sanquan::contracts::office
