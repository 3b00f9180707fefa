#include "client/inspect/inspection.h"

#include <algorithm>
#include <functional>
#include <numeric>
#include <utility>

#include "client/inspect/rows/row_source.h"
#include "client/inspect/scan/rest_search.h"
#include "client/inspect/scan/table_counts.h"

namespace sanquan::inspect {
namespace {

Column make_counted_column(const std::string& name, const IdentifierCounts& kinds) {
    Column column;
    column.name = name;
    column.type = "string";
    column.kinds = kinds;
    column.identifiers =
        std::accumulate(column.kinds.begin(), column.kinds.end(), std::uint64_t{0});
    return column;
}

class Inspector final : public RowSink {
  public:
    void begin_table(const std::string& name) override {
        sheet_ = public_name(name, result_.sheets.size());
        while (std::ranges::count(result_.sheets, sheet_, &SheetRows::name) > 0) {
            sheet_ += "#" + std::to_string(result_.sheets.size() + 1);
        }
    }
    void add_column(const std::string& name) override {
        names_.push_back(public_name(name, names_.size()));
        table_.columns.emplace_back();
    }
    void add_row(Cells cells) override { table_.add_row(cells); }
    void add_margin(Cells cells) override { notes_.add_line(cells); }
    RestSearch* rest_search() override { return &rest_; }
    void end_table() override {
        for (std::size_t i = 0; i < names_.size(); ++i) {
            const ColumnCounts& counts = table_.columns[i];
            Column column = make_counted_column(names_[i], counts.identifiers.counts(names_[i]));
            column.sheet = sheet_;
            column.empty = table_.rows - counts.filled;
            if (column.identifiers == 0) {
                column.type = type_name(counts.type);
            }
            result_.columns.push_back(std::move(column));
        }
        if (!names_.empty()) {
            result_.sheets.push_back({sheet_, table_.rows});
        }
        result_.rows += table_.rows;
        result_.repeated_rows += std::min(table_.repeats.count(), table_.rows);
        result_.is_repeated_estimated |= table_.repeats.is_estimated();
        table_ = TableCounts();
        names_.clear();
    }
    void skip_file(const std::string& /*name*/, const Error& reason) override {
        if (result_.detail.empty()) {
            result_.detail = reason.context;
        }
    }

    Inspection finish(const Status& read, std::uint64_t bytes) {
        const bool has_table = !result_.sheets.empty();
        if (result_.sheets.size() == 1) {
            result_.sheets.clear();
            for (Column& column : result_.columns) {
                column.sheet.clear();
            }
        }
        IdentifierCounts outside = notes_.counts("");
        std::ranges::transform(outside, rest_.found(), outside.begin(), std::plus());
        if (Column notes = make_counted_column(std::string(kNotesColumn), outside);
            notes.identifiers > 0) {
            result_.columns.push_back(std::move(notes));
        }
        if (!read || !has_table) {
            Inspection unread;
            unread.not_inspected =
                !read && read.error().code == Code::kTooLong ? "too_large" : "unreadable";
            unread.detail = read ? result_.detail : read.error().context;
            unread.columns = std::move(result_.columns);
            std::erase_if(unread.columns, [](const Column& one) { return one.identifiers == 0; });
            for (Column& column : unread.columns) {
                column.empty = 0;
            }
            result_ = std::move(unread);
        }
        result_.skipped_files = rest_.unread_count();
        result_.unread_parts = rest_.unread_parts();
        result_.bytes = bytes;
        return std::move(result_);
    }

  private:
    // SECURITY: names are published, and a JSON key or a sheet may be called after a person's number.
    std::string public_name(const std::string& name, std::size_t index) {
        if (name != kNotesColumn && !holds_identifier(name)) {
            return name;
        }
        notes_.add(name, CellType::kString);
        return "#" + std::to_string(index + 1);
    }

    Inspection result_;
    std::string sheet_;
    std::vector<std::string> names_;
    TableCounts table_;
    IdentifierTally notes_;
    RestSearch rest_;
};

std::uint64_t sum_over(const std::vector<Column>& columns, std::uint64_t Column::* count) {
    std::uint64_t sum = 0;
    for (const Column& column : columns) {
        sum += column.*count;
    }
    return sum;
}

}  // namespace

std::uint64_t Inspection::identifiers() const { return sum_over(columns, &Column::identifiers); }

std::uint64_t Inspection::empty_cells() const { return sum_over(columns, &Column::empty); }

std::uint64_t Inspection::rows_of(const Column& column) const {
    const auto sheet = std::ranges::find(sheets, column.sheet, &SheetRows::name);
    return sheet == sheets.end() ? rows : sheet->rows;
}

Result<Inspection> inspect_file(const std::filesystem::path& file, const Language& language) {
    Inspector inspector;
    const Status read = load_rows(file, inspector, language);
    if (!read && read.error().code != Code::kBadEncoding && read.error().code != Code::kTooLong) {
        return fail(read.error().code, read.error().context);
    }
    std::error_code has_no_size;
    const std::uint64_t bytes = std::filesystem::file_size(file, has_no_size);
    return inspector.finish(read, has_no_size ? 0 : bytes);
}

Inspection inspect_bytes(std::string_view bytes, const Language& language) {
    Inspector inspector;
    return inspector.finish(read_rows(bytes, inspector, language), bytes.size());
}

}  // namespace sanquan::inspect
