#include "client/seller/sealed/order_key.h"

#include <fcntl.h>
#include <fmt/core.h>

#include <fstream>
#include <system_error>

#include "client/lib/download_request.h"
#include "client/support/open_file.h"
#include "client/support/write_file.h"
#include "ledger/crypto/random.h"

namespace sanquan::seller {
namespace {

std::filesystem::path sealed_orders_folder(const std::filesystem::path& folder) {
    return folder / "sealed" / "orders";
}

Status write_order_key(const OrderKey& key) {
    const auto orders = sealed_orders_folder(key.folder);
    SANQUAN_TRY(make_private_folder(orders));
    std::error_code error;
    std::filesystem::remove(key.file(".leaves"), error);
    std::filesystem::remove(key.file(".tmp"), error);
    SANQUAN_TRY(write_file(key.file(".tmp"),
                           fmt::format("{}\n{}\n{}\n{}\n", key.asset, key.fingerprint,
                                       key.layout.length, key.key.hex()),
                           /*owner_only=*/true));
    std::filesystem::rename(key.file(".tmp"), key.file(".key"), error);
    if (error) {
        return fail(Code::kIo);
    }
    for (const auto& holder : {orders, orders.parent_path(), key.folder}) {
        SANQUAN_TRY_ASSIGN(const OpenFile opened, OpenFile::open(holder, O_RDONLY | O_DIRECTORY));
        SANQUAN_TRY(opened.sync());
    }
    return {};
}

}  // namespace

std::filesystem::path OrderKey::file(const char* suffix) const {
    return sealed_orders_folder(folder) / (client::encode_segment(order) + suffix);
}

Result<OrderKey> load_order_key(const std::filesystem::path& folder, const std::string& order) {
    OrderKey found{folder, order};
    std::error_code error;
    if (!std::filesystem::exists(found.file(".key"), error) && !error) {
        return fail(Code::kNotFound, "the service has no key for order " + order);
    }
    std::string hex;
    std::ifstream(found.file(".key")) >> found.asset >> found.fingerprint >> found.layout.length >>
        hex;
    const auto key = AesKey::from_bytes(from_hex(hex).value_or(Bytes()));
    if (!key || found.layout.length > kSealedLengthMax) {
        return fail(Code::kIo, "cannot read the key of order " + order);
    }
    found.key = *key;
    return found;
}

Result<OrderKey> open_order_key(OrderKey wanted) {
    auto found = load_order_key(wanted.folder, wanted.order);
    // SECURITY: two messages under one key would give each other away.
    if (found && (found->fingerprint != wanted.fingerprint ||
                  found->layout.length != wanted.layout.length)) {
        return fail(Code::kFileChanged, "the order's key has sealed other content");
    }
    if (found || found.error().code != Code::kNotFound) {
        return found;
    }
    SANQUAN_TRY_ASSIGN(wanted.key, AesKey::from_bytes(random_bytes(kDigestBytes)));
    // SECURITY: the buyer reads this error, so it names no path.
    if (!write_order_key(wanted)) {
        return fail(Code::kStoreUnavailable, "the service cannot store the order's key");
    }
    return wanted;
}

void remove_order_key(const std::filesystem::path& folder, const std::string& order) {
    std::error_code ignored;
    for (const char* suffix : {".leaves", ".key"}) {
        std::filesystem::remove(OrderKey{folder, order}.file(suffix), ignored);
    }
}

std::vector<std::string> load_orders_with_keys(const std::filesystem::path& folder) {
    std::vector<std::string> orders;
    std::error_code absent;
    for (const auto& entry :
         std::filesystem::directory_iterator(sealed_orders_folder(folder), absent)) {
        if (entry.path().extension() == ".key") {
            orders.push_back(entry.path().stem().string());
        }
    }
    return orders;
}

}  // namespace sanquan::seller
