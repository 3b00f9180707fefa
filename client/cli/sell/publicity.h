// What a sale shows to everybody: its sample, with --sample, and its listing, with --public.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "client/cli/sell/sale.h"
#include "client/lib/ledger_client.h"

namespace sanquan::cli {

wire::Operation statement_about(const std::string& subject, const std::string& form);

// The statements of one form about a subject. An empty `status` matches any.
Result<std::vector<boost::json::object>> load_statements(client::LedgerClient& ledger,
                                                         const std::string& subject,
                                                         const std::string& form,
                                                         const std::string& status);

// Only of such data may a part be disclosed.
bool is_general_and_impersonal(const Sale& sale);

// Reads the file that --sample names. kBadRequest.
Status read_sample(const Context& context, Sale& sale);

// Refuses the two options for data that may not be shown, before anything is signed.
Status check_publicity(const Context& context, const Sale& sale);

// Finds out which owners have consented to the sample.
Status read_consents(client::LedgerClient& ledger, Sale& sale);

// The party's consent, if it owns a share and has not given it yet.
std::optional<wire::Operation> missing_consent(const SellingParty& party, const Sale& sale);

wire::Operation public_listing(const Sale& sale);

// Who else must act before the sample is shown, or an empty text.
std::string sample_advice(const Context& context, const SellingParty& party, const Sale& sale);

}  // namespace sanquan::cli
