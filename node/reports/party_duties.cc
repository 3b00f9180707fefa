// Signatures and votes that are awaited, and powers that end.
#include <algorithm>
#include <optional>

#include "contracts/bank/corrections.h"
#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/drafts/drafts.h"
#include "contracts/governance/governance.h"
#include "contracts/parties/commitments.h"
#include "contracts/parties/recovery.h"
#include "contracts/parties/roles.h"
#include "contracts/team/commitment_kinds.h"
#include "ledger/crypto/digest.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/role_key.h"
#include "ledger/model/state_keys.h"
#include "ledger/model/team_keys.h"
#include "node/reports/agenda.h"
#include "node/reports/commitments.h"
#include "node/reports/proposal_words.h"
#include "node/reports/steps/desensitising_steps.h"
#include "node/reports/tenders.h"

namespace sanquan::reports {
namespace {

using Parties = google::protobuf::RepeatedPtrField<std::string>;

bool is_among(const Parties& parties, const std::string& party) {
    return std::find(parties.begin(), parties.end(), party) != parties.end();
}

// A claim of new keys voids the drafts and votes that the old keys could have signed.
bool any_has_new_keys(const ReadView& state, const Parties& parties, std::uint64_t since_ms) {
    return std::any_of(parties.begin(), parties.end(), [&](const std::string& party) {
        return contracts::has_new_keys(state, party, since_ms);
    });
}

// The operation names only a line, and the second office must know whose money it takes.
Cell correction_words(const ReadView& state, TimeMs now, const std::string& bank,
                      const wire::CorrectCredit& terms) {
    const auto member = contracts::load<wire::OrganisationRecord>(
        state, keys::organisation(contracts::credit_drafted(state, now, bank, terms).member()));
    return member ? Cell("The bank asks to take back a credit from " +
                             text_cell(member->name()).text + ".",
                         "银行申请从" + member->name().zh() + "扣回一笔入账。")
                  : Cell();
}

// SECURITY: the present keys can object only to what they hear of.
void add_recovery_warnings(Agenda& agenda, const std::string& id, const wire::DraftRecord& draft,
                           const wire::SubmitDraft& terms) {
    const contracts::Context& now = agenda.source.context;
    for (const std::string& party : contracts::recovered_by(agenda.state, now, draft)) {
        const bool is_overruled = contracts::overrules_objection(
            agenda.state, now, party, contracts::parties_of(terms, draft));
        // The last signature can come long before the draft expires, so the item has no deadline to rely on.
        agenda.add(is_overruled ? Duty::kKeysContested : Duty::kKeysReplaced, party,
                   {keys::draft(id), id});
    }
}

// Nobody can withdraw an agreed price that has ended, so only an account stays listed for longer than news.
Status add_ended_commitments(Agenda& agenda, const std::string& party) {
    const TimeMs now{agenda.now_ms};
    const auto add = [&](const Bytes& key, const Bytes& /*value*/) {
        const std::string name = commitment_named_by(agenda.state, now, party, key);
        const auto found = contracts::find_commitment(agenda.state, now, party, name);
        const auto end =
            found ? contracts::commitment_end(agenda.state, party, name) : std::nullopt;
        if (found && end && *end <= now &&
            (agenda.is_news(end->value) || name.starts_with("bank-account/"))) {
            agenda.add(Duty::kEndedWithKey, party,
                       {keys::recovery(party), name, found->asset, 0, {}, found->price});
        }
    };
    for (const Bytes& prefix : commitment_prefixes(agenda.state, party)) {
        SANQUAN_TRY(agenda.source.scan(prefix, add));
    }
    return {};
}

// Returns whether the draft is a request to a desensitising provider, which gets its task once it can sign.
bool add_providers_task(Agenda& agenda, const std::string& id, const wire::SubmitDraft& terms) {
    const std::string& code = terms.operations(0).process_asset().asset();
    const auto asset = parse_asset_code(code)
                           ? contracts::peek<wire::AssetRecord>(agenda.state, keys::asset(code))
                           : nullptr;
    const auto request =
        asset ? steps::find_desensitising(agenda.state, code, *asset) : std::nullopt;
    if (!request || request->draft != id) {
        return false;
    }
    if (!steps::providers_steps(agenda.state, agenda.source.context, *request).empty()) {
        agenda.add(Duty::kDesensitise, request->provider(),
                   {keys::draft(id), code, code, terms.expires_ms()});
    }
    return true;
}

void add_draft(Agenda& agenda, const std::string& id, const wire::DraftRecord& draft) {
    if (draft.status() != wire::DRAFT_OPEN) {
        return;
    }
    const wire::SubmitDraft terms = contracts::terms_of(draft);
    if (agenda.now_ms >= terms.expires_ms() ||
        any_has_new_keys(agenda.state, terms.signers(), draft.submitted_ms()) ||
        contracts::has_new_keys(agenda.state, draft.submitter(), draft.submitted_ms())) {
        return;
    }
    if (add_providers_task(agenda, id, terms)) {
        return;
    }
    add_recovery_warnings(agenda, id, draft, terms);
    Item item{keys::draft(id),
              id,
              {},
              terms.expires_ms(),
              hash(agenda.source.context.chain.content_hash(), {draft.draft()}).hex()};
    // One price would misstate a draft with several operations.
    if (terms.operations_size() == 1) {
        const wire::Operation& only = terms.operations(0);
        const wire::Money& price = only.has_correct_credit() ? only.correct_credit().money()
                                                             : only.trade_ownership().price();
        if (only.has_correct_credit()) {
            item.about = correction_words(agenda.state, TimeMs{agenda.now_ms}, draft.submitter(),
                                          only.correct_credit());
        }
        if (contracts::check_money(price).passed()) {
            item.price = price;
        }
    }
    for (const std::string& signer : terms.signers()) {
        if (!is_among(draft.signed_(), signer)) {
            agenda.add(Duty::kSign, signer, item);
        }
    }
}

void add_proposal(Agenda& agenda, const std::string& id, const wire::ProposalRecord& proposal) {
    const std::uint64_t ends_ms = proposal.proposal().voting_ends_ms();
    if (proposal.status() != wire::PROPOSAL_OPEN || agenda.now_ms >= ends_ms ||
        any_has_new_keys(agenda.state, proposal.approvals(), proposal.submitted_ms()) ||
        any_has_new_keys(agenda.state, proposal.rejections(), proposal.submitted_ms())) {
        return;
    }
    Item item{keys::proposal(id), id, {}, ends_ms};
    item.about = proposal_words(agenda.state, agenda.source.context, proposal);
    for (const std::string& member : agenda.governance.members()) {
        if (!is_among(proposal.approvals(), member) && !is_among(proposal.rejections(), member) &&
            !contracts::has_new_keys(agenda.state, member, proposal.submitted_ms())) {
            agenda.add(Duty::kVote, member, item);
        }
    }
}

void add_freeze(Agenda& agenda, const std::string& subject, const wire::FreezeRecord& freeze) {
    const std::uint64_t ends_ms = contracts::freeze_end(freeze).value;
    if (freeze.ratified() || agenda.now_ms >= ends_ms) {
        return;
    }
    const auto& given = freeze.ratifications();
    for (const std::string& member : agenda.governance.members()) {
        const bool has_agreed = std::any_of(given.begin(), given.end(), [&](const auto& one) {
            return one.member() == member &&
                   !contracts::has_new_keys(agenda.state, member, one.agreed_ms());
        });
        // A member may not read the freeze's record, but a dry run of its ratification tells it the subject's deadline.
        const bool is_reader = member == agenda.source.reader.organisation;
        if (!has_agreed) {
            agenda.add(
                Duty::kRatify, member,
                {is_reader ? keys::governance() : keys::freeze(subject), subject, {}, ends_ms});
        }
    }
}

void add_franchise(Agenda& agenda, const std::string& id, const wire::FranchiseRecord& franchise) {
    if (!agenda.ends_soon(franchise.valid_until_ms())) {
        return;
    }
    std::set<std::string> parties = agenda.authorities_of(franchise.sector());
    parties.insert(franchise.platform());
    for (const std::string& party : parties) {
        agenda.add(Duty::kFranchiseEnds, party,
                   {keys::franchise(id), id, {}, franchise.valid_until_ms(), franchise.sector()});
    }
}

void add_mandate(Agenda& agenda, const std::string& id, const wire::MandateRecord& mandate) {
    const std::uint64_t ends_ms = mandate.terms().valid_until_ms();
    if (mandate.revoked_ms() == 0 && agenda.ends_soon(ends_ms)) {
        agenda.add(Duty::kMandateEnds, mandate.grantor(), {keys::mandate(id), id, {}, ends_ms});
    }
}

void add_key(Agenda& agenda, const std::string& id, const wire::KeyRecord& key) {
    if (key.revoked_ms() == 0 && agenda.ends_soon(key.valid_until_ms())) {
        Item item{keys::organisation(key.organisation()), id, {}, key.valid_until_ms()};
        if (agenda.has_holdings()) {
            const std::string first = "`sanquan key new " + key.organisation() + '`';
            item.about = Cell(first + " makes the key, and prints this command with its values.",
                              first + " 生成新密钥，并给出填好参数的下列命令。");
        }
        agenda.add(Duty::kKeyEnds, key.organisation(), item);
    }
}

void add_role_end(Agenda& agenda, const std::string& path, const wire::RoleRecord& role) {
    const std::uint64_t ends_ms = role.valid_until_ms();
    const Bytes key = "role/" + path;
    // A short term is not announced as soon as it begins.
    auto grant = agenda.ends_within_part(ends_ms, ends_ms - role.granted_ms(), 2) ? role_of_key(key)
                                                                                  : std::nullopt;
    // A platform's role ends with its franchise, which has its own item.
    if (!grant || grant->role() == wire::PLATFORM_COMPANY) {
        return;
    }
    const Item item{key, key, {}, ends_ms, {}, {}, Cell("Role", "角色")};
    agenda.add(Duty::kRoleEnds, grant->organisation(), item);
    grant->set_lead(role.lead());
    grant->set_valid_until_ms(ends_ms + 1);
    if (agenda.asks_about(role.granted_by()) &&
        check_grant(*grant, contracts::Authority::kSender, agenda.state,
                    agenda.as(role.granted_by()))
            .passed()) {
        agenda.add(Duty::kExtend, role.granted_by(), item);
    }
}

void add_organisation(Agenda& agenda, const std::string& id,
                      const wire::OrganisationRecord& organisation) {
    if (organisation.threshold() > 0 && contracts::exists(agenda.state, keys::unconfirmed(id))) {
        agenda.add(Duty::kConfirm, agenda.governance.informatisation_authority(),
                   {keys::unconfirmed(id), id});
    }
}

}  // namespace

Status add_party_duties(Agenda& agenda) {
    SANQUAN_TRY(add_each(agenda, "draft/", add_draft));
    SANQUAN_TRY(add_each(agenda, "proposal/", add_proposal));
    SANQUAN_TRY(add_each(agenda, "freeze/", add_freeze));
    SANQUAN_TRY(add_tender_duties(agenda));
    SANQUAN_TRY(add_each(agenda, "franchise/", add_franchise));
    SANQUAN_TRY(add_each(agenda, "mandate/", add_mandate));
    if (agenda.asks_about(agenda.governance.informatisation_authority())) {
        SANQUAN_TRY(add_each(agenda, "organisation/", add_organisation));
    }
    if (!agenda.party_in_question().empty()) {
        SANQUAN_TRY(add_ended_commitments(agenda, agenda.party_in_question()));
    }
    if (agenda.source.context.has(contracts::Change::kRolesAreExtended)) {
        SANQUAN_TRY(add_each(agenda, "role/", add_role_end));
    }
    return add_each(agenda, "key/", add_key);
}

}  // namespace sanquan::reports
