// Who owes an answer, who waits for one, and whose statements end soon.
#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "contracts/policy/actors.h"
#include "contracts/policy/answers.h"
#include "contracts/policy/statements.h"
#include "contracts/rights/content/content_ties.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/account_requests.h"
#include "ledger/model/form_words.h"
#include "ledger/model/organisation_id.h"
#include "ledger/model/policy_keys.h"
#include "node/reports/agenda.h"
#include "node/reports/census.h"
#include "node/reports/entrusting_duties.h"
#include "node/reports/statement_rows.h"

namespace sanquan::reports {
namespace {

using Candidates = std::set<std::string>;

// Whether its signer alone can say the same again. A year's figures and a sanction cannot be repeated.
bool is_repeatable(const wire::RuleRow& row) {
    const wire::Form& form = row.form();
    return !row.retired() && row.key() != "sanction" && form.key_field() != "year" &&
           !form.irrevocable() && form.cosigners().empty() && form.answers().empty() &&
           form.review() == wire::REVIEW_KIND_UNSPECIFIED &&
           std::ranges::none_of(form.fields(), &wire::FormField::summed);
}

class StatementDuties {
  public:
    explicit StatementDuties(Agenda& agenda) : agenda_(agenda) {
        const Height next = agenda.source.context.height.next();
        for (const auto& version : contracts::rows_of(agenda.state, next, contracts::kFormTable)) {
            const wire::RuleRow& row = version.row();
            titles_[row.key()] = text_cell(row.title());
            if (agenda.source.context.has(contracts::Change::kRolesAreExtended) &&
                is_repeatable(row)) {
                repeatable_[row.key()] = row.form();
            }
            for (const std::string& asked : row.form().answers()) {
                if (!row.retired() && row.form().effect() == wire::ANSWER_CLOSES) {
                    answers_.emplace(asked, row);
                }
            }
        }
        for (const auto& version :
             contracts::rows_of(agenda.state, next, contracts::kRequirementTable)) {
            const std::string& needs = version.row().requirement().needs();
            if (!version.row().retired() && !needs.starts_with("no ")) {
                needed_.append(" ").append(needs).append(" ");
            }
        }
    }

    // `due` cannot ask the rules about every organisation for every statement, so it gathers the likely ones.
    Status gather_candidates() {
        for (const wire::Role role :
             {wire::LEADING_GROUP, wire::OFFICE, wire::INFORMATISATION_AUTHORITY,
              wire::SECRECY_AUTHORITY, wire::CYBER_SECURITY_AUTHORITY, wire::EXCHANGE}) {
            SANQUAN_TRY_ASSIGN(auto holders, agenda_.holders_of(role));
            offices_.merge(holders);
        }
        SANQUAN_TRY_ASSIGN(const auto franchises, live_franchises(agenda_.source));
        for (const auto& franchise : franchises) {
            operators_[franchise.record.sector()].insert(franchise.record.platform());
        }
        return agenda_.source.each<wire::GrantRecord>(
            "grant/", [&](const std::string& /*id*/, const wire::GrantRecord& grant) {
                if (grant.right() == wire::OPERATION_MANAGEMENT && grant.revoked_ms() == 0) {
                    operators_[grant.asset()].insert(grant.holder());
                }
            });
    }

    void add(const Statement& statement) {
        const wire::MakeStatement& terms = statement.record.terms();
        if (terms.due_ms() != 0) {
            add_question(statement);
        } else if (statement.holds() &&
                   needed_.find(' ' + terms.form() + ' ') != std::string::npos) {
            add_end(statement);
            add_extension(statement.record);
        }
    }

  private:
    Item item_of(const wire::StatementRecord& record, std::uint64_t deadline_ms) {
        return {keys::statement(record.id()),  record.id(), record.asset(), deadline_ms, {}, {},
                titles_[record.terms().form()]};
    }

    Candidates candidates(const Statement& statement) {
        if (!agenda_.party_in_question().empty()) {
            return {agenda_.party_in_question()};
        }
        const wire::StatementRecord& record = statement.record;
        const Bytes& subject = record.terms().subject();
        Candidates all = offices_;
        const auto take = [&](const auto& more) { all.insert(more.begin(), more.end()); };
        take(record.terms().addressees());
        take(operators_[record.asset()]);
        if (!record.sector().empty()) {
            take(operators_[record.sector()]);
            take(agenda_.authorities_of(record.sector()));
        }
        all.insert({record.signer(), record.asker(), statement.subject_id()});
        for (const wire::Fact& value : record.terms().values()) {
            all.insert(value.value());
        }
        if (const auto asset =
                contracts::load<wire::AssetRecord>(agenda_.state, keys::asset(record.asset()))) {
            all.insert(asset->responsible_officer());
            for (const auto& owner : asset->owners()) {
                all.insert(owner.organisation());
            }
        }
        if (const auto order = subject.starts_with("order/")
                                   ? contracts::load<wire::OrderRecord>(agenda_.state, subject)
                                   : std::nullopt) {
            all.insert({order->seller(), order->buyer()});
        }
        std::erase_if(all, [](const std::string& id) { return !check_organisation_id(id); });
        return all;
    }

    [[nodiscard]] std::string answer_command(const wire::StatementRecord& question) const {
        // The usual answer to this one is an operation, and the form that closes it is the refusal.
        if (question.terms().form() == "pilot-application" &&
            !contracts::is_own_form(agenda_.state, agenda_.source.context.height,
                                    question.terms().form())) {
            return std::string("sanquan govern pilot-sector --code ")
                .append(contracts::statement_value(question.terms(), "code"))
                .append(" --name-zh TEXT --name-en TEXT --lead ")
                .append(question.signer())
                .append(" --reason TEXT --application ")
                .append(question.id());
        }
        const auto form = answers_.find(question.terms().form());
        if (form == answers_.end()) {
            return "sanquan statements show " + question.id();
        }
        // This decision alone would close the request and do nothing of what it asks for.
        const bool needs_deed =
            form->second.key() == kAccountDecisionForm && is_account_request(question.terms());
        return attest_command(form->second, question.terms().subject(), question.id()) +
               (needs_deed ? " --carry-out" : "");
    }

    void add_question(const Statement& question) {
        const wire::StatementRecord& record = question.record;
        Item item = item_of(record, record.terms().due_ms());
        item.detail = answer_command(record);
        item.price = requested_money(record.terms());
        bool signer_answers = false;
        for (const std::string& party : candidates(question)) {
            const auto duty =
                contracts::answer_duty(agenda_.state, agenda_.source.context, record, party);
            if (duty != contracts::AnswerDuty::kNone) {
                agenda_.add(
                    duty == contracts::AnswerDuty::kMustAnswer ? Duty::kAnswer : Duty::kStandIn,
                    party, item);
                signer_answers = signer_answers || party == record.signer();
            }
        }
        if (question.status == contracts::StatementStatus::kOverdue && !signer_answers) {
            agenda_.add(Duty::kUnanswered, record.signer(), item);
        }
    }

    void add_end(const Statement& statement) {
        contracts::Actors dependants;
        dependants.Add("party");
        const wire::StatementRecord& record = statement.record;
        for (const std::string& party : candidates(statement)) {
            if (contracts::is_actor(agenda_.state, agenda_.source.context, record, dependants,
                                    party)) {
                agenda_.add(Duty::kStatementEnds, party,
                            item_of(record, record.terms().valid_until_ms()));
            }
        }
    }

    void add_extension(const wire::StatementRecord& record) {
        const std::uint64_t ends_ms = record.terms().valid_until_ms();
        const auto form = repeatable_.find(record.terms().form());
        if (form != repeatable_.end() &&
            agenda_.ends_within_part(ends_ms, ends_ms - record.made_ms(), 2) &&
            is_signer_entitled(agenda_.state, agenda_.as(record.signer()), form->second, record)) {
            agenda_.add(Duty::kExtend, record.signer(), item_of(record, ends_ms));
        }
    }

    Agenda& agenda_;
    std::map<std::string, wire::Form> repeatable_;
    std::map<std::string, Cell> titles_;            // by form
    std::map<std::string, wire::RuleRow> answers_;  // by the form that they close
    std::string needed_;                            // the words of all that requirements need
    Candidates offices_;
    std::map<std::string, Candidates> operators_;  // by asset or sector
};

}  // namespace

Status add_statement_duties(Agenda& agenda) {
    std::optional<StatementDuties>
        duties;  // a ledger without such statements pays nothing for them
    Status gathered;
    bool has_withdrawal = false;
    EntrustingDuties entrusted(agenda);
    SANQUAN_TRY(agenda.source.each<wire::StatementRecord>(
        "statement/", [&](const std::string& /*id*/, const wire::StatementRecord& record) {
            entrusted.note(record);
            has_withdrawal = has_withdrawal || contracts::withdrawal_stands(agenda.state, record);
            if (add_provision_duties(agenda, record)) {
                return;
            }
            if (record.terms().due_ms() == 0 &&
                !agenda.ends_soon(record.terms().valid_until_ms())) {
                return;
            }
            const auto status =
                contracts::statement_status(agenda.state, TimeMs{agenda.now_ms}, record);
            if (!is_live(status)) {
                return;
            }
            if (!duties) {
                duties.emplace(agenda);
                gathered =
                    agenda.party_in_question().empty() ? duties->gather_candidates() : Status();
            }
            duties->add({record, status});
        }));
    SANQUAN_TRY(gathered);
    entrusted.add_all();
    return has_withdrawal ? add_erasure_duties(agenda) : Status();
}

}  // namespace sanquan::reports
