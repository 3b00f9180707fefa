#include "ledger/model/form_words.h"

#include <algorithm>
#include <string_view>

namespace sanquan {
namespace {

struct ActorPhrase {
    bool is_subject;
    std::string_view word;
    std::string_view english;
    std::string_view chinese;
};

constexpr ActorPhrase kActorPhrases[] = {
#define SANQUAN_ACTOR(word, english, chinese) {false, word, english, chinese},
#define SANQUAN_SUBJECT(word, english, chinese) {true, word, english, chinese},
#include "ledger/model/actors.def"
#undef SANQUAN_ACTOR
#undef SANQUAN_SUBJECT
};

std::string phrase_of(std::string_view word, bool is_subject, bool chinese) {
    const std::string_view name = word.substr(0, std::min(word.find(':'), word.size()) + 1);
    for (const ActorPhrase& phrase : kActorPhrases) {
        if (phrase.is_subject == is_subject && phrase.word == name) {
            std::string text(chinese ? phrase.chinese : phrase.english);
            if (const auto gap = text.find("{}"); gap != std::string::npos) {
                text = text.substr(0, gap).append(word.substr(name.size())).append(text, gap + 2);
            }
            return text;
        }
    }
    return std::string(word);
}

std::string any_phrase_of(const google::protobuf::RepeatedPtrField<std::string>& words,
                          bool is_subject, bool chinese) {
    std::string text;
    for (int i = 0; i < words.size(); ++i) {
        if (i > 0) {
            text += i + 1 < words.size() ? (chinese ? "、" : ", ") : (chinese ? "或" : " or ");
        }
        std::string_view rest = words[i];
        for (auto plus = rest.find('+'); plus != std::string_view::npos; plus = rest.find('+')) {
            text += phrase_of(rest.substr(0, plus), is_subject, chinese);
            text += chinese ? "，且须为" : " that is also ";
            rest.remove_prefix(plus + 1);
        }
        text += phrase_of(rest, is_subject, chinese);
    }
    return text;
}

}  // namespace

std::string actors_text(const google::protobuf::RepeatedPtrField<std::string>& actors,
                        bool chinese) {
    return any_phrase_of(actors, false, chinese);
}

std::string subjects_text(const google::protobuf::RepeatedPtrField<std::string>& kinds,
                          bool chinese) {
    return any_phrase_of(kinds, true, chinese);
}

bool is_about_network(const wire::Form& form) {
    return form.subjects_size() == 1 && form.subjects(0) == "network";
}

std::string attest_command(const wire::RuleRow& row, std::string_view subject,
                           std::string_view answered) {
    const wire::Form& form = row.form();
    if (form.review() != 0) {
        return std::string("sanquan asset review --asset ")
            .append(subject.substr(subject.find('/') + 1))
            .append(" --kind ")
            .append(wire::ReviewKind_Name(form.review()))
            .append(form.review() == wire::SECTOR_REVIEW ? " --sector SECTOR" : "")
            .append(" --passed --evidence DIGEST --until TIME");
    }
    std::string command = "sanquan attest " + row.key();
    if (!subject.empty() && !is_about_network(form)) {
        command.append(" --of ").append(subject);
    }
    if (!form.answers().empty()) {
        command.append(" --answers ").append(answered);
    }
    for (const wire::FormField& field : form.fields()) {
        if (!field.optional()) {
            const std::string& type = wire::FieldType_Name(field.type());
            command.append(" --set ")
                .append(field.name())
                .append("=")
                .append(type, type.find('_') + 1);
        }
    }
    command += form.addressees().empty() ? "" : " --to ADDRESSEE";
    command += form.evidence_optional() ? "" : " --file EVIDENCE";
    return command + (form.cosigners().empty() ? "" : " --also COSIGNER");
}

}  // namespace sanquan
