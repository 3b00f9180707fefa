#include "client/inspect/rows/json_tables.h"

#include <algorithm>
#include <map>
#include <vector>

#include "client/inspect/rows/table_layout.h"

namespace sanquan::inspect {
namespace {

// BOUND: the memory for what stands outside the lists of records, and so cannot be streamed.
constexpr std::size_t kLooseBytesMax = 64U << 20U;

std::string member_path(const std::string& path, const std::string& key) {
    return path.empty() ? key : path + '.' + key;
}

// GeoJSON, ArcGIS, Django and Elasticsearch wrap a record's own members. Any other object may have data as its keys.
bool wraps_record(std::string_view key) {
    return key == "properties" || key == "attributes" || key == "fields" || key == "_source";
}

// Neighbouring plain values of one object or array.
struct LooseValues {
    std::string path;
    HeldRow keys;
    HeldRow values;

    [[nodiscard]] bool is_list() const {
        return !path.empty() &&
               (keys.front().empty() ||
                (keys.front().size() < 8 &&
                 keys.front().find_first_not_of("0123456789") == std::string::npos));
    }
};

class JsonTables {
  public:
    JsonTables(JsonTokens& tokens, const std::string& name, TableFeed& feed)
        : tokens_(tokens), name_(name), feed_(feed) {}

    Status read() {
        if (tokens_.has_sequence()) {
            return read_list(tokens_.next(), /*is_sequence=*/true);
        }
        SANQUAN_TRY(tokens_.next() == '[' ? read_list(tokens_.first_inside(), /*is_sequence=*/false)
                                          : search("", ""));
        if (tables_ == 0) {
            SANQUAN_TRY(read_loose_table());
        }
        for (const LooseValues& loose : loose_) {
            for (std::size_t i = 0; i < loose.values.size(); ++i) {
                feed_.add_margin(
                    views_of({member_path(loose.path, loose.keys[i]) + ": " + loose.values[i]}));
            }
        }
        return tokens_.next() == 0 ? Status() : feed_.damaged();
    }

  private:
    // A key may be data, such as a person's name, so tables are only numbered.
    std::string next_name() {
        return inner_name(name_, ++tables_ == 1 ? "" : fmt::format("#{}", tables_));
    }

    Status begin_records() {
        columns_.clear();
        record_.clear();
        return feed_.begin(next_name());
    }

    Result<std::string*> cell_at(const std::string& path, bool is_named = true) {
        const auto [column, is_new] = columns_.try_emplace(path, record_.size());
        if (is_new) {
            SANQUAN_TRY(spend_loose(path.size()));
            SANQUAN_TRY(feed_.add_column(is_named ? path : ""));
            if (!is_named) {
                feed_.add_margin(views_of({path}));
            }
            record_.emplace_back();
        }
        std::string& cell = record_[column->second];
        return cell.empty() ? &cell : &cell.append("; ");
    }

    Status put(const std::string& path, const std::string& value, bool is_named = true) {
        SANQUAN_TRY_ASSIGN(std::string * cell, cell_at(path, is_named));
        cell->append(value);
        return {};
    }

    // Only the outermost key names the column. The others may be data.
    Status put_nested(const std::string& path, const std::string& value) {
        const std::size_t dot = path.find('.');
        return put(path.substr(0, dot),
                   dot == std::string::npos ? value : path.substr(dot + 1) + ": " + value);
    }

    Status end_record() {
        auto cells = views_of(record_);
        SANQUAN_TRY(feed_.add_row(trim_cells(cells)));
        record_ = HeldRow(record_.size());
        return {};
    }

    // The keys stay in the text, because a word such as "phone" tells what a number is.
    Status append_value(std::string& cell) {
        if (tokens_.next() != '{' && tokens_.next() != '[') {
            const std::size_t before = cell.size();
            SANQUAN_TRY(tokens_.append_scalar(cell));
            return spend_record(cell.size() - before);
        }
        const char* separator = "";
        return tokens_.for_each([&](const std::string& key) -> Status {
            SANQUAN_TRY(spend_record(key.size() + 2));
            cell.append(std::exchange(separator, "; ")).append(key).append(key.empty() ? "" : ": ");
            return append_value(cell);
        });
    }

    Status spend_record(std::size_t bytes) {
        record_bytes_ += bytes + 1;
        return record_bytes_ > kRowBytesMax ? feed_.row_too_large() : Status();
    }

    Status spend_loose(std::size_t bytes) {
        loose_bytes_ += bytes + (2 * sizeof(std::string));
        return loose_bytes_ > kLooseBytesMax ? feed_.row_too_large() : Status();
    }

    Status read_member(const std::string& path) {
        if (tokens_.next() == '{' && (path.empty() || wraps_record(path))) {
            return tokens_.for_each(
                [&](const std::string& key) { return read_member(member_path(path, key)); });
        }
        SANQUAN_TRY_ASSIGN(std::string * cell, cell_at(path));
        return append_value(*cell);
    }

    Status read_line(TableLayout& layout) {
        HeldRow line;
        const auto add_cell = [&](const std::string&) -> Status {
            return line.size() == kColumnsMax ? feed_.row_too_large()
                                              : append_value(line.emplace_back());
        };
        SANQUAN_TRY(tokens_.next() == '[' ? tokens_.for_each(add_cell) : add_cell(""));
        auto cells = views_of(line);
        return layout.add(cells);
    }

    Status for_items(bool is_sequence, const std::function<Status()>& read_item) {
        const auto visit = [&](const std::string&) {
            record_bytes_ = 0;
            return read_item();
        };
        for (; is_sequence && tokens_.next() != 0; tokens_.skip(',')) {
            SANQUAN_TRY(visit(""));
        }
        return is_sequence ? Status() : tokens_.for_each(visit);
    }

    Status read_list(char first, bool is_sequence) {
        if (first != '[') {
            SANQUAN_TRY(begin_records());
            return for_items(is_sequence, [&]() -> Status {
                SANQUAN_TRY(read_member(""));
                return end_record();
            });
        }
        const std::size_t before = feed_.tables();
        TableLayout layout(feed_, next_name(), /*may_be_prose=*/false);
        const auto names =
            std::ranges::find_if(loose_.rbegin(), loose_.rend(), [](const LooseValues& loose) {
                return loose.path.ends_with("columns") || loose.path.ends_with("fields") ||
                       loose.path.ends_with("headers");
            });
        if (names != loose_.rend() && names->is_list()) {
            auto cells = views_of(names->values);
            SANQUAN_TRY(layout.add(cells));
        }
        Status status = for_items(is_sequence, [&] { return read_line(layout); });
        SANQUAN_TRY(layout.finish());
        if (feed_.tables() == before) {
            SANQUAN_TRY(feed_.begin(name_));
        }
        return status;
    }

    Status search(const std::string& path, const std::string& key) {
        const char first = tokens_.next();
        const char inside = first == '[' ? tokens_.first_inside() : '\0';
        const bool describes_columns = key == "fields" || key == "columns";
        if ((inside == '{' || inside == '[') && !describes_columns) {
            return read_list(inside, /*is_sequence=*/false);
        }
        if (first == '{' || first == '[') {
            const std::string inner = member_path(path, key);
            has_empty_list_ = has_empty_list_ ||
                              (inside == ']' &&
                               std::string_view(" data list rows items records results features ")
                                       .find(' ' + key + ' ') != std::string_view::npos);
            return tokens_.for_each(
                [&](const std::string& member) { return search(inner, member); });
        }
        if (loose_.empty() || loose_.back().path != path) {
            SANQUAN_TRY(spend_loose(sizeof(LooseValues) + path.size()));
            loose_.push_back({path, {}, {}});
        }
        loose_.back().keys.push_back(key);
        SANQUAN_TRY(tokens_.append_scalar(loose_.back().values.emplace_back()));
        return spend_loose(key.size() + loose_.back().values.back().size());
    }

    // {"day": [...], "rain": [...]}
    Status read_loose_columns(const std::vector<const LooseValues*>& lists) {
        HeldRow names;
        for (const LooseValues* list : lists) {
            names.push_back(list->path.substr(list->path.rfind('.') + 1));
        }
        const bool is_nested = !std::ranges::equal(lists, names, {}, &LooseValues::path);
        const bool is_named = are_headings(names, {}) && (!is_nested || has_usual_heading(names));
        for (const std::string& name : names) {
            SANQUAN_TRY(feed_.add_column(is_named ? name : ""));
        }
        for (const LooseValues* list : lists) {
            feed_.add_margin(views_of({list->path}));
        }
        for (std::size_t row = 0; row < lists.front()->values.size(); ++row) {
            record_.clear();
            for (const LooseValues* list : lists) {
                record_.push_back(list->values[row]);
            }
            SANQUAN_TRY(end_record());
        }
        std::erase_if(loose_, [](const LooseValues& loose) { return loose.is_list(); });
        return {};
    }

    // A document without a list of records holds columns, records under their keys, one record, or pairs.
    Status read_loose_table() {
        SANQUAN_TRY(begin_records());
        std::vector<const LooseValues*> lists;
        for (const LooseValues& loose : loose_) {
            if (loose.is_list()) {
                lists.push_back(&loose);
            }
        }
        if (loose_.empty() || has_empty_list_) {
            return {};
        }
        if ((lists.size() > 1 || lists.size() == loose_.size()) &&
            std::ranges::all_of(lists, [&](const LooseValues* list) {
                return list->keys == lists.front()->keys;
            })) {
            return read_loose_columns(lists);
        }
        const bool is_keyed =
            2 * std::ranges::count(loose_, loose_.back().keys.front(),
                                   [](const LooseValues& loose) { return loose.keys.front(); }) >
            std::max<std::ptrdiff_t>(std::ssize(loose_), 2);
        const bool is_record =
            !is_keyed && loose_.front().path.empty() && are_headings(loose_.front().keys, {});
        for (const LooseValues& loose : std::exchange(loose_, {})) {
            SANQUAN_TRY(is_keyed ? put("", loose.path) : Status());
            const bool is_named =
                is_keyed &&
                std::ranges::any_of(
                    loose.keys, [&](const std::string& key) { return !columns_.contains(key); }) &&
                has_usual_heading(loose.keys);
            for (std::size_t i = 0; i < loose.keys.size(); ++i) {
                const std::string path =
                    loose.keys[i].empty() ? loose.path : member_path(loose.path, loose.keys[i]);
                if (is_keyed) {
                    SANQUAN_TRY(put(loose.keys[i], loose.values[i], is_named));
                } else if (is_record) {
                    SANQUAN_TRY(loose.path.empty() ? put(path, loose.values[i])
                                                   : put_nested(path, loose.values[i]));
                } else {
                    record_ = {path, loose.values[i]};
                    SANQUAN_TRY(end_record());
                }
            }
            SANQUAN_TRY(is_keyed ? end_record() : Status());
        }
        return end_record();
    }

    JsonTokens& tokens_;
    const std::string& name_;
    TableFeed& feed_;
    std::size_t tables_ = 0;
    std::map<std::string, std::size_t> columns_;
    HeldRow record_;
    std::size_t record_bytes_ = 0;
    std::vector<LooseValues> loose_;
    std::size_t loose_bytes_ = 0;
    bool has_empty_list_ = false;
};

}  // namespace

Status read_json_tables(JsonTokens& tokens, const std::string& name, TableFeed& feed) {
    return JsonTables(tokens, name, feed).read();
}

}  // namespace sanquan::inspect
