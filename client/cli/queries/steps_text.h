// The node's answer about the steps to a sale, as people read it. For `sell`, `asset show` and `waiting`.
#pragma once

#include <boost/json/object.hpp>
#include <string>
#include <vector>

#include "client/api/answers.h"
#include "client/cli/shell/command.h"
#include "client/lib/ledger_client.h"

namespace sanquan::cli {

// The steps of the answer that are not done.
std::vector<api::SaleStep> open_steps(const api::AssetSteps& way);

// Whether the step is blocked, and is not merely the delivery, which the owners can make possible.
bool stops_sale(const api::SaleStep& step);

// " --as ALIAS" of the first organisation that may sign the step, if there is one.
std::string step_signer_flag(Context& context, const api::SaleStep& step);

// Who must act now or from when, with the command, and then the names of the later steps.
std::string steps_text(Context& context, const api::AssetSteps& way);

// A step's `refusal`, or the result of a refused operation.
std::string step_refusal_text(const Context& context, const boost::json::object& refusal);

// The steps of one asset under a heading. Empty when none is left, or the node is too old to know them.
std::string load_asset_steps_text(Context& context, client::LedgerClient& ledger,
                                  const std::string& asset);

// The same for the first assets that the reader owns or operates.
std::string load_own_steps_text(Context& context, client::LedgerClient& ledger,
                                std::size_t assets_max);

// Whether `sanquan approve` has a case for the reader. It takes up a review before `waiting` lists it.
bool has_office_cases(const Context& context, client::LedgerClient& ledger);

}  // namespace sanquan::cli
