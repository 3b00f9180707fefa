#include "client/seller/host/host_settings.h"

#include <fmt/core.h>

#include <algorithm>
#include <cctype>

#include "client/support/read_file.h"
#include "ledger/base/number.h"
#include "ledger/codec/toml_parser.h"

namespace sanquan::seller {
namespace {

constexpr std::size_t kQuotasBytesMax = 4U << 20U;
constexpr std::uint64_t kByteCountMax = std::uint64_t{1} << 50U;

tl::unexpected<Error> bad_quota_line(std::size_t line) {
    return fail(Code::kBadFileList, fmt::format("quotas.toml:{}: write SELLER = \"50GB\"", line));
}

}  // namespace

std::optional<std::uint64_t> parse_byte_count(std::string_view text) {
    const std::size_t digits = std::min(text.find_first_not_of("0123456789"), text.size());
    const auto count = parse_whole<std::uint64_t>(text.substr(0, digits));
    std::string unit;
    for (const char letter : text.substr(digits)) {
        unit += static_cast<char>(std::toupper(static_cast<unsigned char>(letter)));
    }
    std::erase(unit, ' ');
    unsigned shift = 0;
    for (const std::string prefix : {"", "K", "M", "G", "T"}) {
        if (count && *count <= kByteCountMax >> shift &&
            (unit == prefix || unit == prefix + "B" || unit == prefix + "IB")) {
            return *count << shift;
        }
        shift += 10;
    }
    return std::nullopt;
}

Result<std::uint64_t> load_quota(const std::filesystem::path& folder, const HostSettings& settings,
                                 const std::string& seller) {
    const auto file = folder / "quotas.toml";
    std::uint64_t quota = settings.quota_bytes;
    if (std::error_code ignored; !std::filesystem::exists(file, ignored)) {
        return quota;
    }
    SANQUAN_TRY_ASSIGN(const auto text, read_whole_file(file, kQuotasBytesMax));
    const auto table = read_toml(text);
    if (!table) {
        return bad_quota_line(table.error().line);
    }
    for (const auto& [name, value] : *table) {
        const auto bytes = parse_byte_count(value.value_or(std::string()));
        if (!bytes) {
            return bad_quota_line(value.source().begin.line);
        }
        quota = name.str() == seller ? *bytes : quota;
    }
    return quota;
}

}  // namespace sanquan::seller
