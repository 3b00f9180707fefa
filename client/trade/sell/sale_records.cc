#include "client/trade/sell/sale_records.h"

#include <fmt/core.h>

#include <algorithm>
#include <utility>

#include "client/api/requests.h"
#include "client/support/answer.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/asset_code.h"

namespace sanquan::trade {

Result<boost::json::object> load_record_json(Ledger& ledger, const std::string& key) {
    const auto answer = api::list_records(ledger, key);
    if (!answer && answer.error().code != Code::kNotFound) {
        return tl::unexpected(answer.error());
    }
    return answer ? answer->records().front().record().json() : boost::json::object();
}

Result<std::vector<api::StatementEntry>> load_statements(Ledger& ledger, const std::string& subject,
                                                         const std::string& form,
                                                         const std::string& status) {
    return load_list(ledger, api::ListStatements().subject(subject).form(form).status(status),
                     &api::StatementPage::statements);
}

Result<Customers> load_customers(Ledger& ledger, const std::string& asset) {
    const auto entries =
        load_list(ledger, api::ListCustomers(asset).limit(200), &api::CustomerPage::customers);
    Customers customers{.asset = asset, .is_known = entries.has_value()};
    if (!entries) {
        const bool is_trouble = info(entries.error().code).group == CodeGroup::kOperating;
        return is_trouble ? Result<Customers>(tl::unexpected(entries.error())) : customers;
    }
    customers.count = entries->size();
    for (const auto& entry : *entries) {
        customers.until_ms = std::max(customers.until_ms, entry.until_ms());
    }
    return customers;
}

Result<std::string> load_sector_lead(Ledger& ledger, const std::string& asset) {
    SANQUAN_TRY_ASSIGN(const auto sector, load_record<api::SectorRecord>(
                                              ledger, "sector/" + std::string(sector_of(asset))));
    return sector.lead();
}

// A version that is still to come may be the one in force when the grant is signed.
Result<std::uint64_t> load_longest_grant_ms(Ledger& ledger) {
    SANQUAN_TRY_ASSIGN(const auto record,
                       load_record<api::ParameterRecord>(ledger, "parameter/right.term_ms_max"));
    std::uint64_t longest_ms = 0;
    for (const auto& version : record.versions()) {
        longest_ms = std::max(longest_ms, version.value());
    }
    return longest_ms;
}

Result<SaleListing> load_sale_listing(Ledger& ledger, const std::string& id) {
    SANQUAN_TRY_ASSIGN(const auto answer, api::get_listing(ledger, id));
    const api::Listing record = answer.listing();
    SaleListing listing{.id = id,
                        .seller = record.seller(),
                        .status = record.effective_status(),
                        .blocked_by = record.blocked_by(),
                        .created_ms = record.created_ms(),
                        .terms = {},
                        .is_public = answer.about().public_(),
                        .sealed = answer.about().sealed()};
    // A replacement repeats these terms, so one that this program does not know must not be skipped.
    SANQUAN_TRY(from_json(record.terms().json(), listing.terms));
    if (record.has_calls()) {
        SANQUAN_TRY(from_json(record.calls().json(), *listing.terms.mutable_calls()));
    }
    listing.terms.set_acceptance_ms_max(record.acceptance_ms_max());
    listing.terms.set_sealed_only(answer.about().sealed_required());
    wire::Plan plan;
    SANQUAN_TRY(from_json(answer.about().plan().json(), plan));
    listing.replaces = plan.replaces();
    listing.successor = answer.about().successor();
    listing.is_of_series = answer.about().has_series();
    if (answer.about().has_vat()) {
        SANQUAN_TRY_ASSIGN(const auto vat, load_record<api::VatRecord>(ledger, "vat/" + id));
        if (const auto rates = vat.rates(); !rates.empty()) {
            SANQUAN_TRY(read_record(rates.back().json(), listing.vat.emplace()));
            listing.vat->set_exempt(answer.about().vat().exempt());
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
    SANQUAN_TRY_ASSIGN(const auto entries,
                       load_list(ledger, api::ListRecords(prefix), &api::RecordPage::records));
    std::map<std::string, std::string> ids;
    for (const auto& entry : entries) {
        if (const std::string key = entry.key(); key.starts_with(prefix)) {
            SANQUAN_TRY_ASSIGN(const auto used, api::ReferenceRecord::read(entry.record().json()));
            ids[key.substr(prefix.size())] = used.subject();
        }
    }
    return ids;
}

}  // namespace sanquan::trade
