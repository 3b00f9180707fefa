// A request as the server hands it to a handler. Any thread.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace sanquan::inline support {

using HeaderList = std::vector<std::pair<std::string, std::string>>;

// Whether the body of a request for this target is left for the handler to read.
using IsStreamed = bool (*)(std::string_view target);

struct ServerRequest {
    std::string peer;  // IP address
    std::string method;
    std::string target;
    HeaderList headers = {};  // the values of a repeated one are joined with commas
    std::string body = {};
    std::uint64_t connection = 0;  // the TLS server numbers its connections from 1
    std::chrono::steady_clock::time_point head_arrived = std::chrono::steady_clock::now();

    // The time since its head arrived. A signature must not expire while a slow line carries the body.
    [[nodiscard]] std::uint64_t age_ms() const;
    [[nodiscard]] std::string path() const { return target.substr(0, target.find('?')); }
    // The header's value, or an empty text. The case of the name does not matter.
    [[nodiscard]] const std::string& header(std::string_view name) const;
    [[nodiscard]] bool has_header(std::string_view name) const;
};

}  // namespace sanquan::inline support
