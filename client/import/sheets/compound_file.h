// The container of an .xls workbook ([MS-CFB]), read by libgsf. Nothing is unpacked to disk.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace sanquan::imports {

constexpr std::string_view kCompoundFileMark = "\xD0\xCF\x11\xE0";

// The stream `name` at the top of the container. Nothing if it is absent or damaged.
std::optional<std::string> read_compound_stream(std::string_view file, const char* name);

}  // namespace sanquan::imports
