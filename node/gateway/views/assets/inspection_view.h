// The signed inspections of an asset's file, and its promise of columns (docs/reference/forms.md#inspections). Gateway threads.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "node/gateway/access/viewer.h"

namespace sanquan::node {

// Adds `inspections` to `holder`, if the ledger's rules have them. An empty `file` means what a buyer would get now. The asset exists.
void add_inspections(const StateSnapshot& state, const std::string& code, ByteView file,
                     const MaybeViewer& viewer, boost::json::object& holder);

// Adds the seller's newest inspection of any file, and the one from before desensitising, to those `inspections`.
void add_related_inspections(const StateSnapshot& state, const std::string& code,
                             boost::json::object& holder);

// Whether columns were promised at that time, and others or none are promised now.
bool has_changed_columns(const LedgerService& ledger, const std::string& code, TimeMs since);

}  // namespace sanquan::node
