// The report of an import, one line per record.
#include <array>
#include <boost/json/serialize.hpp>

#include "client/cli/import/outcome.h"
#include "client/cli/shell/command.h"
#include "client/import/datasets/normalise.h"
#include "client/import/sheets/sheet.h"
#include "client/support/answer.h"
#include "ledger/display/csv_writer.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

const char* status_word(const imports::CatalogueRecord& record) {
    constexpr std::array kFound = {"new", "changed", "gone", "same", "left_out"};
    constexpr std::array kDone = {"registered", "revised", "marked_gone"};
    const auto index = static_cast<std::size_t>(record.difference);
    if (record.delivery == imports::Delivery::kNotSent) {
        return kFound.at(index);
    }
    if (record.delivery == imports::Delivery::kDone) {
        return kDone.at(index);
    }
    return record.delivery == imports::Delivery::kRefused ? "refused" : "unanswered";
}

json::object report_entry(const imports::CatalogueImport& job,
                          const imports::CatalogueRecord& record) {
    // Scripts for release 0.1 find the usable records of a dry run by "registered".
    const bool would_register = job.flags.dry_run && !job.flags.is_check &&
                                record.difference == imports::Difference::kNew &&
                                record.refusal.empty();
    const imports::Publisher nobody;
    const imports::Publisher& publisher = record.publisher != nullptr ? *record.publisher : nobody;
    json::object entry{
        {"record", record.number},
        {"place", record.place},
        {"identifier", record.identifier},
        {"title", record.title},
        {"status", status_word(record)},
        {"asset", record.asset},
        {"registered", !record.asset.empty() || would_register},
        {"why_not", why_not(job.session, record)},
        {"publisher", publisher.path},
        {"owner", publisher.name.en.empty() ? publisher.name.zh : publisher.name.en},
        {"owner_id", publisher.owner},
        {"sector", record.sector},
        {"sector_because_of",
         record.subject.empty() ? "no subject stands in the mapping" : record.subject}};
    if (record.held != nullptr && !record.held->owners.empty() &&
        !record.held->is_owned_by(publisher.owner)) {
        entry["owner_id"] = record.held->owners.front();
        entry["publisher_id"] = publisher.owner;
    }
    if (!record.refusal.empty()) {
        entry["refusal"] = record.refusal;
        entry["access_narrowed"] = record.is_narrowed;
    }
    json::array& notes = entry["normalised"].emplace_array();
    for (const auto& note : record.notes) {
        notes.push_back(json::object{
            {"field", note.field}, {"from", note.from}, {"to", note.to}, {"why", note.why}});
    }
    return entry;
}

}  // namespace

std::string why_not(const Language& language, const imports::CatalogueRecord& record) {
    if (record.refusal.empty()) {
        return record.left_out;
    }
    static std::map<std::string, std::optional<Code>> codes;  // find_code tries every number
    const std::string name = member_text(record.refusal, "code");
    const auto code = codes.contains(name) ? codes[name] : codes[name] = find_code(name);
    return code ? name + ": " +
                      std::string(language.chinese ? info(*code).chinese : info(*code).english)
                : name;
}

void write_import_report(const imports::CatalogueImport& job, std::ostream& report) {
    const bool is_csv = imports::fold_name(job.flags.report).ends_with(".csv");
    const std::vector<std::string> columns = {"place",  "identifier", "title",    "status",
                                              "asset",  "publisher",  "owner_id", "publisher_id",
                                              "sector", "why_not",    "notes"};
    if (is_csv) {
        report << kCsvByteOrderMark << csv_row(columns);
    }
    for (const imports::CatalogueRecord& record : job.catalogue.records) {
        const json::object entry = report_entry(job, record);
        if (!is_csv) {
            report << json::serialize(entry) << '\n';
            continue;
        }
        std::vector<std::string> cells = columns;
        for (std::string& cell : cells) {
            cell = member_text(entry, cell);
        }
        for (const auto& note : record.notes) {
            cells.back()
                .append(cells.back().empty() ? "" : "; ")
                .append(note.field)
                .append(" ")
                .append(note.why);
        }
        report << csv_row(cells);
    }
}

}  // namespace sanquan::cli
