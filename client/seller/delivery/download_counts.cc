#include "client/seller/delivery/download_counts.h"

#include <fcntl.h>
#include <fmt/core.h>

#include <algorithm>
#include <boost/json/array.hpp>
#include <fstream>
#include <utility>

#include "client/seller/storage/kept_editions.h"
#include "client/seller/storage/samples.h"
#include "client/support/open_file.h"

namespace sanquan::seller {
namespace {

constexpr const char* kPublicHolder = "-";

}  // namespace

std::filesystem::path DownloadCounts::path_of(const CountedFile& file) const {
    return folder_ / file.seller / file.asset / (file.holder.empty() ? kPublicHolder : file.holder);
}

DownloadCounts::Tally DownloadCounts::load_tally(const CountedFile& file) const {
    const std::scoped_lock lock(mutex_);
    Tally tally;
    std::ifstream(path_of(file)) >> tally.count >> tally.last_ms;
    return tally;
}

Status DownloadCounts::add(const CountedFile& file, TimeMs now) {
    if (!is_plain_code(file.seller) || !is_plain_code(file.asset) ||
        !(file.holder.empty() || is_plain_code(file.holder))) {
        return fail(Code::kBadRequest);
    }
    const std::scoped_lock lock(mutex_);
    SANQUAN_TRY(make_private_folder(path_of(file).parent_path()));
    // The line is overwritten in place, so that no moment leaves the file empty.
    SANQUAN_TRY_ASSIGN(const auto opened, OpenFile::open(path_of(file), O_WRONLY | O_CREAT));
    return opened.write_at(0, fmt::format("{} {}\n", load_count(file) + 1, now.value));
}

std::uint64_t DownloadCounts::load_count(const CountedFile& file) const {
    return load_tally(file).count;
}

boost::json::object DownloadCounts::load_report(const std::string& seller) const {
    boost::json::array assets;
    for (const std::string& asset : sorted_names_in(folder_ / seller)) {
        Tally all;
        boost::json::array holders;
        for (const std::string& holder : sorted_names_in(folder_ / seller / asset)) {
            const Tally one = load_tally({seller, asset, holder});
            all = {all.count + one.count, std::max(all.last_ms, one.last_ms)};
            if (holder != kPublicHolder) {
                holders.emplace_back(boost::json::object{{"organisation", holder},
                                                         {"downloads", std::to_string(one.count)}});
            }
        }
        assets.emplace_back(boost::json::object{{"asset", asset},
                                                {"downloads", std::to_string(all.count)},
                                                {"last_ms", std::to_string(all.last_ms)},
                                                {"holders", std::move(holders)}});
    }
    boost::json::object report;
    report["assets"] = std::move(assets);
    return report;
}

}  // namespace sanquan::seller
