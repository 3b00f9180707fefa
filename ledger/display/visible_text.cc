#include "ledger/display/visible_text.h"

#include <cstdint>
#include <cstdio>

#include "ledger/base/text.h"

namespace sanquan {

std::string visible_text(std::string_view text) {
    std::string shown;
    for (std::size_t i = 0; i < text.size();) {
        const auto lead = static_cast<unsigned char>(text[i]);
        const std::size_t length = lead < 0x80 ? 1 : lead < 0xe0 ? 2 : lead < 0xf0 ? 3 : 4;
        // SECURITY: a malformed sequence is taken byte by byte, or it could hide a control character.
        const bool is_whole = length == 1 || check_utf8(text.substr(i, length));
        const std::string_view piece = text.substr(i, is_whole ? length : 1);
        i += piece.size();
        std::uint32_t point = piece.size() == 1 ? lead : lead & (0x7fU >> length);
        for (std::size_t k = 1; k < piece.size(); ++k) {
            point = point << 6U | (static_cast<unsigned char>(piece[k]) & 0x3fU);
        }
        const bool hidden = point < 0x20 || (point >= 0x7f && point < 0xa0) || point == 0x61c ||
                            (point >= 0x200b && point <= 0x200f) ||
                            (point >= 0x2028 && point <= 0x202e) ||
                            (point >= 0x2060 && point <= 0x206f) || point == 0xfeff || !is_whole;
        if (!hidden) {
            shown += piece;
            continue;
        }
        char number[16];
        const int size = std::snprintf(number, sizeof number, "\\u{%x}", point);
        shown.append(number, static_cast<std::size_t>(size));
    }
    return shown;
}

}  // namespace sanquan
