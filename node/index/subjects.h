// Which records a message names: ids of assets, grants, orders and the like, and the assets that those belong to.
//
// The history index files operations under them, and they decide whom an operation or a record concerns. Pure but for
// the state that is read.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/codec/block.pb.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/state/read_view.h"

namespace google::protobuf {
class Message;
}

namespace sanquan::node {

// Whether `subject` can be the id of a record: no other text counts, since any may stand in an operation.
bool is_subject(std::string_view subject);

// The ids in `message` and those of `known` that can be one, with the assets of the orders, listings and grants among them.
std::set<std::string> subjects_of(const ReadView& view, const google::protobuf::Message& message,
                                  std::set<std::string> known);

// The settlements and sales of ownership that an accepted operation did: itself, or those of the draft that it completed.
std::vector<wire::Operation> payments_in(const ReadView& view, const wire::Operation& operation,
                                         const wire::OperationResult& result);

}  // namespace sanquan::node
