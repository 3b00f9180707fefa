#include "client/inspect/scan/loose_text.h"

#include <algorithm>
#include <array>
#include <cstddef>

#include "client/inspect/scan/cell_type.h"
#include "client/inspect/scan/number_checks.h"

namespace sanquan::inspect {
namespace {

// How far a passage is shortened to end between two values.
constexpr std::size_t kPassageTailBytes = 4'096;
// More digits in a row are rather pixels or samples than fields.
constexpr std::size_t kAdjoiningDigitsMax = 80;
constexpr std::size_t kTagNameBytesMax = 32;

bool is_printable_ascii(char c) { return c >= ' ' && c <= '~'; }

// Of the opening or closing tag with which the text begins.
std::string_view leading_tag_name(std::string_view text) {
    text = text.substr(text.starts_with("</") ? 2 : 1, kTagNameBytesMax);
    return {text.begin(),
            std::ranges::find_if(text, [](char c) { return c <= ' ' || c == '/' || c == '>'; })};
}

bool is_run_tag(std::string_view name) {
    constexpr std::array<std::string_view, 8> kKeptOfWord = {
        "w:p", "w:br", "w:cr", "w:tab", "w:comment", "w:del", "w:fldSimple", "w:docVar"};
    constexpr std::array<std::string_view, 6> kOtherRuns = {"a:r",     "a:t",  "a:rPr",
                                                            "a:latin", "a:ea", "text:span"};
    return name.starts_with("w:") ? std::ranges::count(kKeptOfWord, name) == 0
                                  : std::ranges::count(kOtherRuns, name) > 0;
}

// Databases store fields without separators. This gives the length of the first in some digits, or all of them.
std::size_t first_field_length(std::string_view text) {
    const std::size_t digits = digits_at(text, 0);
    if (digits <= kMobileDigits || digits > kAdjoiningDigitsMax) {
        return digits;
    }
    const std::size_t end = digits + (ascii_lower(byte_at(text, digits)) == 'x' ? 1 : 0);
    for (std::size_t at = 0; at + kIdNumberDigits <= end; ++at) {
        if (check_id_number(text.substr(at, kIdNumberDigits)) == Likeness::kStrong) {
            return at > 0 ? at : kIdNumberDigits;
        }
    }
    // The next record's length may look like a digit, and the next field may be a date or another mobile.
    const std::size_t extra = digits - kMobileDigits;
    return extra == 1 || extra == kMobileDigits || (extra == 4 && byte_at(text, digits) == '-')
               ? kMobileDigits
               : digits;
}

void append_fields(std::string_view text, std::string& out) {
    // Compressed bytes spell something like a@b.cd every few megabytes.
    constexpr std::array<std::string_view, 6> kDomains = {".com", ".cn",  ".net",
                                                          ".org", ".edu", ".gov"};
    const bool has_domain = std::ranges::any_of(
        kDomains, [&](std::string_view one) { return text.find(one) != std::string_view::npos; });
    while (!text.empty()) {
        const std::size_t length = text[0] == '.'
                                       ? 1 + digits_at(text, 1)
                                       : std::max<std::size_t>(first_field_length(text), 1);
        out.append(text[0] == '@' && !has_domain ? " " : text.substr(0, length));
        if (is_ascii_digit(text[0]) && is_ascii_digit(byte_at(text, length))) {
            out += '\n';
        }
        text.remove_prefix(length);
    }
    out += '\n';
}

// A character takes `width` bytes, of which the second is zero.
void append_strings(std::string_view bytes, std::size_t width, std::string& out) {
    const auto is_character = [&](std::size_t at) {
        return (width == 1 || byte_at(bytes, at + 1) == 0) &&
               is_printable_ascii(byte_at(bytes, at));
    };
    // A stretch that is long enough cannot lie between two steps.
    const std::size_t step = kMobileDigits * width;
    std::string text;
    for (std::size_t at = 0; at < bytes.size(); at += step) {
        if (!is_character(at)) {
            continue;
        }
        while (is_character(at - width)) {
            at -= width;
        }
        for (text.clear(); is_character(at); at += width) {
            text += bytes[at];
        }
        if (text.size() >= kMobileDigits) {
            append_fields(text, out);
        }
    }
}

std::size_t passage_length(std::string_view piece) {
    const std::size_t start = piece.size() - kPassageTailBytes;
    if (const auto at = piece.substr(start).find_last_of("\n<"); at != std::string_view::npos) {
        return start + at;
    }
    for (std::size_t at = piece.size() - 1; at > start; --at) {
        const char c = piece[at];
        if (c == ',' || c == ';' ||
            (!is_printable_ascii(c) && !is_printable_ascii(piece[at - 1])) ||
            (c == ' ' && digits_at(piece, at + 1) >= kMobileDigits)) {
            return at;
        }
    }
    return piece.size();
}

}  // namespace

std::string_view take_passage(ByteWindow& window) {
    std::string_view piece = window.peek(kWindowPieceBytes).substr(0, kWindowPieceBytes);
    if (piece.size() == kWindowPieceBytes) {
        piece = piece.substr(0, passage_length(piece));
    }
    window.drop(piece.size());
    return piece;
}

PieceSource with_joined_runs(ByteWindow& markup) {
    return [&markup](std::string& out) -> Result<bool> {
        const std::string_view piece = take_passage(markup);
        for (std::size_t at = 0; at < piece.size();) {
            const std::string_view part = piece.substr(at, piece.find('<', at + 1) - at);
            const bool is_run = part[0] == '<' && is_run_tag(leading_tag_name(part));
            out.append(part.substr(is_run ? part.find('>') + 1 : 0));
            at += part.size();
        }
        return !piece.empty();
    };
}

PieceSource strings_in_binary(ByteWindow& bytes) {
    return [&bytes](std::string& out) -> Result<bool> {
        const std::string_view piece = take_passage(bytes);
        if (piece.empty()) {
            return false;
        }
        append_strings(piece, 1, out);
        append_strings(piece, 2, out);
        append_strings(piece.substr(1), 2, out);
        return true;
    };
}

std::string outside_html_cells(std::string_view page) {
    std::string outside;
    bool is_in_cell = false;
    for (std::size_t at = 0; at < page.size();) {
        const std::string_view part = page.substr(at, page.find('<', at + 1) - at);
        const auto is = [name = leading_tag_name(part)](std::string_view tag) {
            return std::ranges::equal(name, tag, {}, ascii_lower);
        };
        // A cell's attributes only repeat its value, but a link or a comment inside it may hold more.
        if ((is("td") || is("th")) && !part.starts_with("</")) {
            is_in_cell = true;
        } else {
            is_in_cell = is_in_cell && !is("td") && !is("th") && !is("table");
            outside.append(is_in_cell ? part.substr(0, part.find('>') + 1) : part);
        }
        at += part.size();
    }
    return outside;
}

}  // namespace sanquan::inspect
