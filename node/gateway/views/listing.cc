#include "node/gateway/views/listing.h"

#include <boost/json/object.hpp>

#include "ledger/base/bytes.h"
#include "ledger/base/number.h"
#include "ledger/state/read_cache.h"
#include "node/gateway/views/period.h"

namespace sanquan::node {
namespace {

constexpr std::size_t kLimitDefault = 100;
constexpr std::size_t kLimitMax = 500;
constexpr std::size_t kGivenIdDigits = 24;
constexpr std::size_t kScannedMax = 5'000;  // BOUND: per request
constexpr std::size_t kPastScannedMax = 500;
constexpr double kRecordsPerToken = 100;

// The present state supplies the keys, and history their values.
// SECURITY: it also decides what is readable, so a hidden record takes no step of the allowance, and a past height does
// not reopen an asset that has been closed since.
Result<Page> read_past_page(const LedgerService& ledger, const Call& call,
                            const std::string& prefix, std::size_t limit,
                            const IsReadable& is_readable, const ShowRecord& show) {
    SANQUAN_TRY_ASSIGN(const auto zone, zone_of(call));
    SANQUAN_TRY_ASSIGN(const Height at, last_height_of(ledger, *call.parameter("at"), zone));
    SANQUAN_TRY_ASSIGN(const PastState past, ledger.state_at(at));
    StateSnapshot state = past.state;
    state.view = std::make_shared<ReadCache>(*past.state.view);
    Page page{stamp_of(state), {}, call.parameter("cursor").value_or("")};
    ReadableRecords records(ledger, call, prefix, is_readable);
    while (page.items.size() < limit && page.scanned < kPastScannedMax) {
        SANQUAN_TRY_ASSIGN(const auto record, records.next());
        if (!record) {
            page.next_cursor.clear();
            break;
        }
        const std::string& rest = record->rest;
        const auto value = state.view->get(prefix + rest);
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
    }
    return page;
}

}  // namespace

Result<std::size_t> read_limit(const Call& call) {
    const auto text = call.parameter("limit");
    if (!text) {
        return kLimitDefault;
    }
    const std::size_t limit = parse_whole<std::size_t>(*text).value_or(0);
    if (limit == 0 || limit > kLimitMax) {
        return fail(Code::kBadRequest, "limit must be 1 to 500");
    }
    return limit;
}

Result<bool> read_switch(const Call& call, const std::string& name) {
    const std::string value = call.parameter(name).value_or("false");
    if (value != "true" && value != "false") {
        return fail(Code::kBadRequest, name + ": write true or false");
    }
    return value == "true";
}

CursorShape given_id(char letter) {
    return [letter](const std::string& cursor) {
        return cursor.size() == 2 + kGivenIdDigits && cursor[0] == letter && cursor[1] == '-' &&
               from_hex(cursor.substr(2)).has_value();
    };
}

Result<Page> read_page(const LedgerService& ledger, const Call& call, const std::string& prefix,
                       const CursorShape& shape, const IsReadable& is_readable,
                       const ShowRecord& show, Candidates* candidates) {
    SANQUAN_TRY_ASSIGN(const std::size_t limit, read_limit(call));
    if (const auto given = call.parameter("cursor"); given && !shape(*given)) {
        return tl::unexpected(bad_cursor());
    }
    if (call.parameter("at")) {
        return read_past_page(ledger, call, prefix, limit, is_readable, show);
    }
    ReadableRecords records(ledger, call, prefix, is_readable, candidates);
    Page page{stamp_of(records.state()), {}, {}};
    while (page.items.size() < limit && page.scanned < kScannedMax) {
        SANQUAN_TRY_ASSIGN(const auto record, records.next());
        if (!record) {
            page.next_cursor.clear();
            break;
        }
        SANQUAN_TRY_ASSIGN(auto shown, show(records.state(), record->rest, record->value));
        page.next_cursor = record->rest;
        ++page.scanned;
        if (shown) {
            page.items.push_back(*std::move(shown));
        }
    }
    return page;
}

Answer page_answer(const std::string& name, Page page, boost::json::object body) {
    body[name] = std::move(page.items);
    if (!page.next_cursor.empty()) {
        body["next_cursor"] = page.next_cursor;
    }
    Answer answer = json_answer(page.stamp, std::move(body));
    answer.work = static_cast<double>(page.scanned) / kRecordsPerToken;
    return answer;
}

}  // namespace sanquan::node
