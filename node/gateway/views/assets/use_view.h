// Whether a party could use an edition at a moment: the member `use` of /v1/rights. Any thread.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "contracts/core/block_context.h"
#include "ledger/base/result.h"
#include "ledger/codec/edition.pb.h"
#include "ledger/state/read_view.h"

namespace sanquan::node {

struct UseQuestion {
    std::string asset;
    std::string holder;
    std::uint32_t edition = 0;        // 0: the newest
    std::vector<std::string> grants;  // they exist, and the reader may see them
    Bytes content = {};               // asks about exactly this file instead of an edition
};

// A fingerprint in a request. kBadRequest.
Result<Bytes> parse_content(const std::string& hex);

// The asset's edition that has these bytes. A file that was processed in place has none.
std::optional<wire::EditionRecord> edition_of_content(const ReadView& view, const std::string& code,
                                                      ByteView content);

// Judges each grant, ownership and the open channel. kNotFound when the asset did not exist yet.
Result<boost::json::object> use_json(const ReadView& view, const contracts::BlockContext& block,
                                     const UseQuestion& question);

}  // namespace sanquan::node
