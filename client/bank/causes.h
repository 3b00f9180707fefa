// Why a line waits for a person. The folder and the reports hold the stable word, and people read the sentence.
#pragma once

#include <string>
#include <string_view>

#include "client/support/language.h"

namespace sanquan::bank {

// Empty for an unknown word.
std::string waiting_reason(std::string_view cause, const Language& language);

}  // namespace sanquan::bank
