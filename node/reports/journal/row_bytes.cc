#include "node/reports/journal/row_bytes.h"

#include <algorithm>
#include <cstring>

namespace sanquan::journal {
namespace {

constexpr Kind kLastKind = std::max({
#define SANQUAN_ROW_KIND(Name, word, zh) Kind::k##Name,
#include "node/reports/journal/kinds.def"
#undef SANQUAN_ROW_KIND
});

// grammar: rows = *text(row); text = number(length) bytes; list = number(count) *item; numbers are LEB128.
// Both directions share this order. The kind comes first, so that a walk skips other kinds unread.
template <typename AnyRow, typename Coder>
void code_row(AnyRow& row, Coder& coder) {
    [&](auto&... fields) {
        (coder.code(fields), ...);
    }(row.kind, row.place.height.value, row.place.transaction, row.place.operation, row.place.step,
      row.time.value, row.transaction, row.code, row.operation, row.sender, row.sector,
      row.currency, row.subject, row.asset, row.seller, row.buyer, row.amount, row.reference,
      row.detail, row.until.value, row.sources, row.others, row.movements);
}

struct RowWriter {
    Bytes bytes;

    template <typename Number>
    void code(const Number& value) {
        auto rest = static_cast<std::uint64_t>(value);
        for (; rest >= 0x80U; rest >>= 7U) {
            bytes.push_back(static_cast<char>(rest | 0x80U));
        }
        bytes.push_back(static_cast<char>(rest));
    }
    void code(const std::string& text) {
        code(text.size());
        bytes.append(text);
    }
    void code(const TransactionId& id) { bytes.append(id.view()); }
    void code(const std::optional<Amount>& amount) {
        code(amount.has_value());
        code(amount.value_or(Amount()).encode());
    }
    void code(const Movement& movement) {
        code(movement.party);
        code(movement.amount.encode());
        code(movement.is_debit);
    }
    template <typename Item>
    void code(const std::vector<Item>& items) {
        code(items.size());
        for (const Item& item : items) {
            code(item);
        }
    }
};

struct RowReader {
    ByteView rest;
    bool is_damaged = false;

    std::uint64_t number() {
        std::uint64_t value = 0;
        for (unsigned shift = 0; shift < 64 && !rest.empty(); shift += 7) {
            const auto octet = static_cast<unsigned char>(rest.front());
            rest.remove_prefix(1);
            value |= std::uint64_t{octet & 0x7FU} << shift;
            if (octet < 0x80U) {
                return value;
            }
        }
        is_damaged = true;
        return 0;
    }
    ByteView take(std::size_t length) {
        is_damaged = is_damaged || length > rest.size();
        const ByteView taken(rest.begin(), std::min(length, rest.size()));
        rest.remove_prefix(taken.size());
        return taken;
    }
    Amount amount() {
        const auto value = Amount::decode(take(number()));
        is_damaged = is_damaged || !value;
        return value ? *value : Amount();
    }

    template <typename Number>
    void code(Number& value) {
        value = static_cast<Number>(number());
    }
    void code(std::string& text) { text.assign(take(number())); }
    void code(TransactionId& id) {
        const ByteView bytes = take(kDigestBytes);
        std::memcpy(id.octets.data(), bytes.data(), bytes.size());
    }
    void code(std::optional<Amount>& value) {
        const bool is_there = number() != 0;
        value = amount();
        if (!is_there) {
            value.reset();
        }
    }
    void code(Movement& movement) {
        code(movement.party);
        movement.amount = amount();
        code(movement.is_debit);
    }
    template <typename Item>
    void code(std::vector<Item>& items) {
        const std::uint64_t count = number();
        is_damaged = is_damaged || count > rest.size();
        items.resize(is_damaged ? 0 : count);
        for (Item& item : items) {
            code(item);
        }
    }
};

bool may_match(ByteView row, const Filter& filter) {
    const auto holds = [&](const std::string& text) {
        return text.empty() || row.find(text) != ByteView::npos;
    };
    return (filter.kinds.empty() ||
            std::ranges::find(filter.kinds, static_cast<Kind>(row.front())) !=
                filter.kinds.end()) &&
           holds(filter.party) && holds(filter.asset) && holds(filter.reference);
}

}  // namespace

Bytes encode_rows(const std::vector<Row>& rows) {
    RowWriter all;
    RowWriter one;
    for (const Row& row : rows) {
        one.bytes.clear();
        code_row(row, one);
        all.code(one.bytes);
    }
    return std::move(all.bytes);
}

Result<bool> walk_encoded(ByteView rows, const Filter& filter, const Visitor& visit) {
    std::vector<ByteView> candidates;
    for (RowReader all{rows}; !all.rest.empty();) {
        const ByteView bytes = all.take(all.number());
        if (all.is_damaged || bytes.empty()) {
            return fail(Code::kCorrupt, "a block of the journal is cut short");
        }
        if (may_match(bytes, filter)) {
            candidates.push_back(bytes);
        }
    }
    if (filter.descending) {
        std::ranges::reverse(candidates);
    }
    Row row;  // reused, so that its texts are allocated once
    for (const ByteView bytes : candidates) {
        RowReader one{bytes};
        code_row(row, one);
        if (one.is_damaged || !one.rest.empty() || row.kind > kLastKind ||
            (row.code != Code::kOk && !code_from_number(static_cast<std::uint32_t>(row.code)))) {
            return fail(Code::kCorrupt, "a row of the journal is damaged");
        }
        if (filter.matches(row) && !visit(row)) {
            return false;
        }
    }
    return true;
}

}  // namespace sanquan::journal
