#include "client/import/sheets/header_rows.h"

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "client/import/sheets/cell_values.h"

namespace sanquan::imports {
namespace {

// BOUND: a header is tried at many rows, and a group's name is repeated in each of its columns.
constexpr std::size_t kHeaderRowsMax = 3;
constexpr std::size_t kHeadingPartBytesMax = 256;

// The headings of two rows. One that repeats its neighbour, as when merged cells were filled, counts as blank.
struct HeaderLayers {
    std::vector<std::string> upper;
    std::vector<std::string> lower;
    bool is_merged = false;

    HeaderLayers(const SheetRow& top, const SheetRow& below)
        : upper(std::max(top.cells.size(), below.cells.size())), lower(upper.size()) {
        std::string left;
        for (std::size_t i = 0; i < upper.size(); ++i) {
            const std::string above = i < top.cells.size() ? plain_cell(top.cells[i].text) : "";
            const std::string under = i < below.cells.size() ? plain_cell(below.cells[i].text) : "";
            const bool is_copy = i < below.cells.size() && below.cells[i].is_copy;
            is_merged = is_merged || is_copy;
            lower[i] = is_copy || under == above ? "" : under;
            upper[i] = above == left && !lower[i].empty() ? "" : above;
            left = above;
        }
    }

    [[nodiscard]] bool continues_group(std::size_t i) const {
        return i < upper.size() && upper[i].empty() && !lower[i].empty();
    }

    // Whether the lower row holds headings, and the upper one is more than a title.
    [[nodiscard]] bool are_one_header() const {
        std::size_t alone = 0;
        std::size_t groups = 0;
        std::set<std::string> seen;
        bool repeats = false;
        for (std::size_t i = 0; i < upper.size(); ++i) {
            if (lower[i].empty()) {
                alone += upper[i].empty() ? 0U : 1U;
                continue;
            }
            const bool is_value =
                lower[i].find_first_not_of("0123456789.,-/: ") == std::string::npos;
            const bool is_orphan = upper[i].empty() && (i == 0 || lower[i - 1].empty());
            const bool is_single =
                !upper[i].empty() && !continues_group(i + 1) && !lower[i].starts_with('(');
            if (is_value || std::max(upper[i].size(), lower[i].size()) > kHeadingPartBytesMax ||
                (!is_merged && (is_orphan || is_single))) {
                return false;
            }
            groups += upper[i].empty() ? 0U : 1U;
            repeats = !seen.insert(lower[i]).second || repeats;
        }
        return groups > 0 && (alone >= (is_merged ? 1 : 2) || (groups > 1 && repeats));
    }
};

void join_layers(SheetRow& header, const HeaderLayers& layers) {
    header.cells.resize(layers.upper.size());
    std::string group;
    for (std::size_t i = 0; i < header.cells.size(); ++i) {
        if (!layers.continues_group(i)) {
            group = layers.lower[i].empty() ? "" : layers.upper[i] + "/";
        }
        if (!layers.lower[i].empty()) {
            header.cells[i].show(group + layers.lower[i]);
        }
    }
}

}  // namespace

JoinedHeader join_header(std::span<const SheetRow> rows) {
    JoinedHeader header{rows.front()};
    for (; header.height < std::min(rows.size(), kHeaderRowsMax); ++header.height) {
        const SheetRow& below = rows[header.height];
        const HeaderLayers layers(header.row, below);
        if (!layers.are_one_header()) {
            break;
        }
        join_layers(header.row, layers);
        header.row.separators = std::max(header.row.separators, below.separators);
    }
    return header;
}

}  // namespace sanquan::imports
