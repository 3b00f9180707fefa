// Keys with their powers, as the API shows them. Powers are public, and labels and sums are their organisation's. Any thread.
#pragma once

#include <boost/json/object.hpp>

#include "node/gateway/access/viewer.h"
#include "node/reports/journal/table.h"

namespace sanquan::node {

// What anybody may know of a key of any kind; kNotFound.
Result<boost::json::object> public_key_json(const ReadView& view, ByteView key_id, TimeMs now);

// A key that exists, with its label, daily sums and spending.
boost::json::object person_json(const ReadView& view, ByteView key_id, TimeMs now);

// Adds `team_keys` to the register's entry of an organisation that has any.
void add_team_keys(const ReadView& view, const std::string& organisation,
                   boost::json::object& entry);

// BOUND: rows of a page with keys, each of which may need a block of its own.
constexpr std::size_t kRowsWithKeysMax = 200;

// Adds the columns `keys` and `key_label` to the journal: those of the viewer's keys that signed each row's transaction.
Status add_signing_keys(const LedgerService& ledger, const Viewer& viewer, journal::Table& rows);

}  // namespace sanquan::node
