// A visitor's request for an open file, as a service and a portal both read it. Pure; any thread.
//
// grammar: /open/CODE[/editions/N]/NAME[?preview]   a service has /v1 in front
// NAME is only for `curl -O`, so a renamed file keeps its links.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "client/api/answers.h"
#include "client/lib/download_request.h"
#include "client/support/http/request.h"
#include "ledger/base/result.h"

namespace sanquan::seller {

constexpr std::string_view kOpenPath = "/open/";
constexpr std::string_view kServedOpenPath = "/v1/open/";

struct OpenRequest {
    std::string asset;
    std::uint32_t edition = 0;  // 0: the newest
    bool is_preview = false;

    [[nodiscard]] std::string node_target() const;
    [[nodiscard]] std::string service_target() const;
};

// `rest` follows kOpenPath or kServedOpenPath. kNoSuchResource.
Result<OpenRequest> parse_open_request(std::string_view rest);

// The node's verdict, with kNoSuchResource for what is not open or does not exist.
Status check_open_answer(const api::OpenFileAnswer& answer);

// The value of Content-Disposition that makes a browser save the file (RFC 6266).
std::string attachment_named(const std::string& name);

// Whether If-None-Match names the tag (RFC 9110 section 13.1.2).
bool has_edition_already(const ServerRequest& request, const std::string& tag);
// Nothing means the whole file, also for several ranges or an If-Range that names another tag (RFC 9110 section 14.2).
std::optional<client::ByteRange> wanted_range(const ServerRequest& request, const std::string& tag,
                                              std::uint64_t size);

}  // namespace sanquan::seller
