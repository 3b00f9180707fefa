// Finds what is wrong in a file of operations before it is signed, and says on which line.
#pragma once

#include <string>
#include <string_view>

#include "ledger/base/result.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::cli {

// Names every wrong date and media type: kBadFieldForm. `path` leads the message, as in "operations[0].".
Status check_field_forms(const wire::Operation& operation, const std::string& path = {});

// Puts "FILE:LINE: " before an error that names a byte or a field of `document`, and "FILE: " before any other.
Error in_file(Error error, const std::string& file, std::string_view document);

}  // namespace sanquan::cli
