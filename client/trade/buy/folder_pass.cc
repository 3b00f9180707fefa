#include "client/trade/buy/folder_pass.h"

#include <fmt/core.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <utility>

#include "client/api/requests.h"
#include "client/support/progress.h"
#include "client/trade/buy/edition_folder.h"

namespace sanquan::trade {
namespace {

constexpr std::uint32_t kEditionsPerPage = 200;

// After any other error, the next editions would fail in the same way.
bool concerns_one_edition(Code code) {
    return code == Code::kEditionNotServed || code == Code::kWrongContent ||
           code == Code::kOutputExists || code == Code::kDownloadTooLarge ||
           code == Code::kFileChanged;
}

class FolderPass {
  public:
    FolderPass(Buyer& buyer, const std::string& asset, const FetchOptions& options,
               FolderListener& listener, EditionFolder& folder)
        : buyer_(buyer),
          asset_(asset),
          options_(options),
          listener_(listener),
          folder_(folder),
          state_(folder.state()) {}

    Result<FolderReport> run() {
        SANQUAN_TRY(find_licences());
        SANQUAN_TRY(list_editions());
        const std::uint32_t last = seen_.empty() ? 0 : seen_.rbegin()->first;
        const Status taken = take_all();
        SANQUAN_TRY(arrange());
        // Only a finished pass moves the mark, so an interrupted one is repeated with all its moves.
        if (taken) {
            state_.after = std::max(state_.after, last);
            state_.revisions = report_.series.revisions;
            state_.grants = grants_;
        } else {
            report_.troubles.insert(report_.troubles.begin(), taken.error());
        }
        SANQUAN_TRY(folder_.save());
        if (auto package = update_data_package(buyer_, asset_, report_.series, folder_)) {
            report_.package = *std::move(package);
        } else {
            report_.troubles.push_back(package.error());
        }
        for (const auto& [first, end] : state_.have.ranges) {
            report_.held += end - first + 1;
        }
        return std::move(report_);
    }

  private:
    [[nodiscard]] std::string newest_grant() const { return grants_.empty() ? "" : grants_[0]; }

    Status find_licences() {
        SANQUAN_TRY_ASSIGN(report_.holding, load_holding(buyer_, asset_));
        for (const auto& licence : report_.holding.licences()) {
            if (report_.holding.runs(licence) || licence.has_downloads_until_ms()) {
                grants_.insert(grants_.begin(), licence.grant());
            }
        }
        return grants_.empty() ? check_right_to_download(buyer_, asset_) : Status();
    }

    Result<EditionPage> load_page(std::uint32_t after, std::uint32_t limit = kEditionsPerPage) {
        return load_editions(
            buyer_, api::ListEditions(asset_).after(after).limit(limit).grant(newest_grant()));
    }

    // Reads the editions above `after`, up to `last`. `page` is the first page of them.
    Status read_on(EditionPage page, std::uint32_t after, std::uint32_t last) {
        Progress progress(buyer_.session, buyer_.session.say("listing editions", "正在列出版次"));
        while (true) {
            for (Edition& edition : page.editions) {
                const std::uint32_t number = edition.number();
                seen_[number] = std::move(edition);
            }
            if (page.next <= after || page.next >= last) {
                return {};
            }
            after = page.next;
            progress.update(std::to_string(after));
            SANQUAN_TRY_ASSIGN(page, load_page(after, std::min(kEditionsPerPage, last - after)));
        }
    }

    // The new editions and those to ask for again, or all of them after a change.
    Status list_editions() {
        std::uint32_t after = state_.grants == grants_ ? state_.after : 0;
        SANQUAN_TRY_ASSIGN(EditionPage page, load_page(after));
        report_.series = page.series;
        if (after > 0 && page.series.revisions != state_.revisions) {
            after = 0;
            SANQUAN_TRY_ASSIGN(page, load_page(after));
        }
        SANQUAN_TRY(read_on(std::move(page), after, UINT32_MAX));
        for (const auto& [first, last] : state_.retry.ranges) {
            if (first <= after) {
                SANQUAN_TRY_ASSIGN(
                    EditionPage missed,
                    load_page(first - 1, std::min(kEditionsPerPage, last - first + 1)));
                SANQUAN_TRY(read_on(std::move(missed), first - 1, last));
            }
        }
        return {};
    }

    // The licence that includes the edition, or the asset for an owner and the open channel. Empty if there is none.
    Result<std::string> find_entitlement(const Edition& edition, bool& is_paused) {
        if (grants_.empty()) {
            return edition.record.withdrawn_ms() == 0 ? asset_ : std::string();
        }
        for (const std::string& grant : grants_) {
            SANQUAN_TRY_ASSIGN(const Edition asked,
                               grant == grants_[0]
                                   ? Result<Edition>(edition)
                                   : load_edition(buyer_, asset_, edition.number(), grant));
            if (asked.included == Code::kOk) {
                return grant;
            }
            is_paused = is_paused || asked.included == Code::kSubscriptionDisputed;
        }
        return std::string();
    }

    Status take(const Edition& edition) {
        const std::uint32_t number = edition.number();
        // The series' revisions tell when the stop or the review of one edition ends.
        if (state_.have.contains(number) || edition.is_held_back()) {
            state_.retry.remove(number);
            return {};
        }
        FetchOptions one = options_;
        bool is_paused = false;
        SANQUAN_TRY_ASSIGN(one.what, find_entitlement(edition, is_paused));
        if (one.what.empty() && !is_paused) {
            state_.retry.remove(number);
            return {};
        }
        state_.retry.add(number);
        if (one.what.empty()) {
            report_.is_paused = true;
            return {};
        }
        one.out = folder_.file_of(edition);
        one.edition = number;
        if (const Status fetched = fetch(buyer_, one, listener_).outcome; !fetched) {
            if (is_taken_back(fetched.error().code)) {
                state_.retry.remove(number);
                return {};
            }
            const Error error{fetched.error().code,
                              buyer_.session.say("edition {0}: {1}", "第 {0} 版：{1}", number,
                                                 fetched.error().context)};
            if (!concerns_one_edition(error.code)) {
                return tl::unexpected(error);
            }
            report_.troubles.push_back(error);
            return {};
        }
        state_.have.add(number);
        state_.retry.remove(number);
        ++report_.received;
        SANQUAN_TRY(folder_.save());
        listener_.on_edition(EditionEvent::kReceived, edition, one.out);
        return {};
    }

    Status take_all() {
        Progress progress(buyer_.session, buyer_.session.say("checking editions", "正在核对版次"));
        for (const auto& [number, edition] : seen_) {
            const std::size_t before = report_.received;
            SANQUAN_TRY(take(edition));
            // The listener tells of each file, which is progress enough.
            if (report_.received == before) {
                progress.update(fmt::format("{0} / {1}", number, report_.series.count));
            }
        }
        return {};
    }

    // Adds the editions that the seen ones correct, or are corrected by.
    Status complete_lines() {
        std::vector<std::uint32_t> wanted;
        const auto note_neighbours = [&](const Edition& edition) {
            wanted.insert(wanted.end(), {edition.record.replaces(), edition.record.replaced_by()});
        };
        for (const auto& entry : seen_) {
            note_neighbours(entry.second);
        }
        while (!wanted.empty()) {
            const std::uint32_t number = wanted.back();
            wanted.pop_back();
            if (number != 0 && number <= report_.series.count && !seen_.contains(number)) {
                SANQUAN_TRY_ASSIGN(Edition edition, load_edition(buyer_, asset_, number));
                note_neighbours(edition);
                seen_[number] = std::move(edition);
            }
        }
        return {};
    }

    void tell_of_move(const Edition& edition) {
        const std::filesystem::path file = folder_.file_of(edition);
        const bool is_on_top = file == options_.out / file.filename();
        const EditionEvent event = is_on_top ? EditionEvent::kRestored : EditionEvent::kReplaced;
        listener_.on_edition(edition.is_stopped() ? EditionEvent::kStopped : event, edition, file);
    }

    Status arrange() {
        SANQUAN_TRY(complete_lines());
        std::map<std::uint32_t, std::vector<Edition>> lines;
        for (const auto& entry : seen_) {
            lines[entry.second.record.original()].push_back(entry.second);
        }
        for (const auto& line : lines) {
            SANQUAN_TRY_ASSIGN(const auto moved, folder_.arrange(line.second));
            for (const Edition& edition : moved) {
                tell_of_move(edition);
            }
        }
        const std::uint64_t told_ms = state_.withdrawn_ms;
        for (const auto& [number, edition] : seen_) {
            if (edition.record.withdrawn_ms() > told_ms && state_.have.contains(number)) {
                listener_.on_edition(EditionEvent::kWithdrawn, edition, folder_.file_of(edition));
                state_.withdrawn_ms = std::max(state_.withdrawn_ms, edition.record.withdrawn_ms());
            }
        }
        return {};
    }

    Buyer& buyer_;
    const std::string& asset_;
    const FetchOptions& options_;
    FolderListener& listener_;
    EditionFolder& folder_;
    FolderState& state_;
    FolderReport report_;
    std::vector<std::string> grants_;  // the licences that allow downloads, newest first
    std::map<std::uint32_t, Edition> seen_;
};

}  // namespace

Result<std::string> find_series(Buyer& buyer, const FetchOptions& options) {
    SANQUAN_TRY_ASSIGN(std::string asset, find_asset_of(buyer, options.what));
    const auto series = load_series_head(buyer, asset);
    if (series && series->has_editions()) {
        return asset;
    }
    // A node that does not know editions answers as if the asset were unknown.
    SANQUAN_TRY(series ? Status() : check_right_to_download(buyer, asset));
    return series || series.error().code == Code::kNotFound
               ? buyer.stop(Code::kBadRequest, BuyObstacle::kOutputNotFile)
               : tl::unexpected(series.error());
}

Result<FolderReport> fetch_editions(Buyer& buyer, const std::string& asset,
                                    const FetchOptions& options, FolderListener& listener) {
    SANQUAN_TRY_ASSIGN(const auto folder, EditionFolder::open(buyer, options.out, asset));
    return FolderPass(buyer, asset, options, listener, *folder).run();
}

}  // namespace sanquan::trade
