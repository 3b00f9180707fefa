#include "ledger/display/console_files.h"

#include <array>
#include <fstream>
#include <sstream>

namespace sanquan {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kFilesMax = 400;
constexpr std::uintmax_t kFileBytesMax = 4U << 20U;
constexpr std::array<std::pair<std::string_view, std::string_view>, 8> kTypes = {
    {{".html", "text/html; charset=utf-8"},
     {".js", "text/javascript; charset=utf-8"},
     {".css", "text/css; charset=utf-8"},
     {".json", "application/json"},
     {".svg", "image/svg+xml"},
     {".png", "image/png"},
     {".ico", "image/x-icon"},
     {".woff2", "font/woff2"}}};

std::string_view content_type(const fs::path& file) {
    for (const auto& [extension, type] : kTypes) {
        if (file.extension() == extension) {
            return type;
        }
    }
    return {};
}

std::string_view security_policy(std::string_view path) {
    // The offline verifier is one file. Its own <meta> policy narrows this one to the hashes of its inline parts.
    if (path == "/console/verify.html") {
        return "default-src 'self' 'unsafe-inline' data:; frame-ancestors 'none'";
    }
    // SM3 of a file runs in WebAssembly. This lets the console's own scripts compile it, and allows no eval.
    return "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; frame-ancestors 'none'";
}

Result<std::string> read_file(const fs::path& file) {
    std::error_code error;
    if (fs::file_size(file, error) > kFileBytesMax || error) {
        return fail(Code::kBadConfig, "console file " + file.string() + " exceeds 4 MiB");
    }
    std::ifstream stream(file, std::ios::binary);
    std::ostringstream content;
    content << stream.rdbuf();
    if (!stream) {
        return fail(Code::kIo, "cannot read " + file.string());
    }
    return content.str();
}

}  // namespace

fs::path installed_console() {
    std::error_code error;
    const fs::path program = fs::read_symlink("/proc/self/exe", error);
    const fs::path folder = program.parent_path().parent_path() / "share/sanquan/console";
    return !error && fs::exists(folder / "index.html", error) ? folder : fs::path();
}

Result<ConsoleFiles> load_console_files(const fs::path& folder) {
    ConsoleFiles files;
    std::error_code error;
    for (fs::recursive_directory_iterator entry(folder, error), end; !error && entry != end;
         entry.increment(error)) {
        const auto type = content_type(entry->path());
        if (!entry->is_regular_file() || type.empty()) {
            continue;
        }
        if (files.size() == kFilesMax) {
            return fail(Code::kBadConfig, folder.string() + " contains more than 400 files");
        }
        SANQUAN_TRY_ASSIGN(auto content, read_file(entry->path()));
        const std::string path = ("/console" / entry->path().lexically_relative(folder)).string();
        files[path] = {type, security_policy(path), std::move(content)};
    }
    if (error) {
        return fail(Code::kIo, folder.string() + ": " + error.message());
    }
    if (const auto index = files.find("/console/index.html"); index != files.end()) {
        files["/"] = files["/console/"] = index->second;
    }
    return files;
}

}  // namespace sanquan
