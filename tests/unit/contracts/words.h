// What the tables of each subject say beyond the grammar of script.h. The tables of guarantees use all of it.
#pragma once

#include "tests/unit/contracts/script.h"

namespace sanquan::contracts::testing {

Vocabulary party_words();
Vocabulary asset_words();
Vocabulary market_words();
Vocabulary sealed_words();
Vocabulary server_words();
Vocabulary meter_words();
Vocabulary edition_words();
Vocabulary bank_words();

}  // namespace sanquan::contracts::testing
