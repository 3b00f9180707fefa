#include "client/trade/sell/sale_records.h"

#include <fmt/core.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "client/lib/ledger_client.h"
#include "client/support/answer.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/asset_code.h"

namespace sanquan::trade {
namespace {

// BOUND: each page reads a bounded part of the state.
constexpr int kSalePagesMax = 100;

}  // namespace

Result<std::vector<boost::json::object>> load_list(Ledger& ledger, const std::string& target,
                                                   const char* list) {
    std::vector<boost::json::object> entries;
    std::string cursor;
    for (int pages = 0; pages < kSalePagesMax; ++pages) {
        SANQUAN_TRY_ASSIGN(const auto page, ledger.get(target + cursor));
        std::ranges::move(member_objects(page, list), std::back_inserter(entries));
        const std::string next = member_text(page, "next_cursor");
        if (next.empty()) {
            break;
        }
        cursor = "&cursor=" + client::percent_encode(next);
    }
    return entries;
}

Result<boost::json::object> load_record(Ledger& ledger, const std::string& key) {
    const auto answer = ledger.get("/v1/records?key=" + client::percent_encode(key));
    if (!answer && answer.error().code != Code::kNotFound) {
        return tl::unexpected(answer.error());
    }
    const auto found = member_objects(answer.value_or(boost::json::object()), "records");
    return found.empty() ? boost::json::object() : member_object(found.front(), "record");
}

Result<std::vector<SaleStatement>> load_statements(Ledger& ledger, const std::string& subject,
                                                   const std::string& form,
                                                   const std::string& status) {
    const std::string target =
        fmt::format("/v1/statements?subject={}&form={}{}", client::percent_encode(subject), form,
                    status.empty() ? "" : "&status=" + status);
    SANQUAN_TRY_ASSIGN(const auto entries, load_list(ledger, target, "statements"));
    std::vector<SaleStatement> statements;
    statements.reserve(entries.size());
    for (const auto& entry : entries) {
        statements.push_back({member_text(entry, "statement.signer"),
                              member_text(entry, "statement.terms.evidence")});
    }
    return statements;
}

Result<Customers> load_customers(Ledger& ledger, const std::string& asset) {
    const auto entries =
        load_list(ledger, "/v1/assets/" + client::percent_encode(asset) + "/customers?limit=200",
                  "customers");
    Customers customers{.asset = asset, .is_known = entries.has_value()};
    if (!entries) {
        const bool is_trouble = info(entries.error().code).group == CodeGroup::kOperating;
        return is_trouble ? Result<Customers>(tl::unexpected(entries.error())) : customers;
    }
    customers.count = entries->size();
    for (const auto& entry : *entries) {
        customers.until_ms = std::max(customers.until_ms, member_number(entry, "until_ms"));
    }
    return customers;
}

Result<std::string> load_sector_lead(Ledger& ledger, const std::string& asset) {
    SANQUAN_TRY_ASSIGN(const auto sector,
                       load_record(ledger, "sector/" + std::string(sector_of(asset))));
    return member_text(sector, "lead");
}

// A version that is still to come may be the one in force when the grant is signed.
Result<std::uint64_t> load_longest_grant_ms(Ledger& ledger) {
    SANQUAN_TRY_ASSIGN(const auto record, load_record(ledger, "parameter/right.term_ms_max"));
    std::uint64_t longest_ms = 0;
    for (const auto& version : member_objects(record, "versions")) {
        longest_ms = std::max(longest_ms, member_number(version, "value"));
    }
    return longest_ms;
}

Result<SaleListing> load_sale_listing(Ledger& ledger, const std::string& id) {
    SANQUAN_TRY_ASSIGN(const auto answer,
                       ledger.get("/v1/market/listings/" + client::percent_encode(id)));
    const boost::json::object& record = member_object(answer, "listing");
    SaleListing listing{.id = id,
                        .seller = member_text(record, "seller"),
                        .status = member_text(record, "effective_status"),
                        .blocked_by = member_text(record, "blocked_by"),
                        .created_ms = member_number(record, "created_ms"),
                        .terms = {},
                        .is_public = member_is_true(answer, "about.public"),
                        .sealed = member_text(answer, "about.sealed")};
    // A replacement repeats these terms, so one that this program does not know must not be skipped.
    SANQUAN_TRY(from_json(member_object(record, "terms"), listing.terms));
    if (record.contains("calls")) {
        SANQUAN_TRY(from_json(member_object(record, "calls"), *listing.terms.mutable_calls()));
    }
    listing.terms.set_acceptance_ms_max(member_number(record, "acceptance_ms_max"));
    listing.terms.set_sealed_only(member_is_true(answer, "about.sealed_required"));
    wire::Plan plan;
    SANQUAN_TRY(from_json(member_object(answer, "about.plan"), plan));
    listing.replaces = plan.replaces();
    listing.successor = member_text(answer, "about.successor");
    listing.is_of_series = member_object(answer, "about").contains("series");
    if (member_object(answer, "about").contains("vat")) {
        SANQUAN_TRY_ASSIGN(const auto vat, load_record(ledger, "vat/" + id));
        if (const auto rates = member_objects(vat, "rates"); !rates.empty()) {
            SANQUAN_TRY(read_record(rates.back(), listing.vat.emplace()));
        }
    }
    plan.clear_replaces();
    if (plan.ByteSizeLong() > 0) {
        *listing.terms.mutable_plan() = std::move(plan);
    }
    return listing;
}

Result<std::map<std::string, std::string>> load_listing_ids(Ledger& ledger,
                                                            const std::string& stem) {
    const std::string prefix = "reference/" + ledger.member().id + "/listing/" + stem;
    SANQUAN_TRY_ASSIGN(
        const auto entries,
        load_list(ledger, "/v1/records?key=" + client::percent_encode(prefix), "records"));
    std::map<std::string, std::string> ids;
    for (const auto& entry : entries) {
        if (const std::string key = member_text(entry, "key"); key.starts_with(prefix)) {
            ids[key.substr(prefix.size())] = member_text(entry, "record.subject");
        }
    }
    return ids;
}

}  // namespace sanquan::trade
