#include "client/import/sheets/earlier_format.h"

#include <algorithm>

#include "client/import/sheets/cell_values.h"

namespace sanquan::imports {

std::string EarlierFormat::text_of(std::string_view number) const {
    std::string text(digits_min - std::min(digits_min, number.size()), '0');
    return text.append(number).append(unit.empty() ? "" : " ").append(unit);
}

EarlierFormat make_earlier_format(unsigned id, std::string_view code) {
    EarlierFormat format;
    if (code.empty()) {
        format.is_date = (id >= 14 && id <= 22) || (id >= 27 && id <= 36) || (id >= 50 && id <= 58);
        format.unit = id == 9 || id == 10 ? "%" : "";
        return format;
    }
    format.digits_min = code.find_first_not_of('0') == std::string_view::npos ? code.size() : 0;
    while (!code.empty() && code.front() != ';') {
        const char c = code.front();
        std::size_t size = 1;
        if (c == '"' || c == '[') {
            size = std::min(code.find(c == '"' ? '"' : ']', 1), code.size());
            const std::string_view inner = code.substr(1, size++ - 1);
            if (c == '"') {
                format.unit += inner;
            } else if (inner.starts_with('$')) {  // [$€-407]
                format.unit += inner.substr(0, inner.find('-')).substr(1);
            }
        } else if (c == '_' || c == '*') {  // padding as wide as the next character
            for (size = 2; size < code.size() && (code[size] & 0xC0) == 0x80; ++size) {
            }
        } else if (c == '\\' && code.size() > 1) {
            format.unit += code[size++];
        } else if (c == '$' || c == '%' || (c & 0x80) != 0) {
            format.unit += c;
        } else if (c == 'y' || c == 'Y' || c == 'd' || c == 'D') {
            format.is_date = true;
        }
        code.remove_prefix(std::min(size, code.size()));
    }
    format.unit = plain_cell(format.unit);
    if (format.unit.find("万") != std::string::npos ||
        format.unit.find("亿") != std::string::npos ||
        format.unit.find("千") != std::string::npos) {
        format.unit += '?';
    }
    return format;
}

}  // namespace sanquan::imports
