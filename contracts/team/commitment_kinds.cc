#include "contracts/team/commitment_kinds.h"

#include <algorithm>
#include <array>

#include "contracts/core/checks.h"
#include "contracts/drafts/drafts.h"
#include "contracts/governance/governance.h"
#include "contracts/market/meters/meter_split.h"
#include "contracts/money/mandate.h"
#include "contracts/money/meter_records.h"
#include "contracts/parties/commitments.h"
#include "ledger/codec/holding.pb.h"
#include "ledger/model/agreement_keys.h"
#include "ledger/model/bank_keys.h"
#include "ledger/model/meter_keys.h"
#include "ledger/model/team_keys.h"

namespace sanquan::contracts {
namespace {

struct CommitmentFinder {
    using Found = std::optional<Commitment>;

    const ReadView& view;
    TimeMs time;
    const std::string& party;

    [[nodiscard]] Found listing(ByteView id) const {
        const auto listing = peek<tables::Listing>(view, id);
        if (!listing || listing->seller() != party ||
            time.value >= listing->terms().valid_until_ms() ||
            listing->status() == wire::DELISTED || listing->status() == wire::LISTING_REVOKED) {
            return {};
        }
        return Commitment{listing->terms().asset(), {}, listing->terms().price()};
    }

    [[nodiscard]] Found price(ByteView id) const {
        const auto talks = peek<tables::Negotiation>(view, id);
        const auto offer = peek<tables::PrivateOffer>(view, id);
        if (!talks || talks->state() != wire::FINALIZED || talks->used() ||
            (offer && time.value >= offer->valid_until_ms())) {
            return {};
        }
        const Found listed = listing(talks->listing());
        return listed ? Commitment{listed->asset, talks->consumer(), talks->price()} : Found();
    }

    // An ended meter stays so, because its seller's time for claims has begun.
    [[nodiscard]] Found meter(ByteView id) const {
        const auto meter = peek<tables::Meter>(view, id);
        if (!meter || meter->buyer() != party || meter->status() != wire::METER_OPEN ||
            has_ended(with_openers_end(view, *meter), time)) {
            return {};
        }
        return Commitment{meter->asset(), meter->seller(), meter->deposit()};
    }

    // A recovery ends drafts, mandates and proposed agreements for good.
    [[nodiscard]] Found draft(ByteView id) const {
        const auto draft = peek<tables::Draft>(view, id);
        if (!draft || draft->status() != wire::DRAFT_OPEN ||
            (draft->submitter() != party && std::ranges::count(draft->signed_(), party) == 0) ||
            has_new_keys(view, party, draft->submitted_ms())) {
            return {};
        }
        const wire::SubmitDraft terms = terms_of(*draft);
        return time.value < terms.expires_ms()
                   ? Commitment{{},
                                draft->submitter() == party ? terms.signers(0) : draft->submitter()}
                   : Found();
    }

    [[nodiscard]] Found mandate(ByteView id) const {
        const auto mandate = peek<tables::Mandate>(view, id);
        if (!mandate || mandate->grantor() != party ||
            time.value >= mandate->terms().valid_until_ms() ||
            ended_ms(*mandate, *find_organisation(view, party)) != 0) {
            return {};
        }
        return Commitment{{}, mandate->terms().broker(), mandate->terms().price_max()};
    }

    [[nodiscard]] Found agreement(ByteView id) const {
        const auto offer = peek<tables::Agreement>(view, id);
        if (!offer || offer->proposer() != party || offer->status() != wire::AGREEMENT_PROPOSED ||
            time.value >= offer->ends_ms() || has_new_keys(view, party, offer->proposed_ms())) {
            return {};
        }
        return Commitment{{}, offer->counterparty()};
    }

    [[nodiscard]] Found account(ByteView id) const {
        const Bytes name = Bytes(prefix_of(StateTable::kBankAccount)).append(id);
        const ByteView currency = currency_of_account(name);
        if (const auto accounts = accounts_of(view, time, party, currency)) {
            for (const auto* one : {&account_in_force(*accounts, time), &accounts->next()}) {
                if (!one->account().empty() &&
                    name == account_commitment(party, currency, one->account())) {
                    return Commitment{{}, one->bank()};
                }
            }
        }
        return {};
    }
};

struct CommitmentKind {
    StateTable table;
    CommitmentFinder::Found (CommitmentFinder::*find)(ByteView id) const;
};

constexpr auto kCommitmentKinds = std::to_array<CommitmentKind>({
    {StateTable::kListing, &CommitmentFinder::listing},
    {StateTable::kNegotiation, &CommitmentFinder::price},
    {StateTable::kMeter, &CommitmentFinder::meter},
    {StateTable::kDraft, &CommitmentFinder::draft},
    {StateTable::kMandate, &CommitmentFinder::mandate},
    {StateTable::kAgreement, &CommitmentFinder::agreement},
    {StateTable::kBankAccount, &CommitmentFinder::account},
});

Verdict begin_commitment(WriteSet& writes, const std::string& party, ByteView name) {
    note_commitment(writes.overlay, writes.context, party, name);
    return kPass;
}

Verdict carry_on_commitment(const WriteSet& writes, const std::string& party, ByteView name) {
    return require_commitment(writes.overlay, writes.context.time, party, name);
}

Verdict track_listing(WriteSet& writes, const Written<wire::ListingRecord>& listing) {
    if (is_put_on_sale(listing)) {
        return begin_commitment(writes, listing.after->seller(), keys::listing(listing.id));
    }
    // Its approval would take the listing that it replaces off sale.
    return listing.before->status() == wire::COMPLIANCE_CHECK &&
                   listing.after->status() == wire::LISTED
               ? carry_on_commitment(writes, listing.after->seller(), keys::listing(listing.id))
               : kPass;
}

Verdict track_price(WriteSet& writes, const Written<wire::NegotiationRecord>& talks) {
    return is_price_concluded(talks)
               ? begin_commitment(writes, talks.after->provider(), keys::negotiation(talks.id))
               : kPass;
}

Verdict track_meter(WriteSet& writes, const Written<wire::MeterRecord>& meter) {
    if (!meter.before) {
        return begin_commitment(writes, meter.after->buyer(), keys::meter(meter.id));
    }
    // Programs open many meters, and a closed one must not lengthen the list of commitments.
    if (meter.after->status() == wire::METER_CLOSED) {
        const Bytes key = keys::commitment(meter.after->buyer(), keys::meter(meter.id));
        if (exists(writes.overlay, key)) {
            writes.overlay.erase(key);
        }
    }
    return kPass;
}

Verdict track_draft(WriteSet& writes, const Written<wire::DraftRecord>& draft) {
    return draft.after && draft.after->status() == wire::DRAFT_OPEN
               ? begin_commitment(writes, writes.context.sender, keys::draft(draft.id))
               : kPass;
}

Verdict track_mandate(WriteSet& writes, const Written<wire::MandateRecord>& mandate) {
    return mandate.before
               ? kPass
               : begin_commitment(writes, mandate.after->grantor(), keys::mandate(mandate.id));
}

Verdict track_agreement(WriteSet& writes, const Written<wire::AgreementRecord>& offer) {
    return offer.before
               ? kPass
               : begin_commitment(writes, offer.after->proposer(), keys::agreement(offer.id));
}

// Registering the same account again changes no record, but it confirms that account.
Verdict track_account(WriteSet& writes, const Written<wire::BankAccountRecord>& /*accounts*/) {
    const wire::RegisterAccount& named = writes.operation.register_account();
    const std::string& member = writes.context.sender;
    return named.account().empty()
               ? kPass
               : begin_commitment(writes, member,
                                  account_commitment(member, named.currency(), named.account()));
}

Verdict track_payout(WriteSet& writes, const Written<wire::PayoutRecord>& payout) {
    const bool goes_on = !payout.before || (payout.before->status() == wire::PAYOUT_REQUESTED &&
                                            payout.after->status() == wire::PAYOUT_FILED);
    return goes_on ? require_payout_account(writes.overlay, writes.context.time, *payout.after)
                   : kPass;
}

// A complaint outlives its key. The note only tells who may withdraw it free of charge (effects.h).
Verdict track_complaint(WriteSet& writes, const Written<wire::DisputeRecord>& dispute) {
    return writes.operation.has_complain()
               ? begin_commitment(writes, writes.context.sender, keys::dispute(dispute.id))
               : kPass;
}

}  // namespace

std::optional<Commitment> find_commitment(const ReadView& view, TimeMs time,
                                          const std::string& party, const std::string& name) {
    const RecordKey key = split_key(name);
    const auto* kind = std::ranges::find(kCommitmentKinds, key.table, &CommitmentKind::table);
    return kind == kCommitmentKinds.end()
               ? std::nullopt
               : (CommitmentFinder{view, time, party}.*kind->find)(key.id);
}

bool is_put_on_sale(const Written<wire::ListingRecord>& listing) {
    return !listing.before ||
           (listing.before->status() == wire::PAUSED && listing.after->status() == wire::LISTED);
}

bool is_price_concluded(const Written<wire::NegotiationRecord>& talks) {
    return or_blank(talks.before)->state() != wire::FINALIZED &&
           or_blank(talks.after)->state() == wire::FINALIZED;
}

Verdict track_commitments(WriteSet& writes) {
    SANQUAN_TRY_PASS(writes.each<tables::Listing>(track_listing));
    SANQUAN_TRY_PASS(writes.each<tables::Negotiation>(track_price));
    SANQUAN_TRY_PASS(writes.each<tables::Meter>(track_meter));
    SANQUAN_TRY_PASS(writes.each<tables::Draft>(track_draft));
    SANQUAN_TRY_PASS(writes.each<tables::Mandate>(track_mandate));
    SANQUAN_TRY_PASS(writes.each<tables::Agreement>(track_agreement));
    SANQUAN_TRY_PASS(writes.each<tables::BankAccount>(track_account));
    SANQUAN_TRY_PASS(writes.each<tables::Payout>(track_payout));
    return writes.each<tables::Dispute>(track_complaint);
}

}  // namespace sanquan::contracts
