// Reads a proof of a right: what its vouchers prove, and what is only a node's word (docs/reference/proof-of-right.md).
//
// The maker of the page and `sanquan verify` both use it. client/console/src/shared/vouchers/right.ts reads the same way.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/cli/proofs/paper_seal.h"
#include "client/cli/queries/right_words.h"
#include "client/cli/shell/command.h"
#include "ledger/proof/voucher.h"

namespace sanquan::cli {

// The question and a node's answer.
struct RightClaim {
    std::string asset;
    std::string holder;
    std::string code = "NO_RIGHT";
    std::string basis = "NONE";  // a grant, OWNER or OPEN
    std::uint64_t edition = 0;
    std::uint64_t height = 0;
    std::uint64_t time_ms = 0;
    std::uint64_t until_ms = 0;  // 0 unless the licence gained time
    std::uint64_t grants_left_out = 0;
    std::uint64_t hidden_records = 0;
    std::vector<std::uint64_t> stops_ms;  // pairs of beginning and end
    std::string content;                  // the fingerprint, if the question is about a file
    std::uint64_t term_ms =
        0;  // the end of the decisive grant; this and the next come from the party's row of the trace
    std::vector<std::string> delivered;
    std::optional<PaperSigner> signer;
};

struct RightReading {
    std::string sentence;
    bool is_supported = false;  // proven records bear its reason out
    std::string standing;       // says so in words
    std::vector<std::string> proven;
    std::vector<std::string> unproven;
    std::string unproven_title;  // says whose word that is
    std::string issuer;          // the signer's name and id; empty without one
};

bool is_right_proof(ByteView page);
std::string right_claim_html(const RightClaim& claim);
// kBadEncoding.
Result<RightClaim> read_right_claim(ByteView page);

// kProofInvalid when the facts are of another moment or party, or contradict the claim.
Result<RightReading> read_right(const Context& context, const RightClaim& claim,
                                const std::vector<VerifiedFact>& facts);

}  // namespace sanquan::cli
