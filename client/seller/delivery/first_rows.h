// The first rows of an open table, read as an inspection reads them. Any thread.
#pragma once

#include <boost/json/object.hpp>
#include <map>
#include <mutex>
#include <string>
#include <string_view>

#include "client/seller/storage/source.h"
#include "ledger/base/result.h"

namespace sanquan::seller {

// `columns`, `rows` and `more` of the first table. There are no columns if the bytes hold none.
boost::json::object read_first_rows(std::string_view bytes, bool is_whole_file);

// Anybody may ask, so it reads one file at a time and remembers the result.
class FirstRows {
  public:
    // kFileNotReady while other files keep it busy, and the codes of Source::read.
    Result<boost::json::object> load(const std::string& fingerprint, Source& source);

  private:
    std::timed_mutex mutex_;
    std::map<std::string, boost::json::object> known_;  // by fingerprint
};

}  // namespace sanquan::seller
