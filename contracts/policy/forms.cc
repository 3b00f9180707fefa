// The shape of a form. A mistake is refused when the form is proposed, so that nobody votes on one that cannot work.
#include "contracts/policy/forms.h"

#include <algorithm>
#include <array>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/policy/actors.h"
#include "contracts/policy/subjects.h"
#include "ledger/base/text.h"

namespace sanquan::contracts {
namespace {

// BOUND: every statement evaluates these lists.
constexpr int kFormListMax = 16;
constexpr std::size_t kActorWordsMax = 3;
constexpr std::uint32_t kAnswerPeriodsMax = 1'000;
constexpr std::uint64_t kFormTermMsMax = 100ULL * 366 * 86'400'000;

constexpr auto kActorWords = std::to_array<std::string_view>({
#define SANQUAN_ACTOR(word, english, chinese) word,
#define SANQUAN_SUBJECT(word, english, chinese)
#include "ledger/model/actors.def"
#undef SANQUAN_ACTOR
#undef SANQUAN_SUBJECT
});

Verdict form_needs(bool holds, std::string_view field, std::string_view expected) {
    return holds
               ? kPass
               : refuse(Code::kFormMalformed, {fact("field", field)}, {fact("expected", expected)});
}

bool is_actor_text(std::string_view actor) {
    if (actor.size() > limits::kReferenceBytesMax) {
        return false;
    }
    const auto words = actor_words(actor);
    return words.size() <= kActorWordsMax && std::ranges::all_of(words, [](const ActorWord& one) {
               if (one.word == "provider:") {
                   return has_word(provider_words(), one.argument);
               }
               return has_word(kActorWords, one.word) &&
                      (!one.word.ends_with(':') || is_form_name(one.argument));
           });
}

bool is_subject_kind_of_2(std::string_view kind) {
    return kind != "agreement" && is_subject_kind(kind);
}

Verdict check_form_list(std::string_view field, const Actors& words,
                        bool (*is_valid)(std::string_view)) {
    SANQUAN_TRY_PASS(form_needs(words.size() <= kFormListMax, field, "at most 16 entries"));
    for (const std::string& word : words) {
        if (!is_valid(word)) {
            return refuse(Code::kFormMalformed, {fact("field", field), fact("value", word)});
        }
    }
    return kPass;
}

Verdict check_form_field(const wire::Form& form, const wire::FormField& field) {
    const auto needs = [&](bool holds, std::string_view expected) {
        return form_needs(holds, field.name(), expected);
    };
    const wire::FieldType type = field.type();
    SANQUAN_TRY_PASS(needs(is_form_name(field.name()) && find_field(form, field.name()) == &field,
                           "a unique name of a-z, 0-9, - and _"));
    SANQUAN_TRY_PASS(needs(type >= wire::FIELD_TEXT && type <= wire::FIELD_RECORD, "a type"));
    SANQUAN_TRY_PASS(check_optional_name("title", field.title().en(), limits::kNameBytesMax));
    SANQUAN_TRY_PASS(check_optional_name("title", field.title().zh(), limits::kNameBytesMax));
    SANQUAN_TRY_PASS(
        needs(type == wire::FIELD_CODE ? is_form_name(field.list()) : field.list().empty(),
              "a list for a code, and none for other types"));
    const bool counts =
        field.least() != 0 || field.most() != 0 || field.summed() || !field.at_most().empty();
    const bool cites = type == wire::FIELD_RECORD || type == wire::FIELD_DIGEST;
    SANQUAN_TRY_PASS(needs((!counts || type == wire::FIELD_NUMBER) &&
                               (field.kinds().empty() || type == wire::FIELD_RECORD) &&
                               (field.form().empty() || (cites && is_form_name(field.form()))) &&
                               (field.actors().empty() || type == wire::FIELD_ORGANISATION) &&
                               (!field.past() || type == wire::FIELD_DATE),
                           "only the settings of its type"));
    SANQUAN_TRY_PASS(needs(field.most() == 0 || field.least() <= field.most(), "least <= most"));
    const wire::FormField* limit = find_field(form, field.at_most());
    SANQUAN_TRY_PASS(
        needs(field.at_most().empty() || (limit != nullptr && limit->type() == wire::FIELD_NUMBER),
              "a number field in at_most"));
    SANQUAN_TRY_PASS(check_form_list("kinds", field.kinds(), &is_citable));
    return check_form_list("actors", field.actors(), &is_actor_text);
}

Verdict check_form_answers(const wire::Form& form) {
    SANQUAN_TRY_PASS(check_form_list("answers", form.answers(), &is_form_name));
    const bool has_effect =
        form.effect() >= wire::ANSWER_CLOSES && form.effect() <= wire::ANSWER_DECIDES;
    SANQUAN_TRY_PASS(form_needs(
        form.answers().empty() ? form.effect() == wire::ANSWER_EFFECT_UNSPECIFIED : has_effect,
        "effect", "both answers and effect, or neither"));
    if (!form.has_answer()) {
        return kPass;
    }
    const wire::AnswerRule& rule = form.answer();
    SANQUAN_TRY_PASS(form_needs(!rule.by().empty(), "by", "at least one actor"));
    SANQUAN_TRY_PASS(check_form_list("by", rule.by(), &is_actor_text));
    SANQUAN_TRY_PASS(check_form_list("stand_ins", rule.stand_ins(), &is_actor_text));
    SANQUAN_TRY_PASS(
        form_needs(rule.within_periods() >= 1 && rule.within_periods() <= kAnswerPeriodsMax,
                   "within_periods", "1..1000"));
    const bool asks_addressees = rule.every_addressee() || has_word(rule.by(), "addressee");
    return form_needs(!asks_addressees || !form.addressees().empty(), "addressees",
                      "at least one actor");
}

}  // namespace

bool is_form_name(std::string_view name) {
    return !name.empty() && name.size() <= kFormNameBytesMax &&
           name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_") ==
               std::string_view::npos;
}

const wire::FormField* find_field(const wire::Form& form, std::string_view name) {
    for (const wire::FormField& field : form.fields()) {
        if (field.name() == name) {
            return &field;
        }
    }
    return nullptr;
}

Verdict check_form(const wire::Form& form, RulesVersion rules) {
    SANQUAN_TRY_PASS(form_needs(!form.subjects().empty() || !form.answers().empty(), "subjects",
                                "at least one kind of subject"));
    SANQUAN_TRY_PASS(form_needs(!form.signers().empty() || form.effect() == wire::ANSWER_CLOSES,
                                "signers", "at least one actor"));
    SANQUAN_TRY_PASS(check_form_list("subjects", form.subjects(),
                                     rules < 3 ? &is_subject_kind_of_2 : &is_subject_kind));
    SANQUAN_TRY_PASS(check_form_list("signers", form.signers(), &is_actor_text));
    SANQUAN_TRY_PASS(check_form_list("cosigners", form.cosigners(), &is_actor_text));
    SANQUAN_TRY_PASS(check_form_list("addressees", form.addressees(), &is_actor_text));
    SANQUAN_TRY_PASS(check_form_list("enders", form.enders(), &is_actor_text));
    SANQUAN_TRY_PASS(check_form_list("readers", form.readers(), &is_actor_text));
    SANQUAN_TRY_PASS(
        form_needs(form.fields_size() <= kFormListMax, "fields", "at most 16 entries"));
    for (const wire::FormField& field : form.fields()) {
        SANQUAN_TRY_PASS(check_form_field(form, field));
    }
    const wire::FormField* key = find_field(form, form.key_field());
    SANQUAN_TRY_PASS(
        form_needs(form.key_field().empty() || (key != nullptr && !key->optional() && !key->many()),
                   "key_field", "a required field with one value"));
    SANQUAN_TRY_PASS(
        form_needs(form.term_ms_max() <= kFormTermMsMax, "term_ms_max", "at most 100 years"));
    SANQUAN_TRY_PASS(form_needs(
        form.review() >= wire::REVIEW_KIND_UNSPECIFIED && form.review() <= wire::SECTOR_REVIEW,
        "review", "a kind of review"));
    SANQUAN_TRY_PASS(pass_or_refuse(check_free_text(form.description().en()), "description"));
    SANQUAN_TRY_PASS(pass_or_refuse(check_free_text(form.description().zh()), "description"));
    return check_form_answers(form);
}

}  // namespace sanquan::contracts
