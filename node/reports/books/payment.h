// What a row of the journal means for the books: who sold, who bought, and who else had a part. Pure.
//
// Example: a buyer pays 10,000 fen, of which the exchange gets 300 and an owner 2,000. `gross` is
// 10,000, and `parts` lists the fee of 300 and the share of 2,000. The seller's 7,700 are not
// listed.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "ledger/codec/state_market.pb.h"
#include "ledger/state/read_view.h"
#include "node/reports/books/sum.h"
#include "node/reports/journal/row.h"

namespace sanquan::accounting {

enum class Entry : std::uint8_t {
#define SANQUAN_ENTRY(Name, word, zh) k##Name,
#include "node/reports/books/entries.def"
#undef SANQUAN_ENTRY
};

journal::Cell entry_cell(Entry entry);
Entry entry_of_part(wire::SplitPart part);

struct Part {
    std::string payee;
    Entry entry = Entry::kShare;  // or kFee, or kTax
    Sum amount = 0;
};

struct Payment {
    Entry entry = Entry::kOther;
    std::string seller;
    std::string buyer;
    std::string asset;
    Shared<wire::OrderRecord> order;  // null if there was none
    std::string licence;
    std::string bank_reference;  // what finds the transfer in the company's own bank book
    std::uint64_t calls = 0;
    // What reached the payees, or minus what they gave back. Money that only enters or leaves escrow is 0.
    Sum gross = 0;
    std::vector<Part> parts;   // of all but the seller, who keeps the rest
    bool moves_price = false;  // of the order, as opposed to its fees and meters
    Sum from_buyer = 0;        // what the buyer paid of that price, or minus what it got back
};

// The order to which the row belongs, if any.
std::string order_behind(const ReadView& state, const journal::Row& row);

// `row` hides nothing. `state` may be any later one, because what is read never changes. kAmountOverflow.
Result<Payment> payment_of(const ReadView& state, const journal::Row& row);

}  // namespace sanquan::accounting
