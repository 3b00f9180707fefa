// An officer's answers, from the terminal or from whatever standard input is. Main thread only.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "client/cli/shell/command.h"
#include "ledger/codec/operations_asset.pb.h"

namespace sanquan::cli {

enum class Choice : std::uint8_t { kApprove, kRefuse, kSkip, kAll, kQuit };

struct OfficerAnswer {
    Choice choice = Choice::kSkip;
    wire::Level level = wire::LEVEL_UNSPECIFIED;  // with kApprove: another level than the owner's
    std::string reason = {};
};

// "y", "n REASON", "l LEVEL [REASON]", "s", "a" or "q", also as whole words and in Chinese; kBadRequest.
Result<OfficerAnswer> parse_officer_answer(const Context& context, const std::string& line);

// GENERAL, IMPORTANT or CORE, in any case or in Chinese; kBadRequest.
Result<wire::Level> parse_level_word(const Context& context, const std::string& word);

// Whether a person both sees the output and can type.
bool has_officer_terminal(const Context& context);

// Prints the question and reads one line, and no byte more. Nothing when the input has ended, or a program stays silent.
std::optional<std::string> ask_officer(const Context& context, const std::string& question);

// Asks for yes or no. Nothing without an answer; kBadRequest when a program answers something else.
Result<std::optional<bool>> ask_officer_yes(const Context& context, const std::string& question);

}  // namespace sanquan::cli
