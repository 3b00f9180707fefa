#include "client/mirror/feed.h"

#include <algorithm>
#include <deque>
#include <utility>

#include "client/api/feeds.h"
#include "client/api/requests.h"

namespace sanquan::mirror {
namespace {

// The records that people ask about, without the indexes and counters that only the rules need.
constexpr const char* kRecordTypes =
    "application,asset,balance,bid,currency,dataset,derivation,draft,escrow,franchise,freeze,"
    "governance,grant,key,listing,mandate,negotiation,network,objection,order,organisation,"
    "parameter,processing,proposal,region,revenue,review,role,sector,supply,tender,use,voucher";
// A node refuses a type that it does not know. One that lacks these has not run a block that could write them.
constexpr const char* kLaterRecordTypes = ",deposit,edition,holding,plan,refund,series";

constexpr std::size_t kPageRowsMax = 5'000;

Result<std::deque<BlockCopy>> blocks_of(const api::ChangePage& answer, std::int64_t next,
                                        Zone zone) {
    std::deque<BlockCopy> blocks;
    for (const auto& one : answer.blocks()) {
        SANQUAN_TRY_ASSIGN(BlockCopy block, make_block_copy(one, zone));
        if (block.height != next) {
            return fail(Code::kBadAnswer, "the node skipped block " + std::to_string(next));
        }
        blocks.push_back(std::move(block));
        ++next;
    }
    return blocks;
}

Result<std::int64_t> head_of(const api::ChangePage& answer) {
    if (!std::in_range<std::int64_t>(answer.stamp().height())) {
        return fail(Code::kBadAnswer, "the node's height is too large");
    }
    return static_cast<std::int64_t>(answer.stamp().height());
}

Result<api::ChangePage> load_changes(const Feed& feed, std::int64_t from) {
    const auto load = [&](const char* later_types) {
        return api::ListChanges()
            .from(static_cast<std::uint64_t>(from))
            .types(std::string(kRecordTypes) + later_types)
            .own(!feed.member.empty())
            .get(feed.get);
    };
    auto answer = load(kLaterRecordTypes);
    return answer || answer.error().code != Code::kBadRequest ? std::move(answer) : load("");
}

// Members decide how wide rows are, so a full page may be larger than any answer that the client reads.
Result<api::Tables> load_journal_page(const Feed& feed, api::Request request) {
    for (std::size_t rows = kPageRowsMax;; rows /= 8) {
        request.set("limit", std::to_string(rows));
        auto page = request.get_json(feed.get);
        if (page || page.error().code != Code::kBadAnswer || rows == 1) {
            return api::Tables::read(std::move(page));
        }
    }
}

Result<std::string> deal_rows_in(const api::Tables& page, std::int64_t to,
                                 const std::string& digest) {
    if (page.header_digest() != digest || page.tables().empty()) {
        return fail(Code::kBadAnswer, "the deals and the changes disagree on block " +
                                          std::to_string(to) + "; run `sanquan doctor`");
    }
    return jsonb_text(page.tables().front().rows().json());
}

}  // namespace

Result<std::int64_t> Feed::head() const {
    SANQUAN_TRY_ASSIGN(const auto answer, load_changes(*this, INT64_MAX));
    return head_of(answer);
}

Result<std::int64_t> Feed::read(std::int64_t from,
                                const std::function<Status(const BlockCopy&)>& take) const {
    SANQUAN_TRY_ASSIGN(const auto changes, load_changes(*this, from));
    SANQUAN_TRY_ASSIGN(const std::int64_t newest, head_of(changes));
    SANQUAN_TRY(check_stamp ? check_stamp(changes.stamp()) : Status());
    SANQUAN_TRY_ASSIGN(auto blocks, blocks_of(changes, from, zone));
    const std::int64_t last = blocks.empty() ? 0 : blocks.back().height;
    const auto take_below = [&](std::int64_t height) -> Status {
        for (; !blocks.empty() && blocks.front().height < height; blocks.pop_front()) {
            SANQUAN_TRY(take(blocks.front()));
        }
        return {};
    };
    auto request = api::GetJournal()
                       .from(std::to_string(std::max<std::int64_t>(from, 1)))
                       .to(std::to_string(last))
                       .party(member);
    for (bool has_more = last > 0; has_more;) {
        SANQUAN_TRY_ASSIGN(const auto page, load_journal_page(*this, request));
        if (page.header_digest() != blocks.back().header_digest) {
            return fail(Code::kBadAnswer, "the journal and the changes disagree on block " +
                                              std::to_string(last) + "; run `sanquan doctor`");
        }
        if (page.tables().empty()) {
            return fail(Code::kBadAnswer, "the answer holds no table");
        }
        SANQUAN_TRY_ASSIGN(const auto rows,
                           api::MirroredRow::read_rows(page.tables().front().rows()));
        for (const auto& row : rows) {
            const auto height = static_cast<std::int64_t>(row.height());
            if (height < blocks.front().height || height > last) {
                return fail(Code::kBadAnswer, "the journal's rows are out of order");
            }
            SANQUAN_TRY(take_below(height));
            if (member.empty() && row.has_hidden()) {
                return fail(Code::kBadAnswer, "the node hides a part of a journal row");
            }
            SANQUAN_TRY(add_row(blocks.front(), row.json()));
        }
        has_more = !page.next_cursor().empty();
        request.cursor(page.next_cursor());
    }
    SANQUAN_TRY(take_below(last + 1));
    return newest;
}

Status Feed::read_steps(std::int64_t from, std::int64_t to, const std::string& digest,
                        const std::function<Status(const std::string&)>& take) const {
    auto request = api::GetDeals()
                       .table("steps")
                       .from(std::to_string(from))
                       .to(std::to_string(to))
                       .party(member);
    for (bool has_more = true; has_more;) {
        SANQUAN_TRY_ASSIGN(const auto page, load_journal_page(*this, request));
        SANQUAN_TRY_ASSIGN(const auto rows, deal_rows_in(page, to, digest));
        SANQUAN_TRY(take(rows));
        has_more = !page.next_cursor().empty();
        request.cursor(page.next_cursor());
    }
    return {};
}

Result<std::string> Feed::read_deals(const std::string& steps, std::int64_t to,
                                     const std::string& digest) const {
    SANQUAN_TRY_ASSIGN(const auto page,
                       api::GetDeals().to(std::to_string(to)).rows(steps).get(get));
    return deal_rows_in(page, to, digest);
}

}  // namespace sanquan::mirror
