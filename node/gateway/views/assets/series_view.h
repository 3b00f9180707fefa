// An asset's editions and their series, as the API shows them. The caller has checked who may read the asset. Any thread.
#pragma once

#include <boost/json/object.hpp>
#include <optional>
#include <string>

#include "contracts/core/block_context.h"
#include "contracts/market/delivery/included_editions.h"
#include "ledger/codec/edition.pb.h"
#include "ledger/state/read_view.h"

namespace sanquan::node {

// What the offices have approved, and whether editions come as promised. The asset exists.
boost::json::object series_json(const ReadView& view, const contracts::BlockContext& block,
                                const std::string& code);

// Adds that as `series`, if the asset is live data or has editions on record.
void add_series(const ReadView& view, const contracts::BlockContext& block, const std::string& code,
                boost::json::object& shown);

// Adds `undeliverable`, if the seller's server has said that it cannot deliver the asset, or its host may not.
void add_undeliverable(const ReadView& view, const contracts::BlockContext& block,
                       const std::string& code, const std::string& seller,
                       boost::json::object& shown);

// The record with its `state`, and with `included` if there is a licence to ask about.
boost::json::object edition_json(const ReadView& view, const contracts::BlockContext& block,
                                 const wire::EditionRecord& edition,
                                 const std::optional<contracts::IncludedEditions>& licence);

}  // namespace sanquan::node
