// Makes any part of one order's sealed copy, and knows the copy's root. One thread at a time.
#pragma once

#include <memory>
#include <stop_token>

#include "client/seller/sealed/chunk_states.h"
#include "client/seller/sealed/order_key.h"

namespace sanquan::seller {

// The sealed copy of `file`, whose chunk states must exist. It notes the leaf of each piece that it makes, and calls
// `on_end` when it is destroyed.
Result<std::unique_ptr<Source>> open_sealed_copy(const OrderKey& key, OfferedFile file,
                                                 std::function<void()> on_end);

// The root, from the noted leaves. Where some are missing, it seals the rest of the copy again, which it gets from `open`.
Result<MerkleRoot> load_own_root(const OrderKey& key,
                                 const std::function<Result<std::unique_ptr<Source>>()>& open,
                                 const std::stop_token& stop);

}  // namespace sanquan::seller
