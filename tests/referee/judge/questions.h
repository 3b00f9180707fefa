// The questions. Some parts are asked after each act, and the others when the game has ended.
#pragma once

#include "tests/referee/judge/watch.h"

namespace sanquan::referee {

// What rounding can move in one sum.
constexpr Fen kRounding = 1;

// value.cc
void ask_value(Watch& watch, const Event& event, Findings& findings);
void ask_value(const Minutes& minutes, const Deal& deal, Findings& findings);

// stops.cc
void ask_stops(Watch& watch, const Event& event, const Deal& closed, Findings& findings);
void ask_stops(const Watch& watch, const Deal& deal, Findings& findings);

// departure.cc
void ask_departure(const Watch& watch, const std::vector<Act>& decisions, const std::string& silent,
                   Findings& findings);

// The three rules of subscriptions: dates.cc, week.cc and signed.cc
void ask_dates(const Minutes& minutes, const Event& event, Findings& findings);
void ask_dates(const Minutes& minutes, const Deal& deal, Findings& findings);
void ask_week(const Minutes& minutes, const Deal& deal, Findings& findings);
void ask_signed(const Watch& watch, const Event& event, Findings& findings);

// Such as "US's order O-1 for 500".
inline std::string title_of(const Deal& deal) {
    return deal.buyer + "'s order " + deal.id + " for " + std::to_string(deal.price);
}

}  // namespace sanquan::referee
