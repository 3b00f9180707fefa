#include "client/inspect/rows/formats.h"

#include <algorithm>
#include <cstddef>

#include "client/inspect/rows/byte_window.h"

namespace sanquan::inspect {
namespace {

constexpr std::size_t kFormatProbeBytes = 1'024;

bool is_binary_text(std::string_view text) {
    const auto controls =
        std::ranges::count_if(text.substr(0, kFormatProbeBytes),
                              [](unsigned char c) { return c < '\t' || (c > '\r' && c < ' '); });
    return controls > 2 || text.starts_with("%PDF") || text.starts_with("{\\rtf") ||
           text.starts_with("PAR1\x15");
}

}  // namespace

bool is_binary_format(std::string_view start) {
    if (!is_binary_text(start)) {
        return false;
    }
    // UTF-16 looks binary until it is decoded.
    ByteWindow probe(pieces_of(start));
    return is_binary_text(ByteWindow(as_utf8(probe)).peek(kFormatProbeBytes));
}

bool is_other_format(std::string_view text) {
    const std::string_view start = text.substr(0, kFormatProbeBytes);
    const std::string_view line = start.substr(0, start.find('\n'));
    const bool is_markup = line.starts_with('<') && line.find(">,") == std::string_view::npos;
    // JSON below a comment or in a fence is no longer JSON, and it must not pass for CSV.
    const bool is_script =
        (line.starts_with("//") || line.starts_with("/*") || line.starts_with("```")) &&
        start.find_first_of("{[", line.size()) == line.size() + 1;
    return is_binary_text(start) || is_script || is_markup;
}

bool is_archive_litter(std::string_view name) {
    const std::string_view last = name.substr(name.rfind('/') + 1);
    return last.empty() || last == ".DS_Store" || last == "Thumbs.db" ||
           name.starts_with("xl/printerSettings/") ||
           (name.starts_with("__MACOSX/") && last.starts_with("._"));
}

bool has_xls_extras(std::string_view bytes) {
    using std::string_view_literals::operator""sv;
    const auto has = [&](std::string_view mark) {
        return bytes.find(mark) != std::string_view::npos;
    };
    // [MS-XLS]: the header of a TxO record, and the names of two storages.
    return has("\xB6\x01\x12\0"sv) || has("_\0S\0X\0_\0D\0B\0"sv) || has("M\0B\0D\0"sv);
}

}  // namespace sanquan::inspect
