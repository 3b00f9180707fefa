// Tables that repeat a dataset for each of its files. The first such row stands for the dataset, and gains the files of the others.
//
// It keeps the identifier and the digest that it has alone, because earlier releases registered it under those.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "client/import/catalogues/row_terms.h"

namespace sanquan::imports::forms {

class RepeatedRows {
  public:
    // Null for a row that must not be joined with any other.
    using RowAt = std::function<json::value(std::size_t index)>;

    // `terms` has seen all namesakes.
    RepeatedRows(const Reading& reading, const RowTerms& terms, std::size_t count,
                 const RowAt& row_at);

    // Whether the row has become a distribution of an earlier one.
    [[nodiscard]] bool is_joined(std::size_t index) const { return joined_.contains(index); }
    // Completes the translation of a row that others have joined.
    void add_files(std::size_t index, json::value& terms, HarvestedDataset& record) const;

  private:
    struct Files {
        json::array distributions;
        std::set<std::string> identifiers;  // that the rows have alone
        std::vector<std::size_t> later_rows;
    };

    void join(const RowTerms& terms, const std::vector<std::size_t>& rows, const RowAt& row_at);

    const Reading& reading_;
    std::map<std::size_t, Files> files_;  // by the first row
    std::set<std::size_t> joined_;
};

}  // namespace sanquan::imports::forms
