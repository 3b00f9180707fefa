// What the background check knows. It survives restarts in the file scrub, and every change goes to the process's
// CheckReport. One thread at a time.
//
//   file := end of the last pass (ms) ‖ "\n" ‖ path of the file checked last ‖ "\n" ‖ (path of a damaged file ‖ "\n")*
#pragma once

#include <map>
#include <string>
#include <vector>

#include "ledger/base/result.h"
#include "ledger/store/check_report.h"

namespace sanquan::node {

class Findings {
  public:
    // A missing or damaged file only makes the check begin anew.
    explicit Findings(std::string directory);

    // Empty between two passes.
    [[nodiscard]] const std::string& checked_last() const { return checked_last_; }
    [[nodiscard]] const std::map<std::string, std::string>& damaged() const {
        return report_.damaged;
    }

    // Not durable before save().
    void note_checked(const std::string& path) { checked_last_ = path; }
    void note_pass(TimeMs now);
    // Returns whether the damage is news.
    bool note_damage(const std::string& path, const Error& error);
    void note_unrepaired(const std::string& path, const std::string& reason);
    void note_repaired(const std::string& path);
    void save() const;

  private:
    std::string directory_;
    std::string checked_last_;
    CheckReport report_;
};

}  // namespace sanquan::node
