// Invariant statements_listed: what was signed never changes, and the lists that hooks read agree with the statements.
//
// A list may omit a statement that has expired, and a state has no clock. So only a new statement must be listed.
#include <algorithm>
#include <utility>
#include <vector>

#include "contracts/core/records.h"
#include "contracts/invariants/all.h"
#include "contracts/policy/statement_index.h"

namespace sanquan::contracts {
namespace {

bool is_closed_statement(const wire::StatementRecord& statement) {
    return statement.ended_ms() != 0 || statement.answered_ms() != 0;
}

bool is_listed_in(const ReadView& view, const StatementQuery& list, const std::string& id) {
    const auto index = peek<wire::StatementIndexRecord>(view, statement_index_key(list));
    return index && std::any_of(index->marks().begin(), index->marks().end(),
                                [&](const auto& mark) { return mark.id() == id; });
}

class StatementsListed final : public Invariant {
  public:
    [[nodiscard]] std::string_view name() const override { return "statements_listed"; }

    void visit(ByteView key, const SharedValue& before, const SharedValue& after) override {
        if (!is_record(key, "statement")) {
            return;
        }
        const wire::StatementRecord was = *record_in<wire::StatementRecord>(before);
        wire::StatementRecord is = *record_in<wire::StatementRecord>(after);
        if (before && (was.signer() != is.signer() || encode(was.terms()) != encode(is.terms()) ||
                       (is_closed_statement(was) && !is_closed_statement(is)))) {
            breach_ = std::string(key) + " was rewritten";
        } else if (is_closed_statement(is) || (!before && is.asset_version().empty())) {
            // One that follows the content may have ended later in the same transaction.
            changed_.push_back(std::move(is));
        }
    }

    [[nodiscard]] std::optional<std::string> finalize(const ReadView& view) override {
        for (const wire::StatementRecord& statement : changed_) {
            if (is_listed_in(view, home_list(statement), statement.id()) ==
                is_closed_statement(statement)) {
                return statement.id() + " disagrees with its list";
            }
        }
        return breach_;
    }

  private:
    std::vector<wire::StatementRecord> changed_;
    std::optional<std::string> breach_;
};

}  // namespace

std::unique_ptr<Invariant> make_statements_listed() { return std::make_unique<StatementsListed>(); }

MaybeFlaw whole_statements_listed(const WholeState& state) {
    MaybeFlaw flaw = walk_records<wire::StatementIndexRecord>(
        state, "statements/",
        [&](const Bytes& key, const Bytes& /*id*/,
            const wire::StatementIndexRecord& index) -> MaybeFlaw {
            for (const wire::StatementMark& mark : index.marks()) {
                const auto statement = find_statement(state.view, mark.id());
                if (!statement || is_closed_statement(*statement) ||
                    encode(make_mark(*statement)) != encode(mark)) {
                    return Flaw{key, "disagrees with a statement that it lists"};
                }
            }
            return std::nullopt;
        });
    if (flaw) {
        return flaw;
    }
    return walk_records<wire::StatementLinkRecord>(
        state, "statement-due/",
        [&](const Bytes& key, const Bytes& /*id*/, const wire::StatementLinkRecord& link) {
            const auto question = find_statement(state.view, link.statement());
            return question && !is_closed_statement(*question)
                       ? MaybeFlaw()
                       : Flaw{key, "names no open question"};
        });
}

}  // namespace sanquan::contracts
