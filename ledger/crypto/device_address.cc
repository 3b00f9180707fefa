#include "ledger/crypto/device_address.h"

#include <p11-kit/p11-kit.h>
#include <p11-kit/uri.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <span>

#include "ledger/base/assert.h"
#include "ledger/crypto/key_address.h"

namespace sanquan {
namespace {

constexpr std::string_view kTokenScheme = "pkcs11:";
constexpr std::string_view kProgramScheme = "program:";
constexpr std::size_t kAddressBytesMax = 2'048;
constexpr std::uint32_t kTimeoutMsMax = 600'000;
constexpr std::array<std::string_view, 4> kTokenQuery = {"module-path", "module-name", "pin-source",
                                                         "x-timeout-ms"};
constexpr std::array<std::string_view, 3> kProgramQuery = {"key", "pin-source", "x-timeout-ms"};

tl::unexpected<Error> refuse(std::string why) {
    return fail(Code::kKeyAddressInvalid, std::move(why));
}

std::string lowered(std::string_view text) {
    std::string result(text);
    std::ranges::transform(result, result.begin(), [](char c) {
        return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    });
    return result;
}

bool is_one_word(std::string_view text) {
    return std::ranges::none_of(
        text, [](char c) { return static_cast<unsigned char>(c) <= ' ' || c == 0x7f; });
}

std::string text_or_empty(const char* text) { return text == nullptr ? "" : text; }

// SECURITY: p11-kit takes any name, but a misspelt `pin-value` would then be shown with the address.
Status check_query_names(std::string_view query, std::span<const std::string_view> known) {
    while (!query.empty()) {
        const std::string_view pair = query.substr(0, query.find('&'));
        query.remove_prefix(std::min(query.size(), pair.size() + 1));
        if (std::ranges::find(known, pair.substr(0, pair.find('='))) == known.end()) {
            std::string names;
            for (const std::string_view one : known) {
                names.append(names.empty() ? "" : ", ").append(one);
            }
            return refuse("after the ? it may have only " + names + ", joined by &");
        }
    }
    return {};
}

Result<std::shared_ptr<p11_kit_uri>> parse_uri(const std::string& text) {
    p11_kit_be_quiet();
    std::shared_ptr<p11_kit_uri> uri(p11_kit_uri_new(), &p11_kit_uri_free);
    SANQUAN_ASSERT(uri != nullptr);
    const int outcome = p11_kit_uri_parse(text.c_str(), P11_KIT_URI_FOR_ANY, uri.get());
    if (outcome != P11_KIT_URI_OK) {
        return refuse(p11_kit_uri_message(outcome));
    }
    if (p11_kit_uri_any_unrecognized(uri.get()) != 0) {
        return refuse(
            "before the ? it has a name that RFC 7512 lacks, or a value that is too long");
    }
    return uri;
}

Status read_query(DeviceAddress& address) {
    p11_kit_uri* uri = address.uri.get();
    if (const char* source = p11_kit_uri_get_pin_source(uri); source != nullptr) {
        const std::string_view file(source);
        address.pin_file = file.substr(file.starts_with("file:") ? 5 : 0);
        if (!address.pin_file.starts_with('/')) {
            return refuse("pin-source must be the absolute path of a file");
        }
    }
    if (const char* path = p11_kit_uri_get_module_path(uri); path != nullptr && *path != '/') {
        return refuse("module-path must be an absolute path");
    }
    if (const char* given = p11_kit_uri_get_vendor_query(uri, "x-timeout-ms"); given != nullptr) {
        const std::string digits(given);
        const char* last = digits.c_str() + digits.size();
        std::uint32_t ms = 0;
        if (std::from_chars(digits.c_str(), last, ms).ptr != last || ms == 0 ||
            ms > kTimeoutMsMax) {
            return refuse("x-timeout-ms must be a whole number from 1 to 600000");
        }
        address.timeout = std::chrono::milliseconds(ms);
    }
    address.key_name = text_or_empty(p11_kit_uri_get_vendor_query(uri, "key"));
    if (!is_one_word(address.key_name)) {
        return refuse("a program's key has no space in its name");
    }
    return {};
}

std::string percent_encoded(std::string_view name) {
    std::string result;
    for (const char c : name) {
        const bool plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
                           (c >= '0' && c <= '9') || c == '-' || c == '.' || c == '_';
        result += plain ? std::string(1, c) : "%" + to_hex(ByteView(&c, 1));
    }
    return result;
}

// Appends `more` to the value that follows `head` in `list`, or adds that entry.
std::string extended(std::string_view list, char separator, const std::string& head,
                     const std::string& more) {
    std::string result(list);
    const std::size_t start = (separator + result).find(separator + head);
    if (start == std::string::npos) {
        return result + (list.empty() ? "" : std::string(1, separator)) + head + more;
    }
    return result.insert(std::min(result.find(separator, start), result.size()), more);
}

std::string_view query_of(std::string_view text) {
    const std::size_t mark = text.find('?');
    return mark == std::string_view::npos ? "" : text.substr(mark + 1);
}

// What stands between the scheme and the query.
std::string_view path_of(std::string_view text) {
    return text.substr(0, text.find('?')).substr(text.find(':') + 1);
}

}  // namespace

bool is_device_address(std::string_view address) {
    const std::string start = lowered(address.substr(0, kProgramScheme.size()));
    return start.starts_with(kTokenScheme) || start == kProgramScheme;
}

Result<DeviceAddress> parse_device_address(std::string_view text,
                                           const std::string& passphrase_file) {
    if (!is_device_address(text) || text.size() > kAddressBytesMax) {
        return refuse("an address begins with pkcs11: or program:, and has at most 2048 bytes");
    }
    const std::string lower = lowered(text);
    if (lower.find("pin-value") != std::string::npos) {
        return refuse(
            "pin-value would show the PIN to others; write it into a file of mode 0600, and name "
            "that with pin-source");
    }
    if (!is_one_word(text)) {
        return refuse("write a space as %20");
    }
    DeviceAddress address;
    address.text = text;
    address.pin_file = passphrase_file;
    const std::string query(query_of(text));
    if (lower.starts_with(kProgramScheme)) {
        address.program = path_of(text);
        if (!address.program.starts_with('/')) {
            return refuse("program: must be followed by an absolute path");
        }
        SANQUAN_TRY(check_query_names(query, kProgramQuery));
        SANQUAN_TRY_ASSIGN(address.uri, parse_uri("pkcs11:?" + query));
    } else {
        SANQUAN_TRY(check_query_names(query, kTokenQuery));
        SANQUAN_TRY_ASSIGN(address.uri, parse_uri(address.text));
    }
    SANQUAN_TRY(read_query(address));
    return address;
}

Result<PublicKey> parse_device_key(std::string_view line) {
    const std::string_view word = line.substr(0, line.find(' '));
    PublicKey key;
    SANQUAN_TRY_ASSIGN(key.algorithm, parse_key_algorithm(word));
    SANQUAN_TRY_ASSIGN(key.bytes, from_hex(line.substr(std::min(word.size() + 1, line.size()))));
    SANQUAN_TRY(check_key_admissible(key));
    return key;
}

Status check_key_address(std::string_view address) {
    SANQUAN_TRY(parse_device_address(address, ""));
    return {};
}

Result<std::string> with_key_name(std::string_view address, std::string_view name) {
    SANQUAN_TRY_ASSIGN(const DeviceAddress parsed, parse_device_address(address, ""));
    const std::string query(query_of(address));
    const std::string more = percent_encoded(name);
    if (!parsed.program.empty()) {
        return "program:" + parsed.program + "?" + extended(query, '&', "key=", more);
    }
    return "pkcs11:" + extended(path_of(address), ';', "object=", more) +
           (query.empty() ? "" : "?" + query);
}

}  // namespace sanquan
