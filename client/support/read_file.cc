#include "client/support/read_file.h"

#include <fmt/core.h>

#include <algorithm>
#include <charconv>
#include <fstream>

#include "ledger/codec/invisible_cause.h"

namespace sanquan::inline support {
namespace {

std::size_t line_of_byte(std::string_view text, std::size_t at) {
    const std::string_view before = text.substr(0, at == Bytes::npos ? 0 : at);
    return 1 + static_cast<std::size_t>(std::ranges::count(before, '\n'));
}

}  // namespace

Result<Bytes> read_stream(std::istream& stream, const std::string& name, std::size_t bytes_max) {
    Bytes content;
    char piece[16'384];
    while (stream.read(piece, sizeof piece), stream.gcount() > 0) {
        content.append(piece, static_cast<std::size_t>(stream.gcount()));
        if (content.size() > bytes_max) {
            return fail(Code::kTooLong,
                        fmt::format("{0} has more than {1} bytes", name, bytes_max));
        }
    }
    return stream.bad() ? fail(Code::kIo, "cannot read " + name)
                        : Result<Bytes>(std::move(content));
}

Result<Bytes> read_whole_file(const std::filesystem::path& file, std::size_t bytes_max) {
    std::ifstream stream(file, std::ios::binary);
    if (!stream) {
        return fail(Code::kIo, "cannot read " + file.string());
    }
    return read_stream(stream, file.string(), bytes_max);
}

std::string file_and_line(const std::filesystem::path& file, const Bytes& text, std::size_t at) {
    return file.string() + ":" + std::to_string(line_of_byte(text, at));
}

Error at_line_of(const std::filesystem::path& file, const Bytes& text, Error refusal) {
    constexpr std::string_view kPlace = "at byte ";
    const auto place = refusal.context.rfind(kPlace);
    std::size_t at = Bytes::npos;
    if (place != std::string::npos) {
        const char* digits = refusal.context.data() + place + kPlace.size();
        std::from_chars(digits, refusal.context.data() + refusal.context.size(), at);
    }
    const auto cause = find_invisible_cause(text, line_of_byte(text, at));
    refusal.context = cause
                          ? fmt::format("{0}:{1}: {2}", file.string(), cause->line, cause->sentence)
                          : file_and_line(file, text, at) + ": " + refusal.context;
    return refusal;
}

}  // namespace sanquan::inline support
