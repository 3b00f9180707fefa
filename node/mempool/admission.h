// Admission: what a pooled transaction's admission rested on, so that the check of its block need not ask again.
#pragma once

#include <memory>

#include "contracts/admission.h"
#include "ledger/model/rules_version.h"

namespace sanquan::node {

// It holds nothing. States share one for as long as no block between them writes a record that says who may sign.
struct Signers {};

struct Admission {
    std::shared_ptr<const Signers> signers =
        nullptr;  // null if the verdict rests on other records too
    RulesVersion rules = kFirstRules;
    contracts::LiveSpan keys_live = {};
};

}  // namespace sanquan::node
