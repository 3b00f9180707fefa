// A sanction, or the completion of a task, cites at least one record that concerns the party in question.
#include <algorithm>
#include <string>
#include <vector>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/policy/actors.h"
#include "contracts/policy/subjects.h"
#include "contracts/postconditions/substance/substance.h"
#include "ledger/model/policy_keys.h"
#include "ledger/model/state_record.h"

namespace sanquan::contracts::substance {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

// BOUND: a statement about a dispute leads to its order and then to its asset.
constexpr int kCitationLinksMax = 3;

// Whether `text` is `id`, or a state key with `id` as one of its parts.
bool has_part(std::string_view text, std::string_view id) {
    const std::string wanted = std::string("/").append(id).append("/");
    return std::string("/").append(text).append("/").find(wanted) != std::string::npos;
}

bool mentions(const Message& record, std::string_view id) {
    const auto& reflection = *record.GetReflection();
    std::vector<const FieldDescriptor*> fields;
    reflection.ListFields(record, &fields);
    for (const FieldDescriptor* field : fields) {
        const bool many = field->is_repeated();
        for (int i = 0; i < (many ? reflection.FieldSize(record, field) : 1); ++i) {
            if (field->type() == FieldDescriptor::TYPE_MESSAGE &&
                mentions(many ? reflection.GetRepeatedMessage(record, field, i)
                              : reflection.GetMessage(record, field),
                         id)) {
                return true;
            }
            if (field->type() == FieldDescriptor::TYPE_STRING &&
                has_part(many ? reflection.GetRepeatedString(record, field, i)
                              : reflection.GetString(record, field),
                         id)) {
                return true;
            }
        }
    }
    return false;
}

// The record that the one at `key` is about, or nothing.
Bytes linked_key(const ReadView& view, std::string_view key) {
    const std::string_view kind = kind_of_key(key);
    const std::string_view rest = key.substr(std::min(key.size(), kind.size() + 1));
    if (kind == "statement") {
        return peek_existing<wire::StatementRecord>(view, key)->terms().subject();
    }
    if (kind == "dispute" || kind == "use") {
        return keys::join({kind == "use" ? "grant" : "order", kind_of_key(rest)});
    }
    if (kind == "freeze") {
        return kind_of_key(rest) == "suspension" ? keys::asset(rest.substr(rest.find('/') + 1))
                                                 : Bytes(rest);
    }
    if (kind == "dataset" || kind == "derivation" || kind == "objection" || kind == "processing" ||
        kind == "review") {
        return keys::asset(kind_of_key(rest));
    }
    const auto subject = kind == "asset" ? std::nullopt : find_subject(view, key);
    return subject && !subject->asset.empty() ? keys::asset(subject->asset) : Bytes();
}

// Whether the record, or one that it is about, names `id`. An asset also concerns everybody who was given a right in it.
bool concerns_party(const ReadView& view, Bytes key, std::string_view id) {
    for (int link = 0; link <= kCitationLinksMax && exists(view, key); ++link) {
        const auto record = decode_record(key, *view.get(key));
        if (has_part(key, id) || (record && mentions(*record, id))) {
            return true;
        }
        if (kind_of_key(key) == "asset") {
            return exists<tables::Right>(view, std::string_view(key).substr(key.find('/') + 1), id);
        }
        key = linked_key(view, key);
    }
    return false;
}

// `empty` are records that name the party whatever it did, so that citing them shows nothing.
Verdict require_relevant(const ReadView& view, const wire::StatementRecord& statement,
                         const std::vector<std::string>& ids, const std::vector<Bytes>& empty) {
    for (const wire::Fact& value : statement.terms().values()) {
        const auto is_concerned = [&](const std::string& id) {
            return concerns_party(view, value.value(), id);
        };
        if (value.name() == "cites" && !has_word(empty, value.value()) &&
            std::ranges::any_of(ids, is_concerned)) {
            return kPass;
        }
    }
    return refuse(Code::kCitationUnrelated,
                  {fact("form", statement.terms().form()), fact("field", "cites")},
                  {fact("expected", "a record that concerns " + ids.front())});
}

}  // namespace

Verdict check_sanction(WriteSet& writes, const wire::StatementRecord& sanction) {
    const std::string& key = sanction.terms().subject();
    const StatementSubject subject = *find_subject(writes.before(), key);
    if (kind_of_key(key) == "listing") {
        // A misleading listing is its own evidence.
        return require_relevant(writes.before(), sanction, {subject.seller, subject.asset},
                                {keys::organisation(subject.seller)});
    }
    return require_relevant(writes.before(), sanction,
                            {key.substr(key.find('/') + 1), subject.organisation},
                            {key, keys::organisation(subject.organisation)});
}

Verdict check_task_completion(WriteSet& writes, const wire::StatementRecord& completion) {
    const ReadView& view = writes.before();
    const std::string& signer = completion.signer();
    // The work of a government body shows in other parties' records, which need not name it.
    if (find_organisation(view, signer)->kind() == wire::GOVERNMENT_BODY) {
        return kPass;
    }
    return require_relevant(
        view, completion, {signer},
        {keys::organisation(signer), keys::statement(completion.terms().answers())});
}

}  // namespace sanquan::contracts::substance
