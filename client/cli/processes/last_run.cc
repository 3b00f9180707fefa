#include "client/cli/processes/last_run.h"

#include <fmt/core.h>

#include <charconv>
#include <csignal>
#include <sstream>
#include <utility>

#include "client/cli/processes/node_process.h"
#include "client/support/answer.h"
#include "client/support/shell_word.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kLastRunBytes = 64U << 10U;

// The folder that sanquan-node@.service names, also below another root.
bool is_service_folder(const fs::path& directory) {
    std::error_code ignored;
    return fs::canonical(directory, ignored).string().ends_with("/var/lib/sanquan") ||
           fs::equivalent(directory, "/var/lib/sanquan", ignored);
}

std::string unit_of(const std::string& name) { return "sanquan-node@" + name; }

// What follows `label` in the line, up to `end`; empty if the line lacks it.
std::string text_after(const std::string& line, std::string_view label, char end) {
    const std::size_t at = line.find(label);
    if (at == std::string::npos) {
        return {};
    }
    const std::size_t begin = at + label.size();
    return line.substr(begin, line.find(end, begin) - begin);
}

// A node ends with "sanquan-node: CODE: context" (node/commands/command.cc).
std::optional<Error> failure_in(const std::string& line) {
    if (!line.starts_with("sanquan-node: ")) {
        return std::nullopt;
    }
    const std::string word = text_after(line, "sanquan-node: ", ':');
    const auto code = find_code(word);
    return code ? std::optional(Error{*code, text_after(line, word + ": ", '\n')}) : std::nullopt;
}

// SECURITY: an event is known by its place in the line, because peers choose the text of some fields.
std::string event_of(const std::string& line) {
    std::string event;
    std::istringstream(line) >> event >> event >> event;
    return event;
}

// Later lines overrule earlier ones. systemd and `network start` both begin a run with "Starting".
void read_last_lines(const std::string& log, LastRun& run) {
    std::istringstream lines(log);
    for (std::string line; std::getline(lines, line);) {
        const std::string event = event_of(line);
        if (line.starts_with("Starting ") || event == "node_started") {
            run = {.has_started = event == "node_started"};
        } else if (event == "tls_device_failed") {
            run.tls_fault = find_code(text_after(line, " why=\"", ':'));
        } else if (event == "checking_state_log") {
            run = {.checks_state = true};
        } else if (event == "address_arrived") {
            run.awaited_address.clear();
        } else if (event == "waiting_for_address") {
            run.awaited_address = text_after(line, " address=", ' ');
        } else if (auto failure = failure_in(line)) {
            run = {.failure = std::move(failure)};
        } else if (event == "failed:" && line.find(": assertion failed: ") != std::string::npos) {
            run = {.crash = line};
        }
    }
}

LastRun run_by_hand(const fs::path& folder, const LocalNode& node) {
    LastRun run;
    read_last_lines(end_of_log(folder / "node.log", kLastRunBytes), run);
    // With log.file, only a failure reaches node.log.
    if (!node.log_file.empty() && !run.failure && run.crash.empty()) {
        read_last_lines(end_of_log(node.log_file, kLastRunBytes), run);
    }
    // `network stop` removes the file, so it tells even if the log has no room or leaves events out.
    std::error_code ignored;
    const bool was_started = fs::exists(folder / "node.pid", ignored);
    const std::string last =
        end_of_log(node.log_file.empty() ? folder / "node.log" : node.log_file, 200);
    run.was_killed = was_started && !run.failure && run.crash.empty() &&
                     last.find(" info node_stopped") == std::string::npos;
    return run;
}

LastRun run_as_service(const std::string& name) {
    LastRun run;
    read_last_lines(output_of({"journalctl", "--unit", unit_of(name), "--lines=200", "--output=cat",
                               "--no-pager", "--quiet"})
                        .value_or(""),
                    run);
    const std::string unit =
        '\n' + output_of({"systemctl", "show", unit_of(name), "--property=Result,ExecMainStatus"})
                   .value_or("");
    const std::string result = text_after(unit, "\nResult=", '\n');
    const std::string digits = text_after(unit, "\nExecMainStatus=", '\n');
    int status = 0;
    std::from_chars(digits.data(), digits.data() + digits.size(), status);
    const bool has_signal = result == "signal" || result == "core-dump";
    run.exit_code = result == "exit-code" ? status : 0;
    run.ran_out_of_memory = result == "oom-kill";
    run.was_killed = has_signal && status == SIGKILL;
    if (has_signal && status != SIGKILL && run.crash.empty()) {
        run.crash = fmt::format("signal {}", status);
    }
    return run;
}

}  // namespace

LastRun last_run_of(const fs::path& directory, const std::string& name, const LocalNode& node) {
    const fs::path folder = directory / "nodes" / name;
    LastRun run = is_service_folder(directory) ? run_as_service(name) : run_by_hand(folder, node);
    run.is_alive = !processes_of(folder / "node.toml").empty();
    return run;
}

NodeCommands::NodeCommands(fs::path directory, std::string name)
    : directory_(std::move(directory)),
      name_(std::move(name)),
      is_service_(is_service_folder(directory_)) {}

std::string NodeCommands::start() const {
    return is_service_ ? "systemctl restart " + unit_of(name_)
                       : fmt::format("sanquan network start --dir {} --only {}",
                                     shell_word(directory_.string()), name_);
}

std::string NodeCommands::read_log() const {
    return is_service_ ? "journalctl -e -u " + unit_of(name_)
                       : "tail " + shell_word((directory_ / "nodes" / name_ / "node.log").string());
}

std::string NodeCommands::renew_certificate() const {
    return as_its_user(fmt::format("sanquan --profile {} node renew-certificate --name {}",
                                   shell_word(directory_.string()), name_));
}

std::string NodeCommands::as_its_user(const std::string& command) const {
    return is_service_ ? "runuser -u sanquan -- " + command : command;
}

}  // namespace sanquan::cli
