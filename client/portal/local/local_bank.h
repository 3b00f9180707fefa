// Lets a settlement bank's page use the clerk's library and its private folder on this machine. Any thread.
//
// The browser keeps the key, so it reads the ledger for a job, and signs what the job plans. A portal has no such routes.
//
// grammar: POST /bank/JOB   with the job's arguments as JSON. The answer is a stream of lines:
//              {"ask": TARGET, "reply": PATH}   wants a node's answer, or the user's file if TARGET is "file"
//              {"progress": TEXT}
//              {"done": RESULT} or {"code", "detail"}
//          POST PATH/more, PATH/last   a piece of the reply
//          POST PATH/refused           the node's code
#pragma once

#include <condition_variable>
#include <cstdint>
#include <filesystem>
#include <map>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>

#include "client/support/http/loopback.h"
#include "client/support/session.h"

namespace sanquan::portal {

constexpr std::string_view kBankPath = "/bank/";

class LocalBank {
  public:
    // An empty `folder` stands for each bank's default one.
    LocalBank(const Session& console, std::filesystem::path folder)
        : console_(console), folder_(std::move(folder)) {}

    // Only for requests that is_from_own_browser admits.
    void answer(const ServerRequest& request, LocalConnection& browser);

  private:
    struct Reply {
        Result<std::string> bytes;
        bool is_whole = false;
    };

    Status run(const ServerRequest& request, LocalConnection& browser);
    Result<std::string> ask(const std::string& target, LocalConnection& browser);
    Status take_reply(const ServerRequest& request, LocalConnection& browser);

    const Session& console_;
    std::filesystem::path folder_;
    std::mutex mutex_;
    std::condition_variable replied_;
    std::map<std::string, Reply> replies_;  // that jobs wait for, by PATH
    std::uint64_t questions_ = 0;
};

}  // namespace sanquan::portal
