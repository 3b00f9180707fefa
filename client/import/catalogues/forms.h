// What the forms share. A form finds its records, puts each into DCAT's terms, and hands it to the Reading.
#pragma once

#include <functional>
#include <string>
#include <unordered_set>
#include <vector>

#include "client/import/catalogues/harvest.h"
#include "client/import/catalogues/pages.h"
#include "client/import/catalogues/terms.h"
#include "client/import/sheets/sheet.h"
#include "client/support/language.h"

namespace sanquan::imports::forms {

// BOUND: one file, and the records of all files.
constexpr std::size_t kFileBytesMax = 512U << 20U;
constexpr std::size_t kRecordsMax = 1'000'000;

// Returns the record in DCAT's terms. It may complete `published` and annotate `record`.
using Translate = std::function<json::value(json::value& published, HarvestedDataset& record)>;

class Reading {
  public:
    Reading(const HarvestOptions& chosen, const HarvestSink& sink)
        : options(chosen), language{chosen.chinese}, sink_(sink) {}

    // `text` outlives the reading of its file.
    void begin_file(const std::string& name, std::string_view text);
    // Refuses a form other than the one that --format names.
    Status recognise(const std::string& form);
    Status add(HarvestedDataset record, const json::value& published, const json::value& terms);
    // Parses and adds spans of the file's text. Without `translate`, they are in DCAT's terms already.
    Status add_spans(const std::vector<Span>& records, const Translate& translate);
    // Counts bytes that prefixes and references expand to; false once they outgrow the file.
    bool expand(std::size_t bytes);
    Status check_expansion() const;
    Harvest finish();

    [[nodiscard]] std::string place(std::size_t line) const;
    std::size_t line_of(std::string_view span);
    // Line 0 stands for the whole file.
    [[nodiscard]] Status refuse(std::size_t line, const std::string& why) const;
    [[nodiscard]] Status refuse_form(const std::string& likeness) const;

    const HarvestOptions& options;
    const Language language;
    Harvest harvest;
    std::size_t announced = 0;  // the datasets of all pages, if a page tells
    std::size_t joined = 0;     // the records that became distributions of others
    Pages pages;

  private:
    const HarvestSink& sink_;
    std::string file_;
    std::string_view text_;
    std::size_t counted_to_ = 0;
    std::size_t line_ = 1;
    std::size_t expanded_ = 0;
    std::size_t records_ = 0;
    std::size_t repeated_ = 0;
    std::unordered_set<std::string> identifiers_;
};

Status read_json(Reading& reading, std::string_view text);
Status read_json_ld(Reading& reading, std::string_view document);
Status read_rdf(Reading& reading, std::string_view text, bool is_xml);
Status read_ckan(Reading& reading, const std::vector<Span>& packages);
Status read_firstdata_sources(Reading& reading, const std::vector<Span>& sources);
Status read_inventory(Reading& reading, std::vector<Sheet> sheets);
Status read_json_list(Reading& reading, const std::vector<Span>& records);

// Adds DCAT's terms for those of schema.org.
void translate_schema_org(json::value& terms);

}  // namespace sanquan::imports::forms
