#include "client/support/visible.h"

#include "ledger/display/visible_text.h"

namespace sanquan::inline support {

std::string visible(std::string_view text) { return visible_text(text); }

}  // namespace sanquan::inline support
