// One block in the forms that PostgreSQL reads, made from the answers of /v1/changes and /v1/journal.
#pragma once

#include <boost/json/value.hpp>
#include <cstdint>
#include <string>
#include <string_view>

#include "client/api/answers.h"
#include "ledger/base/result.h"
#include "ledger/display/time_text.h"

namespace sanquan::mirror {

struct BlockCopy {
    std::int64_t height = 0;
    std::string time;  // with its offset from UTC
    std::string day;   // in the mirror's zone
    std::string state_root;
    std::string header_digest;
    std::string changes;  // JSON
    std::string lines;    // for copy_statement()
    std::uint64_t rows = 0;
};

// Reads an element of `blocks` of /v1/changes; kBadAnswer.
Result<BlockCopy> make_block_copy(const api::ChangePageBlocksItem& block, Zone zone);
// Adds a row of /v1/journal; kBadAnswer.
Status add_row(BlockCopy& block, const boost::json::object& row);
std::string copy_statement();
// JSON that PostgreSQL accepts.
std::string jsonb_text(const boost::json::value& value);

// kBadAnswer
Result<std::int64_t> parse_number(std::string_view digits);

}  // namespace sanquan::mirror
