#include "client/inspect/rows/table_feed.h"

#include <utility>

#include "client/inspect/rows/byte_window.h"
#include "client/inspect/rows/headings.h"
#include "ledger/base/text.h"

namespace sanquan::inspect {
namespace {

// BOUND: the columns of all tables of a file.
constexpr std::size_t kFileColumnsMax = 100'000;

std::size_t padding_bytes(std::string_view cell, bool is_at_end) {
    const auto has = [&](std::string_view blank) {
        return is_at_end ? cell.ends_with(blank) : cell.starts_with(blank);
    };
    const auto edge =
        static_cast<unsigned char>(cell.empty() ? 'x' : cell[is_at_end ? cell.size() - 1 : 0]);
    if (edge < 0x80) {
        return edge <= ' ' ? 1 : 0;
    }
    if (has("\u00A0")) {
        return 2;
    }
    return has("\u3000") || has("\uFEFF") || has("\u200B") ? 3 : 0;
}

std::string heading_on_one_line(std::string_view heading) {
    std::string line;
    for (const char c : heading) {
        if (static_cast<unsigned char>(c) > ' ') {
            line += c;
        } else if (!line.ends_with(' ')) {
            line += ' ';
        }
    }
    return line;
}

}  // namespace

[[gnu::flatten]] Cells trim_cells(std::span<std::string_view> cells) {
    for (std::string_view& cell : cells) {
        while (const std::size_t bytes = padding_bytes(cell, /*is_at_end=*/false)) {
            cell.remove_prefix(bytes);
        }
        while (const std::size_t bytes = padding_bytes(cell, /*is_at_end=*/true)) {
            cell.remove_suffix(bytes);
        }
    }
    while (!cells.empty() && cells.back().empty()) {
        cells = cells.first(cells.size() - 1);
    }
    return cells;
}

Status TableFeed::begin(const std::string& name) {
    end();
    if (++tables_ > kTablesMax) {
        return too_many_tables();
    }
    names_.clear();
    is_open_ = true;
    sink_.begin_table(check_utf8(name) ? name : fmt::format("#{}", tables_));
    return {};
}

Status TableFeed::add_column(std::string_view heading) {
    if (width() == kColumnsMax) {
        return row_too_large();
    }
    if (++all_columns_ > kFileColumnsMax) {
        return too_many_tables();
    }
    const Cells trimmed = trim_cells({&heading, 1});
    const std::string number = fmt::format("#{}", width() + 1);
    std::string name = heading_on_one_line(heading);
    if (name.size() + number.size() > kHeadingBytesMax || !check_utf8(name) || may_identify(name)) {
        add_margin(trimmed);
        name.clear();
    }
    while (name.empty() || !names_.insert(name).second) {
        name += number;
    }
    sink_.add_column(name);
    return {};
}

Status TableFeed::add_row(Cells cells) {
    while (width() < cells.size()) {
        SANQUAN_TRY(add_column(""));
    }
    if (!cells.empty()) {
        sink_.add_row(cells);
    }
    return {};
}

void TableFeed::end() {
    if (std::exchange(is_open_, false)) {
        sink_.end_table();
    }
}

tl::unexpected<Error> TableFeed::no_table() const {
    return fail(Code::kBadEncoding,
                language_.say("the file holds no table in CSV, Excel, JSON or JSON Lines",
                              "文件中没有 CSV、Excel、JSON 或 JSON Lines 格式的表格"));
}

tl::unexpected<Error> TableFeed::damaged() const {
    return fail(Code::kBadEncoding, language_.say("the file is cut off, damaged or encrypted",
                                                  "文件不完整、已损坏或已加密"));
}

tl::unexpected<Error> TableFeed::row_too_large() const {
    return fail(
        Code::kTooLong,
        language_.say("a row or record has more than {0} columns or {1} MiB",
                      "某一行或某条记录超过 {0} 列或 {1} MiB", kColumnsMax, kRowBytesMax >> 20U));
}

tl::unexpected<Error> TableFeed::too_many_tables() const {
    return fail(
        Code::kTooLong,
        language_.say(
            "the file holds more than {0} tables or files, or more than {1} columns in all",
            "文件内的表格或文件超过 {0} 个，或总列数超过 {1}", kTablesMax, kFileColumnsMax));
}

std::string inner_name(const std::string& outer, const std::string& inner) {
    return outer.empty() || inner.empty() ? outer + inner : outer + '/' + inner;
}

}  // namespace sanquan::inspect
