#include "node/gateway/views/content_matches.h"

#include <algorithm>
#include <array>
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "contracts/rights/asset_records.h"
#include "contracts/rights/content_claims.h"
#include "contracts/rights/editions.h"
#include "contracts/rights/rights_query.h"
#include "ledger/codec/json_format.h"
#include "node/gateway/http/problem.h"
#include "node/gateway/views/asset_access.h"
#include "node/index/catalogue_entry.h"
#include "node/index/state_range.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

constexpr std::size_t kFingerprintBytes = 32;
// BOUND: of the search for mere registrations. Those who have a title are found by key.
constexpr std::size_t kSearchedAssetsMax = 200'000;
constexpr std::size_t kContentMatchesMax = 100;
constexpr std::size_t kSearchedAssetsPerToken = 2'000;

// The best title comes first.
enum class MatchRank : std::uint8_t { kOriginal, kPermitted, kRegistered, kEnded, kCopy };
constexpr std::array kMatchWords{"original", "permitted", "registered", "ended", "copy"};

MatchRank rank_of_match(const ReadView& view, const contracts::Context& now,
                        const std::string& code, const wire::AssetRecord& asset, ByteView digest) {
    const auto claim = contracts::claim_to(view, now, code, asset, digest);
    if (claim.lacks_title()) {
        return MatchRank::kCopy;
    }
    if (contracts::has_ended(asset.status())) {
        return MatchRank::kEnded;
    }
    if (asset.certificate().empty()) {
        return MatchRank::kRegistered;
    }
    const auto holders = contracts::holders_of(view, digest);
    const auto own = std::ranges::find(holders, code, &wire::ContentHolder::asset);
    const bool is_permitted = own == holders.end() ? !claim.earlier.empty() : own->consented();
    return is_permitted ? MatchRank::kPermitted : MatchRank::kOriginal;
}

void add_matching_edition(const ReadView& view, const std::string& code, ByteView digest,
                          json::object& shown) {
    const std::uint32_t number = std::max(1U, contracts::edition_with(view, code, digest));
    const auto edition = contracts::find_edition(view, code, number);
    if (edition && edition->content() == digest) {
        shown["edition"] = number;
        shown["date"] = edition->date();
        shown["edition_status"] = wire::EditionStatus_Name(edition->status());
    }
}

// Adds the assets whose present content it is, and returns how many assets it has read.
std::size_t add_registrations_of(const LedgerService& ledger, ByteView digest,
                                 const MaybeViewer& viewer, std::vector<std::string>& codes) {
    const Bytes prefix = "asset/";
    Bytes cursor;
    std::size_t read = 0;
    while (read < kSearchedAssetsMax && codes.size() < kContentMatchesMax) {
        const StateRange range = read_range(ledger, prefix, cursor, kSearchedAssetsPerToken);
        if (range.records.empty()) {
            break;
        }
        for (const auto& [key, value] : range.records) {
            // Searching the bytes saves parsing nearly every record.
            if (value.find(digest) == Bytes::npos || codes.size() >= kContentMatchesMax) {
                continue;
            }
            std::string code = key.substr(prefix.size());
            const auto asset = readable_asset(range.state, code, viewer);
            if (asset && asset->content() == digest && std::ranges::count(codes, code) == 0) {
                codes.push_back(std::move(code));
            }
        }
        read += range.records.size();
        cursor = range.records.back().first;
    }
    return read;
}

}  // namespace

Result<Answer> content_matches(const LedgerService& ledger, const std::string& hex,
                               const MaybeViewer& viewer) {
    const auto digest = from_hex(hex);
    if (!digest || digest->size() != kFingerprintBytes) {
        return fail(Code::kBadRequest, "digest: write 64 hexadecimal digits");
    }
    std::vector<std::string> codes;
    for (const auto& holder : contracts::holders_of(*ledger.state().view, *digest)) {
        codes.push_back(holder.asset());
    }
    const std::size_t read = add_registrations_of(ledger, *digest, viewer, codes);
    const StateSnapshot state = ledger.state();
    const ReadView& view = *state.view;
    const auto block = contracts::block_on(view, ledger.chain(), state.height.next(), state.time);
    std::multimap<MatchRank, json::object> ranked;
    for (const std::string& code : codes) {
        const auto asset = readable_asset(state, code, viewer);
        if (!asset) {
            continue;
        }
        const MatchRank rank =
            rank_of_match(view, contracts::question_context(block), code, *asset, *digest);
        json::object shown{{"asset", code},
                           {"title", to_json(load_entry(view, code).dataset().title())},
                           {"owners", to_json(*asset).at("owners")},
                           {"standing", kMatchWords.at(static_cast<std::size_t>(rank))}};
        add_matching_edition(view, code, *digest, shown);
        ranked.emplace(rank, std::move(shown));
    }
    json::array matches;
    for (auto& [rank, shown] : ranked) {
        matches.emplace_back(std::move(shown));
    }
    Answer answer = json_answer(
        stamp_of(state),
        {{"matches", std::move(matches)},
         {"left_off", read >= kSearchedAssetsMax || codes.size() >= kContentMatchesMax}});
    answer.work = static_cast<double>(read) / kSearchedAssetsPerToken;
    return answer;
}

}  // namespace sanquan::node
