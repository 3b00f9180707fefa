#include "node/reports/journal/row_bytes.h"

#include <algorithm>

#include "node/reports/journal/row_coder.h"

namespace sanquan::journal {
namespace {

constexpr Kind kLastKind = std::max({
#define SANQUAN_ROW_KIND(Name, word, zh) Kind::k##Name,
#include "node/reports/journal/kinds.def"
#undef SANQUAN_ROW_KIND
});

// Reads only the start of the row, so that a page in the middle of a block does not decode the rows before it.
bool is_before_page(ByteView row, const Filter& filter) {
    if (!filter.after) {
        return false;
    }
    RowReader start{row};
    Kind kind{};
    Place place;
    start.code(kind);
    start.code(place);
    return !start.is_damaged &&
           (filter.descending ? place >= *filter.after : place <= *filter.after);
}

bool may_match(ByteView row, const Filter& filter) {
    const auto holds = [&](const std::string& text) {
        return text.empty() || row.find(text) != ByteView::npos;
    };
    return (filter.kinds.empty() ||
            std::ranges::find(filter.kinds, static_cast<Kind>(row.front())) !=
                filter.kinds.end()) &&
           !is_before_page(row, filter) && holds(filter.party) && holds(filter.asset) &&
           holds(filter.reference);
}

}  // namespace

Bytes encode_rows(const std::vector<Row>& rows) {
    RowWriter all;
    RowWriter one;
    for (const Row& row : rows) {
        one.bytes.clear();
        code_row(row, one);
        all.code(one.bytes);
    }
    return std::move(all.bytes);
}

Result<bool> walk_encoded(ByteView rows, const Filter& filter, const Visitor& visit) {
    std::vector<ByteView> candidates;
    for (RowReader all{rows}; !all.rest.empty();) {
        const ByteView bytes = all.take(all.number());
        if (all.is_damaged || bytes.empty()) {
            return fail(Code::kCorrupt, "a block of the journal is cut short");
        }
        candidates.push_back(bytes);
    }
    if (filter.descending) {
        std::ranges::reverse(candidates);
    }
    Row row;  // reused, so that its texts are allocated once
    for (const ByteView bytes : candidates) {
        if (!may_match(bytes, filter)) {
            continue;
        }
        RowReader one{bytes};
        code_row(row, one);
        if (one.is_damaged || !one.rest.empty() || row.kind > kLastKind ||
            (row.code != Code::kOk && !code_from_number(static_cast<std::uint32_t>(row.code)))) {
            return fail(Code::kCorrupt, "a row of the journal is damaged");
        }
        if (filter.matches(row) && !visit(row)) {
            return false;
        }
    }
    return true;
}

}  // namespace sanquan::journal
