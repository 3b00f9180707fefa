#include "client/import/sheets/format_code.h"

#include <algorithm>
#include <charconv>

#include "client/import/sheets/cell_values.h"

namespace sanquan::imports {
namespace {

constexpr std::size_t kFormatSectionsMax = 4;

bool is_one_of(char c, std::string_view set) { return set.find(c) != std::string_view::npos; }

class SectionParser {
  public:
    explicit SectionParser(std::string_view code) : code_(code) {}

    [[nodiscard]] std::string_view rest() const { return code_; }

    FormatSection parse() {
        while (!code_.empty() && code_.front() != ';') {
            if (!take_literal() && !take_word()) {
                take_sign(take(1).front());
            }
        }
        (section_.shows_value ? section_.suffix : section_.prefix) = literal_;
        section_.is_scaled = section_.is_scaled || follows_comma_;
        if (section_.digits_min <= 1) {  // # ##0 groups thousands, whereas 000 000 is a code
            std::erase_if(section_.inserts, [](const auto& insert) {
                return insert.second.find_first_not_of(" ,'") == std::string::npos;
            });
        }
        return section_;
    }

  private:
    std::string_view take(std::size_t size) {
        const std::string_view taken = code_.substr(0, size);
        code_.remove_prefix(taken.size());
        return taken;
    }

    std::string_view take_character() {
        std::size_t size = 1;
        while (size < code_.size() && (static_cast<unsigned char>(code_[size]) & 0xC0U) == 0x80) {
            ++size;
        }
        return take(size);
    }

    std::string_view take_until(char end) {
        const std::string_view inner = take(code_.find(end));
        take(1);
        return inner;
    }

    bool take_literal() {
        if (!is_one_of(code_.front(), "\"[\\!_*")) {
            return false;
        }
        const char c = take(1).front();
        if (c == '"') {
            literal_ += take_until('"');
        } else if (c == '[') {
            read_bracket(take_until(']'));
        } else if (const std::string_view next = take_character(); c == '\\' || c == '!') {
            literal_ += next;  // after _ and * it is only padding
        }
        return true;
    }

    void read_bracket(std::string_view inner) {
        if (inner.starts_with('$')) {  // [$€-407]
            literal_ += inner.substr(0, inner.find('-')).substr(1);
        } else if (!inner.empty() && inner.find_first_not_of("hHmMsS") == std::string_view::npos) {
            section_.is_elapsed = true;
        } else if (const auto end = inner.find_first_not_of("<>="); end > 0 && end < inner.size()) {
            section_.comparison = inner.substr(0, end);
            inner.remove_prefix(end);
            std::from_chars(inner.begin(), inner.end(), section_.bound);
        }
    }

    // General, an exponent and a fraction all stand for the stored value.
    bool take_word() {
        // upper_cell skips blanks and narrows wide letters. A word found behind those would be found for ever.
        if (!is_one_of(code_.front(), "GgEe/")) {
            return false;
        }
        const std::string start = upper_cell(code_.substr(0, 7));
        const bool is_exponent = start.starts_with("E+") || start.starts_with("E-");
        if (start == "GENERAL" || code_.starts_with("G/通用格式")) {
            take(start == "GENERAL" ? start.size() : std::string_view("G/通用格式").size());
            begin_value();
        } else if (section_.shows_value && (is_exponent || code_.front() == '/')) {
            take(code_.find_first_not_of("Ee+-/#?0123456789"));
            section_.inserts.clear();
            section_.digits_min = 0;
        } else {
            return false;
        }
        section_.decimals.reset();
        return true;
    }

    void begin_value() {
        if (!section_.shows_value) {
            section_.prefix = literal_;
        } else if (!literal_.empty()) {
            section_.inserts.emplace_back(section_.places, literal_);
        }
        literal_.clear();
        section_.shows_value = true;
    }

    void take_place(char c) {
        begin_value();
        follows_comma_ = false;
        if (!follows_point_) {
            ++section_.places;
            section_.digits_min += c == '0' || section_.digits_min > 0 ? 1 : 0;
        } else if (section_.decimals) {
            ++*section_.decimals;
        }
    }

    void take_sign(char c) {
        if (is_one_of(c, "0#?")) {
            take_place(c);
        } else if (c == '@') {
            begin_value();
            section_.is_for_text = true;
            section_.decimals.reset();
        } else if (c == '.' && !follows_point_) {
            follows_point_ = true;
            section_.is_scaled = follows_comma_;
        } else if (c == ',' && section_.shows_value) {
            follows_comma_ = true;
        } else if (!section_.shows_value && is_one_of(c, "yYdDmMhHsS")) {
            (is_one_of(c, "yYdD") ? section_.is_date : section_.is_time) = true;
        } else {
            section_.percent_signs += c == '%' ? 1 : 0;
            literal_ += c;
        }
    }

    std::string_view code_;
    FormatSection section_;
    std::string literal_;
    bool follows_point_ = false;
    bool follows_comma_ = false;  // without a place after it, a comma divides by 1,000
};

}  // namespace

std::vector<FormatSection> parse_format_code(std::string_view code) {
    std::vector<FormatSection> sections;
    for (bool more = true; more && sections.size() < kFormatSectionsMax;) {
        SectionParser parser(code);
        sections.push_back(parser.parse());
        more = !parser.rest().empty();
        code = parser.rest().substr(more ? 1 : 0);
    }
    return sections;
}

}  // namespace sanquan::imports
