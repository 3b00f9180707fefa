#include "client/support/http/request.h"

#include <algorithm>
#include <boost/beast/core/string.hpp>

namespace sanquan::inline support {
namespace {

auto find_header(const HeaderList& headers, std::string_view name) {
    return std::ranges::find_if(
        headers, [name](const auto& header) { return boost::beast::iequals(header.first, name); });
}

}  // namespace

const std::string& ServerRequest::header(std::string_view name) const {
    static const std::string kAbsent;
    const auto found = find_header(headers, name);
    return found == headers.end() ? kAbsent : found->second;
}

std::uint64_t ServerRequest::age_ms() const {
    return static_cast<std::uint64_t>((std::chrono::steady_clock::now() - head_arrived) /
                                      std::chrono::milliseconds(1));
}

bool ServerRequest::has_header(std::string_view name) const {
    return find_header(headers, name) != headers.end();
}

}  // namespace sanquan::inline support
