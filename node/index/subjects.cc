#include "node/index/subjects.h"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <array>
#include <iterator>

#include "contracts/agreements/agreement_rules.h"
#include "contracts/core/records.h"
#include "ledger/codec/calls.pb.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/meter_keys.h"
#include "ledger/model/state_keys.h"

namespace sanquan::node {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

constexpr std::size_t kSubjectBytesMax = 64;
constexpr std::array<std::string_view, 10> kSubjectFields = {
    "meter",       "asset",   "grant",  "order",     "listing",
    "negotiation", "mandate", "tender", "franchise", "proposal"};

// Every text in a field whose name says that it holds an id.
void collect_subjects(const Message& message, std::set<std::string>& subjects) {
    const auto& reflection = *message.GetReflection();
    std::vector<const FieldDescriptor*> fields;
    reflection.ListFields(message, &fields);
    for (const FieldDescriptor* field : fields) {
        const int count = field->is_repeated() ? reflection.FieldSize(message, field) : 1;
        const bool wanted = field->type() == FieldDescriptor::TYPE_STRING &&
                            std::find(kSubjectFields.begin(), kSubjectFields.end(),
                                      field->name()) != kSubjectFields.end();
        for (int i = 0; i < count; ++i) {
            if (field->cpp_type() == FieldDescriptor::CPPTYPE_MESSAGE) {
                collect_subjects(field->is_repeated()
                                     ? reflection.GetRepeatedMessage(message, field, i)
                                     : reflection.GetMessage(message, field),
                                 subjects);
            } else if (wanted) {
                subjects.insert(field->is_repeated()
                                    ? reflection.GetRepeatedString(message, field, i)
                                    : reflection.GetString(message, field));
            }
        }
    }
}

template <typename Record>
std::string asset_of(const ReadView& view, const Bytes& key) {
    const auto record = contracts::peek<Record>(view, key);
    if (!record) {
        return {};
    }
    if constexpr (requires { record->terms(); }) {
        return record->terms().asset();
    } else {
        return record->asset();
    }
}

// The rules begin each id with the letters of its kind.
std::string asset_behind(const ReadView& view, const std::string& id) {
    if (id.starts_with("O-")) {
        return asset_of<wire::OrderRecord>(view, keys::order(id));
    }
    if (id.starts_with("L-")) {
        return asset_of<wire::ListingRecord>(view, keys::listing(id));
    }
    if (id.starts_with("G-")) {
        return asset_of<wire::GrantRecord>(view, keys::grant(id));
    }
    return id.starts_with(keys::kMeterPrefix) ? asset_of<wire::MeterRecord>(view, keys::meter(id))
                                              : std::string();
}

}  // namespace

// SECURITY: a zero byte ends the subject in a key of the history index, so a subject that held one could place operations
// of others below a subject of its own choice.
bool is_subject(std::string_view subject) {
    return !subject.empty() && subject.size() <= kSubjectBytesMax &&
           std::all_of(subject.begin(), subject.end(),
                       [](char c) { return static_cast<unsigned char>(c) >= 0x20; });
}

std::set<std::string> subjects_of(const ReadView& view, const Message& message,
                                  std::set<std::string> known) {
    std::set<std::string> subjects = std::move(known);
    collect_subjects(message, subjects);
    std::erase_if(subjects, [](const std::string& subject) { return !is_subject(subject); });
    std::set<std::string> assets;
    for (const auto& subject : subjects) {
        if (subject.starts_with("AG-")) {
            const auto agreement = contracts::find_agreement(view, subject).record;
            for (const wire::AgreedLicence& licence : agreement.licences()) {
                assets.insert(licence.asset());
            }
        }
        if (std::string asset = asset_behind(view, subject); is_subject(asset)) {
            assets.insert(std::move(asset));
        }
    }
    subjects.merge(assets);
    return subjects;
}

std::vector<wire::Operation> payments_in(const ReadView& view, const wire::Operation& operation,
                                         const wire::OperationResult& result) {
    const auto pays = [](const wire::Operation& one) {
        return one.has_trade_ownership() || one.has_settle_order() ||
               one.transfer_shares().has_price();
    };
    if (pays(operation)) {
        return {operation};
    }
    if (operation.has_sign_agreement()) {
        std::vector<wire::Operation> settlements;
        for (const auto& fact : result.facts()) {
            if (fact.name() == "order" && result.code() == 0) {
                settlements.emplace_back().mutable_settle_order()->set_order(fact.value());
            }
        }
        return settlements;
    }
    const bool completes_draft =
        operation.has_sign_draft() &&
        std::any_of(result.facts().begin(), result.facts().end(),
                    [](const auto& fact) { return fact.name() == "made"; });
    const auto bytes =
        completes_draft ? view.get(keys::draft(operation.sign_draft().draft())) : std::nullopt;
    wire::DraftRecord draft;
    wire::SubmitDraft terms;
    std::vector<wire::Operation> payments;
    if (bytes && draft.ParseFromString(*bytes) && terms.ParseFromString(draft.draft())) {
        std::copy_if(terms.operations().begin(), terms.operations().end(),
                     std::back_inserter(payments), pays);
    }
    return payments;
}

}  // namespace sanquan::node
