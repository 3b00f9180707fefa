// The desensitising of a product, which its provider confirms or refuses, and which the certifying office sees.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "client/api/answers.h"
#include "client/cli/approve/answers.h"
#include "client/cli/policy/form_text.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::cli {

struct ProvidersWork {
    std::string draft;
    wire::SubmitDraft terms;
    wire::ProcessingStep step;  // the only one in `terms`
    bool is_owed = false;       // the reader is the provider, and can sign
    std::string staff;          // whom it assigns by approving, unless it has assigned somebody
};

std::optional<ProvidersWork> read_providers_work(const api::AssetSteps& entry);

void add_providers_work_lines(const Context& context, const ProvidersWork& work,
                              LabelledLines& lines);

std::vector<wire::Operation> make_providers_answer(const Chain& chain, const ProvidersWork& work,
                                                   const OfficerAnswer& answer);

}  // namespace sanquan::cli
