// What a customer must know to stay covered, and what its seller must do to keep it. Pure.
//
// Nothing here adds or changes an item before rules version 4. Programs wait for `grant-ends`, so a licence from a listing
// without a plan keeps that kind, and only one from a plan gets `holding-ends`.
#pragma once

#include <cstdint>
#include <string>

#include "ledger/codec/state_asset.pb.h"
#include "node/reports/agenda.h"

namespace sanquan::reports {

// Notes a bought licence that still runs. Call it for every grant.
void note_licence(Agenda& agenda, const std::string& id, const wire::GrantRecord& grant);

// Whether the grant needs no `grant-ends`, because another one goes on after it, or its holding has its own reminder.
bool is_end_covered(const Agenda& agenda, const wire::GrantRecord& grant, std::uint64_t end_ms);

// Gives a `grant-ends` the command of a renewal, once that is timely and the rules would accept it.
void suggest_renewal(const Agenda& agenda, const wire::GrantRecord& grant, Item& item);

// Reads the notes of the walks over listings and grants.
void add_holding_duties(Agenda& agenda);

}  // namespace sanquan::reports
