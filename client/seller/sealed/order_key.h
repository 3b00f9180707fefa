// The key of one sealed order, from before its first byte is sent until the order has ended. Any thread.
//
// grammar: FOLDER/sealed/orders/ORDER.key    = ASSET LF FINGERPRINT LF LENGTH LF HEX(key) LF
//          FOLDER/sealed/orders/ORDER.leaves = 32 bytes for each chunk: its leaf's hash, or zeros if it was never sealed
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "ledger/base/result.h"
#include "ledger/proof/sealed_copy.h"

namespace sanquan::seller {

struct OrderKey {
    std::filesystem::path folder;  // of the service
    std::string order;
    std::string asset = {};
    std::string fingerprint = {};
    SealedLayout layout = {};
    AesKey key = {};

    [[nodiscard]] std::filesystem::path file(const char* suffix) const;
};

// kNotFound, kIo.
Result<OrderKey> load_order_key(const std::filesystem::path& folder, const std::string& order);

// The order's key, or a new one, which is on the disk when this returns. kFileChanged if the key has sealed other content.
// Calls must not overlap with each other, or with remove_order_key().
Result<OrderKey> open_order_key(OrderKey wanted);

void remove_order_key(const std::filesystem::path& folder, const std::string& order);

std::vector<std::string> load_orders_with_keys(const std::filesystem::path& folder);

}  // namespace sanquan::seller
