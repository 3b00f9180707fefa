// What a node's data directory is marked with. The directory is made by initialise() of node.h.
#pragma once

#include <string>

#include "ledger/model/genesis.h"
#include "ledger/store/data_directory.h"

namespace sanquan::node {

// By the name, which belongs to one node for ever, since keys are replaced.
DirectoryIdentity identity_of(const Genesis& genesis, const std::string& name);

}  // namespace sanquan::node
