// Follows a ledger: it keeps the minutes, and asks at every turn what each buyer could obtain.
#pragma once

#include "tests/referee/judge/minutes.h"
#include "tests/referee/judge/referee.h"

namespace sanquan::referee {

using Findings = std::vector<Finding>;

// A copy follows a fork of the same ledger.
class Watch {
  public:
    Watch(Ledger& followed, const Cast& parties) : ledger(followed), cast(parties) {}

    // Sends the act, and enters it in the minutes if it is accepted.
    Event send(const Act& act);
    // Asks again after an event, and returns the deals that it closed.
    std::vector<const Deal*> look(const Event& event);
    // Stops wherever an answer changes.
    void wait(Ms time);
    [[nodiscard]] Ms now() const { return static_cast<Ms>(ledger.now_ms()); }

    Ledger& ledger;
    const Cast& cast;
    Minutes minutes;

  private:
    [[nodiscard]] std::vector<std::string> sellers_of(const Deal& deal) const;
    [[nodiscard]] Availability ask(const Deal& deal, std::uint32_t edition) const;
    [[nodiscard]] Availability availability_of(const Deal& deal) const;
    [[nodiscard]] Ms next_change(const Deal& deal, Ms latest);
    void collect_editions(Deal& deal, std::uint32_t first);
    void count_time(Deal& deal, Ms time);
    void note_account(Deal& deal, const Event& event);

    // watch_weeks.cc
    [[nodiscard]] bool has_weeks(const Deal& deal) const;
    [[nodiscard]] bool have_weeks_changed(const Deal& deal) const;
    [[nodiscard]] Ms next_look_at_weeks(Deal& deal) const;
    void look_at_weeks(Deal& deal, bool asks_each);
    void try_complaint(Deal& deal, Ms time);
    void count_weeks(Deal& deal, Ms time);
    void count_standing(Deal& deal, Ms time);

    Flows balances_;
};

}  // namespace sanquan::referee
