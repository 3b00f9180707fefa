// What honest owners and offices do when they are asked: the steps before trade, and every remedy against a stop.
#pragma once

#include "tests/game/deals.h"

namespace sanquan::game {

constexpr RulesVersion kFirstRulesWithStopAppeals = 3;

// The next step from a registration to an asset that can be listed, if one is due now.
std::optional<Move> next_preparation(const Board& board, const std::string& asset);
// Waits for the end of the notice, and takes all those steps.
void make_ready(DryRun& dry_run, const std::string& asset);
// The provider gives the favourable reports that the policy asks of important data.
void commission_reports(DryRun& dry_run, const std::string& provider, const std::string& asset,
                        const std::string& seller);

// The victim appeals against everything on the asset, its sources and their copies, honest offices decide for it, and a day passes.
// Steps that this version of the rules does not know are left out. Nobody is dismissed from office.
void seek_remedy(DryRun& dry_run, const std::string& asset, const std::string& victim);

}  // namespace sanquan::game
