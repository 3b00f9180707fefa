// Keeps a service's addresses, paths and secrets out of the texts that are taken from its document. Pure.
//
// Such a document was written for colleagues, and what reaches the ledger stays there for ever.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <string_view>

namespace sanquan::trade {

class Redactor {
  public:
    void add_host_of(std::string_view url);
    void add_path(std::string_view path);
    // Each line is NAME: VALUE.
    void add_secrets(std::string_view header_lines);

    // Every URL and private IPv4 address counts too.
    [[nodiscard]] bool would_redact(std::string_view text) const;
    // One line of at most `bytes_max` that the ledger takes, with … in place of each such word.
    [[nodiscard]] std::string public_text(std::string_view text, std::size_t bytes_max) const;

  private:
    std::set<std::string> words_{"localhost"};  // in lower case
    std::set<std::string> paths_;               // only their first segments
};

// Whether a parameter of this name probably holds a credential, so that its example may be a real one.
bool names_a_secret(std::string_view name);

}  // namespace sanquan::trade
