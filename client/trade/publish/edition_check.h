// Whether a file may become an edition, by what is inside it. Pure.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "client/inspect/inspection.h"
#include "client/support/language.h"
#include "client/trade/signed_inspection.h"

namespace sanquan::trade {

// What a file is compared with.
struct EditionExpectation {
    std::vector<inspect::Column> promised;
    std::optional<SignedInspection> earlier;    // the last edition that was inspected
    std::optional<SignedInspection> corrected;  // it may be older than the promise
    std::string not_personal;                   // one COLUMN=REASON on each line
    bool is_personal = false;
    bool has_new_columns = false;  // on purpose
};

struct EditionCheck {
    inspect::Inspection result;  // with the earlier descriptions
    Explanations explanations;
    Code refusal = Code::kOk;           // kUndeclaredIdentifiers or kColumnsPromised
    std::vector<std::string> findings;  // sentences; without a refusal they only warn
    std::string change;                 // what subscribers are told about new columns
};

EditionCheck check_edition(const Language& language, inspect::Inspection file,
                           const EditionExpectation& expected);

// The file's columns as a new promise. A column that still fits its promised type keeps that.
std::vector<inspect::Column> renewed_promise(const std::vector<inspect::Column>& promised,
                                             const inspect::Inspection& file);

}  // namespace sanquan::trade
