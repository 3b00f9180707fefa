// Reads and signs the lines of `submit --jsonl`, and hands each to client::submit_all when its turn has come.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <istream>
#include <map>
#include <optional>
#include <string>

#include "client/cli/operations/line_order.h"
#include "client/cli/operations/operation_file.h"
#include "client/lib/bulk_submitter.h"

namespace sanquan::cli {

class LineFeed {
  public:
    // At most `window` lines are read and not yet finished.
    LineFeed(std::istream& input, OperationFile& source, std::size_t window, bool keeps_order)
        : input_(input), source_(source), window_(window), keeps_order_(keeps_order) {}

    // The next line that may be sent now. A line that must never be sent goes to `done`, which must finish it.
    std::optional<client::SubmitTask> next(
        const std::function<void(const client::SubmitResult&)>& done);

    LineOrder& order() { return order_; }
    // Why reading stopped early. The lines before that one are still sent.
    [[nodiscard]] Status failure() const { return failure_; }

  private:
    struct Waiting {
        std::string text;
        client::SignedTransaction transaction;
        std::chrono::steady_clock::time_point signed_at;
    };

    bool read_line();

    std::istream& input_;
    OperationFile& source_;
    std::size_t window_;
    bool keeps_order_;
    LineOrder order_;
    std::map<std::uint64_t, Waiting> waiting_;
    std::uint64_t lines_read_ = 0;
    Status failure_;
};

}  // namespace sanquan::cli
