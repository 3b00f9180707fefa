// A paid call: buyers make the request, and `sanquan serve` reads it. docs/reference/call-protocol.md describes the protocol.
//
// grammar: GET|POST /v1/calls/METER/ROUTE [/VALUE]... [?QUERY]
//          Authorization: Sanquan-Call pass=HEX, total=DECIMAL, signature=HEX
// ledger/model/meter_messages.h says what the two signatures cover. Stateless; any thread.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "ledger/base/bytes.h"
#include "ledger/base/result.h"

namespace sanquan::client {

constexpr std::string_view kCallsPath = "/v1/calls/";

// Of a request: its id, and on a retry the milliseconds since the first attempt.
constexpr std::string_view kCallHeader = "X-Sanquan-Call";
constexpr std::string_view kRetryHeader = "X-Sanquan-Retry";
// A buyer sends it to ask for the headers of call_headers.h, redirects and 304. An answer that has them repeats it.
constexpr std::string_view kProtocolHeader = "X-Sanquan-Protocol";
constexpr std::string_view kCallProtocol = "2";
// Of a request: the address that stands before the absolute links in a JSON body.
constexpr std::string_view kBaseHeader = "X-Sanquan-Base";
// Of an answer that comes from the seller's service: "charged", "repeated" or "free"; the meter that paid; and how many
// calls the request's meter has been charged.
constexpr std::string_view kAnswerHeader = "X-Sanquan-Answer";
constexpr std::string_view kMeterHeader = "X-Sanquan-Meter";
constexpr std::string_view kAnsweredHeader = "X-Sanquan-Answered";

constexpr std::size_t kCallIdBytesMax = 128;
constexpr std::size_t kCallBodyBytesMax = 256U << 10U;
constexpr std::size_t kCallAnswerBytesMax = 4U << 20U;
// For the seller's service. A buyer bears silence a little longer.
constexpr std::chrono::seconds kCallTimeout{30};

// The value of the Authorization header. Both signatures are raw bytes.
std::string call_authorization(ByteView pass, std::uint64_t total, ByteView signature);

// The parts of a request. They point into the texts that were parsed.
struct CallText {
    std::string_view meter;
    std::string_view route;  // with the values of its path parameters
    std::string_view query;  // with its "?", or empty
    std::string_view pass_hex;
    std::uint64_t total = 0;
    std::string_view signature_hex;
};

// Checks the form alone. kBadRequest, kAuthenticationFailed.
Result<CallText> parse_call(std::string_view target, std::string_view authorization);

// Whether `text` has no space, no control character and nothing beyond ASCII.
bool is_visible_ascii(std::string_view text);

}  // namespace sanquan::client
