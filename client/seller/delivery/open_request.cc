#include "client/seller/delivery/open_request.h"

#include <fmt/core.h>

#include <algorithm>

#include "client/api/requests.h"
#include "client/lib/take_text.h"
#include "client/seller/storage/samples.h"
#include "client/support/answer.h"
#include "ledger/base/number.h"

namespace sanquan::seller {

std::string OpenRequest::node_target() const {
    api::GetOpenFile request(asset);
    return (edition == 0 ? request : request.edition(edition)).target();
}

std::string OpenRequest::service_target() const {
    return fmt::format("{}{}{}/file{}", kServedOpenPath, asset,
                       edition == 0 ? "" : fmt::format("/editions/{}", edition),
                       is_preview ? "?preview" : "");
}

Result<OpenRequest> parse_open_request(std::string_view rest) {
    std::string_view path = client::take_until(rest, "?");
    OpenRequest asked{std::string(client::take_until(path, "/"))};
    // Mail programs and chats add parameters of their own to a link.
    asked.is_preview = rest.substr(0, rest.find_first_of("=&")) == "preview";
    const bool names_edition = path.starts_with("editions/");
    if (names_edition) {
        client::take_until(path, "/");
        asked.edition = parse_whole<std::uint32_t>(client::take_until(path, "/")).value_or(0);
    }
    if (!is_plain_code(asked.asset) || (names_edition && asked.edition == 0) ||
        path.find('/') != std::string_view::npos) {
        return fail(Code::kNoSuchResource, "write /open/CODE/NAME or /open/CODE/editions/N/NAME");
    }
    return asked;
}

Status check_open_answer(const api::OpenFileAnswer& answer) {
    const Code code = find_code(answer.code()).value_or(Code::kRefusedByLedger);
    if (code == Code::kAccessNotOpen || code == Code::kEditionUnknown ||
        code == Code::kAccessNoContent) {
        return fail(Code::kNoSuchResource, "no open file has this address");
    }
    if (answer.gone() && answer.newest() != answer.edition()) {
        return fail(code, "the newest edition is at " + answer.path());
    }
    return code == Code::kOk ? Status() : fail(code);
}

std::string attachment_named(const std::string& name) {
    return fmt::format("attachment; filename=\"{0}\"; filename*=UTF-8''{0}",
                       client::encode_segment(name));
}

bool has_edition_already(const ServerRequest& request, const std::string& tag) {
    const std::string& known = request.header("If-None-Match");
    return known == "*" || known.find(tag) != std::string::npos;
}

std::optional<client::ByteRange> wanted_range(const ServerRequest& request, const std::string& tag,
                                              std::uint64_t size) {
    std::string_view rest = request.header("Range");
    if (request.method != "GET" || client::take_until(rest, "=") != "bytes" ||
        rest.find('-') == std::string_view::npos ||
        (request.has_header("If-Range") && request.header("If-Range") != tag)) {
        return std::nullopt;
    }
    const std::string_view start = client::take_until(rest, "-");
    const auto first = parse_whole<std::uint64_t>(start);
    const auto last = parse_whole<std::uint64_t>(rest);
    if (start.empty() && last) {
        return client::ByteRange{size - std::min(size, *last), std::nullopt};
    }
    if (first && (rest.empty() || (last && *last >= *first))) {
        return client::ByteRange{*first, last};
    }
    return std::nullopt;
}

}  // namespace sanquan::seller
