// The small file in which a member tells the bank its account. The ledger holds only its salted digest, which the member
// has signed, so a file that was changed on its way is worthless.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "client/support/language.h"
#include "ledger/base/bytes.h"
#include "ledger/base/result.h"
#include "ledger/model/chain.h"

namespace sanquan::bank {

constexpr std::size_t kAccountFileBytesMax = 8'192;
constexpr std::size_t kSaltBytes = 16;

struct AccountFile {
    std::string member;
    std::string bank;  // the settlement bank
    std::string currency;
    std::string holder;
    std::string account;
    std::string branch;
    std::string salt;  // hexadecimal
};

// kBadText names the part that no bank would take.
Status check_account(const AccountFile& file, const Language& language);

// The console computes the same bytes.
Bytes account_digest(const AccountFile& file, Suite suite);

std::string account_file_text(const AccountFile& file);

// kBadEncoding, kBadText.
Result<AccountFile> parse_account_file(std::string_view text, const Language& language);

}  // namespace sanquan::bank
