// Recognises the encoding of a text file.
#pragma once

#include <string>
#include <string_view>

namespace sanquan::imports {

// The encoding that a byte order mark or the zero bytes of UTF-16 show; otherwise empty.
std::string marked_encoding(std::string_view bytes);

// GB18030, Big5 or Windows-1252, for a text that is not UTF-8.
std::string guess_encoding(std::string_view bytes);

}  // namespace sanquan::imports
