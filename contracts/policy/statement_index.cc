#include "contracts/policy/statement_index.h"

#include <algorithm>
#include <limits>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "ledger/crypto/digest.h"
#include "ledger/model/policy_keys.h"

namespace sanquan::contracts {
namespace {

using MarkList = std::vector<wire::StatementMark>;

// The second half of a list is kept for signers with few marks, so that a handful cannot fill it.
constexpr std::size_t kMarksPerLateSignerMax = 2;

std::vector<StatementQuery> lists_of(const wire::StatementRecord& statement) {
    const wire::MakeStatement& terms = statement.terms();
    std::vector<StatementQuery> lists{{terms.form(), terms.subject()}};
    if (!statement.key().empty()) {
        lists.push_back({terms.form(), terms.subject(), statement.key()});
    } else if (!terms.answers().empty() && terms.due_ms() == 0) {
        lists.push_back({terms.form(), terms.subject(), terms.answers()});
    }
    return lists;
}

std::vector<Bytes> due_keys(const wire::StatementRecord& statement) {
    std::vector<Bytes> found;
    if (statement.terms().due_ms() == 0) {
        return found;
    }
    for (const std::string& addressee : statement.terms().addressees()) {
        found.push_back(keys::statement_due(addressee, statement.id()));
    }
    const wire::AnswerRule& rule = statement.answer_rule();
    if (rule.by_size() != 1 || rule.by(0) != "addressee" || !rule.stand_ins().empty()) {
        found.push_back(keys::statement_due({}, statement.id()));
    }
    return found;
}

std::size_t marks_of(const MarkList& marks, const std::string& signer) {
    return static_cast<std::size_t>(
        std::ranges::count_if(marks, [&](const auto& mark) { return mark.signer() == signer; }));
}

// The signer with the most marks loses the one that ends first. That statement stays in the list of its topic.
void drop_one_mark(MarkList& marks) {
    std::map<std::string, std::size_t> counts;
    for (const auto& mark : marks) {
        ++counts[mark.signer()];
    }
    marks.erase(std::ranges::min_element(marks, {}, [&](const wire::StatementMark& mark) {
        const std::uint64_t end = mark.valid_until_ms();
        return std::pair(marks.size() - counts[mark.signer()],
                         end == 0 ? std::numeric_limits<std::uint64_t>::max() : end);
    }));
}

}  // namespace

Bytes statement_index_key(const StatementQuery& query) {
    return query.key.empty() ? keys::statements(query.form, query.subject)
                             : keys::statements(query.form, query.subject,
                                                hash(HashAlgorithm::kSha256, {query.key}).view());
}

wire::StatementMark make_mark(const wire::StatementRecord& statement) {
    wire::StatementMark mark;
    mark.set_id(statement.id());
    mark.set_signer(statement.signer());
    mark.set_negative(statement.terms().negative());
    mark.set_valid_until_ms(statement.terms().valid_until_ms());
    mark.set_due_ms(statement.terms().due_ms());
    mark.set_asset_version(statement.asset_version());
    return mark;
}

// A hook must see every open question, whatever its key.
StatementQuery home_list(const wire::StatementRecord& statement) {
    const auto lists = lists_of(statement);
    return statement.terms().due_ms() != 0 ? lists.front() : lists.back();
}

std::optional<wire::StatementRecord> find_predecessor(const ReadView& view, TimeMs now,
                                                      const wire::StatementRecord& statement) {
    if (statement.terms().due_ms() != 0) {
        return std::nullopt;
    }
    for (const auto& mark : live_statements(view, now, home_list(statement))) {
        if (mark.signer() == statement.signer() && mark.due_ms() == 0) {
            auto earlier = find_statement(view, mark.id());
            if (earlier->key() == statement.key() &&
                earlier->terms().answers() == statement.terms().answers()) {
                return earlier;
            }
        }
    }
    return std::nullopt;
}

Verdict require_statement_room(const ReadView& view, TimeMs now,
                               const wire::StatementRecord& statement) {
    const MarkList marks = live_statements(view, now, home_list(statement));
    const std::size_t own_max =
        marks.size() < kStatementMarksMax / 2 ? kMarksPerSignerMax : kMarksPerLateSignerMax;
    const bool is_full = marks.size() >= kStatementMarksMax;
    if (!is_full && marks_of(marks, statement.signer()) < own_max) {
        return kPass;
    }
    return refuse(
        Code::kStatementsFull,
        {fact("form", statement.terms().form()), fact("subject", statement.terms().subject())},
        {fact("at_most", std::uint64_t{is_full ? kStatementMarksMax : own_max})});
}

void add_statement(Overlay& overlay, TimeMs now, const wire::StatementRecord& statement) {
    store(overlay, keys::statement(statement.id()), statement);
    for (const StatementQuery& list : lists_of(statement)) {
        MarkList marks = live_statements(overlay, now, list);
        marks.push_back(make_mark(statement));
        if (marks.size() > kStatementMarksMax ||
            marks_of(marks, statement.signer()) > kMarksPerSignerMax) {
            drop_one_mark(marks);
        }
        wire::StatementIndexRecord index;
        index.mutable_marks()->Add(marks.begin(), marks.end());
        store(overlay, statement_index_key(list), index);
    }
    wire::StatementLinkRecord link;
    link.set_statement(statement.id());
    link.set_form(statement.terms().form());
    store(overlay, keys::statement_of(statement.terms().subject(), statement.id()), link);
    for (const Bytes& key : due_keys(statement)) {
        store(overlay, key, link);
    }
}

void close_statement(Overlay& overlay, const wire::StatementRecord& statement) {
    store(overlay, keys::statement(statement.id()), statement);
    for (const StatementQuery& list : lists_of(statement)) {
        const Bytes key = statement_index_key(list);
        auto index =
            load<wire::StatementIndexRecord>(overlay, key).value_or(wire::StatementIndexRecord());
        auto& marks = *index.mutable_marks();
        marks.erase(std::remove_if(marks.begin(), marks.end(),
                                   [&](const auto& mark) { return mark.id() == statement.id(); }),
                    marks.end());
        if (marks.empty()) {
            overlay.erase(key);
        } else {
            store(overlay, key, index);
        }
    }
    for (const Bytes& key : due_keys(statement)) {
        overlay.erase(key);
    }
}

void end_statement(Overlay& overlay, const Context& context, wire::StatementRecord statement,
                   std::string_view reason, std::string_view successor) {
    statement.set_ended_ms(context.time.value);
    statement.set_ended_by(context.sender);
    statement.set_end_reason(std::string(reason));
    statement.set_successor(std::string(successor));
    close_statement(overlay, statement);
}

}  // namespace sanquan::contracts
