// Watches the ledger for all of the portal's subscribers in turn, on the caller's thread.
#pragma once

#include <stop_token>

#include "client/portal/mail_context.h"
#include "client/portal/mail_subscribers.h"

namespace sanquan::portal {

// Each subscriber gets at most one mail in a round. A failure is logged, and the next round tries again.
void run_mail_rounds(const MailContext& office, MailSubscribers& subscribers,
                     const std::stop_token& stop);

}  // namespace sanquan::portal
