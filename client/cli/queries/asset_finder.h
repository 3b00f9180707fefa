// Finds the asset that a user means, among the records that the caller may read.
#pragma once

#include <optional>
#include <string>

#include "client/api/answers.h"
#include "client/cli/shell/command.h"
#include "client/lib/ledger_client.h"

namespace sanquan::cli {

struct FoundAsset {
    std::string code;
    std::optional<api::ContentMatches> content = {};  // its first match is the asset
    std::string fingerprint = {};  // if the subject is a data file or its fingerprint
};

// `subject` is a data file or its fingerprint, an asset's code, an order, a grant, or a voucher's number or file.
// kNotFound, and kBadRequest if several assets fit equally well.
Result<FoundAsset> find_meant_asset(Context& context, client::LedgerClient& ledger,
                                    const std::string& subject, bool is_member, ByteView salt = {});

}  // namespace sanquan::cli
