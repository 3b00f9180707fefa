#include "client/import/catalogues/repeated_rows.h"

#include <algorithm>
#include <unordered_map>
#include <utility>

#include "client/import/catalogues/describe.h"

namespace sanquan::imports::forms {
namespace {

// Two spellings of one format do not make two files.
std::string file_key(const json::value& file) {
    return label_of(term(file, {"downloadURL"})) + '\n' +
           label_of(term(file, {"mediaType", "format"}));
}

}  // namespace

RepeatedRows::RepeatedRows(const Reading& reading, const RowTerms& terms, std::size_t count,
                           const RowAt& row_at)
    : reading_(reading) {
    std::unordered_map<std::string, std::vector<std::size_t>> datasets;
    for (std::size_t i = 0; i < count && terms.lists_files(); ++i) {
        if (const json::value row = row_at(i);
            row.is_object() && term(row, {"distribution", "accessURL"}).is_null()) {
            datasets[terms.dataset_key(row)].push_back(i);
        }
    }
    for (const auto& [key, rows] : datasets) {
        if (rows.size() > 1 && !key.empty()) {
            join(terms, rows, row_at);
        }
    }
}

void RepeatedRows::join(const RowTerms& terms, const std::vector<std::size_t>& rows,
                        const RowAt& row_at) {
    Files files;
    std::set<std::string> seen;
    for (const std::size_t index : rows) {
        HarvestedDataset alone;
        const json::value row = terms.translate(row_at(index), alone);
        const std::size_t before = seen.size();
        for (json::value file : each(term(row, {"distribution"}))) {
            if (seen.insert(file_key(file)).second) {
                file.as_object()["license"] = term(row, {"license"});
                files.distributions.push_back(std::move(file));
            }
        }
        const std::string identifier = label_of(term(row, {"identifier"}));
        // A mere copy of the first row stays a record, which is left out and counted.
        const bool is_copy = seen.size() == before && files.identifiers == std::set{identifier};
        if (index != rows.front() && !is_copy) {
            files.later_rows.push_back(index);
        }
        files.identifiers.insert(identifier);
    }
    // Where an earlier import made an asset of each row, joining them would mark all but one as gone.
    std::set<std::string> names = files.identifiers;
    if (names.size() > 1) {
        names.insert(terms.path_of(row_at(rows.front())));
    }
    const auto& is_registered = reading_.options.is_registered;
    if (!files.later_rows.empty() &&
        (!is_registered || std::ranges::count_if(names, is_registered) < 2)) {
        joined_.insert(files.later_rows.begin(), files.later_rows.end());
        files_.emplace(rows.front(), std::move(files));
    }
}

void RepeatedRows::add_files(std::size_t index, json::value& terms,
                             HarvestedDataset& record) const {
    const auto found = files_.find(index);
    if (found == files_.end()) {
        return;
    }
    const Files& files = found->second;
    terms.as_object()["distribution"] = files.distributions;
    auto& aliases = record.aliases.identifiers;
    aliases.insert(aliases.end(), files.identifiers.begin(), files.identifiers.end());
    const Language& language = reading_.language;
    add_note(record,
             {"distribution", language.say("{0} rows", "{0} 行", files.later_rows.size() + 1),
              language.say("one dataset", "一个数据集"),
              language.say("joined from rows that repeat the dataset", "由同一数据集的多行合并")});
}

}  // namespace sanquan::imports::forms
