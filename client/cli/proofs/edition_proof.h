// Fetches the voucher of an edition, and says what it shows.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <string>

#include "client/cli/shell/command.h"
#include "client/lib/ledger_client.h"
#include "client/trade/edition_voucher.h"

namespace sanquan::cli {

struct EditionWish {
    std::string asset;
    std::uint32_t number = 0;
    std::string order;  // empty: the user's first order whose licence includes the edition
};

struct ProvenEdition {
    Bytes file;
    trade::VerifiedEdition verified;
};

// kProofInvalid when the node proves another asset or edition.
Result<ProvenEdition> fetch_edition_voucher(const Context& context, client::LedgerClient& ledger,
                                            const ChainId& chain, const EditionWish& wish);

// These use nothing but the voucher, and their text is safe for a terminal.
std::string edition_details(const Context& context, const wire::EditionRecord& edition);
boost::json::object proven_edition_json(const wire::EditionRecord& edition);

}  // namespace sanquan::cli
