#include "client/seller/storage/s3_credentials.h"

#include <algorithm>
#include <boost/json/parse.hpp>
#include <initializer_list>

#include "client/lib/take_text.h"
#include "ledger/crypto/secret_file.h"

namespace sanquan::seller {
namespace {

tl::unexpected<Error> bad_credentials(std::string_view fault) {
    return fail(Code::kStoreUnavailable,
                std::string("the store's credentials_file ").append(fault));
}

std::string_view bare_credential(std::string_view text) {
    text = text.substr(0, text.find_last_not_of(" \t\r\n") + 1);
    return text.substr(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
}

Result<StoreCredentials> make_credentials(std::string_view access, std::string_view secret,
                                          std::string_view token) {
    if (access.empty() || secret.empty()) {
        return bad_credentials(
            "must hold ACCESS_KEY:SECRET_KEY, or the JSON of temporary credentials");
    }
    // SECURITY: the access key and the token go into headers.
    const auto is_plain = [](char one) { return one >= ' ' && one <= '~'; };
    const auto has = [secret](std::string_view mark) {
        return secret.find(mark) != std::string_view::npos;
    };
    if (!std::ranges::all_of(access, is_plain) || !std::ranges::all_of(token, is_plain) ||
        has("\u00A0") || has("\u200B") || has("\u3000")) {
        return bad_credentials("has a character that no key has, such as a no-break space");
    }
    SecretBytes keys(access.size() + 1 + secret.size());
    char* const colon = std::ranges::copy(access, keys.data()).out;
    *colon = ':';
    std::ranges::copy(secret, colon + 1);
    return StoreCredentials{std::move(keys), std::string(token)};
}

// The names are those of AWS, Aliyun and Huawei.
Result<StoreCredentials> parse_issued_credentials(std::string_view text) {
    boost::system::error_code error;
    const boost::json::value document = boost::json::parse(text, error);
    const auto member = [&](std::initializer_list<const char*> names) -> std::string_view {
        for (const char* wrapper : {"/", "/Credentials/", "/credential/"}) {
            for (const char* name : names) {
                const auto* found = document.find_pointer(std::string(wrapper) + name, error);
                if (found != nullptr && found->is_string()) {
                    return found->get_string();
                }
            }
        }
        return {};
    };
    return make_credentials(member({"AccessKeyId", "access"}),
                            member({"SecretAccessKey", "AccessKeySecret", "secret"}),
                            member({"SessionToken", "SecurityToken", "securitytoken"}));
}

}  // namespace

Result<StoreCredentials> parse_store_credentials(std::string_view text) {
    if (text.find('\0') != std::string_view::npos) {
        return bad_credentials("seems to be in UTF-16; save it as UTF-8");
    }
    text = bare_credential(without_byte_order_mark(text));
    if (text.starts_with('{')) {
        return parse_issued_credentials(text);
    }
    std::string_view secret = client::take_until(text, "\n");
    const std::string_view access = client::take_until(secret, ":");
    std::string_view token;
    while (!text.empty()) {
        std::string_view line = client::take_until(text, "\n");
        if (bare_credential(client::take_until(line, "=")) == "session_token") {
            token = line;
        }
    }
    return make_credentials(bare_credential(access), bare_credential(secret),
                            bare_credential(token));
}

Result<StoreCredentials> load_store_credentials(const std::filesystem::path& file) {
    const auto content = read_owner_only(file.string());
    if (!content) {
        return bad_credentials(content.error().code == Code::kKeyFileMode
                                   ? "must belong to the service's user and have mode 0600"
                                   : "is missing, unreadable or larger than 16 KiB");
    }
    return parse_store_credentials(content->view());
}

}  // namespace sanquan::seller
