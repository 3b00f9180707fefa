// Records of the state by prefix: all of one answer from one state, whatever the ledger does meanwhile; longer lists in
// pages with a cursor that stays valid while it grows.
#pragma once

#include <google/protobuf/generated_enum_reflection.h>

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <functional>
#include <optional>
#include <string>

#include "node/gateway/access/readable_records.h"
#include "node/gateway/http/api_types.h"
#include "node/gateway/http/problem.h"
#include "node/ledger_service.h"

namespace sanquan::node {

struct Page {
    Stamp stamp;
    boost::json::array items;
    std::string next_cursor;  // empty: this was the last page
    std::size_t scanned = 0;  // readable records that were read
};

// ?limit=, 1 to 500, 100 when absent; kBadRequest.
Result<std::size_t> read_limit(const Call& call);

// ?name=true or false, which is the default; kBadRequest.
Result<bool> read_switch(const Call& call, const std::string& name);

// ?status= as a value of the enumeration `Status`, if it is given; kBadRequest.
template <typename Status>
Result<std::optional<Status>> read_status(const Call& call) {
    const auto name = call.parameter("status");
    const auto* names = google::protobuf::GetEnumDescriptor<Status>();
    const auto* value = name ? names->FindValueByName(*name) : nullptr;
    if (name && value == nullptr) {
        return fail(Code::kBadRequest,
                    "status: no " + names->name() + " is called '" + *name + "'");
    }
    return value == nullptr ? std::optional<Status>()
                            : std::optional(static_cast<Status>(value->number()));
}

// Shows `value`, which stands in `state` under the list's prefix and `rest`, or nothing to leave it out.
using ShowRecord = std::function<Result<std::optional<boost::json::value>>(
    const StateSnapshot& state, const std::string& rest, const Bytes& value)>;

// Whether a text can be what the keys of a list hold after their prefix.
using CursorShape = std::function<bool(const std::string& cursor)>;
// The shape of an id that the ledger gave: `letter`, "-" and 24 hexadecimal digits.
CursorShape given_id(char letter);

// Up to ?limit= records with `prefix` after ?cursor=. A request reads a bounded number of readable records, so that a filter
// that fits little gives short pages. The page and its cursor depend on those records alone, and `show` gets no others.
// kBadRequest (limit, a cursor without the shape), what ReadableRecords returns, and what `show` refuses.
// With ?at=, the records and the state are those of that time, and `show` must leave out what was not readable then.
// Only a route whose records are never erased may offer it. The `candidates` are of the present, so it ignores them then.
Result<Page> read_page(const LedgerService& ledger, const Call& call, const std::string& prefix,
                       const CursorShape& shape, const IsReadable& is_readable,
                       const ShowRecord& show, Candidates* candidates = nullptr);

// {name: items, next_cursor, stamp}, beside what `body` holds.
Answer page_answer(const std::string& name, Page page, boost::json::object body = {});

}  // namespace sanquan::node
