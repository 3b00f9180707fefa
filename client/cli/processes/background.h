// Programs that outlive the command that started them: each has a pid file and a log.
//
// A pid file counts only while the process with that number shows the program's mark, so that a reused number is never signalled.
#pragma once

#include <chrono>
#include <cstddef>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "ledger/base/result.h"

namespace sanquan::cli {

namespace fs = std::filesystem;

struct Background {
    std::string name;
    fs::path pid_file;
    fs::path log;
    std::string mark;  // a part of its command line, in which a zero byte ends each word

    // Nothing unless it runs.
    [[nodiscard]] std::optional<int> pid() const;
    // Starts it in a session of its own; kIo.
    Status start(const std::vector<std::string>& arguments) const;

    [[nodiscard]] std::size_t log_size() const;
    // The end of what the log holds beyond `from`.
    [[nodiscard]] std::string log_tail(std::size_t from = 0) const;
    // kIo if it has ended, with that tail.
    Status check_not_exited(std::size_t from) const;
};

// Sends SIGTERM and waits; the number of programs that ended. kTimeout names those that did not.
Result<std::size_t> stop_all(const std::vector<Background>& programs,
                             std::chrono::seconds deadline);

// The program of that name beside this one, or otherwise the bare name, for PATH.
std::string sibling_program(const char* name);

// Runs `arguments` with its output appended to `log`, and returns the child's process id; kIo.
Result<int> launch(const std::vector<std::string>& arguments, const fs::path& log);

// What the program wrote; kIo with that text if it failed.
Result<std::string> run_to_end(const std::vector<std::string>& arguments);

// What the program wrote, if it ran and succeeded.
std::optional<std::string> output_of(const std::vector<std::string>& arguments);

// The last `bytes_max` bytes of a log; empty if it cannot be read.
std::string end_of_log(const fs::path& file, std::size_t bytes_max);

}  // namespace sanquan::cli
