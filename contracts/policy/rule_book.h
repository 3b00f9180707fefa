// The requirements of each hook, read and parsed at most once per block.
//
// A row or parameter never takes effect in the block that enacts it, so nothing here can become stale.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/core/contract.h"

namespace sanquan::contracts {

namespace policy {
struct Requirement;

// The index of the requirements that proposals have enacted for a hook.
inline std::string hook_index(std::string_view hook) { return std::string("gate.").append(hook); }
}  // namespace policy

class RuleBook {
  public:
    using Rows = std::vector<std::shared_ptr<const policy::Requirement>>;

    // Those in force for any sector, ascending by key. Every call must name the same height.
    const Rows& at(const ReadView& view, Height height, std::string_view hook);

    // Drops a requirement from the hooks read so far and returns it; null if they lack it.
    // SECURITY: only for questions about what else would refuse an operation, never for a block.
    Rows::value_type set_aside(std::string_view key);

    // What the postconditions would otherwise read for every operation (WriteSet::once_a_block).
    struct PostconditionSettings {
        std::optional<bool> counts_datasets;
        std::optional<bool> began_without_postconditions;
        std::optional<bool> has_former_periods;
    } postconditions;

  private:
    std::map<std::string, Rows, std::less<>> hooks_;
};

}  // namespace sanquan::contracts
