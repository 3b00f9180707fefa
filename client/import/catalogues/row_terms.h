// Puts a row of an inventory into DCAT's terms. A row is an object from heading to value.
#pragma once

#include <map>
#include <string>
#include <unordered_map>

#include "client/import/catalogues/forms.h"

namespace sanquan::imports::forms {

class RowTerms {
  public:
    // Both map a field's term to its heading. `overruled` has the listed headings that lost to a guess.
    RowTerms(const Reading& reading, std::map<std::string, std::string> headings,
             std::map<std::string, std::string> overruled);

    [[nodiscard]] bool makes_identifiers() const { return !headings_.contains("identifier"); }
    // If identifiers are made, every row comes here before any is translated, so that the rows' order changes nothing.
    void look_for_namesakes(const json::value& row);
    [[nodiscard]] json::value translate(const json::value& row, HarvestedDataset& record) const;

    [[nodiscard]] bool lists_files() const {
        return headings_.contains("downloadURL") || headings_.contains("format");
    }
    // The identifier that is made for a row without namesakes.
    [[nodiscard]] std::string path_of(const json::value& row) const;
    // Equal for rows that describe one dataset, whatever their files; empty for a row without a title.
    [[nodiscard]] std::string dataset_key(const json::value& row) const;

  private:
    struct Namesakes {
        std::string first_address;
        bool differ = false;
    };

    [[nodiscard]] const json::value& value(const json::value& row, const char* name) const;
    [[nodiscard]] std::string name_in(const json::value& row, const char* name) const;
    [[nodiscard]] std::string address_in(const json::value& row) const;
    void identify(const json::value& row, json::object& terms, HarvestedDataset& record) const;

    const Reading& reading_;
    std::map<std::string, std::string> headings_;
    std::map<std::string, std::string> overruled_;
    bool asks_whether_public_ = false;
    std::unordered_map<std::string, Namesakes> namesakes_;
};

}  // namespace sanquan::imports::forms
