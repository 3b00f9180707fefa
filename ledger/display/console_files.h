// The built web console, as nodes and `sanquan console` serve it.
//
// Both load it once at start, so no path from a request ever reaches the file system.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <string_view>

#include "ledger/base/result.h"

namespace sanquan {

struct ConsoleFile {
    std::string_view content_type;
    std::string_view security_policy;  // the value of Content-Security-Policy
    std::string content;
};

// By request path: "/console/NAME", and also "/" and "/console/" for index.html.
using ConsoleFiles = std::map<std::string, ConsoleFile>;

// PREFIX/share/sanquan/console for a program in PREFIX/bin; empty when no console is installed there.
std::filesystem::path installed_console();

// Loads the web files below `folder`; kIo, or kBadConfig for more than 400 files or one above 4 MiB.
Result<ConsoleFiles> load_console_files(const std::filesystem::path& folder);

}  // namespace sanquan
