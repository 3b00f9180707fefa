#include "client/lib/call_protocol.h"

#include <algorithm>

#include "client/lib/take_text.h"
#include "ledger/base/number.h"

namespace sanquan::client {
namespace {

constexpr std::size_t kMeterIdBytesMax = 64;

}  // namespace

bool is_visible_ascii(std::string_view text) {
    return std::ranges::all_of(text, [](char letter) { return letter > ' ' && letter <= '~'; });
}

std::string call_authorization(ByteView pass, std::uint64_t total, ByteView signature) {
    return "Sanquan-Call pass=" + to_hex(pass) + ", total=" + std::to_string(total) +
           ", signature=" + to_hex(signature);
}

Result<CallText> parse_call(std::string_view target, std::string_view authorization) {
    CallText call;
    const bool has_form = take_until(target, kCallsPath).empty() && is_visible_ascii(target) &&
                          target.find('#') == std::string_view::npos;
    call.meter = take_until(target, "/");
    call.route = target.substr(0, target.find('?'));
    call.query = target.substr(call.route.size());
    if (!has_form || call.meter.empty() || call.meter.size() > kMeterIdBytesMax ||
        call.route.empty()) {
        return fail(Code::kBadRequest, "write /v1/calls/METER/ROUTE?QUERY in visible ASCII");
    }
    call.pass_hex = take_credential(authorization, "Sanquan-Call pass=");
    const auto total = parse_whole<std::uint64_t>(take_credential(authorization, "total="));
    call.signature_hex = take_credential(authorization, "signature=");
    if (call.pass_hex.empty() || !total || call.signature_hex.empty() || !authorization.empty()) {
        return fail(Code::kAuthenticationFailed,
                    "write Authorization: Sanquan-Call pass=HEX, total=NUMBER, signature=HEX");
    }
    call.total = *total;
    return call;
}

}  // namespace sanquan::client
