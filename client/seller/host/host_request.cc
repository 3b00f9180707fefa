#include "client/seller/host/host_request.h"

#include <algorithm>
#include <array>
#include <vector>

#include "client/lib/download_request.h"
#include "client/lib/take_text.h"
#include "client/seller/storage/kept_editions.h"
#include "client/seller/storage/samples.h"
#include "ledger/base/number.h"

namespace sanquan::seller {
namespace {

struct HostRoute {
    std::string_view method;
    std::string_view word;  // after the seller
    std::size_t names = 0;  // after the word
    HostRequest::Verb verb = {};
};

constexpr auto kHostRoutes = std::to_array<HostRoute>({
    {"GET", "", 0, HostRequest::Verb::kList},
    {"GET", "after", 1, HostRequest::Verb::kList},
    {"GET", "files", 2, HostRequest::Verb::kFetch},
    {"POST", "files", 4, HostRequest::Verb::kPiece},
    {"POST", "samples", 2, HostRequest::Verb::kSample},
    {"POST", "remove", 2, HostRequest::Verb::kRemove},
    {"POST", "remove", 0, HostRequest::Verb::kRemoveAll},
});

Result<UploadPiece> parse_upload_piece(const ServerRequest& request,
                                       const std::vector<std::string>& names) {
    UploadPiece piece{names[0], names[1], request.body.size(), 0, request.body};
    if (!names_a_copy(piece.asset, piece.content)) {
        return fail(Code::kBadRequest,
                    "name an asset, and a fingerprint in lower-case hexadecimal");
    }
    if (names.size() == 2) {
        return piece;
    }
    const auto size = parse_whole<std::uint64_t>(names[2]);
    const auto offset = parse_whole<std::uint64_t>(names[3]);
    const auto salt = from_hex(request.header(client::kSaltHeader));
    if (!size || !offset || !salt || (!salt->empty() && salt->size() != kDigestBytes)) {
        return fail(Code::kBadRequest,
                    "size and offset are numbers of bytes, and a salt has 64 hexadecimal digits");
    }
    piece.size = *size;
    piece.offset = *offset;
    piece.salt = *salt;
    return piece;
}

}  // namespace

Result<HostRequest> parse_host_request(const ServerRequest& request) {
    std::string_view rest = std::string_view(request.target).substr(kUploadsPath.size());
    const std::string seller(client::take_until(rest, "/"));
    const std::string_view word = client::take_until(rest, "/");
    std::vector<std::string> names;
    while (!rest.empty()) {
        names.emplace_back(client::take_until(rest, "/"));
    }
    const auto* route = std::ranges::find_if(kHostRoutes, [&](const HostRoute& one) {
        return one.method == request.method && one.word == word && one.names == names.size();
    });
    if (route == kHostRoutes.end() || !is_plain_code(seller)) {
        return fail(Code::kBadRequest,
                    "a host has no such request; see docs/reference/delivery-protocol.md");
    }
    HostRequest asked{route->verb, seller};
    if (names.size() == 1) {
        asked.cursor = names[0];
    } else if (!names.empty()) {
        SANQUAN_TRY_ASSIGN(asked.piece, parse_upload_piece(request, names));
    }
    return asked;
}

}  // namespace sanquan::seller
