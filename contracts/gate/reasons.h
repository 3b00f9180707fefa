// One check for each Reason of gate.h. Only the table in gate.cc calls them. Pure.
#pragma once

#include <vector>

#include "contracts/gate/gate.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_content.pb.h"

namespace sanquan::contracts::gate {

// A giving, with the records that several reasons need.
struct Question {
    const ReadView& view;
    const Context& context;
    const Giving& giving;
    const wire::AssetRecord& asset;
    Shared<wire::ContentTiesRecord> ties;         // null for nearly every asset
    std::vector<wire::AggregationInput> sources;  // of every depth
    bool statements_can_stop = false;
};
Question make_question(const ReadView& view, const Context& context, const Giving& giving,
                       const wire::AssetRecord& asset);

// seller_reasons.cc
Verdict check_seller_frozen(const Question& question);
Verdict check_listing_barred(const Question& question);
Verdict check_franchise(const Question& question);
Verdict check_sellers_right(const Question& question);
Verdict check_minimum_price(const Question& question);
Verdict check_seller_statements(const Question& question);

// data_reasons.cc
Verdict check_asset_stopped(const Question& question);
Verdict check_verdicts(const Question& question);
Verdict check_source_stopped(const Question& question);
Verdict check_source_ended(const Question& question);
Verdict check_cleared(const Question& question);
Verdict check_asset_statements(const Question& question);
Verdict check_title(const Question& question);
Verdict check_consent(const Question& question);
Verdict check_inherited_statements(const Question& question);

// Whether a statement may stand against the subject whose watch has this key.
bool may_have_statements(const Question& question, ByteView watch);

}  // namespace sanquan::contracts::gate
