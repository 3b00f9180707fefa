// Recognises the encoding of a text file.
#pragma once

#include <string>
#include <string_view>

namespace sanquan::imports {

// The encoding that a byte order mark or the zero bytes of UTF-16 show; otherwise empty.
std::string marked_encoding(std::string_view bytes);

// GB18030, Big5 or Windows-1252, for a text that is not UTF-8.
std::string guess_encoding(std::string_view bytes);

// The same for a table, whose few words may be rare characters. In doubt it is GB18030.
std::string guess_table_encoding(std::string_view bytes);

}  // namespace sanquan::imports
