// Parses cells as a Frictionless Table Schema declares them. One thread for each object.
#pragma once

#include <boost/json/object.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "client/inspect/scan/cell_type.h"

namespace sanquan::inspect {

// What a Table Schema says about the writing of cells, as a smaller schema in JSON. Empty if it says nothing.
std::string cell_rules(const boost::json::object& schema);

class DeclaredColumn {
  public:
    // `rules` is what cell_rules() wrote.
    DeclaredColumn(const boost::json::object& rules, const std::string& name);

    void add(std::string_view cell);
    // The narrowest type that holds all cells so far.
    [[nodiscard]] CellType type() const { return found_; }
    // Whether the column would be read otherwise without its field.
    [[nodiscard]] bool needs_field() const { return needs_field_; }

  private:
    [[nodiscard]] bool parses(std::string_view cell) const;
    [[nodiscard]] bool parses_number(std::string cell) const;

    CellType declared_ = CellType::kAny;
    CellType found_ = CellType::kAny;
    std::vector<std::string> missing_;
    std::vector<std::string> truth_values_;
    std::string pattern_;
    std::string decimal_mark_;
    std::string group_mark_;
    bool is_bare_ = true;
    bool is_strict_ = false;  // the field says how it is written, so no other writing passes
    bool needs_field_ = false;
};

}  // namespace sanquan::inspect
