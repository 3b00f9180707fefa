// How a play writes an act: protobuf's text format, with ¥ for fen, @ for a moment, ~ for a span and # for a digest.
#pragma once

#include "tests/referee/judge/ledger.h"

namespace sanquan::referee::players {

// Such as "90s", "5m", "2h" or "30d".
std::uint64_t span_ms(const std::string& span);
// The digest of a file that holds only this word.
Bytes digest_of(const std::string& word);
// "#word" for a digest that was made from a word, and otherwise the quoted bytes.
std::string write_bytes(const Bytes& bytes);
// Reads "SENDER[/KEY][+SIGNER…]: operation { … }".
Act read_act(std::string line, std::uint64_t now_ms);

}  // namespace sanquan::referee::players
