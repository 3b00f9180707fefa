// What a listing says about VAT, for sellers and buyers.
#pragma once

#include <string>

#include "client/api/answers.h"
#include "client/support/language.h"
#include "ledger/codec/invoice.pb.h"

namespace sanquan::cli {

// "including 6% VAT", to follow a price.
std::string vat_text(const Language& language, const wire::SetVat& vat);

// The same in brackets, from a listing's `about`; empty if it states none.
std::string vat_suffix(const Language& language, const api::ListingAbout& about);

}  // namespace sanquan::cli
