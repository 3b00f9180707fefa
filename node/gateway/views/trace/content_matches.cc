#include "node/gateway/views/trace/content_matches.h"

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
#include "contracts/rights/content/content_claims.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/codec/json_format.h"
#include "node/gateway/access/asset_access.h"
#include "node/gateway/access/readable_records.h"
#include "node/gateway/http/problem.h"
#include "node/gateway/views/assets/use_view.h"
#include "node/index/candidates.h"
#include "node/index/catalogue_entry.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

// BOUND: of the search for mere registrations. Those who have a title are found by key.
constexpr std::size_t kContentMatchesMax = 100;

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
    if (const auto edition = edition_of_content(view, code, digest)) {
        shown["edition"] = edition->number();
        shown["date"] = edition->date();
        shown["edition_status"] = wire::EditionStatus_Name(edition->status());
    }
}

// Adds the assets whose present content it is.
Status add_registrations_of(const LedgerService& ledger, SubjectIndex& index, const Call& call,
                            ByteView digest, const MaybeViewer& viewer,
                            std::vector<std::string>& codes) {
    Candidates candidates(index);
    candidates.filter("asset/", Facet::kContent, to_hex(digest));
    const auto matches = [&](const StateSnapshot& state, const std::string& code, const Bytes&) {
        const auto asset = readable_asset(state, code, viewer);
        return asset && asset->content() == digest;
    };
    ReadableRecords records(ledger, call, "asset/", matches, &candidates);
    while (codes.size() < kContentMatchesMax) {
        SANQUAN_TRY_ASSIGN(const auto record, records.next());
        if (!record) {
            break;
        }
        if (std::ranges::count(codes, record->rest) == 0) {
            codes.push_back(record->rest);
        }
    }
    return {};
}

}  // namespace

Result<Answer> content_matches(const LedgerService& ledger, SubjectIndex& index, const Call& call,
                               const MaybeViewer& viewer) {
    const auto digest = parse_content(call.value("digest"));
    SANQUAN_TRY(digest);
    std::vector<std::string> codes;
    for (const auto& holder : contracts::holders_of(*ledger.state().view, *digest)) {
        codes.push_back(holder.asset());
    }
    SANQUAN_TRY(add_registrations_of(ledger, index, call, *digest, viewer, codes));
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
    return json_answer(stamp_of(state), {{"matches", std::move(matches)},
                                         {"left_off", codes.size() >= kContentMatchesMax}});
}

}  // namespace sanquan::node
