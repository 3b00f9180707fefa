// The reasons of an office's cases, of which the ledger holds only salted digests. docs/reference/cases.md has the format.
#pragma once

#include <filesystem>
#include <string>

#include "client/api/answers.h"
#include "client/support/language.h"
#include "ledger/model/chain.h"

namespace sanquan::cli {

class CaseReasons {
  public:
    CaseReasons(const Language& language, const Chain& chain, std::filesystem::path folder);

    // Stores the text under a new salt, and returns the value to sign. kBadRequest, kIo.
    [[nodiscard]] Result<std::string> keep(const std::string& text) const;
    // Stores those reasons of a colleague's file that were signed in this case. kProofInvalid if there is none.
    [[nodiscard]] Status take(const std::filesystem::path& file, const api::Tables& answer) const;
    // The case with each known text in `reason`, and with `reason_digest` and `reason_salt` beside it.
    [[nodiscard]] Result<api::Tables> reveal(const api::Tables& answer) const;
    // Writes the texts of a revealed case for a colleague.
    static Status write(const std::filesystem::path& file, const api::Tables& revealed);
    static bool lacks_any(const api::Tables& revealed);

    [[nodiscard]] const std::filesystem::path& folder() const { return folder_; }

  private:
    [[nodiscard]] std::string digest_of(const boost::json::object& reason) const;
    [[nodiscard]] Status store(const boost::json::object& reason) const;

    Language language_;
    HashAlgorithm hash_;
    std::filesystem::path folder_;
};

}  // namespace sanquan::cli
