// The names by which a product's maker, its desensitising provider and the nodes recognise each other's records.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "ledger/codec/transaction.pb.h"
#include "ledger/model/state_keys.h"

namespace sanquan {

inline constexpr const char* kStaffCredentialForm = "staff-credential";
inline constexpr const char* kStaffAssignmentForm = "staff-assignment";
inline constexpr const char* kOutsourcingForm = "outsourcing-contract";
inline constexpr const char* kDesensitisingStandard = "GBT-37964-2019";
inline constexpr std::uint64_t kDesensitisingRequestMs = 90ULL * 86'400'000;

// The reference of the draft that asks the provider; a product's requests count from 1.
inline std::string desensitising_reference(const std::string& product, std::uint64_t number) {
    return "desensitise/" + product + '/' + std::to_string(number);
}

// The draft's step, if the draft holds nothing but one desensitising of this product. Otherwise null.
inline const wire::ProcessingStep* desensitising_step(const wire::SubmitDraft& draft,
                                                      const std::string& product) {
    if (draft.operations_size() != 1 || draft.signers_size() != 1) {
        return nullptr;
    }
    const wire::ProcessAsset& work = draft.operations(0).process_asset();
    const bool fits = work.asset() == product && work.steps_size() == 1 && !work.has_edition() &&
                      work.steps(0).kind() == wire::STEP_DESENSITISING &&
                      work.steps(0).operator_() == draft.signers(0);
    return fits ? &work.steps(0) : nullptr;
}

// The request without its end, its tool and its output.
inline wire::SubmitDraft make_desensitising_request(const std::string& product,
                                                    std::uint64_t number,
                                                    const std::string& provider,
                                                    const Bytes& input) {
    wire::SubmitDraft draft;
    draft.set_reference(desensitising_reference(product, number));
    draft.add_signers(provider);
    wire::ProcessAsset& work = *draft.add_operations()->mutable_process_asset();
    work.set_asset(product);
    wire::ProcessingStep& step = *work.add_steps();
    step.set_kind(wire::STEP_DESENSITISING);
    step.set_operator_(provider);
    step.set_input(input);
    step.set_standard(kDesensitisingStandard);
    return draft;
}

inline wire::Operation make_staff_statement(const char* form, const std::string& product,
                                            const std::vector<std::string>& staff) {
    wire::Operation operation;
    wire::MakeStatement& terms = *operation.mutable_make_statement();
    terms.set_form(form);
    terms.set_subject(keys::asset(product));
    for (const std::string& person : staff) {
        wire::Fact& value = *terms.add_values();
        value.set_name("staff");
        value.set_value(person);
    }
    return operation;
}

// Without its evidence.
inline wire::Operation make_outsourcing_contract(const std::string& product,
                                                 const std::string& provider,
                                                 const std::vector<std::string>& staff) {
    wire::Operation operation = make_staff_statement(kOutsourcingForm, product, staff);
    const auto add = [&](const char* name, const std::string& text) {
        wire::Fact& value = *operation.mutable_make_statement()->add_values();
        value.set_name(name);
        value.set_value(text);
    };
    add("contractor", provider);
    add("scope", wire::ProcessingKind_Name(wire::STEP_DESENSITISING));
    return operation;
}

}  // namespace sanquan
