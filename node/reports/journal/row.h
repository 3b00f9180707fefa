// One business event of the ledger: an operation of a final block, with the money that it moved. Pure.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/base/amount.h"
#include "ledger/base/error.h"
#include "ledger/base/ids.h"

namespace sanquan::journal {

enum class Kind : std::uint8_t {
#define SANQUAN_ROW_KIND(Name, word, zh) k##Name,
#include "node/reports/journal/kinds.def"
#undef SANQUAN_ROW_KIND
};

std::string_view word_of(Kind kind);
std::string_view chinese_of(Kind kind);
std::optional<Kind> kind_named(std::string_view word);

// Identifies a row on every node, and sorts in ledger order.
struct Place {
    Height height;
    std::uint32_t transaction = 0;  // index in the block
    std::uint32_t operation = 0;    // index in the transaction
    std::uint32_t step = 0;         // from 1: an operation of the draft that `operation` completed
    auto operator<=>(const Place&) const = default;
};

// "812.0.17.0"
std::string id_of(const Place& place);
std::optional<Place> parse_place(std::string_view id);

// The net change of one balance, in the row's currency. It is never zero.
struct Movement {
    std::string party;
    Amount amount;
    bool is_debit = false;
    bool operator==(const Movement&) const = default;
};

// Empty text means that the field does not apply, or that the reader of a partial row may not see it.
struct Row {
    Place place;
    TimeMs time;
    TransactionId transaction;
    Kind kind = Kind::kRefusal;  // whatever was refused or rolled back is a kRefusal
    Code code = Code::kOk;
    std::string operation;  // the field of wire::Operation: "trade_ownership"
    std::string subject;    // the order, grant, listing, draft, proposal … that it made or changed
    std::string asset;
    std::string sector;
    std::string sender;  // inside a draft: its submitter
    std::string seller;  // or grantor
    std::string buyer;   // or holder
    std::string currency;
    std::optional<Amount> amount;  // the price, or the money issued or redeemed
    std::string reference;
    std::string detail;                // the decision: "APPROVE", "SECRECY passed", "USAGE"
    TimeMs until;                      // the end of a grant, listing, freeze …; 0: none
    std::vector<std::string> sources;  // the direct inputs of a kDerivation
    std::vector<std::string> others;   // further organisations that signed or are named, ascending
    std::vector<Movement> movements;   // ascending by party; escrow and supply have none
    bool is_partial = false;    // the reader is only a payee, and sees neither price nor seller
    bool hides_origin = false;  // the reader does not see the reference, or who sent and signed
    bool hides_split = false;   // the reader does not see what others were paid

    bool operator==(const Row&) const = default;
    [[nodiscard]] bool is_trade() const {
        return kind == Kind::kSale || kind == Kind::kSettlement || kind == Kind::kPaidUse;
    }
    // A kSettlement, or the kSale of an asset with its delivery.
    [[nodiscard]] bool settles_order() const {
        return kind == Kind::kSettlement || (kind == Kind::kSale && operation == "settle_order");
    }
    // Whether `party` is the sender, the seller, the buyer or one of the others.
    [[nodiscard]] bool names(std::string_view party) const;
    [[nodiscard]] const Movement* movement_of(std::string_view party) const;
};

}  // namespace sanquan::journal
