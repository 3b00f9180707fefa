#include "contracts/policy/actors.h"

#include <algorithm>
#include <optional>

#include "contracts/core/checks.h"
#include "contracts/core/rows.h"
#include "contracts/policy/statements.h"
#include "contracts/policy/subjects.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/grant_chain.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {
namespace {

// One organisation, seen from one statement.
class ActorCandidate {
  public:
    ActorCandidate(const ReadView& view, const Context& context,
                   const wire::StatementRecord& statement, std::string_view id)
        : view_(view),
          context_(context),
          statement_(statement),
          id_(id),
          subject_(find_subject(view, statement.terms().subject()).value_or(StatementSubject())),
          asset_(subject_.asset.empty() ? wire::AssetRecord() : load_asset(view, subject_.asset)) {}

    bool is_any(const Actors& actors) {
        return std::any_of(actors.begin(), actors.end(), [&](const std::string& actor) {
            return std::ranges::all_of(actor_words(actor), [&](const ActorWord& one) {
                return is(one.word, one.argument);
            });
        });
    }

    bool is(std::string_view word, std::string_view argument = {}) {
        if (word == "public" || id_.empty()) {
            return word == "public";
        }
        return has_standing(word, argument) || has_relation(word) || is_named(word, argument);
    }

    // Whether it holds a stake in an organisation that the subject names, or that organisation holds one in it.
    [[nodiscard]] bool shares_a_stake() const {
        const auto holders_of = [&](std::string_view company) {
            const auto stakes = load<wire::StakesRecord>(view_, keys::stakes(company))
                                    .value_or(wire::StakesRecord());
            std::vector<std::string> holders;
            for (const wire::OwnershipShare& share : stakes.owners()) {
                holders.push_back(share.organisation());
            }
            return holders;
        };
        std::vector<std::string_view> named{subject_.organisation, subject_.seller, subject_.buyer};
        for (const wire::OwnershipShare& owner : asset_.owners()) {
            named.emplace_back(owner.organisation());
        }
        const auto own_holders = holders_of(id_);
        return std::ranges::any_of(named, [&](std::string_view other) {
            return !other.empty() &&
                   (has_word(own_holders, other) || has_word(holders_of(other), id_));
        });
    }

  private:
    [[nodiscard]] bool holds(wire::Role role, std::string_view scope) const {
        return holds_role(view_, context_, id_, role, scope);
    }

    [[nodiscard]] bool has_standing(std::string_view word, std::string_view argument) const {
        if (word == "member" || word == "government-body") {
            const auto record = find_organisation(view_, id_);
            // SECURITY: an exchange chooses the kind of what it enters.
            return record && (word == "member" || (record->kind() == wire::GOVERNMENT_BODY &&
                                                   !exists<tables::Unconfirmed>(view_, id_)));
        }
        if (word == "sector-lead") {
            return holds(wire::SECTOR_AUTHORITY, statement_.sector()) &&
                   load_existing<wire::SectorRecord>(view_, keys::sector(statement_.sector()))
                           .lead() == id_;
        }
        if (word == "holder:") {
            return statement_in_force(view_, context_.time, {argument, keys::organisation(id_)})
                .has_value();
        }
        if (word == "provider" || word == "provider:") {
            return std::ranges::any_of(provider_words(), [&](std::string_view kind) {
                return (argument.empty() || argument == kind) &&
                       holds(wire::SERVICE_PROVIDER, kind);
            });
        }
        for (int number = wire::LEADING_GROUP; number <= wire::AUDITOR; ++number) {
            if (const auto role = static_cast<wire::Role>(number); keys::word(role) == word) {
                const bool has_sector =
                    role == wire::SECTOR_AUTHORITY || role == wire::PLATFORM_COMPANY;
                return holds(role, has_sector ? ByteView(statement_.sector()) : ByteView());
            }
        }
        return false;
    }

    bool has_relation(std::string_view word) {
        if (word == "party") {
            return kind_of_key(statement_.terms().subject()) == "asset"
                       ? is("owner") || is("operator")
                       : is("subject") || is("seller") || is("buyer") ||
                             has_word(subject_.parties, id_);
        }
        return (word == "subject" && id_ == subject_.organisation) ||
               (word == "seller" && (id_ == subject_.seller || id_ == subject_.second_seller)) ||
               (word == "buyer" && id_ == subject_.buyer) ||
               (word == "venue" && id_ == subject_.exchange) ||
               (word == "owner" && share_of(asset_, id_) > 0) ||
               (word == "officer" && id_ == asset_.responsible_officer()) ||
               (word == "operator" && has_grant(wire::OPERATION_MANAGEMENT, operates_)) ||
               (word == "licensee" && has_grant(wire::USAGE, uses_));
    }

    // The asset's status does not matter: the operator of a suspended asset still has to answer for it.
    bool has_grant(wire::Right right, std::optional<bool>& known) const {
        if (!known) {
            const auto held = load<wire::HolderRecord>(view_, keys::right(subject_.asset, id_));
            known =
                held &&
                std::any_of(
                    held->grants().rbegin(), held->grants().rend(), [&](const std::string& grant) {
                        return peek_term(view_, grant)->right() == right &&
                               chain_in_force(view_, context_, term_chain(view_, grant)).passed();
                    });
        }
        return *known;
    }

    [[nodiscard]] bool is_named(std::string_view word, std::string_view argument) const {
        const wire::MakeStatement& terms = statement_.terms();
        if (word == "named:") {
            const auto naming =
                statement_in_force(view_, context_.time, {argument, terms.subject()});
            return naming && has_word(naming->terms().addressees(), id_);
        }
        if (word == "field:" || word == "authority-of:") {
            return std::any_of(
                terms.values().begin(), terms.values().end(), [&](const wire::Fact& one) {
                    return one.name() == argument &&
                           (word == "field:" ? one.value() == id_
                                             : holds(wire::SECTOR_AUTHORITY, one.value()));
                });
        }
        return (word == "addressee" && has_word(terms.addressees(), id_)) ||
               (word == "asker" && id_ == statement_.asker());
    }

    const ReadView& view_;
    const Context& context_;
    const wire::StatementRecord& statement_;
    std::string_view id_;
    StatementSubject subject_;
    wire::AssetRecord asset_;
    // A form may ask many times, and each answer walks all grants of a holder.
    std::optional<bool> operates_;
    std::optional<bool> uses_;
};

}  // namespace

std::vector<ActorWord> actor_words(std::string_view actor) {
    std::vector<ActorWord> words;
    for (std::size_t from = 0; from <= actor.size();) {
        const std::string_view part = actor.substr(from, actor.find('+', from) - from);
        const std::size_t colon = part.find(':');
        const std::size_t cut = colon == std::string_view::npos ? part.size() : colon + 1;
        words.push_back({part.substr(0, cut), part.substr(cut)});
        from += part.size() + 1;
    }
    return words;
}

std::vector<std::string_view> provider_words() {
    std::vector<std::string_view> words;
    for (int kind = wire::COLLECTION; kind <= wire::SECURITY; ++kind) {
        words.push_back(keys::word(static_cast<wire::ProviderKind>(kind)));
    }
    return words;
}

bool is_actor(const ReadView& view, const Context& context, const wire::StatementRecord& statement,
              const Actors& actors, std::string_view organisation) {
    return ActorCandidate(view, context, statement, organisation).is_any(actors);
}

bool has_interest(const ReadView& view, const Context& context,
                  const wire::StatementRecord& statement, std::string_view organisation) {
    ActorCandidate candidate(view, context, statement, organisation);
    return candidate.is("party") || candidate.is("owner") || candidate.is("operator") ||
           candidate.is("officer") || candidate.shares_a_stake();
}

AnswerDuty answer_duty(const ReadView& view, const Context& context,
                       const wire::StatementRecord& question, std::string_view organisation) {
    const StatementStatus status = statement_status(view, context.time, question);
    if (status != StatementStatus::kOpen && status != StatementStatus::kOverdue) {
        return AnswerDuty::kNone;
    }
    ActorCandidate candidate(view, context, question, organisation);
    const wire::AnswerRule& rule = question.answer_rule();
    if (!has_word(question.answered_by(), organisation) &&
        (!rule.every_addressee() || candidate.is("addressee")) && candidate.is_any(rule.by())) {
        return AnswerDuty::kMustAnswer;
    }
    return status == StatementStatus::kOverdue && candidate.is_any(rule.stand_ins())
               ? AnswerDuty::kStandsIn
               : AnswerDuty::kNone;
}

bool may_read_statement(const ReadView& view, const Context& context,
                        const wire::StatementRecord& statement, std::string_view organisation) {
    ActorCandidate reader(view, context, statement, organisation);
    const auto row = find_row(view, context.height, "form", statement.terms().form());
    return organisation == statement.signer() || reader.is("addressee") || reader.is("asker") ||
           (row && (reader.is_any(row->form().readers()) || reader.is_any(row->form().enders()))) ||
           reader.is("party") || reader.is_any(statement.answer_rule().by()) ||
           reader.is_any(statement.answer_rule().stand_ins());
}

std::string word_list(const Actors& words) {
    std::string list;
    for (const std::string& word : words) {
        list.append(list.empty() ? "" : ", ").append(word);
    }
    return list;
}

}  // namespace sanquan::contracts
