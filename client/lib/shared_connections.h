// Saves round trips to distant nodes: the clients of one thread share their connections, and send several reads at once.
//
// Reads go out back to back on one connection (RFC 9112, section 9.3.2), which nodes of every release answer in order.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace sanquan::client {

class NodeLines;

// While it lives, all clients on its thread use one connection to each node. Event streams keep their own.
class SharedConnections {
  public:
    SharedConnections();
    ~SharedConnections();
    SharedConnections(const SharedConnections&) = delete;
    SharedConnections& operator=(const SharedConnections&) = delete;

  private:
    std::unique_ptr<NodeLines> lines_;
    NodeLines* outer_;
};

// A record counts as missing only when every node has said so. kAsk asks them all at once, and kConnect prepares for that.
enum class OtherNodes : std::uint8_t { kLeave, kConnect, kAsk };

struct ExpectedReads {
    std::vector<std::string> targets =
        {};  // a few, because all are written before an answer is read
    bool needs_ledger_time = false;
    OtherNodes other_nodes = OtherNodes::kLeave;  // concerns the read that takes the targets along
};

// The next signed read of a LedgerClient on this thread takes these along. Without SharedConnections, it does nothing.
// The caller still makes each read. An early answer serves once, for the same key, within two seconds, and never after a POST.
void expect_reads(ExpectedReads reads);

}  // namespace sanquan::client
