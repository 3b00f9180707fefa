// Tasks and news about entrusted data. An office may entrust hundreds of datasets, so each pair of parties gets one item. Pure.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <tuple>

#include "node/reports/agenda.h"

namespace sanquan::reports {

class EntrustingDuties {
  public:
    explicit EntrustingDuties(Agenda& agenda) : agenda_(agenda) {}

    // Passes over any statement but a standing one that entrusts data.
    void note(const wire::StatementRecord& statement);
    void add_all();

  private:
    struct Group {
        Item item;  // the one with the earliest deadline
        std::size_t datasets = 0;
    };

    void count(Duty duty, const std::string& party, const Item& item);

    Agenda& agenda_;
    std::map<std::tuple<Duty, std::string, std::string>, Group> groups_;  // by party and subject
};

}  // namespace sanquan::reports
