#include "client/trade/sell/sale.h"

#include <algorithm>
#include <utility>

#include "client/seller/service_keys.h"
#include "client/support/reader.h"
#include "client/support/signing_keys.h"

namespace sanquan::trade {
namespace {

Code code_of_conflict(SaleConflict::Kind kind) {
    using enum SaleConflict::Kind;
    switch (kind) {
        case kAssetEnded:
        case kDraftLapsed:
        case kListingEnded:
        case kChangeEnded:
            return Code::kSaleEnded;
        case kProvisionEnded:
        case kConsentEnded:
            return Code::kProvisionEnded;
        case kAssetSold:
            return Code::kAssetSold;
        case kOtherContent:
        case kOtherDeclaration:
            return Code::kNotAsRegistered;
        case kTermTooLong:
            return Code::kTermWidened;
        case kGrantTooShort:
        case kOperatorsGrant:
        case kOperatorsListing:
        case kOtherDraft:
            return Code::kTermsFixed;
        case kPlanUnsigned:
            return Code::kBelowLeastPrice;
        case kListingNotShown:
            return Code::kListingStatus;
        case kWhichPlan:
            return Code::kBadRequest;
        case kNoSubscription:
        case kIsSubscription:
            return Code::kPlanTerms;
        case kTooManyUncertified:
        case kTooManyDrafts:
            return Code::kTooManyOpen;
        case kDailyQuotaSpent:
            return Code::kDailyQuota;
    }
    return Code::kInternal;
}

}  // namespace

bool Sale::has_signed(const std::string& step) const {
    return std::ranges::count(signed_steps, step) > 0;
}

void Sale::stop_at(SaleConflict found) {
    failure = Error{code_of_conflict(found.kind), {}};
    conflict = std::move(found);
}

tl::unexpected<Error> bad_choice(const Session& session, const Sale& sale, const SaleOption& option,
                                 const std::string& example) {
    if (const auto heading = sale.headings.find(option.name); heading != sale.headings.end()) {
        return fail(Code::kBadRequest, session.say("{0} \"{1}\": write {2}", "{0}“{1}”：请写作 {2}",
                                                   heading->second, option.text, example));
    }
    return fail(Code::kBadRequest, session.say("--{0} '{1}': write {2}", "--{0} '{1}'：请写作 {2}",
                                               option.name, option.text, example));
}

OwnerShares named_owners(const Sale& sale) {
    OwnerShares owners;
    for (const wire::OwnershipShare& share : sale.registration.owners()) {
        owners[share.organisation()] = share.basis_points();
    }
    return owners;
}

OwnerShares owners_of(const Sale& sale) {
    return sale.way.answer.empty() ? named_owners(sale) : sale.way.owners;
}

bool is_co_owned(const Sale& sale) {
    const OwnerShares owners = owners_of(sale);
    return owners.size() > 1 && owners.contains(sale.terms.seller);
}

std::string binding_grant(const SellingParty& party, const Sale& sale) {
    if (sale.terms.seller != party.id) {
        return sale.listed ? sale.listed->grant() : sale.way.grant;
    }
    return is_co_owned(sale) ? sale.way.grant : "";
}

Result<SellingParty> load_selling_party(Session& session, const std::string& as) {
    SANQUAN_TRY_ASSIGN(const auto* profile, session.profile());
    SellingParty party;
    party.chain = profile->chain;
    party.id = profile->organisation_id(as);
    const auto entry = register_entry_of(session, party.id);
    if (!entry && entry.error().code == Code::kNotFound) {
        return fail(Code::kPartyUnknown,
                    session.say("{0} is not registered yet; see `sanquan join --help`",
                                "{0} 尚未登记；见 `sanquan join --help`", party.id));
    }
    SANQUAN_TRY_ASSIGN(const auto found, entry);
    party.record = found.organisation();
    SANQUAN_TRY_ASSIGN(party.folder, seller::service_folder(session, party.id));
    SANQUAN_TRY_ASSIGN(auto nodes, open_ledger(session, ""));
    const RulesVersion rules = nodes.rules();
    party.has_rules_4 = rules == client::kRulesUnknown || rules >= 4;
    party.has_rules_5 = rules == client::kRulesUnknown || rules >= 5;
    party.has_rules_6 = rules == client::kRulesUnknown || rules >= 6;
    std::error_code absent;
    // Older rules know no service, so a failure here is no reason to stop.
    if (const auto service = seller::load_published_service(session, as);
        service &&
        !std::filesystem::exists(seller::tls_key_file(party.folder, service->tls_pin), absent)) {
        party.server = service->address;
        party.host = service->host;
    }
    return party;
}

}  // namespace sanquan::trade
