#include "client/trade/buy/voucher_file.h"

#include <unistd.h>

#include <cstddef>
#include <system_error>
#include <utility>

#include "client/support/read_file.h"
#include "client/support/write_file.h"

namespace sanquan::trade {
namespace {

constexpr std::size_t kVoucherFileBytesMax = 16U << 20U;

std::filesystem::path resolved_path(const std::filesystem::path& path) {
    std::error_code ignored;
    return std::filesystem::weakly_canonical(std::filesystem::absolute(path, ignored), ignored);
}

}  // namespace

Status check_voucher_path(const Buyer& buyer, const std::filesystem::path& voucher,
                          const std::filesystem::path& out) {
    std::error_code ignored;
    const auto path = resolved_path(voucher);
    if (path == resolved_path(out) || std::filesystem::is_directory(path, ignored) ||
        ::access(path.parent_path().c_str(), W_OK) != 0) {
        return buyer.stop(Code::kIo, BuyObstacle::kVoucherUnwritable, {voucher.string()});
    }
    return {};
}

Result<VerifiedTrade> save_voucher(Buyer& buyer, const std::string& order,
                                   std::filesystem::path& path) {
    SANQUAN_TRY_ASSIGN(ProvenTrade proven, buyer.ledger.prove_trade(order));
    if (std::error_code ignored; std::filesystem::exists(path, ignored)) {
        const auto earlier = verify_trade_voucher(
            buyer.chain().id, read_whole_file(path, kVoucherFileBytesMax).value_or(Bytes()));
        if (!earlier || earlier->id != order) {
            path.replace_extension(order + path.extension().string());
        }
    }
    SANQUAN_TRY(replace_file(path, proven.file));
    return std::move(proven.trade);
}

}  // namespace sanquan::trade
