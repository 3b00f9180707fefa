#include "client/lib/shared_connections.h"

#include <utility>

#include "client/lib/node_lines.h"

namespace sanquan::client {

SharedConnections::SharedConnections()
    : lines_(std::make_unique<NodeLines>()),
      outer_(std::exchange(NodeLines::of_thread(), lines_.get())) {}

SharedConnections::~SharedConnections() { NodeLines::of_thread() = outer_; }

void expect_reads(ExpectedReads reads) {
    if (NodeLines* lines = NodeLines::of_thread()) {
        lines->expect(std::move(reads));
    }
}

}  // namespace sanquan::client
