#include "client/seller/storage/s3_faults.h"

#include <fmt/core.h>

#include <algorithm>
#include <array>

#include "client/lib/take_text.h"

namespace sanquan::seller {
namespace {

constexpr std::size_t kStoreCodeBytesMax = 64;

struct KnownStoreFault {
    std::string_view
        names;  // the stores' codes, or the statuses that mean the same without a known code
    std::string_view sentence;
    bool may_pass = false;
    Code code = Code::kStoreUnavailable;
};

constexpr auto kKnownStoreFaults = std::to_array<KnownStoreFault>({
    {"NoSuchKey 404", "the store has no such object", false, Code::kFileNotServed},
    {"NoSuchBucket", "the store has no such bucket; check its url in files.toml", false,
     Code::kFileNotServed},
    {"InvalidObjectState", "the object is archived; the seller must restore it in the store", false,
     Code::kFileNotServed},
    {"PreconditionFailed 412", "the object changed while it was being read", false,
     Code::kFileChanged},
    {"SignatureDoesNotMatch",
     "the store refuses the signature; check the secret key in its credentials_file, and its "
     "region"},
    {"InvalidAccessKeyId",
     "the store does not know the access key; check its credentials_file, where a temporary key "
     "needs its session_token"},
    // The file may be renewed at this very moment.
    {"ExpiredToken SecurityTokenExpired TokenRefreshRequired",
     "the store's temporary credentials have expired; renew its credentials_file", true},
    {"InvalidToken InvalidSecurityToken",
     "the store refuses the session token; renew its credentials_file"},
    {"RequestTimeTooSkewed", "the seller's clock differs too much from the store's; set the clock"},
    {"AuthorizationHeaderMalformed IllegalLocationConstraintException InvalidRegion",
     "the store expects another region; correct its region in files.toml"},
    {"PermanentRedirect TemporaryRedirect 301 302 307 308",
     "the bucket is at another address; correct the store's url and region in files.toml"},
    {"SecondLevelDomainForbidden VirtualHostDomainRequired PathStyleDomainForbidden",
     "the store wants the bucket in the host name; write its url as https://BUCKET.HOST in "
     "files.toml"},
    {"AccessDenied 401 403",
     "the store denies access; check the object's name, and that the credentials may read it"},
    {"SlowDown Throttling 429 503", "the store is busy", true},
    {"InternalError RequestTimeout 408 500 502 504", "the store has a fault of its own", true},
});

std::string_view store_code_in(std::string_view document) {
    client::take_until(document, "<Code>");
    const std::string_view code = client::take_until(document, "</Code>");
    const bool is_word = std::ranges::all_of(code, [](char one) {
        return (one >= 'A' && one <= 'Z') || (one >= 'a' && one <= 'z') || one == '.';
    });
    return is_word && code.size() <= kStoreCodeBytesMax ? code : std::string_view();
}

const KnownStoreFault* find_store_fault(std::string_view name) {
    for (const KnownStoreFault& fault : kKnownStoreFaults) {
        for (std::string_view names = fault.names; !names.empty();) {
            if (client::take_until(names, " ") == name) {
                return &fault;
            }
        }
    }
    return nullptr;
}

}  // namespace

StoreFault explain_store_refusal(unsigned status, std::string_view document, bool is_writing) {
    const std::string_view code = store_code_in(document);
    const KnownStoreFault* known = find_store_fault(code);
    known = known != nullptr ? known : find_store_fault(std::to_string(status));
    KnownStoreFault fault =
        known != nullptr ? *known : KnownStoreFault{"", "the store refuses the request"};
    if (is_writing && known == find_store_fault("AccessDenied")) {
        fault.sentence =
            "the store denies access; the credentials need the rights to write and delete objects, "
            "and to abort multipart uploads";
    }
    return {{fault.code, fmt::format("{} (HTTP {}{}{})", fault.sentence, status,
                                     code.empty() ? "" : " ", code)},
            fault.may_pass};
}

}  // namespace sanquan::seller
