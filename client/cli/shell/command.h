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
#include <vector>

#include "client/cli/shell/subcommand.h"
#include "client/cli/shell/zone_option.h"
#include "client/lib/http_client.h"
#include "client/lib/key_ring.h"
#include "client/lib/profile.h"
#include "ledger/base/result.h"

namespace sanquan::cli {

enum class ExitCode : int {
    kOk = 0,
    kFailed = 1,   // a file, the network or this machine failed
    kUsage = 2,    // what was given is wrong: flags, texts, files
    kRefused = 3,  // the ledger or a verification said no
};

class Directory;

struct Context {
    Context();
    ~Context();
    Context(const Context&) = delete;
    Context& operator=(const Context&) = delete;

    bool json = false;
    bool chinese = false;
    bool colour = false;
    Zone zone;                // --zone
    std::size_t columns = 0;  // of the terminal; 0: the output is a file or a pipe
    std::filesystem::path profile_dir = ".";
    std::string node;  // --node NAME: only this one is asked
    ExitCode exit = ExitCode::kOk;

    // The English or the Chinese text, as --lang says.
    [[nodiscard]] const char* say(const char* english, const char* chinese_text) const {
        return chinese ? chinese_text : english;
    }
    // A whole sentence in each language, so that each can put {0} and {1} where its grammar wants them.
    // The compiler checks both against the values.
    template <typename... Values>
        requires(sizeof...(Values) > 0)
    [[nodiscard]] std::string say(fmt::format_string<const Values&...> english,
                                  fmt::format_string<const Values&...> chinese_text,
                                  const Values&... values) const {
        return fmt::vformat(chinese ? chinese_text : english, fmt::make_format_args(values...));
    }

    Result<client::Profile*> profile();
    // The profile's chain, also for code that only reads.
    [[nodiscard]] Result<Chain> chain() const;
    Result<client::KeyRing*> keys();
    // The profile's validators, or the one node that --node names.
    Result<std::vector<client::NodeAddress>> nodes();
    // Audit nodes too.
    Result<std::vector<client::NodeAddress>> all_nodes();
    // The clock, or block time if that is later (LedgerClient::ledger_time). Only the first call asks the nodes.
    TimeMs ledger_time();
    // A cache, so that code that only prints may use it too.
    [[nodiscard]] Directory& directory() const { return *directory_; }

  private:
    mutable std::optional<client::Profile> profile_;  // read when first needed
    std::optional<client::KeyRing> keys_;
    std::optional<TimeMs> ledger_time_;
    std::unique_ptr<Directory> directory_;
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

// A line that is rewritten while something lasts longer than two seconds; silent with --json.
// Without a terminal it prints one line, after five seconds.
class Progress {
  public:
    Progress(const Context& context, std::string what);
    ~Progress();
    Progress(const Progress&) = delete;
    Progress& operator=(const Progress&) = delete;
    void update(const std::string& state);

  private:
    bool visible_;
    std::string what_;
    std::chrono::steady_clock::time_point start_;
    std::chrono::steady_clock::time_point drawn_;
    bool drawn_once_ = false;
};

void add_network_commands(Subcommand& app, Context& context);
void add_network_part_commands(Subcommand& network, Context& context);
void add_submit_commands(Subcommand& app, Context& context);
void add_status_commands(Subcommand& app, Context& context);
void add_desk_commands(Subcommand& app, Context& context);
void add_watch_command(Subcommand& app, Context& context);
void add_doctor_command(Subcommand& app, Context& context);
void add_key_commands(Subcommand& app, Context& context);
void add_raw_commands(Subcommand& app, Context& context);
void add_sign_commands(Subcommand& app, Context& context);
void add_explain_command(Subcommand& app, Context& context);
void add_operation_commands(Subcommand& app, Context& context);
void add_prove_command(Subcommand& app, Context& context);
void add_verify_command(Subcommand& app, Context& context);
void add_import_commands(Subcommand& app, Context& context);
void add_import_trades_command(Subcommand& importer, Context& context);
void add_bench_command(Subcommand& app, Context& context);
void add_mirror_command(Subcommand& app, Context& context);
void add_completion_command(const CLI::App& parser, Subcommand& app, Context& context);
// After add_operation_commands, whose groups it extends.
void add_query_commands(Subcommand& app, Context& context);
void add_node_commands(Subcommand& app, Context& context);
void add_policy_commands(Subcommand& app, Context& context);
void add_upgrade_command(Subcommand& app, Context& context);

}  // namespace sanquan::cli
