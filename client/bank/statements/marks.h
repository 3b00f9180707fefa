// The words with which banks say what kind of line this is.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "client/bank/statements/draft.h"

namespace sanquan::bank::statements {

// 1 for money that comes in, -1 for money that goes out, and 0 for any other word.
int side_of(std::string_view word);

// A code in capitals, without the leading zeros that a spreadsheet drops.
std::string code_key(std::string_view code);

// The side of each code that a heading explains, as 借贷标志(1收2付) and "D/C (debit=0, credit=1)" do.
std::map<std::string, int> read_legend(std::string_view heading);

Posting posting_of(std::string_view status);

// Whether a column such as 冲账标志 is set.
bool is_flag_set(std::string_view flag);

bool says_pending(std::string_view text);
bool says_reversal(std::string_view text);
LineMark mark_of(const StatementLine& line, std::string_view status);

// Gives each reversal the earlier line that it undoes, unless different lines fit equally well.
void link_reversals(std::vector<StatementLine>& lines);

}  // namespace sanquan::bank::statements
