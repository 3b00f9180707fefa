#include "client/inspect/inspection.h"

#include <algorithm>
#include <functional>
#include <numeric>
#include <optional>
#include <set>
#include <utility>

#include "client/inspect/declared_cells.h"
#include "client/inspect/rows/row_source.h"
#include "client/inspect/scan/rest_search.h"
#include "client/inspect/scan/table_counts.h"
#include "client/support/answer.h"
#include "ledger/codec/strict_json.h"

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

// A part of the dialect, as long as all tables agree on it.
template <typename Part>
class CommonPart {
  public:
    void add(const std::optional<Part>& part) {
        if (part) {
            is_mixed_ = is_mixed_ || (last_ && last_ != part);
            last_ = part;
        }
    }
    [[nodiscard]] std::optional<Part> get() const { return is_mixed_ ? std::nullopt : last_; }

  private:
    std::optional<Part> last_;
    bool is_mixed_ = false;
};

class Inspector final : public RowSink {
  public:
    explicit Inspector(const Layout& layout) : stated_(layout.dialect) {
        if (const auto rules = parse_strict_json(layout.schema); rules && rules->is_object()) {
            rules_ = rules->get_object();
        }
    }

    [[nodiscard]] Dialect stated_dialect() const override { return stated_; }
    void note_dialect(const Dialect& used) override {
        top_.add(used.top);
        delimiter_.add(used.delimiter);
        quoting_.add(used.has_quoting);
    }
    void note_doubtful_headings() override { result_.layout.is_doubtful = true; }
    void note_new_reading() override { result_.layout.is_new_reading = true; }

    void begin_table(const std::string& name) override {
        sheet_ = public_name(name, result_.sheets.size());
        while (std::ranges::count(result_.sheets, sheet_, &SheetRows::name) > 0) {
            sheet_ += "#" + std::to_string(result_.sheets.size() + 1);
        }
    }
    void add_column(const std::string& name) override {
        names_.push_back(public_name(name, names_.size()));
        table_.columns.emplace_back();
        if (!rules_.empty()) {
            declared_.emplace_back(rules_, name);
        }
    }
    void add_row(Cells cells) override {
        table_.add_row(cells);
        for (std::size_t i = 0; i < std::min(cells.size(), declared_.size()); ++i) {
            declared_[i].add(cells[i]);
        }
    }
    void add_margin(Cells cells) override { notes_.add_line(cells); }
    RestSearch* rest_search() override { return &rest_; }
    void end_table() override {
        for (std::size_t i = 0; i < names_.size(); ++i) {
            const ColumnCounts& counts = table_.columns[i];
            Column column = make_counted_column(names_[i], counts.identifiers.counts(names_[i]));
            column.sheet = sheet_;
            column.empty = table_.rows - counts.filled;
            if (column.identifiers == 0) {
                column.type = type_name(declared_.empty() ? counts.type : declared_[i].type());
            }
            if (!declared_.empty() && declared_[i].needs_field()) {
                needed_fields_.insert(names_[i]);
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
        declared_.clear();
    }
    void skip_file(const std::string& /*name*/, const Error& reason) override {
        if (result_.detail.empty()) {
            result_.detail = reason.context;
        }
    }

    Inspection finish(const Status& read, std::uint64_t bytes) {
        result_.layout.dialect = {top_.get(), delimiter_.get(), quoting_.get()};
        result_.layout.schema = needed_rules();
        if (rest_.found() != IdentifierCounts{}) {
            note_new_reading();
        }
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
            unread.layout.is_doubtful = result_.layout.is_doubtful;
            unread.layout.is_new_reading = result_.layout.is_new_reading;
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

    // A statement has little room, so it leaves out the fields that change nothing.
    [[nodiscard]] std::string needed_rules() const {
        boost::json::object rules = rules_;
        boost::json::array& fields = rules["fields"].emplace_array();
        for (const auto& field : member_objects(rules_, "fields")) {
            if (needed_fields_.contains(member_text(field, "name"))) {
                fields.emplace_back(field);
            }
        }
        return cell_rules(rules);
    }

    Dialect stated_;
    CommonPart<TopRows> top_;
    CommonPart<char> delimiter_;
    CommonPart<bool> quoting_;
    boost::json::object rules_;
    std::vector<DeclaredColumn> declared_;  // empty without rules
    std::set<std::string> needed_fields_;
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

Result<Inspection> inspect_file(const std::filesystem::path& file, const Language& language,
                                const Layout& layout) {
    Inspector inspector(layout);
    const Status read = load_rows(file, inspector, language);
    if (!read && read.error().code != Code::kBadEncoding && read.error().code != Code::kTooLong) {
        return fail(read.error().code, read.error().context);
    }
    std::error_code has_no_size;
    const std::uint64_t bytes = std::filesystem::file_size(file, has_no_size);
    return inspector.finish(read, has_no_size ? 0 : bytes);
}

Inspection inspect_bytes(std::string_view bytes, const Language& language, const Layout& layout) {
    Inspector inspector(layout);
    return inspector.finish(read_rows(bytes, inspector, language), bytes.size());
}

}  // namespace sanquan::inspect
