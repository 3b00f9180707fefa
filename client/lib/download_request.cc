#include "client/lib/download_request.h"

#include <algorithm>
#include <array>
#include <boost/json/object.hpp>
#include <utility>

#include "client/lib/ledger_client.h"
#include "client/lib/take_text.h"
#include "ledger/base/assert.h"
#include "ledger/base/number.h"
#include "ledger/codec/strict_json.h"
#include "ledger/crypto/digest.h"
#include "ledger/crypto/random.h"

namespace sanquan::client {
namespace {

constexpr std::size_t kDownloadNonceBytes = 16;
constexpr std::size_t kDownloadNameBytesMax = 256;
constexpr std::string_view kRangeUnit = "bytes=";

using DownloadParameter = std::pair<std::string_view, std::string Download::*>;
constexpr std::array<DownloadParameter, 5> kDownloadParameters{{{"order", &Download::order},
                                                                {"grant", &Download::grant},
                                                                {"use", &Download::use},
                                                                {"sealed", &Download::sealed},
                                                                {"calls", &Download::calls}}};

Bytes download_message(const ChainId& chain, const DownloadText& text, TimeMs time,
                       ByteView nonce) {
    std::string body = "GET\n";
    body.append(text.seller).append("\n").append(text.target).append("\n");
    body.append(text.range).append("\n").append(std::to_string(time.value)).append("\n");
    return domain_message("download", chain, body.append(to_hex(nonce)));
}

Result<std::string> decode_download_name(std::string_view encoded) {
    std::string name;
    while (!encoded.empty()) {
        std::optional<std::uint8_t> octet = static_cast<std::uint8_t>(encoded.front());
        std::size_t length = 1;
        if (encoded.front() == '%') {
            length = 3;
            octet = encoded.size() < length ? std::nullopt
                                            : parse_whole<std::uint8_t>(encoded.substr(1, 2), 16);
        }
        if (!octet || *octet < ' ') {
            return fail(Code::kBadRequest, "the target has a bad escape or a control character");
        }
        name.push_back(static_cast<char>(*octet));
        encoded.remove_prefix(length);
    }
    if (name.empty() || name.size() > kDownloadNameBytesMax) {
        return fail(Code::kBadRequest, "an asset, order, grant or use has 1 to 256 bytes");
    }
    return name;
}

Result<ByteRange> parse_byte_range(std::string_view text) {
    const bool has_form = text.starts_with(kRangeUnit) && text.find('-') != std::string_view::npos;
    std::string_view rest = has_form ? text.substr(kRangeUnit.size()) : std::string_view();
    const auto first = parse_whole<std::uint64_t>(take_until(rest, "-"));
    const auto last = parse_whole<std::uint64_t>(rest);
    if (!first || (!rest.empty() && (!last || *last < *first))) {
        return fail(Code::kBadRequest, "Range must be bytes=FIRST- or bytes=FIRST-LAST");
    }
    return ByteRange{*first, last};
}

}  // namespace

std::string encode_segment(std::string_view text) {
    std::string encoded;
    for (const char letter : percent_encode(text)) {
        encoded += letter == '/' ? std::string("%2F") : std::string(1, letter);
    }
    return encoded;
}

Result<std::string> sign_download(const ChainId& chain, const DownloadText& text,
                                  const SigningKey& key, TimeMs time) {
    const Bytes nonce = random_bytes(kDownloadNonceBytes);
    SANQUAN_TRY_ASSIGN(const Bytes signature,
                       key.try_sign(download_message(chain, text, time, nonce)));
    return "Sanquan-Download key=" + to_hex(key.public_key().encode()) +
           ", ts=" + std::to_string(time.value) + ", nonce=" + to_hex(nonce) +
           ", signature=" + to_hex(signature);
}

Result<HttpRequest> try_make_download_request(const ChainId& chain, const Download& download,
                                              const SigningKey* key, TimeMs time) {
    HttpRequest request;
    request.target.append(kFilesPath).append(encode_segment(download.asset));
    std::string_view separator = "?";
    for (const auto& [name, member] : kDownloadParameters) {
        if (!(download.*member).empty()) {
            request.target.append(separator).append(name).append("=");
            request.target.append(encode_segment(download.*member));
            separator = "&";
        }
    }
    if (download.edition != 0) {
        request.target.append(separator).append("edition=" + std::to_string(download.edition));
    }
    std::string range;
    if (download.range) {
        range.append(kRangeUnit).append(std::to_string(download.range->first)).append("-");
        range.append(download.range->last ? std::to_string(*download.range->last) : "");
        request.headers.emplace_back("Range", range);
    }
    if (key != nullptr) {
        SANQUAN_TRY_ASSIGN(
            const std::string authorization,
            sign_download(chain, {download.seller, request.target, range}, *key, time));
        request.headers.emplace_back("Authorization", authorization);
    }
    return request;
}

HttpRequest make_download_request(const ChainId& chain, const Download& download,
                                  const SigningKey* key, TimeMs time) {
    auto request = try_make_download_request(chain, download, key, time);
    SANQUAN_ASSERT(request.has_value());
    return *std::move(request);
}

std::optional<TimeMs> time_of_stale_refusal(const HttpResponse& response) {
    if (problem_error(response).code != Code::kRequestStale) {
        return std::nullopt;
    }
    const auto problem = parse_strict_json(response.body, kAnswerBytesMax);
    const auto* member = problem ? problem->as_object().if_contains("time_ms") : nullptr;
    const auto time = member != nullptr && member->is_string()
                          ? parse_whole<std::uint64_t>(member->get_string().subview())
                          : std::nullopt;
    return time ? std::optional(TimeMs{*time}) : std::nullopt;
}

Result<Download> parse_download(const DownloadText& text) {
    if (!text.target.starts_with(kFilesPath)) {
        return fail(Code::kNoSuchResource, "files are at /v1/files/ASSET");
    }
    Download download;
    download.seller = text.seller;
    std::string_view rest = text.target.substr(kFilesPath.size());
    SANQUAN_TRY_ASSIGN(download.asset, decode_download_name(take_until(rest, "?")));
    while (!rest.empty()) {
        std::string_view value = take_until(rest, "&");
        const std::string_view name = take_until(value, "=");
        if (name == "edition" && download.edition == 0) {
            download.edition = parse_whole<std::uint32_t>(value).value_or(0);
            if (download.edition == 0) {
                return fail(Code::kBadRequest, "editions are numbered from 1");
            }
            continue;
        }
        const auto* known = std::ranges::find(kDownloadParameters, name, &DownloadParameter::first);
        if (known == kDownloadParameters.end() || !(download.*known->second).empty()) {
            return fail(
                Code::kBadRequest,
                "the parameters are order, grant, use, sealed, calls and edition, once each");
        }
        SANQUAN_TRY_ASSIGN(download.*known->second, decode_download_name(value));
    }
    const bool names_order = !download.order.empty();
    const bool names_grant = !download.grant.empty();
    if ((names_order && names_grant) || (!download.use.empty() && !names_order && !names_grant)) {
        return fail(Code::kBadRequest, "name either an order or a grant");
    }
    if (!text.range.empty()) {
        SANQUAN_TRY_ASSIGN(download.range, parse_byte_range(text.range));
    }
    return download;
}

Result<DownloadSigner> verify_download(const ChainId& chain, const DownloadText& text,
                                       std::string_view authorization) {
    const auto encoded_key = from_hex(take_credential(authorization, "Sanquan-Download key="));
    const auto key = PublicKey::decode(encoded_key.value_or(Bytes()));
    const auto time = parse_whole<std::uint64_t>(take_credential(authorization, "ts="));
    const auto nonce = from_hex(take_credential(authorization, "nonce="));
    const auto signature = from_hex(take_credential(authorization, "signature="));
    if (!key || !time || !nonce || nonce->size() != kDownloadNonceBytes || !signature ||
        !authorization.empty()) {
        return fail(Code::kAuthenticationFailed,
                    "write Authorization: Sanquan-Download key=HEX, ts=MILLISECONDS, nonce=HEX, "
                    "signature=HEX");
    }
    if (!verify(*key, download_message(chain, text, TimeMs{*time}, *nonce), *signature)) {
        return fail(Code::kAuthenticationFailed,
                    "the signature does not cover this chain, seller, target and range");
    }
    return DownloadSigner{key->id(), TimeMs{*time}, *nonce};
}

}  // namespace sanquan::client
