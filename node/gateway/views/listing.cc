#include "node/gateway/views/listing.h"

#include <boost/json/object.hpp>
#include <charconv>

#include "ledger/base/bytes.h"
#include "ledger/state/read_cache.h"
#include "node/gateway/views/period.h"

namespace sanquan::node {
namespace {

constexpr std::size_t kLimitDefault = 100;
constexpr std::size_t kLimitMax = 500;
constexpr std::size_t kScanStep = 500;
constexpr std::size_t kGivenIdDigits = 24;
constexpr std::size_t kScannedMax = 5'000;  // BOUND: per request
constexpr double kRecordsPerToken = 100;

// The present state supplies the keys, and history their values.
Result<Page> read_past_page(const LedgerService& ledger, const Call& call,
                            const std::string& prefix, std::size_t limit, const ShowRecord& show) {
    SANQUAN_TRY_ASSIGN(const auto zone, zone_of(call));
    SANQUAN_TRY_ASSIGN(const Height at, last_height_of(ledger, *call.parameter("at"), zone));
    SANQUAN_TRY_ASSIGN(const PastState past, ledger.state_at(at));
    StateSnapshot state = past.state;
    state.view = std::make_shared<ReadCache>(*past.state.view);
    Page page{stamp_of(state), {}, call.parameter("cursor").value_or("")};
    const StateRecords records =
        read_range(ledger, prefix, prefix + page.next_cursor, kScanStep).records;
    for (const auto& record : records) {
        const std::string rest = record.first.substr(prefix.size());
        const auto value = state.view->get(record.first);
        auto answer = value ? show(state, rest, *value) : std::optional<boost::json::value>();
        const Status complete = past.complete();
        if (!complete && complete.error().code == Code::kTooLong && page.scanned > 0) {
            return page;  // the next request has a new allowance
        }
        SANQUAN_TRY(past.complete());
        SANQUAN_TRY_ASSIGN(auto shown, std::move(answer));
        page.next_cursor = rest;
        ++page.scanned;
        if (shown) {
            page.items.push_back(*std::move(shown));
        }
        if (page.items.size() == limit) {
            return page;
        }
    }
    if (records.size() < kScanStep) {
        page.next_cursor.clear();
    }
    return page;
}

}  // namespace

StateRange read_range(const LedgerService& ledger, ByteView prefix, ByteView cursor,
                      std::size_t limit) {
    while (true) {
        StateSnapshot state = ledger.state();
        if (auto records = state.scan(prefix, cursor, limit)) {
            return {std::move(state), *std::move(records)};
        }
    }
}

Result<std::size_t> read_limit(const Call& call) {
    const auto text = call.parameter("limit");
    if (!text) {
        return kLimitDefault;
    }
    std::size_t limit = 0;
    const char* end = text->data() + text->size();
    const auto [stop, error] = std::from_chars(text->data(), end, limit);
    if (error != std::errc() || stop != end || limit == 0 || limit > kLimitMax) {
        return fail(Code::kBadRequest, "limit must be 1 to 500");
    }
    return limit;
}

CursorShape given_id(char letter) {
    return [letter](const std::string& cursor) {
        return cursor.size() == 2 + kGivenIdDigits && cursor[0] == letter && cursor[1] == '-' &&
               from_hex(cursor.substr(2)).has_value();
    };
}

Error bad_cursor() {
    return {Code::kBadRequest, "cursor: pass next_cursor back unchanged, or omit it"};
}

Result<Page> read_page(const LedgerService& ledger, const Call& call, const std::string& prefix,
                       const CursorShape& shape, const ShowRecord& show) {
    SANQUAN_TRY_ASSIGN(const std::size_t limit, read_limit(call));
    if (const auto given = call.parameter("cursor"); given && !shape(*given)) {
        return tl::unexpected(bad_cursor());
    }
    if (call.parameter("at")) {
        return read_past_page(ledger, call, prefix, limit, show);
    }
    Page page;
    std::string cursor = call.parameter("cursor").value_or("");
    auto [state, records] =
        read_range(ledger, prefix, cursor.empty() ? "" : prefix + cursor, kScanStep);
    page.stamp = stamp_of(state);
    while (true) {
        for (const auto& [key, value] : records) {
            cursor = key.substr(prefix.size());
            SANQUAN_TRY_ASSIGN(auto shown, show(state, cursor, value));
            ++page.scanned;
            if (shown) {
                page.items.push_back(std::move(*shown));
            }
            if (page.items.size() == limit || page.scanned == kScannedMax) {
                page.next_cursor = cursor;
                return page;
            }
        }
        if (records.size() < kScanStep) {
            return page;
        }
        auto more = state.scan(prefix, prefix + cursor, kScanStep);
        if (!more) {
            page.next_cursor = cursor;
            return page;
        }
        records = *std::move(more);
    }
}

Answer page_answer(const std::string& name, Page page) {
    boost::json::object body;
    body[name] = std::move(page.items);
    if (!page.next_cursor.empty()) {
        body["next_cursor"] = page.next_cursor;
    }
    Answer answer = json_answer(page.stamp, std::move(body));
    answer.work = static_cast<double>(page.scanned) / kRecordsPerToken;
    return answer;
}

}  // namespace sanquan::node
