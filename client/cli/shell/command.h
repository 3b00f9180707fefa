// What all commands of `sanquan` share: the global flags, the profile and keys they lead to, and
// how answers are shown.
//
// One Context lives in main(); commands run in its thread. Texts are in English and 中文; with
// --json one object or one line per result is all that goes to standard output.
#pragma once

#include <fmt/core.h>

#include <boost/json/object.hpp>
#include <chrono>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/cli/shell/subcommand.h"
#include "client/lib/http_client.h"
#include "client/lib/key_ring.h"
#include "client/lib/profile.h"
#include "client/support/progress.h"
#include "client/support/session.h"
#include "ledger/base/result.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli {

enum class ExitCode : int {
    kOk = 0,
    kFailed = 1,   // a file, the network or this machine failed
    kUsage = 2,    // what was given is wrong: flags, texts, files
    kRefused = 3,  // the ledger or a verification said no
};

// A session with a terminal.
struct Context final : Session {
    bool json = false;
    bool colour = false;
    std::size_t columns = 0;  // of the terminal; 0: the output is a file or a pipe
    ExitCode exit = ExitCode::kOk;
    // A title stood for an id, and the user has not agreed to the match. No money may move without a question.
    bool has_open_match = false;

    void warn(const std::string& sentence) const override;
    [[nodiscard]] bool shows_names() const override { return !json; }
    [[nodiscard]] bool draws_progress() const override;
    void draw_progress(const std::string& line) const override;
};

// Shows a failure with its code, what it is about and what to do next, and sets the exit code.
void report(Context& context, const Error& error);

// Prints one JSON line with --json, else the text.
void show(const Context& context, const boost::json::object& object, const std::string& text);

// Text in colour when colours are on: 'g' green, 'r' red, 'y' yellow, 'b' bold.
std::string paint(const Context& context, char colour, const std::string& text);

// Columns that a terminal gives to a UTF-8 text: CJK ideographs and full-width forms take two.
std::size_t display_width(const std::string& text);

// Rows with aligned columns (wide characters count as two); the first row is the heading. Columns of money align
// right. To fit a terminal, cells wrap between words, or each row becomes a paragraph; ids and amounts are never cut.
std::string table(const Context& context, const std::vector<std::vector<std::string>>& rows);

// "Example:" or "示例：" and the indented lines, for the end of a help page.
std::string example_footer(const Context& context, const std::string& lines);

// Runs `body` when the subcommand is chosen and reports what it refuses.
void on_call(Subcommand* app, Context& context, std::function<Status()> body);

// Whether table() keeps these rows in a grid. Otherwise it makes a paragraph of each.
bool fits_terminal(const Context& context, const std::vector<std::vector<std::string>>& rows);

// "+08:00", "-05:30", "UTC", or "local" for this machine's present offset; kBadRequest.
Result<Zone> parse_zone(std::string_view text);

}  // namespace sanquan::cli
