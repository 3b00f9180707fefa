// The member of a JSON answer by which a service says that a call succeeded. Stateless; any thread.
#pragma once

#include <boost/json/value.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/base/result.h"

namespace sanquan::seller {

enum class CallOutcome : std::uint8_t { kSuccess, kFailure, kUnmarked };

struct SuccessMark {
    std::string pointer;  // RFC 6901
    std::vector<std::string> values;

    // "result.code=0,200". kBadApi.
    static Result<SuccessMark> parse(std::string_view text);
    // The number 200 and the text "200" are the same value.
    [[nodiscard]] CallOutcome judge(std::string_view body) const;
};

// It tolerates a byte order mark and texts in other encodings, because buyers' programs do.
std::optional<boost::json::value> parse_service_json(std::string_view body);

}  // namespace sanquan::seller
