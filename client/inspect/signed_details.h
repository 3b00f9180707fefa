// The `details` of an inspection on the ledger, as their signer packed them (docs/reference/forms.md).
#pragma once

#include <cstdint>
#include <string_view>

#include "client/inspect/inspection.h"

namespace sanquan::inspect {

struct SignedDetails {
    Inspection result;  // as much as a comparison needs; the statement itself has the rows
    std::uint64_t omitted_columns = 0;
};

// SECURITY: no rule has read these bytes. Whatever has the wrong shape reads as empty, so that a
// seller cannot escape the comparison by signing something unreadable.
SignedDetails unpack_details(std::string_view packed);

}  // namespace sanquan::inspect
