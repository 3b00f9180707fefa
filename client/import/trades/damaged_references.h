// What a spreadsheet program makes of a reference that looks like a number or a date. Pure.
//
// It drops leading zeros, keeps fifteen digits, shows long numbers in scientific notation, and turns 3-1 into 1 March.
#pragma once

#include <string>
#include <vector>

namespace sanquan::imports {

// The reference as the ledger holds it: the text itself, or its digest if the ledger would not take the text.
std::string ledger_reference(const std::string& text);

// References are on the ledger for good. If their derivation changed, old files would be booked again.
std::string reference_digest(const std::string& content);

// One reference may be a damaged form of another if its `value` is the other's, or is among the other's `damaged`.
struct ReferenceForms {
    std::string
        value;  // the same for all spellings of one number or date, and for either letter case
    std::vector<std::string> damaged;
};

ReferenceForms reference_forms(const std::string& reference);

// Whether the reference shows by itself that it may have lost digits or become a date.
bool looks_damaged(const std::string& reference);

}  // namespace sanquan::imports
