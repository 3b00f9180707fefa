// What the games have used. Rules that refuse everything would harm nobody, so a clean game counts only beside this.
#pragma once

#include "tests/referee/judge/ledger.h"
#include "tests/referee/players/playbook.h"

namespace sanquan::referee::players {

class Coverage {
  public:
    // Wants every operation, field and enum value of the schema, and every operation signed by a team key.
    // It leaves out the `unplayed` ones, with all that only they contain.
    explicit Coverage(const std::set<std::string>& unplayed);

    void note(const Act& act, const Receipt& receipt);
    // Such as "Operation.deliver", "Plan.trial", "ListingChange.PAUSE" or "team-key.deliver".
    [[nodiscard]] const std::set<std::string>& missing() const { return missing_; }
    // A line for each operation, which counts its answers.
    [[nodiscard]] std::string answers() const;

  private:
    void want(const google::protobuf::Descriptor& type, const std::set<std::string>& unplayed);

    std::set<std::string> missing_;
    std::map<std::string, std::map<std::string, std::uint64_t>> answers_;
};

}  // namespace sanquan::referee::players
