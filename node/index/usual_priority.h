// A new thread inherits the priority of the one that starts it, and may not raise it. Reports run at a low priority, and one of
// them may be the first to need an index. The indexes therefore start their threads, and those of their databases, from here.
#pragma once

#include <functional>

namespace sanquan::node {

// Runs `work` on a thread that has the priority of the first caller, and waits for it. The gateway is that caller when it starts.
void run_at_usual_priority(const std::function<void()>& work);

}  // namespace sanquan::node
