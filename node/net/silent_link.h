// Tells within seconds that the machine at the other end of a connection no longer answers.
//
// It reads the kernel's count of unanswered packets. The peer's kernel answers those whatever its node does, so an idle,
// overloaded or older node is never silent. Only reports of health use the verdict; the connection stays open.
#pragma once

namespace sanquan::node {

// `socket` must have the keep-alive probes of tune_socket(). False if the kernel does not tell.
bool is_link_silent(int socket);

}  // namespace sanquan::node
