// Whom a statement can concern. A network makes forms of its own, so this follows the actors that a question names.
#include <algorithm>
#include <initializer_list>
#include <string_view>

#include "contracts/policy/actors.h"
#include "contracts/policy/statements.h"
#include "contracts/policy/subjects.h"
#include "contracts/rights/content/content_ties.h"
#include "ledger/model/provision.h"
#include "ledger/model/state_keys.h"
#include "node/reports/alerts/cases.h"
#include "node/reports/subjects/filer.h"

namespace sanquan::reports::subjects {
namespace {

class StatementFiler {
  public:
    StatementFiler(Filer& filer, const wire::StatementRecord& statement, Window window)
        : filer_(filer),
          statement_(statement),
          window_(window),
          subject_(contracts::find_subject(filer.state, statement.terms().subject())
                       .value_or(contracts::StatementSubject())) {}

    // An actor must fit all its words, so any one of them finds it.
    void add_actor(std::string_view actor) {
        const auto words = contracts::actor_words(actor);
        if (std::ranges::none_of(words, [&](const auto& one) { return add_related(one); }) &&
            std::ranges::none_of(words, [&](const auto& one) { return add_role(one.word); })) {
            filer_.add(list(ListKind::kEverybody), window_);
        }
    }

  private:
    template <typename Names = std::initializer_list<std::string_view>>
    void tell_all(const Names& parties) {
        for (const auto& party : parties) {
            filer_.tell(party, window_);
        }
    }

    bool add_related(const contracts::ActorWord& actor) {
        const wire::MakeStatement& terms = statement_.terms();
        const auto is = [&](std::initializer_list<std::string_view> words) {
            return std::ranges::count(words, actor.word) > 0;
        };
        if (is({"owner", "officer", "operator", "licensee"}) ||
            (is({"party"}) && terms.subject().starts_with("asset/"))) {
            filer_.add(list(ListKind::kUsers, subject_.asset), window_);
        } else if (is({"party", "subject", "seller", "buyer"})) {
            tell_all(
                {subject_.organisation, subject_.seller, subject_.second_seller, subject_.buyer});
            tell_all(subject_.parties);
        } else if (is({"venue"})) {
            filer_.tell(subject_.exchange, window_);
        } else if (is({"asker"})) {
            filer_.tell(statement_.asker(), window_);
        } else if (is({"addressee"})) {
            tell_all(terms.addressees());
        } else if (is({"field:"})) {
            for (const wire::Fact& value : terms.values()) {
                if (value.name() == actor.argument) {
                    filer_.tell(value.value(), window_);
                }
            }
        } else {
            return false;
        }
        return true;
    }

    bool add_role(std::string_view word) {
        const bool is_authority = word == "sector-lead" || word == "authority-of:";
        for (int number = wire::LEADING_GROUP; number <= wire::Role_MAX; ++number) {
            const auto role = static_cast<wire::Role>(number);
            if (is_authority ? role == wire::SECTOR_AUTHORITY : keys::word(role) == word) {
                filer_.add(list(ListKind::kRole, keys::word(role)), window_);
                return true;
            }
        }
        return false;
    }

    Filer& filer_;
    const wire::StatementRecord& statement_;
    Window window_;
    contracts::StatementSubject subject_;
};

// These forms have duties of their own.
void file_by_form(Filer& filer, const wire::StatementRecord& statement) {
    const wire::MakeStatement& terms = statement.terms();
    const std::string& form = terms.form();
    const bool stands = statement.ended_ms() == 0;
    if (form == kDataApplicationForm) {
        filer.tell(statement.signer());
    }
    if (stands && statement.answer().empty() &&
        (form == kDataApplicationForm || form == alerts::kReferralForm)) {
        filer.add(list(ListKind::kDue));
        for (const std::string& addressee : terms.addressees()) {
            filer.tell(addressee);
        }
    } else if (form == kProvisionRefusalForm) {
        filer.add(list(ListKind::kEverybody), while_news(statement.made_ms()));
    } else if (stands && form == kDeliveryConsentForm) {
        filer.tell(contracts::statement_value(terms, "party"), while_news(statement.made_ms()));
    } else if (stands && form == contracts::kWithdrawalForm) {
        filer.add(list(ListKind::kWithdrawals));
    } else if (stands && form == kProvisionForm) {
        filer.add(list(ListKind::kSector, statement.sector()), {},
                  record_at(keys::asset(statement.asset())));
        filer.tell(statement.signer());
        filer.tell(contracts::statement_value(terms, "platform"));
    }
}

}  // namespace

void file_statement(Filer& filer, const wire::StatementRecord& statement) {
    file_by_form(filer, statement);
    const bool is_question = statement.terms().due_ms() != 0;
    const std::uint64_t end_ms = statement.terms().valid_until_ms();
    if (statement.ended_ms() != 0 || statement.answered_ms() != 0 ||
        (!is_question && end_ms == 0)) {
        return;
    }
    const Window window = is_question ? until(end_ms == 0 ? UINT64_MAX : end_ms) : around(end_ms);
    filer.tell(statement.signer(), window);
    filer.add(list(ListKind::kDue), window, list(ListKind::kUsers, statement.asset()));
    StatementFiler actors(filer, statement, window);
    if (!is_question) {
        actors.add_actor("party");
        return;
    }
    for (const auto* group :
         {&statement.answer_rule().by(), &statement.answer_rule().stand_ins()}) {
        for (const std::string& actor : *group) {
            actors.add_actor(actor);
        }
    }
}

}  // namespace sanquan::reports::subjects
