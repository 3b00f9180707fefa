// Tells a session how far a long job is.
#pragma once

#include <chrono>
#include <string>

#include "client/support/session.h"

namespace sanquan::inline support {

// A line that is rewritten while something lasts longer than two seconds; silent with --json.
// Without a terminal it prints one line, after five seconds.
class Progress {
  public:
    Progress(const Session& session, std::string what);
    ~Progress();
    Progress(const Progress&) = delete;
    Progress& operator=(const Progress&) = delete;
    void update(const std::string& state);

  private:
    const Session& session_;
    bool visible_;
    std::string what_;
    std::chrono::steady_clock::time_point start_;
    std::chrono::steady_clock::time_point drawn_;
    bool drawn_once_ = false;
};

}  // namespace sanquan::inline support
