// Makes the proof of whether a party could use an edition at a moment, for `sanquan trace --holder`.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <string>

#include "client/cli/proofs/right_reading.h"
#include "client/cli/shell/command.h"
#include "client/lib/ledger_client.h"

namespace sanquan::cli {

struct RightQuestion {
    std::string asset;
    std::string holder;         // an alias or an id
    std::string at;             // a date, a time or a height; empty: now
    std::uint32_t edition = 0;  // 0: the newest then
    std::string
        content;  // a fingerprint, to ask about exactly that file; `edition` then serves only older nodes
    std::string as;
    std::string out;  // empty: only print the answer
};

// Prints the answer and writes the page, sealed with the key of `as`. "It could not" is an answer, not a failure.
Status prove_right(Context& context, const RightQuestion& question);

// A height stays as it is. A time or the end of a date becomes the last provable height before it.
Result<std::string> provable_height(Context& context, client::LedgerClient& ledger,
                                    const std::string& at);

std::string right_reading_text(const Context& context, const RightReading& reading);
boost::json::object right_reading_json(const RightClaim& claim, const RightReading& reading);

}  // namespace sanquan::cli
