#include "node/index/candidates.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include "node/index/state_range.h"

namespace sanquan::node {
namespace {

// Reads begin short and double, because a page may need only one id from each of many lists.
constexpr std::size_t kIdsPerReadMax = 64;

// Ids are printable, so none lies between an id and these two texts.
std::string just_above(const std::string& id) { return id + '\x01'; }

std::string just_below(std::string id) {
    --id.back();
    return id + '\xff';
}

Result<std::optional<std::string>> seek_in_any(std::multimap<std::string, IdList>& lists,
                                               const std::string& least) {
    while (!lists.empty() && lists.begin()->first < least) {
        auto behind = lists.extract(lists.begin());
        SANQUAN_TRY_ASSIGN(auto id, behind.mapped().seek(least));
        if (id) {
            behind.key() = *std::move(id);
            lists.insert(std::move(behind));
        }
    }
    return lists.empty() ? std::nullopt : std::optional(lists.begin()->first);
}

}  // namespace

Result<std::optional<std::string>> IdList::seek(const std::string& least) {
    while (true) {
        const std::size_t known = ahead_.size();
        while (!ahead_.empty() && ahead_.back() < least) {
            ahead_.pop_back();
        }
        if (!ahead_.empty() || is_read_) {
            return ahead_.empty() ? std::nullopt : std::optional(ahead_.back());
        }
        // Reading ahead is of no use to a caller that jumps.
        limit_ = known > 1 ? 2 : std::min(2 * limit_, kIdsPerReadMax);
        SANQUAN_TRY_ASSIGN(const auto found,
                           read_(std::max(last_key_, prefix_ + just_below(least)), limit_));
        is_read_ = found.size() < limit_;
        for (const Bytes& key : found) {
            ahead_.push_back(
                key.substr(prefix_.size(), key.find('/', prefix_.size()) - prefix_.size()));
            last_key_ = key;
        }
        std::ranges::reverse(ahead_);
    }
}

Status IdList::append_to(std::vector<std::string>& ids) {
    for (std::string last;; ids.push_back(last)) {
        SANQUAN_TRY_ASSIGN(auto id, seek(just_above(last)));
        if (!id) {
            return {};
        }
        last = *std::move(id);
    }
}

IdList ids_under(const LedgerService& ledger, const Bytes& prefix) {
    return {prefix, [&ledger, prefix](const Bytes& after, std::size_t limit) {
                const StateRange range = read_range(ledger, prefix, after, limit);
                std::vector<Bytes> found;
                std::ranges::transform(range.records, std::back_inserter(found),
                                       [](const auto& record) { return record.first; });
                return Result<std::vector<Bytes>>(std::move(found));
            }};
}

const StateSnapshot* Candidates::state() {
    if (!level_) {
        level_.emplace(index_.open());
    }
    return *level_ ? &(*level_)->state : nullptr;
}

IdList Candidates::filed(ByteView table, Facet facet, ByteView value) {
    return listed(table, reports::subjects::page_list(table, facet, value));
}

IdList Candidates::listed(ByteView table, const Bytes& name) {
    const auto read = state() == nullptr ? nullptr : (*level_)->read;
    return {Bytes(table), [read, name](const Bytes& after, std::size_t limit) {
                return read ? reports::subjects::keys_in(read, name, after, limit)
                            : Result<std::vector<Bytes>>(std::vector<Bytes>());
            }};
}

Result<IdList> Candidates::due(ByteView table, Facet facet, std::uint64_t horizon_ms) {
    std::set<Bytes> found;
    if (state() != nullptr) {
        SANQUAN_TRY(reports::subjects::visit_current(
            (*level_)->read, reports::subjects::page_list(table, facet), {0, horizon_ms},
            [&](ByteView record, ByteView /*leads*/) { found.emplace(record); }));
    }
    return IdList(Bytes(table), [all = std::move(found)](const Bytes& after, std::size_t limit) {
        const auto first = all.upper_bound(after);
        return Result<std::vector<Bytes>>(std::vector<Bytes>(
            first, std::ranges::next(first, static_cast<std::ptrdiff_t>(limit), all.end())));
    });
}

void Candidates::keep(std::vector<IdList> lists) {
    if (state() == nullptr) {
        return;
    }
    Condition& condition = conditions_.emplace_back();
    for (IdList& one : lists) {
        condition.emplace("", std::move(one));
    }
}

void Candidates::filter(ByteView table, Facet facet, const std::optional<std::string>& value) {
    // No list holds the records that lack a value.
    if (value && !value->empty()) {
        keep({filed(table, facet, *value)});
    }
}

// The conditions take turns to jump ahead until all agree, so the rarest one decides the cost.
Result<std::optional<std::string>> Candidates::after(const std::string& id) {
    std::string least = just_above(id);
    for (std::size_t turn = 0, agreed = 0; agreed < conditions_.size(); ++turn) {
        SANQUAN_TRY_ASSIGN(auto found, seek_in_any(conditions_[turn % conditions_.size()], least));
        if (!found) {
            return found;
        }
        agreed = *found == least ? agreed + 1 : 1;
        least = *std::move(found);
    }
    return std::optional(std::move(least));
}

}  // namespace sanquan::node
