// A place that may hold blocks for a repair. What it gives is of this chain and well formed, but not yet proven.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "node/base/shared.h"
#include "node/repair/height_set.h"

namespace sanquan::node {

// Hears the present step and how far it has come, as often as that changes. `total` is 0 if it is not known.
using RepairProgress =
    std::function<void(const std::string& step, std::uint64_t done, std::uint64_t total)>;

// A repair prefers them in this order, because an old folder may hold a history that a restart has given up.
enum class SourceKind : std::uint8_t { kOwn, kPeer, kFolder };

struct Holding {
    std::string name;  // of the node, or the path of the folder
    SourceKind kind = SourceKind::kFolder;
    HeightSet blocks;
    std::uint64_t reached = 0;  // the highest block of which it has any trace
    std::string problem;        // why it may have more blocks than these
};

// Either part may be missing.
struct FoundBlock {
    SharedBlock block;
    Bytes certificate;  // of this block or of a descendant
};

class RepairSource {
  public:
    RepairSource() = default;
    RepairSource(const RepairSource&) = delete;
    RepairSource& operator=(const RepairSource&) = delete;
    virtual ~RepairSource() = default;

    // It is quickest in ascending order. A failure becomes the holding's problem.
    virtual FoundBlock read(Height height) = 0;

    Holding holding;
};

using RepairSources = std::vector<std::unique_ptr<RepairSource>>;

}  // namespace sanquan::node
