// The parts of an .xlsx file (ECMA-376 part 2). pugixml expands no entities and follows no links, and nothing is unpacked to disk.
#pragma once

#include <zip.h>

#include <cstddef>
#include <map>
#include <memory>
#include <pugixml.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "client/import/sheets/sheet.h"
#include "client/support/language.h"

namespace sanquan::imports {

// What a workbook may still cost. A few bytes can ask for much, so every expansion is charged first.
class WorkbookBudget {
  public:
    explicit WorkbookBudget(const Language& language) : language_(language) {}

    Status spend_unpacked(std::size_t bytes) { return spend(unpacked_left_, bytes); }
    Status spend_text(std::size_t bytes) { return spend(text_left_, bytes); }
    Status spend_cells(std::size_t count) { return spend(cells_left_, count); }
    Status spend_covered(std::size_t count) { return spend(covered_left_, count); }
    Status spend(std::size_t& left, std::size_t cost) const;

  private:
    Language language_;
    std::size_t unpacked_left_ = kSheetUnpackedBytesMax;
    std::size_t text_left_ = 2 * kSheetUnpackedBytesMax;  // a cell may have an earlier text too
    std::size_t cells_left_ = kSheetCellsMax;
    std::size_t covered_left_ = 4 * kSheetCellsMax;  // visits to cells in ranges, which may overlap
};

struct PartLink {
    std::string id;
    std::string type;
    std::string path;  // from the root of the package
};

class WorkbookPackage {
  public:
    WorkbookPackage(std::string_view bytes, const Language& language);

    [[nodiscard]] bool has(const std::string& path) const;
    Result<pugi::xml_document> load(const std::string& path, WorkbookBudget& budget) const;

    // Of a part that it has.
    [[nodiscard]] zip_uint64_t index_of(const std::string& path) const;

    // The relationships of a part, or with an empty path those of the package.
    Result<std::vector<PartLink>> load_links(const std::string& path, WorkbookBudget& budget) const;

    [[nodiscard]] tl::unexpected<Error> damaged(const std::string& place) const;

  private:
    Language language_;
    std::unique_ptr<zip_t, decltype(&zip_discard)> archive_{nullptr, zip_discard};
    std::map<std::string, zip_uint64_t> entries_;
};

}  // namespace sanquan::imports
