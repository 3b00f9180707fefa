#include "node/reports/subjects/filing.h"

#include <algorithm>
#include <array>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/drafts/drafts.h"
#include "contracts/market/disputes/disputes.h"
#include "contracts/money/deposit_records.h"
#include "contracts/rights/asset_life_cycle.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/codec/agreement.pb.h"
#include "ledger/codec/bank.pb.h"
#include "ledger/codec/calls.pb.h"
#include "ledger/codec/edition.pb.h"
#include "ledger/codec/escrow.pb.h"
#include "ledger/codec/holding.pb.h"
#include "ledger/codec/hosting.pb.h"
#include "ledger/codec/operations_asset.pb.h"
#include "ledger/codec/operations_market.pb.h"
#include "ledger/codec/operations_party.pb.h"
#include "ledger/codec/split.pb.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_content.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_office.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/codec/state_stop.pb.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/escrow_keys.h"
#include "ledger/model/organisation_id.h"
#include "ledger/model/role_key.h"
#include "ledger/model/state_keys.h"
#include "node/reports/bank/accounts.h"
#include "node/reports/record_texts.h"
#include "node/reports/subjects/filer.h"
#include "node/reports/subjects/page_filing.h"
#include "node/reports/subjects/selection.h"

namespace sanquan::reports::subjects {
namespace {

using contracts::or_blank;
using contracts::peek;
using enum ListKind;

// For news that every holder of the asset gets, and for tasks that depend on whether it has any holder or offer.
Bytes market_of(const std::string& asset) { return list(kLicences, asset) + list(kUsers, asset); }

Bytes market_of_listing(const Filer& filer) {
    const auto listing = or_blank(peek<wire::ListingRecord>(filer.state, keys::listing(filer.id)));
    return market_of(listing->terms().asset());
}

// Whoever is named in any text of a record may read it.
void file_mention(Filer& filer, const std::string& text, Window window = {},
                  const Bytes& leads = {}) {
    if (!text.empty()) {
        filer.add(list(kMentions, text), window, leads);
    }
}

// Parties and their powers.

void file_role(Filer& filer, const wire::RoleRecord& record) {
    const wire::GrantRole grant = role_of_key("role/" + filer.id).value_or(wire::GrantRole());
    const wire::Role role = grant.role();
    const bool is_reviewer =
        role == wire::SECRECY_AUTHORITY || role == wire::CYBER_SECURITY_AUTHORITY;
    Bytes leads = list(kRole, keys::word(role));
    if (role == wire::SECTOR_AUTHORITY || is_reviewer) {
        leads += list(kOffices) + (is_reviewer ? list(kAllSectors) : list(kSector, grant.sector()));
    }
    filer.tell(filer.first(), {}, leads);
    // The steps to a listing name these offices.
    if (is_reviewer || role == wire::EXCHANGE) {
        filer.add(list(kEverybody));
    }
    if (role != wire::EXCHANGE_MEMBER && role != wire::ASSET_OWNER && role != wire::DATA_USER) {
        filer.add(list(kDue), {}, record_at(keys::organisation(filer.first())));
    }
    if (record.valid_until_ms() != 0) {
        filer.tell(record.granted_by(), around(record.valid_until_ms()));
        filer.add(list(kDue), around(record.valid_until_ms()));
    }
}

void file_unconfirmed(Filer& filer, const wire::UnconfirmedRecord& /*record*/) {
    filer.add(list(kOffices), {}, record_at(keys::organisation(filer.id)));
}

void file_sector(Filer& filer, const wire::SectorRecord& /*record*/) {
    filer.add(list(kAllSectors), {}, list(kSector, filer.id));
}

void file_key(Filer& filer, const wire::KeyRecord& key) {
    if (key.revoked_ms() == 0 && key.valid_until_ms() != 0) {
        filer.tell(key.organisation(), around(key.valid_until_ms()));
        filer.add(list(kDue), around(key.valid_until_ms()));
    }
}

void file_mandate(Filer& filer, const wire::MandateRecord& mandate) {
    if (mandate.revoked_ms() == 0) {
        filer.tell(mandate.grantor(), around(mandate.terms().valid_until_ms()));
        filer.add(list(kDue), around(mandate.terms().valid_until_ms()));
    }
}

void file_draft(Filer& filer, const wire::DraftRecord& draft) {
    if (draft.status() != wire::DRAFT_OPEN) {
        return;
    }
    const wire::SubmitDraft terms = contracts::terms_of(draft);
    const Window open = until(terms.expires_ms());
    filer.add(list(kDue), open);
    for (const std::string& signer : terms.signers()) {
        filer.tell(signer, open);
    }
    for (const wire::Operation& operation : terms.operations()) {
        filer.tell(operation.claim_organisation().id(), open);
    }
}

void file_proposal(Filer& filer, const wire::ProposalRecord& proposal) {
    if (proposal.status() == wire::PROPOSAL_OPEN) {
        filer.add(list(kOffices), until(proposal.proposal().voting_ends_ms()));
    }
}

// Assets.

// The earliest end of its certificate and reviews, or 0 if an office may have work already.
std::uint64_t next_office_work_ms(const wire::AssetRecord& asset) {
    if (!contracts::is_certified(asset.status()) || asset.status() == wire::ASSET_SUSPENDED ||
        !asset.level_reviewed()) {
        return 0;
    }
    std::uint64_t next_ms = asset.certificate_until_ms();
    for (const wire::ReviewMark& mark : asset.reviews()) {
        next_ms = mark.passed() ? std::min(next_ms, mark.valid_until_ms()) : next_ms;
    }
    return next_ms;
}

void file_for_offices(Filer& filer, const wire::AssetRecord& asset) {
    const auto lacks = [&](wire::ReviewKind kind) {
        return (asset.stage() >= wire::PROCESSED || !asset.content().empty()) &&
               contracts::find_review(asset, kind) == nullptr;
    };
    filer.add(list(kSector, sector_of(filer.id)),
              from(lacks(wire::SECRECY) ? 0 : next_office_work_ms(asset)));
    if (lacks(wire::SECURITY_REVIEW)) {
        filer.add(list(kUnreviewed, std::to_string(asset.level())));
    }
    if (!asset.derived()) {
        return;
    }
    const auto made =
        or_blank(peek<wire::DerivationRecord>(filer.state, keys::derivation(filer.id)));
    for (const std::string& sector : made->foreign_sectors()) {
        const wire::ReviewMark* mark = contracts::find_review(asset, wire::SECTOR_REVIEW, sector);
        filer.add(list(kSector, sector), from(mark == nullptr ? 0 : mark->valid_until_ms()));
    }
}

void file_asset(Filer& filer, const wire::AssetRecord& asset) {
    const std::string& code = filer.id;
    for (const wire::OwnershipShare& owner : asset.owners()) {
        filer.tell(
            owner.organisation(), {},
            list(kOwners, code) + list(kUsers, code) + list(kSources, code) + list(kCopies, code));
    }
    filer.tell(asset.responsible_officer(), {}, list(kUsers, code));
    if (contracts::has_ended(asset.status())) {
        return;
    }
    if (asset.certificate().empty() && !asset.content().empty()) {
        filer.add(list(kContent, to_hex(asset.content())));
    }
    file_for_offices(filer, asset);
}

void file_dataset(Filer& filer, const wire::DatasetRecord& entry) {
    if (!entry.dataset().real_time()) {
        return;
    }
    const contracts::BlockContext any_block{filer.chain, {}, {}, {}};
    const auto approval =
        approval_of_series(filer.state, contracts::question_context(any_block), filer.id);
    if (!approval.is_graded || !approval.is_reviewed) {
        filer.add(list(kSector, sector_of(filer.id)), {}, record_at(keys::asset(filer.id)));
    }
}

void file_named_officer(Filer& filer, const wire::NamedOfficerRecord& named) {
    filer.tell(named.organisation(), {}, record_at(keys::asset(filer.id)));
}

void file_derivation(Filer& filer, const wire::DerivationRecord& derivation) {
    for (const wire::AggregationInput& input : derivation.inputs()) {
        filer.add(list(kSources, input.asset()), {}, list(kSources, filer.id));
    }
}

void file_digest(Filer& filer, const wire::DatasetIdRecord& first) {
    filer.add(list(kCopies, first.asset()), {}, list(kContent, filer.id));
}

void file_digest_holders(Filer& filer, const wire::ContentHoldersRecord& record) {
    for (const wire::ContentHolder& holder : record.holders()) {
        filer.add(list(kCopies, holder.asset()), {}, list(kContent, filer.id));
    }
}

// The lead finds the first twin, and that one finds all the others.
void file_ties(Filer& filer, const wire::ContentTiesRecord& ties) {
    const std::string& finder = ties.first_twin().empty() ? ties.twins().lead() : ties.first_twin();
    if (!finder.empty()) {
        filer.add(list(kCopies, finder), {},
                  record_at(keys::asset(filer.id)) + list(kCopies, filer.id));
    }
}

void file_copy_permit(Filer& filer, const wire::CopyPermitRecord& permit) {
    filer.add(list(kCopies, permit.holder()), {}, record_at(keys::asset(filer.first())));
}

void file_objection(Filer& filer, const wire::ObjectionRecord& objection) {
    const bool is_open =
        objection.state() == wire::OBJECTION_OPEN || objection.state() == wire::OBJECTION_APPEALED;
    const Window window = is_open ? Window() : until(objection.appeal_ends_ms());
    filer.add(list(kOffices), window);
    filer.add(list(kOwners, filer.first()), window);
    filer.tell(filer.second(), window);
}

// Licences and series.

// A licence has a task when it ends. An operator's right also has those about its customers' renewals.
void file_grant_mentions(Filer& filer, const wire::GrantRecord& grant, bool operates) {
    const Window window = operates ? Window() : from(grant.valid_until_ms());
    const Bytes leads = operates ? market_of(grant.asset()) : list(kUsers, grant.asset());
    if (operates) {
        for (const std::string* party : {&grant.holder(), &grant.grantor(), &grant.revoked_by()}) {
            file_mention(filer, *party, window, leads);
        }
    }
    for (const wire::Constraint& constraint : grant.constraints()) {
        for (const std::string& operand : constraint.right_operand()) {
            if (constraint.left_operand() == "recipient" || check_organisation_id(operand)) {
                file_mention(filer, operand, window, leads);
            }
        }
    }
}

void file_grant(Filer& filer, const wire::GrantRecord& grant) {
    const std::string& asset = grant.asset();
    const Bytes offers = list(kUsers, asset);
    const bool operates = grant.right() == wire::OPERATION_MANAGEMENT;
    filer.add(list(kLicences, asset));
    file_grant_mentions(filer, grant, operates);
    filer.tell(grant.holder(), {}, operates ? offers + record_at(keys::asset(asset)) : offers);
    const auto order = peek<wire::OrderRecord>(filer.state, keys::order(grant.order()));
    if (!operates && (!order || contracts::amount_of(order->price()).is_zero())) {
        filer.add(list(kSources, asset), while_news(grant.granted_ms()));
    }
    if (grant.revoked_ms() != 0) {
        return;
    }
    if (operates) {
        filer.add(offers);
    }
    // A stop prolongs a paid licence without touching its record, so the window stays open after the written end.
    const Window ending = from(grant.valid_until_ms());
    filer.tell(grant.grantor(), ending, offers);
    filer.add(list(kOwners, asset), ending);
    filer.add(list(kDeals), ending, offers);
}

void file_right(Filer& filer, const wire::HolderRecord& /*record*/) {
    filer.add(list(kRights, filer.second()));
}

void file_series(Filer& filer, const wire::SeriesRecord& series) {
    if (!series.waiting().empty() || !series.appealed().empty()) {
        filer.add(list(kOffices));
    }
    if (series.period_ms() == 0) {
        return;
    }
    filer.add(list(kOwners, filer.id), {}, market_of(filer.id));
    filer.add(list(kDeals), {}, market_of(filer.id));
    // Every member sees that a series is overdue. Days off can only put that moment back.
    filer.add(list(kDue), once_past(contracts::next_edition_due(series).value),
              market_of(filer.id));
    for (const wire::Publisher& publisher : series.publishers()) {
        filer.tell(publisher.organisation(), {}, market_of(filer.id));
    }
}

void file_edition(Filer& filer, const wire::EditionRecord& edition) {
    if (edition.replaces() != 0 || edition.status() == wire::EDITION_STOPPED) {
        filer.add(list(kDue),
                  while_news(std::max(edition.published_ms(), edition.stop().time_ms())),
                  market_of(filer.first()));
    }
}

// An heir serves the subscribers, even after it has ceased to own the series.
void file_succession(Filer& filer, const wire::SuccessionRecord& succession) {
    for (const wire::SeriesHandover& handover : succession.handovers()) {
        filer.tell(handover.heir(), {}, list(kOwners, filer.id) + list(kUsers, filer.id));
    }
}

void file_undeliverable(Filer& filer, const wire::UndeliverableRecord& /*record*/) {
    filer.add(list(kStock, filer.second()), {}, market_of(filer.first()));
    filer.add(list(kDue), {}, market_of(filer.first()));
}

// A hosting can lapse without any record, so each listing of a hosted seller may lack its file.
void file_host(Filer& filer, const wire::HostRecord& choice) {
    filer.tell(choice.host(), {}, list(kStock, filer.id));
    filer.add(list(kDue), {}, list(kStock, filer.id));
}

// The market.

void file_listing(Filer& filer, const wire::ListingRecord& listing) {
    if (listing.status() == wire::DELISTED || listing.status() == wire::LISTING_REVOKED) {
        return;
    }
    const wire::CreateListing& terms = listing.terms();
    const Bytes offers = list(kUsers, terms.asset());
    const Window open = until(terms.valid_until_ms());
    filer.add(offers, open);
    filer.add(list(kStock, listing.seller()), open, offers);
    filer.add(list(kDue), around(terms.valid_until_ms()), offers);
    if (listing.status() == wire::COMPLIANCE_CHECK) {
        filer.tell(terms.exchange(), open);
        filer.add(list(kOffices), open);
    }
}

// Subscribers and callers can have a task long before their licence ends, and so can the buyers of a replaced listing.
void file_plan(Filer& filer, const wire::PlanRecord& record) {
    if (record.plan().subscription()) {
        filer.add(list(kDeals), {}, market_of_listing(filer));
    } else if (const auto successor =
                   peek<wire::ListingRecord>(filer.state, keys::listing(record.successor()))) {
        filer.add(list(kDeals), while_news(successor->created_ms()), market_of_listing(filer));
    }
}

void file_call_offer(Filer& filer, const wire::CallOffer& /*offer*/) {
    filer.add(list(kDeals), {}, market_of_listing(filer));
}

void file_negotiation(Filer& filer, const wire::NegotiationRecord& talks) {
    if (talks.state() != wire::TERMINATED && !(talks.state() == wire::FINALIZED && talks.used())) {
        filer.tell(talks.provider());
        filer.tell(talks.consumer());
        filer.add(list(kDue));
    }
}

void file_agreement(Filer& filer, const wire::AgreementRecord& agreement) {
    const Window running = until(agreement.ends_ms());
    filer.tell(agreement.proposer(), running);
    filer.tell(agreement.counterparty(), running);
    filer.add(list(agreement.breaches().empty() ? kDue : kOffices), running);
}

void file_open_deal(Filer& filer, const wire::OrderRecord& order, bool is_disputed) {
    filer.tell(order.buyer());
    filer.tell(order.seller());
    filer.add(list(kDeals));
    if (is_disputed) {
        filer.add(list(kSources, order.asset()));
    }
}

void file_order(Filer& filer, const wire::OrderRecord& order) {
    if (!order.delivered().empty()) {
        filer.add(list(kPurchases, order.buyer()));
        filer.add(list(kDeliveries, order.asset()));
    }
    if (order.status() != wire::SETTLED && order.status() != wire::REFUNDED) {
        file_open_deal(filer, order, order.status() == wire::COMPLAINED);
    }
    if (awaits_venue(order)) {
        filer.add(list(kVenue, order.exchange()));
    }
    if (order.status() == wire::COMPLAINED) {
        filer.add(list(kComplaints));
    }
    if (check_organisation_id(order.purpose())) {
        file_mention(filer, order.purpose());
    }
}

void file_deposit(Filer& filer, const wire::DepositRecord& deposit) {
    if (contracts::is_running(deposit.status())) {
        const auto order = or_blank(peek<wire::OrderRecord>(filer.state, keys::order(filer.id)));
        file_open_deal(filer, *order, deposit.status() == wire::DEPOSIT_DISPUTED);
        filer.add(list(kOwners, order->asset()));
        if (deposit.status() == wire::DEPOSIT_DISPUTED) {
            filer.tell(order->exchange());
            filer.add(list(kOffices));
        }
    }
}

void file_dispute(Filer& filer, const wire::DisputeRecord& dispute) {
    const Bytes deal = record_at(keys::order(filer.id)) + record_at(keys::deposit(filer.id));
    filer.tell(dispute.appeal().organisation(), {}, deal);
    for (const wire::PanelSeat& seat : contracts::sitting_panel(dispute).seats()) {
        if (seat.opinion().empty()) {
            filer.tell(seat.organisation(), {}, deal);
        }
    }
}

void file_meter(Filer& filer, const wire::MeterRecord& meter) {
    if (meter.status() == wire::METER_OPEN) {
        filer.tell(meter.buyer());
        filer.tell(meter.seller());
        filer.add(list(kDeals));
        filer.add(list(kMeters, meter.asset()));
        for (const std::string* text : {&meter.recipient(), &meter.purpose(), &meter.spatial()}) {
            file_mention(filer, *text);
        }
        for (const wire::MeterRounding& part : meter.rounding()) {
            any_text(part, [&](const std::string& text) {
                file_mention(filer, text);
                return false;
            });
        }
    }
}

void file_payout(Filer& filer, const wire::PayoutRecord& payout) {
    if (is_open_payout(payout)) {
        filer.tell(payout.bank());
        filer.tell(payout.member());
        filer.add(list(kOffices));
    } else if (payout.status() == wire::PAYOUT_FAILED || payout.status() == wire::PAYOUT_RETURNED) {
        filer.tell(payout.member(), while_news(payout.changed_ms()));
        filer.add(list(kDue), while_news(payout.changed_ms()));
    }
}

// Stops. Only the rules know whom they concern, and few are open at a time.

void file_stop_case(Filer& filer, const wire::StopCaseRecord& stop_case) {
    if (stop_case.has_appeal()) {
        filer.add(list(kOffices));
    }
}

void file_revocation(Filer& filer, const wire::RevocationRecord& revocation) {
    filer.add(list(kEverybody), until(revocation.appeal_ends_ms()));
}

void file_stop_watch(Filer& filer, const wire::StopWatchRecord& watch) {
    for (const wire::PendingAnswer& answer : watch.answers()) {
        filer.add(list(kEverybody), until(answer.until_ms()));
    }
}

template <typename Record>
void parse_and_file(Filer& filer, const Bytes& value, void (*file)(Filer&, const Record&)) {
    if (Record record; record.ParseFromString(value)) {
        file(filer, record);
    }
}

struct FiledTable {
    ByteView prefix;
    void (*file)(Filer&, const Bytes&) = nullptr;
    bool is_narrowed = false;
};

// A table whose entries lead to other records. A duty that scans it still gets all of it.
template <auto File>
constexpr FiledTable leading(ByteView prefix) {
    return {prefix, [](Filer& filer, const Bytes& value) { parse_and_file(filer, value, File); }};
}

template <auto File>
constexpr FiledTable narrowed(ByteView prefix) {
    return {prefix, leading<File>(prefix).file, true};
}

constexpr std::array kFiledTables{
    narrowed<file_agreement>("agreement/"),
    narrowed<file_asset>("asset/"),
    leading<file_call_offer>("call-offer/"),
    leading<file_ties>("content-ties/"),
    leading<file_copy_permit>("copy-permit/"),
    leading<file_dataset>("dataset/"),
    narrowed<file_deposit>("deposit/"),
    leading<file_derivation>("derivation/"),
    leading<file_digest_holders>("digest-holders/"),
    leading<file_digest>("digest/"),
    leading<file_dispute>("dispute/"),
    narrowed<file_draft>("draft/"),
    leading<file_edition>("edition/"),
    narrowed<file_grant>("grant/"),
    leading<file_host>("host/"),
    narrowed<file_key>("key/"),
    narrowed<file_listing>("listing/"),
    narrowed<file_mandate>("mandate/"),
    narrowed<file_meter>("meter/"),
    narrowed<file_negotiation>("negotiation/"),
    narrowed<file_objection>("objection/"),
    leading<file_named_officer>("officer-named/"),
    narrowed<file_order>("order/"),
    narrowed<file_payout>("payout/"),
    leading<file_plan>("plan/"),
    narrowed<file_proposal>("proposal/"),
    narrowed<file_revocation>("revocation/"),
    leading<file_right>("right/"),
    narrowed<file_role>("role/"),
    leading<file_sector>("sector/"),
    narrowed<file_series>("series/"),
    narrowed<file_statement>("statement/"),
    narrowed<file_stop_case>("stop-case/"),
    narrowed<file_stop_watch>("stop-watch/"),
    leading<file_succession>("succession/"),
    leading<file_unconfirmed>("unconfirmed/"),
    narrowed<file_undeliverable>("undeliverable/"),
};
static_assert(std::ranges::is_sorted(kFiledTables, {}, &FiledTable::prefix));

const FiledTable* filed_table(ByteView prefix) {
    const auto* found = std::ranges::find(kFiledTables, prefix, &FiledTable::prefix);
    return found == kFiledTables.end() ? nullptr : found;
}

}  // namespace

const std::vector<ByteView>& filed_prefixes() {
    static const std::vector<ByteView> prefixes = [] {
        std::vector<ByteView> all(kFiledTables.size());
        std::ranges::transform(kFiledTables, all.begin(), &FiledTable::prefix);
        return all;
    }();
    return prefixes;
}

bool is_narrowed(ByteView prefix) {
    const FiledTable* table = filed_table(prefix);
    // Roles and unconfirmed entries lead to the organisations that matter.
    return table == nullptr ? prefix == "organisation/" : table->is_narrowed;
}

Entries entries_of(const ReadView& state, const Chain& chain, const Bytes& key) {
    const FiledTable* table = filed_table(ByteView(key).substr(0, key.find('/') + 1));
    const auto value = table == nullptr ? std::nullopt : state.get(key);
    if (!value) {
        return {};
    }
    Filer filer{state, chain, key.substr(table->prefix.size())};
    table->file(filer, *value);
    file_for_pages(filer, table->prefix, *value);
    return std::move(filer.entries);
}

}  // namespace sanquan::reports::subjects
