#include "client/seller/sealed/sealed_service.h"

#include <system_error>
#include <utility>

#include "client/seller/sealed/copy_sealer.h"

namespace sanquan::seller {
namespace {

constexpr std::chrono::milliseconds kStatesWait{500};

}  // namespace

SealedService::SealedService(std::filesystem::path folder, LedgerLink& ledger, FileLocator& locator,
                             ServiceLog& log)
    : folder_(std::move(folder)),
      locator_(locator),
      releaser_(folder_, ledger, log, [this](const OrderKey& key, const std::stop_token& stop) {
          return load_root(key, stop);
      }) {}

// `sanquan sell --sealed` has done this already, unless the service runs on another machine.
Status SealedService::prepare_states(const std::string& asset, const std::string& fingerprint) {
    const auto save = [this, asset, fingerprint]() -> Status {
        SANQUAN_TRY_ASSIGN(const OfferedFile file, locator_.open(asset, fingerprint));
        Status saved = save_chunk_states(folder_, fingerprint, file, [this](std::uint64_t) {
            return !stopping_.stop_requested();
        });
        // SECURITY: the buyer reads this error, so it names no path.
        return saved || saved.error().code != Code::kIo
                   ? saved
                   : fail(Code::kStoreUnavailable, "the service cannot write to its folder");
    };
    std::unique_lock lock(mutex_);
    if (!preparing_.contains(fingerprint)) {
        if (std::error_code ignored;
            std::filesystem::exists(chunk_states_path(folder_, fingerprint), ignored)) {
            return {};
        }
        preparing_[fingerprint] = std::async(std::launch::async, save);
    }
    const std::shared_future<Status> saving = preparing_.at(fingerprint);
    lock.unlock();
    if (saving.wait_for(kStatesWait) != std::future_status::ready) {
        return fail(Code::kFileNotReady);
    }
    lock.lock();
    std::erase_if(preparing_, [&](const auto& entry) {
        return entry.first == fingerprint &&
               entry.second.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
    });
    return saving.get();
}

Result<MerkleRoot> SealedService::load_root(const OrderKey& key, const std::stop_token& stop) {
    const auto open = [&]() -> Result<std::unique_ptr<Source>> {
        SANQUAN_TRY(prepare_states(key.asset, key.fingerprint));
        SANQUAN_TRY_ASSIGN(OfferedFile file, locator_.open(key.asset, key.fingerprint));
        return open_sealed_copy(key, std::move(file), [] {});
    };
    return load_own_root(key, open, stop);
}

Status SealedService::seal(const client::Download& download, const AccessAnswer& access,
                           OfferedFile& file) {
    if (download.sealed != "true") {
        return fail(Code::kBadRequest, "write sealed=true");
    }
    if (download.order.empty() || !access.grant.empty()) {
        return fail(Code::kOrderStatus, "only an open order has a sealed copy");
    }
    SANQUAN_TRY(prepare_states(download.asset, access.fingerprint));
    SANQUAN_TRY_ASSIGN(const OrderKey key,
                       releaser_.open_key({folder_, download.order, download.asset,
                                           access.fingerprint, layout_of(file)}));
    SANQUAN_TRY_ASSIGN(
        file.source, open_sealed_copy(key, std::exchange(file, {}),
                                      [this, order = key.order] { releaser_.expect_news(order); }));
    return {};
}

}  // namespace sanquan::seller
