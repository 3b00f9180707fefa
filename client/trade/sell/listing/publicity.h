// What a sale shows to everybody: its sample, with --sample, and its listing, with --public.
#pragma once

#include <optional>
#include <string>

#include "client/trade/ledger.h"
#include "client/trade/sell/sale.h"

namespace sanquan::trade {

constexpr const char* kSampleConsentForm = "sample-consent";

wire::Operation statement_about(const std::string& subject, const std::string& form);

// Only of such data may a part be disclosed.
bool is_general_and_impersonal(const Sale& sale);

// Reads the file that --sample names. kBadRequest.
Status read_sample(const Session& session, Sale& sale);

// Refuses the two options for data that may not be shown, before anything is signed.
Status check_publicity(const Session& session, const Sale& sale);

// Finds out which owners have consented to the sample.
Status read_consents(Ledger& ledger, Sale& sale);

// The party's consent, if it owns a share and has not given it yet.
std::optional<wire::Operation> missing_consent(const SellingParty& party, const Sale& sale);

wire::Operation public_listing(const Sale& sale);

}  // namespace sanquan::trade
