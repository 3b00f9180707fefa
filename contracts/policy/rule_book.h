// The requirements of each gate, read and parsed at most once per block.
//
// A row or parameter never takes effect in the block that enacts it, so nothing here can become stale.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/core/contract.h"

namespace sanquan::contracts {

namespace policy {
struct Requirement;

// The index of the requirements that proposals have enacted for a gate.
inline std::string gate_index(std::string_view gate) { return std::string("gate.").append(gate); }
}  // namespace policy

class RuleBook {
  public:
    using Rows = std::vector<std::shared_ptr<const policy::Requirement>>;

    // Those in force for any sector, ascending by key. Every call must name the same height.
    const Rows& at(const ReadView& view, Height height, std::string_view gate);

  private:
    std::map<std::string, Rows, std::less<>> gates_;
};

}  // namespace sanquan::contracts
