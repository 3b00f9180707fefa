// Keeps `sanquan submit` from filling the journal with refusals by a quota. Main thread only.
//
// It tries the start of a file before anything is sent. Once a quota is in sight it tries each line first, because any
// accepted line may have freed a place.
#pragma once

#include <boost/json/object.hpp>
#include <chrono>
#include <cstdint>
#include <istream>
#include <map>
#include <optional>
#include <string>

#include "client/api/answers.h"
#include "client/cli/operations/operation_file.h"
#include "client/cli/shell/command.h"
#include "client/lib/bulk_submitter.h"
#include "client/support/quota_dry_run.h"

namespace sanquan::cli {

class QuotaGuard {
  public:
    explicit QuotaGuard(Context& context) : context_(context) {}

    // Warns if a quota would refuse some of a batch's operations. False if the person then says not to send it.
    bool admits(const BuiltTransaction& built);

    // Warns if a quota would refuse one of the first lines, and rewinds `input`. It leaves a pipe alone.
    void foresee(std::istream& input, OperationFile& source);
    // The refusal of a line of which nothing would pass a quota.
    std::optional<Error> hold(const client::SubmitTask& task);
    // Takes in the answer to a line that was sent.
    void note(const boost::json::object& line);

  private:
    api::ListOfOperationResult try_as(const std::string& sender, const DryRun& dry_run);

    Context& context_;
    std::uint64_t first_doubtful_line_ = UINT64_MAX;
    // What the latest dry runs found, by sender and need. It spares a long file one dry run per line.
    std::map<std::string, Error> spent_;
    std::chrono::steady_clock::time_point spent_until_;
};

}  // namespace sanquan::cli
