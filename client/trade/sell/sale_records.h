// The records of the ledger that a sale reads besides its steps.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "client/api/answers.h"
#include "client/api/request.h"
#include "client/lib/ledger_client.h"
#include "client/trade/ledger.h"
#include "client/trade/sell/sale.h"

namespace sanquan::trade {

struct SaleListing {
    std::string id;
    std::string seller;
    std::string status;      // the effective one
    std::string blocked_by;  // the code that would refuse an order
    std::uint64_t created_ms = 0;
    wire::CreateListing terms;  // with those that the ledger stores beside the record
    bool is_public = false;
    std::string sealed;         // OK, or the code that refuses a sealed order
    std::string replaces = {};  // it is left out of `terms`, so that equal terms compare equal
    std::string successor = {};
    bool is_of_series = false;  // its asset is live data, or has editions on record
    std::optional<EndedChange> ended_change = {};
    std::optional<wire::SetVat> vat = {};  // its own, not the seller's usual one
};

// BOUND: each page reads a bounded part of the state.
constexpr int kSalePagesMax = 100;
// Where an entry that was left unread could cost a buyer its file.
constexpr int kEveryPage = std::numeric_limits<int>::max();

// The entries of all pages.
template <typename Page, typename List, typename Entry = decltype(List().front())>
Result<std::vector<Entry>> load_list(Ledger& ledger, api::Request request,
                                     List (Page::*list)() const, int pages_max = kSalePagesMax) {
    std::vector<Entry> entries;
    for (int pages = 0; pages < pages_max; ++pages) {
        SANQUAN_TRY_ASSIGN(const Page page, Page::read(request.get_json(ledger)));
        for (const Entry& entry : (page.*list)()) {
            entries.push_back(entry);
        }
        if (page.next_cursor().empty()) {
            break;
        }
        request.set("cursor", page.next_cursor());
    }
    return entries;
}

// Both are empty if there is no such record.
Result<boost::json::object> load_record_json(Ledger& ledger, const std::string& key);

template <typename Record>
Result<Record> load_record(Ledger& ledger, const std::string& key) {
    auto record = load_record_json(ledger, key);
    return record && record->empty() ? Record() : Record::read(std::move(record));
}

// The statements of one form about a subject. An empty `status` matches any.
Result<std::vector<api::StatementEntry>> load_statements(Ledger& ledger, const std::string& subject,
                                                         const std::string& form,
                                                         const std::string& status);

// An owner learns of all customers, and an operator of its own.
Result<Customers> load_customers(Ledger& ledger, const std::string& asset);

// The authority that leads the asset's sector.
Result<std::string> load_sector_lead(Ledger& ledger, const std::string& asset);

// The longest term of a grant; 0 if the node does not tell.
Result<std::uint64_t> load_longest_grant_ms(Ledger& ledger);

Result<SaleListing> load_sale_listing(Ledger& ledger, const std::string& id);

// The ids of the member's listings whose references begin with `stem`, by the rest of the reference. `stem` ends with a slash.
Result<std::map<std::string, std::string>> load_listing_ids(Ledger& ledger,
                                                            const std::string& stem);

}  // namespace sanquan::trade
