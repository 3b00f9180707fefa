// State records and receipts as JSON, by the word that leads their key.
#pragma once

#include <boost/json/object.hpp>
#include <boost/json/value.hpp>

#include "ledger/base/bytes.h"

namespace sanquan::cli {

// The record, decoded by its key's first word; hexadecimal when this build knows no such record.
boost::json::value decoded_record(const Bytes& key, const Bytes& value);

// A canonical wire::Receipt with its codes by name; hexadecimal when it cannot be decoded.
boost::json::value decoded_receipt(const Bytes& receipt);

}  // namespace sanquan::cli
