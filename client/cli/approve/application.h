// The file with which an organisation applies to join: plain JSON, signed by the applicant's key, without a secret.
//
//   {"format": "sanquan-application/1", "chain_id": HEX, "alias": TEXT, "organisation": RegisterOrganisation, "signature": HEX}
//
// The signature covers domain_message("application", chain, alias || 0x00 || the encoded RegisterOrganisation).
#pragma once

#include <filesystem>
#include <string>

#include "client/cli/shell/command.h"
#include "ledger/codec/operations_party.pb.h"
#include "ledger/crypto/signing_key.h"
#include "ledger/model/chain.h"

namespace sanquan::cli {

struct Application {
    std::string alias;  // what the applicant calls itself after --as
    wire::RegisterOrganisation organisation;
};

// The file's text. `key` becomes the organisation's only key.
Result<std::string> signed_application(const Chain& chain, Application application,
                                       const SigningKey& key);

// Reads the text also after a mail program has quoted, wrapped or re-encoded it. The signature shows that nothing was
// misread. kBadApplication.
Result<Application> parse_application(const Context& context, const Chain& chain,
                                      const Bytes& text);

// As above; also kIo and kTooLong. Errors name the file.
Result<Application> load_application(const Context& context, const Chain& chain,
                                     const std::filesystem::path& file);

// Of an application that was parsed.
std::string applicant_key_id(const Application& application);

// Name, id, kind, region and key, one to a line.
std::string application_lines(const Context& context, const Application& application);

// Makes the folder of --profile a profile of the network that `source` describes, without any of its keys.
// Does nothing if it is one already; kBadProfile, kIo.
Status adopt_network(const Context& context, const std::filesystem::path& source);

// Lets `alias` stand for `id`, and says whether it now does. An alias that is taken stays, unless it stands for `replaced`.
// A profile that cannot be written is only worth a warning, because the id always works.
bool remember_alias(Context& context, const std::string& alias, const std::string& id,
                    const std::string& replaced = {});

// Gives the alias to `id` in that client.toml, in place of `replaced`. The rest of the file stays as its owner wrote it.
Status write_alias(const std::filesystem::path& file, const std::string& alias,
                   const std::string& id, const std::string& replaced);

}  // namespace sanquan::cli
