#include "client/cli/operations/key_file.h"

#include <sstream>

#include "client/support/answer.h"
#include "client/support/read_file.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/operations_party.pb.h"
#include "ledger/codec/strict_json.h"
#include "ledger/model/key_possession.h"
#include "ledger/model/wire_keys.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kPublicKeyFileBytesMax = 64U << 10U;

Result<boost::json::object> parse_key_entry(const std::string& text, const Chain& chain,
                                            const std::string& organisation) {
    const auto value = parse_strict_json(text);
    const auto entry = value && value->is_object() ? value->get_object() : boost::json::object();
    // The Java example prints only the registration, whose proof of possession names the organisation.
    const bool is_bare = !entry.contains("registration");
    if (is_bare && !entry.contains("possession")) {
        return fail(Code::kBadRequest,
                    text.find("PRIVATE KEY") == std::string::npos
                        ? "this is not a public key file"
                        : "this is a private key, which must stay with its owner");
    }
    const auto& stated = is_bare ? entry : member_object(entry, "registration");
    if (const auto owner = member_text(entry, "organisation"); !is_bare && owner != organisation) {
        return fail(Code::kBadRequest, "the key was made for '" + owner + "'");
    }
    wire::KeyRegistration registration;
    SANQUAN_TRY(from_json(stated, registration));
    SANQUAN_TRY_ASSIGN(const auto key, from_wire(registration.key()));
    // SECURITY: people compare key_id with the member, so it must be the id of the key that is registered.
    if ((!is_bare && member_text(entry, "key_id") != key.id().hex()) ||
        !verify(key, possession_message(chain, organisation, key), registration.possession())) {
        return fail(Code::kPossessionInvalid,
                    "the file was altered, or made for another ledger or organisation");
    }
    return stated;
}

// One document in any layout, or one a line.
std::vector<std::string> key_entries_in(const std::string& text) {
    std::vector<std::string> entries;
    std::istringstream lines(parse_strict_json(text) ? std::string() : text);
    for (std::string line; std::getline(lines >> std::ws, line);) {
        entries.push_back(line);
    }
    return entries.empty() ? std::vector{text} : entries;
}

}  // namespace

Result<boost::json::array> load_key_files(const std::vector<std::string>& files, const Chain& chain,
                                          const std::string& organisation) {
    const std::string remedy =
        "; ask the member for the output of `sanquan key show " + organisation + " --json`";
    boost::json::array registrations;
    for (const std::string& file : files) {
        SANQUAN_TRY_ASSIGN(const Bytes text, read_whole_file(file, kPublicKeyFileBytesMax));
        for (const std::string& entry : key_entries_in(text)) {
            auto registration = parse_key_entry(entry, chain, organisation);
            if (!registration) {
                return fail(registration.error().code,
                            (file + ": ").append(registration.error().context).append(remedy));
            }
            registrations.push_back(std::move(*registration));
        }
    }
    return registrations;
}

}  // namespace sanquan::cli
