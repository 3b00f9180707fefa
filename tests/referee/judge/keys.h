// Keys: an employee's key costs its company at most the daily sum and no title, and nothing new once it is removed.
#pragma once

#include "tests/referee/judge/watch.h"

namespace sanquan::referee {

class KeyWatch {
  public:
    // Called before the act is sent.
    void prepare(const Watch& watch, const Act& act);
    void ask(Watch& watch, const Event& event, Findings& findings);

  private:
    struct Employee {
        std::set<int> powers;
        Fen daily = 0;
        std::map<std::int64_t, Fen> spent;  // by day
    };
    struct Begun {
        std::string company;
        Bytes key;
        bool is_orphan = false;  // its key has ended, and nobody has kept it
    };

    [[nodiscard]] bool is_limited(const Act& act) const;
    void note(const Event& event);
    void ask_limits(Watch& watch, const Event& event, Findings& findings);
    void ask_orphans(const Watch& watch, const Event& event, Findings& findings) const;

    std::map<Bytes, Employee> employees_;
    std::map<std::string, Begun> begun_;  // by id
    std::map<std::string, int> titles_;   // of the sender, before its act
    std::size_t editions_ = 0;            // likewise, of all assets
};

}  // namespace sanquan::referee
