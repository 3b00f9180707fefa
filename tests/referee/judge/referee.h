// The referee of one game. Every act and every wait of the game passes through it.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "tests/referee/judge/ledger.h"

namespace sanquan::referee {

enum class Question : std::uint8_t { kValue, kKeys, kStops, kDeparture, kDates, kWeek, kSigned };

// Such as "value".
std::string_view name_of(Question question);

struct Finding {
    Question question = Question::kValue;
    std::string kind;   // the same for findings of one sort, such as "overpaid"
    std::string story;  // who lost what
};

// Who takes part.
struct Cast {
    std::set<std::string> companies;  // all that can hold money, exchanges and banks too
    std::set<std::string> offices;    // the authorities and the leading group
};

class Referee {
  public:
    // `is_exact`: it judges by the three rules of subscriptions, which rules version 6 promises.
    Referee(Ledger& ledger, Cast cast, bool is_exact);
    Referee(const Referee&) = delete;
    Referee& operator=(const Referee&) = delete;
    ~Referee();

    Receipt play(const Act& act);
    void wait(std::uint64_t wait_ms);
    // Plays the game to its end in forks, which leaves the ledger as it is, and returns the first finding of each kind.
    std::vector<Finding> judge();

  private:
    std::unique_ptr<class Match> match_;
};

}  // namespace sanquan::referee
