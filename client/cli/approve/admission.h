// `sanquan approve FILE…`: the informatisation authority registers applicants, and an exchange admits them, in either order.
#pragma once

#include "client/cli/approve/case_session.h"

namespace sanquan::cli {

Status decide_applications(Context& context, const ApproveFlags& flags);

}  // namespace sanquan::cli
