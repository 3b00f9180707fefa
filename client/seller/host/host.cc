#include "client/seller/host/host.h"

#include <fmt/core.h>

#include <algorithm>
#include <boost/json/array.hpp>
#include <map>
#include <utility>

#include "client/api/requests.h"
#include "client/seller/storage/samples.h"

namespace sanquan::seller {
namespace {

constexpr std::size_t kHostedFilesPerPage = 500;

const char* hosted_kind_word(HostedFile::Kind kind) {
    if (kind == HostedFile::Kind::kSample) {
        return "sample";
    }
    return kind == HostedFile::Kind::kUnfinished ? "unfinished" : "file";
}

}  // namespace

Host::Host(std::filesystem::path folder, HostSettings settings, LedgerLink& ledger,
           FileLocator& locator, ServiceLog& log)
    : folder_(std::move(folder)),
      settings_(std::move(settings)),
      ledger_(ledger),
      log_(log),
      files_(folder_, ledger.chain().content_hash(), settings_.store, locator) {}

Result<std::vector<HostedOffer>> Host::load_offers(const std::string& asset) {
    if (!is_plain_code(asset)) {
        return fail(Code::kBadRequest, "name an asset by its code");
    }
    const auto stocked = files_.sellers_of(asset);
    std::vector<HostedOffer> offers;
    SANQUAN_TRY(ledger_.read_assets<api::HostedAssetPage>(asset, [&](const api::HostedAsset& row) {
        const std::string seller = row.seller();
        if (row.code() == api::HostedAssetCode::kOk && is_plain_code(seller)) {
            offers.insert(std::ranges::count(stocked, seller) > 0 ? offers.begin() : offers.end(),
                          {seller, row.content()});
        }
    }));
    if (offers.empty()) {
        return fail(Code::kFileNotServed, "this host does not deliver the asset");
    }
    return offers;
}

std::uint64_t Host::quota_of(const std::string& seller) {
    const auto quota = load_quota(folder_, settings_, seller);
    if (!quota) {
        log_.warn("", quota.error());
    }
    return quota.value_or(settings_.quota_bytes);
}

boost::json::object Host::list_files(const HostRequest& asked) {
    const auto files = files_.load_files(asked.seller);
    std::map<std::string, const HostedFile*> by_cursor;
    for (const HostedFile& file : files) {
        by_cursor[fmt::format("{}-{}-{}-{}", file.asset, file.content, hosted_kind_word(file.kind),
                              file.size)] = &file;
    }
    boost::json::array page;
    auto next = by_cursor.upper_bound(asked.cursor);
    for (; next != by_cursor.end() && page.size() < kHostedFilesPerPage; ++next) {
        const HostedFile& file = *next->second;
        page.emplace_back(boost::json::object{{"asset", file.asset},
                                              {"content", file.content},
                                              {"kind", hosted_kind_word(file.kind)},
                                              {"size", std::to_string(file.size)},
                                              {"received", std::to_string(file.received)}});
    }
    return {{"quota", std::to_string(quota_of(asked.seller))},
            {"used", std::to_string(counted_bytes(files))},
            {"keep_ms", std::to_string(settings_.keep_after_leaving.count())},
            {"files", std::move(page)},
            {"next_cursor", next == by_cursor.end() ? std::string() : std::prev(next)->first}};
}

Status Host::remove(const HostRequest& asked) {
    const bool takes_all = asked.verb == HostRequest::Verb::kRemoveAll;
    if (takes_all) {
        SANQUAN_TRY_ASSIGN(const auto service, ledger_.get_current(api::GetService(asked.seller)));
        if (service.host() == ledger_.seller()) {
            return fail(Code::kForbidden, "leave this host first: `sanquan trade end-hosting`");
        }
    }
    return upload_handler_.remove_if(asked.seller, [&](const HostedFile& file) {
        return takes_all ||
               (file.asset == asked.piece.asset && file.content == asked.piece.content);
    });
}

Result<boost::json::object> Host::perform(const HostRequest& asked) {
    if (asked.verb == HostRequest::Verb::kList) {
        return list_files(asked);
    }
    if (!asked.adds()) {
        SANQUAN_TRY(remove(asked));
        return boost::json::object();
    }
    const auto progress = asked.verb == HostRequest::Verb::kPiece
                              ? upload_handler_.take_piece(asked.seller, asked.piece)
                              : upload_handler_.take_sample(asked.seller, asked.piece);
    // SECURITY: such a message may name a path or the disk's free space, so only the operator reads it.
    if (!progress && progress.error().code == Code::kIo) {
        log_.warn(asked.piece.asset, progress.error());
        return fail(Code::kStoreUnavailable, "the host cannot write to its disk");
    }
    SANQUAN_TRY(progress);
    return boost::json::object{{"received", std::to_string(progress->received)},
                               {"stored", progress->is_stored}};
}

}  // namespace sanquan::seller
