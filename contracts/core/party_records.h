// The records that say how a party stands: its organisation, freeze, roles and mandates.
//
// A sale asks about its three parties twenty times, and the next sale mostly asks about the same ones. A block therefore
// keeps what it has read in a PartyBook. The book holds records, never verdicts, and forgets them all when the overlay
// writes one, so it affects no result. Single-threaded.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/state/key_numbers.h"

namespace sanquan::contracts {

// Reads each record of one party when it is first asked for. Null stands for an absent record.
class PartyRecords {
  public:
    PartyRecords(const ReadView& view, ByteView id) : view_(view), id_(id) {}

    const wire::OrganisationRecord* organisation();
    const wire::FreezeRecord* freeze();
    // The role without a scope.
    const wire::RoleRecord* role(wire::Role role);
    bool is_unconfirmed();
    const wire::MandateIndexRecord* mandates(ByteView broker);
    // The mandate at that position in the list that mandates() returned last.
    const Shared<wire::MandateRecord>& mandate(int position);

  private:
    template <typename Record>
    using Lazy = std::optional<Shared<Record>>;

    const ReadView& view_;
    std::string id_;
    Lazy<wire::OrganisationRecord> organisation_;
    Lazy<wire::FreezeRecord> freeze_;
    std::array<Lazy<wire::RoleRecord>, wire::Role_ARRAYSIZE> roles_;
    std::optional<bool> is_unconfirmed_;
    std::string broker_;  // of the two members below
    Lazy<wire::MandateIndexRecord> index_;
    std::vector<Shared<wire::MandateRecord>> mandates_;
};

class PartyBook {
  public:
    explicit PartyBook(Overlay& overlay);

    // Null when `view` is not this book's overlay, or the book is full. Valid until the overlay changes.
    PartyRecords* find(const ReadView& view, ByteView id);

  private:
    const Overlay& overlay_;
    std::uint64_t edits_ = 0;  // the overlay's count when the records were read
    KeyNumbers ids_;
    std::deque<PartyRecords> parties_;  // by the id's number
};

// Returns ask(PartyRecords&), which must not write.
template <typename Ask>
auto ask_party(const ReadView& view, const Context& context, ByteView id, const Ask& ask) {
    if (auto* kept = context.party_book == nullptr ? nullptr : context.party_book->find(view, id)) {
        return ask(*kept);
    }
    PartyRecords fresh(view, id);
    return ask(fresh);
}

}  // namespace sanquan::contracts
