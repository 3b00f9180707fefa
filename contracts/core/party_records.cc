#include "contracts/core/party_records.h"

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

// SECURITY: every type of record that PartyRecords reads. A missing one would let a block act on what it has overwritten.
constexpr std::array kPartyTables = {StateTable::kOrganisation, StateTable::kFreeze,
                                     StateTable::kRole,         StateTable::kUnconfirmed,
                                     StateTable::kMandates,     StateTable::kMandate};

// BOUND: parties in a book. Later ones are read without it.
constexpr std::size_t kPartiesKeptMax = 2'048;

}  // namespace

const wire::OrganisationRecord* PartyRecords::organisation() {
    if (!organisation_) {
        organisation_ = find_organisation(view_, id_);
    }
    return organisation_->get();
}

const wire::FreezeRecord* PartyRecords::freeze() {
    if (!freeze_) {
        freeze_ = peek<tables::Freeze>(view_, keys::organisation(id_));
    }
    return freeze_->get();
}

const wire::RoleRecord* PartyRecords::role(wire::Role role) {
    // A number without a name makes the same key as 0.
    auto& record = roles_[wire::Role_IsValid(role) ? static_cast<std::size_t>(role) : 0];
    if (!record) {
        record = peek<tables::Role>(view_, id_, keys::word(role));
    }
    return record->get();
}

bool PartyRecords::is_unconfirmed() {
    if (!is_unconfirmed_) {
        is_unconfirmed_ = exists<tables::Unconfirmed>(view_, id_);
    }
    return *is_unconfirmed_;
}

const wire::MandateIndexRecord* PartyRecords::mandates(ByteView broker) {
    if (!index_ || broker_ != broker) {
        broker_ = broker;
        index_ = peek<tables::Mandates>(view_, id_, broker);
        mandates_.assign(*index_ ? static_cast<std::size_t>((*index_)->mandates_size()) : 0, {});
    }
    return index_->get();
}

const Shared<wire::MandateRecord>& PartyRecords::mandate(int position) {
    SANQUAN_ASSERT(index_ && position >= 0 && position < std::ssize(mandates_));
    auto& record = mandates_[static_cast<std::size_t>(position)];
    if (!record) {
        record = peek_existing<tables::Mandate>(view_, (*index_)->mandates(position));
    }
    return record;
}

PartyBook::PartyBook(Overlay& overlay) : overlay_(overlay) { overlay.watch(kPartyTables); }

PartyRecords* PartyBook::find(const ReadView& view, ByteView id) {
    if (&view != &overlay_ || id.size() > limits::kIdentifierBytesMax) {
        return nullptr;
    }
    if (edits_ != overlay_.watched_edits()) {
        edits_ = overlay_.watched_edits();
        ids_ = {};
        parties_.clear();
    }
    if (const std::uint32_t number = ids_.find_again(id); number != KeyNumbers::kAbsent) {
        return &parties_[number];
    }
    if (parties_.size() >= kPartiesKeptMax) {
        return nullptr;
    }
    ids_.add(id);
    return &parties_.emplace_back(overlay_, id);
}

}  // namespace sanquan::contracts
