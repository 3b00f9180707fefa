// The files of tests/referee/plays, read into memory. The README.md there has their grammar.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace sanquan::referee::players {

using Texts = std::vector<std::string>;

struct Playbook {
    std::map<std::string, Texts> plays;  // the lines of each step, move and harm
    std::map<std::string, std::map<std::string, std::uint64_t>>
        topics;  // by file: the weights of its moves
    std::map<std::string, std::string>
        harms;  // with the kind of finding, if the referee can see one
    std::set<std::string> unplayed;
};

// A mistake in a play throws std::exception, here or when its line is played.
Playbook load_playbook(const std::string& folder);

// Removes and returns what stands before the first separator, or the whole text.
std::string take(std::string& text, std::string_view separator = " ");
// The parts that are not empty.
Texts parts_of(std::string text, std::string_view separator = " ");

}  // namespace sanquan::referee::players
