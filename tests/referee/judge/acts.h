// Writes the referee's own acts, and reads those of the players whatever their kind.
#pragma once

#include <initializer_list>
#include <string_view>
#include <vector>

#include "tests/referee/judge/ledger.h"

namespace sanquan::referee {

using Fen = std::int64_t;
using Names = std::set<std::string>;

// `operation` is protobuf's text format, in which each % stands for the next word and # for a digest.
Act make_act(const std::string& sender, std::string_view operation,
             std::initializer_list<std::string> words = {});

Fen fen_in(const wire::Money& money);
// The value of a fact, or nothing.
std::string fact_in(const Receipt& receipt, const std::string& name);
// Every text in the operation. The ids that it names are among them.
Names texts_in(const wire::Operation& operation);
// All sums of money in the operation together.
Fen money_in(const wire::Operation& operation);
// Such as "US's place_order".
std::string title_of(const Act& act);

// Takes back whatever happens on the ledger during its life.
class Fork {
  public:
    explicit Fork(Ledger& ledger) : ledger_(ledger) { ledger_.fork(); }
    Fork(const Fork&) = delete;
    Fork& operator=(const Fork&) = delete;
    ~Fork() { ledger_.rewind(); }

  private:
    Ledger& ledger_;
};

}  // namespace sanquan::referee
