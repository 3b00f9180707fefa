// One game: the turns that a seed deals, the referee's findings, and the fewest turns that show one of them.
#pragma once

#include "tests/referee/players/players.h"

namespace sanquan::referee::players {

struct Report {
    std::map<std::string, Finding> findings;  // by kind
    bool is_complete = true;                  // every turn reached its end
};

struct Game {
    const Playbook& book;
    RulesVersion rules;
    std::vector<Turn> turns;  // after the opening
    bool is_exact = true;     // the three rules of subscriptions apply

    Report judge(Texts* log = nullptr) const;
    // The same acts without the referee, which is much quicker.
    void rehearse(Coverage& coverage) const;
    // The first task that the index of subjects gets wrong in this game, or nothing. Notes the kinds of task that it compared.
    std::string compare_inboxes(std::set<std::string>& kinds) const;
    // Drops every turn that this kind of finding does not need.
    void shrink(const std::string& kind);
};

std::vector<Turn> deal_turns(const Playbook& book, std::uint64_t seed);

}  // namespace sanquan::referee::players
