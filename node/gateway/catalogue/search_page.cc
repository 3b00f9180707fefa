#include "node/gateway/catalogue/search_page.h"

#include <algorithm>
#include <boost/json/object.hpp>

#include "ledger/base/text.h"
#include "ledger/codec/json_format.h"
#include "node/gateway/access/asset_access.h"
#include "node/gateway/views/assets/effective_status.h"
#include "node/gateway/views/listing.h"
#include "node/index/search_words.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

constexpr std::size_t kQuestionBytesMax = 512;

Status check_search_filters(const Call& call) {
    if (call.parameter("at") || call.parameter("content")) {
        return fail(Code::kBadRequest, "a search takes neither at nor content; leave them out");
    }
    for (const char* name : {"facets", "gone", "for_sale"}) {
        if (const auto flag = call.parameter(name); flag && *flag != "true" && *flag != "false") {
            return fail(Code::kBadRequest, std::string(name) + ": write true or false");
        }
    }
    wire::AccessLevel access = wire::PUBLIC;
    if (!wire::AccessLevel_Parse(call.parameter("access").value_or("PUBLIC"), &access)) {
        return fail(Code::kBadRequest, "access: write PUBLIC, RESTRICTED_PUBLIC or NON_PUBLIC");
    }
    SANQUAN_TRY(read_status<wire::AssetStatus>(call));
    return {};
}

Result<SearchQuestion> read_search_words(const Call& call, const MaybeViewer& viewer) {
    const std::string words = call.parameter("q").value_or("");
    if (words.size() > kQuestionBytesMax || !check_utf8(words)) {
        return fail(Code::kBadRequest, "q: write at most 512 bytes of UTF-8");
    }
    auto asked = words_of_question(words);
    if (!asked || (asked->prefixes.empty() && words.find_first_not_of(' ') != std::string::npos)) {
        return fail(Code::kBadRequest, "q: write 1 to 64 words or Chinese characters");
    }
    SearchQuestion question;
    question.words = *std::move(asked);
    wire::AssetRecord closed;
    closed.set_access(wire::NON_PUBLIC);
    question.sees_closed = may_list(closed, viewer);
    return question;
}

Result<SearchQuestion> read_search(const Call& call, const MaybeViewer& viewer) {
    SANQUAN_TRY(check_search_filters(call));
    SANQUAN_TRY_ASSIGN(SearchQuestion question, read_search_words(call, viewer));
    for (const char* facet : kFacets) {
        if (const auto value = call.parameter(facet)) {
            question.filters.emplace_back(facet, *value);
        }
    }
    if (const auto cursor = call.parameter("cursor")) {
        if (cursor->find_first_of("012") != 0 || !parse_asset_code(cursor->substr(1))) {
            return tl::unexpected(bad_cursor());
        }
        question.cursor = *cursor;
    }
    SANQUAN_TRY_ASSIGN(question.limit, read_limit(call));
    return question;
}

json::object facets_json(const SearchResult& result) {
    json::object facets;
    for (const char* facet : kFacets) {
        facets[facet].emplace_array();
    }
    for (const auto& [value, count] : result.counts) {
        facets[value.first].as_array().emplace_back(
            json::object{{"value", value.second}, {"count", count}});
    }
    return facets;
}

Result<SearchResult> find_for_sale(Indexes& indexes, const Call& call, const MaybeViewer& viewer,
                                   SearchQuestion question) {
    if (question.words.prefixes.empty()) {
        return indexes.shop().find_assets(!viewer, question);
    }
    SANQUAN_TRY_ASSIGN(auto found, find_all_assets(indexes.search(), call, viewer));
    auto& codes = question.among.emplace();
    const auto note = [&](const std::string& asset, const std::string&, const ShopRow&) {
        codes.push_back(asset);
    };
    SANQUAN_TRY(
        indexes.shop().walk(!viewer, note, /*with_datasets=*/false, std::move(found.codes)));
    return indexes.search().find(question);
}

}  // namespace

bool is_search(const Call& call) {
    return std::ranges::any_of(std::array{"q", "facets", "access", "catalogue", "publisher",
                                          "license", "format", "gone", "for_sale"},
                               [&](const char* name) { return call.query.contains(name); });
}

Result<SearchResult> find_all_assets(SearchIndex& index, const Call& call,
                                     const MaybeViewer& viewer) {
    SANQUAN_TRY_ASSIGN(SearchQuestion question, read_search_words(call, viewer));
    question.wants_all = true;
    question.sees_on_application = call.parameter("way").has_value();
    return index.find(question);
}

Result<Answer> search_page(const LedgerService& ledger, Indexes& indexes, const Call& call,
                           const MaybeViewer& viewer) {
    SANQUAN_TRY_ASSIGN(auto question, read_search(call, viewer));
    question.wants_counts = call.parameter("facets") == "true";
    SANQUAN_TRY_ASSIGN(const auto result, call.parameter("for_sale") == "true"
                                              ? find_for_sale(indexes, call, viewer, question)
                                              : indexes.search().find(question));
    const StateSnapshot state = ledger.state();
    EffectiveStatus effective(ledger.chain(), viewer);
    json::array assets;
    for (const std::string& code : result.codes) {
        const CatalogueEntry entry = load_entry(*state.view, code);
        if (!may_list(entry.asset, viewer)) {
            continue;  // closed during this request
        }
        json::object shown{{"code", code},
                           {"asset", to_json(entry.asset)},
                           {"title", to_json(entry.dataset().title())},
                           {"catalogue", entry.dataset().catalogue()},
                           {"identifier", entry.dataset().identifier()},
                           {"publisher", entry.dataset().publisher()},
                           {"gone", entry.current.gone()}};
        effective.add(state, code, entry.asset, shown);
        assets.emplace_back(std::move(shown));
    }
    json::object body{{"assets", std::move(assets)}, {"total", result.total}};
    if (question.wants_counts) {
        body["facets"] = facets_json(result);
    }
    if (!result.next_cursor.empty()) {
        body["next_cursor"] = result.next_cursor;
    }
    Answer answer = json_answer(stamp_of(state), std::move(body));
    answer.work = result.work + effective.work();
    return answer;
}

}  // namespace sanquan::node
