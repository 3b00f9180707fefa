// Names as keys. Ids on existing ledgers were made with these functions, so their results must never change.
#pragma once

#include <string>
#include <vector>

namespace sanquan::imports {

// A name as release 0.1 wrote it: what a ledger name may not hold became a blank, and the rest was cut to fit.
std::string released_name(const std::string& value);

// Lower-case ASCII with single blanks: two spellings of one publisher give one key.
std::string fold_name(const std::string& name);

// The folded names, one per line.
std::string path_key(const std::vector<std::string>& path);

// The id of the keyless organisation that stands for `key`: "X-U" and 24 digits of its hash.
std::string unclaimed_id(const std::string& key);

}  // namespace sanquan::imports
