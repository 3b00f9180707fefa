// Keeps the events that one mailbox refused while the others took them, so that it delays nobody. For the watcher's thread.
#pragma once

#include <cstddef>

#include "client/notices/destination.h"
#include "client/notices/watch_state.h"
#include "client/support/session.h"

namespace sanquan::notices {

// BOUND: a mailbox that stays closed keeps only its newest events.
constexpr std::size_t kHeldEventsMax = 1'000;

// Copies the events of the handover from the outbox, and warns of each mailbox that refused them.
void hold_refused_mail(const Session& session, const Handover& handover, WatchState& state);

// Tries each such mailbox again, and forgets one that is no longer a recipient.
void send_held_mail(const Session& session, const DestinationFlags& flags, const NoticeStyle& style,
                    WatchState& state);

}  // namespace sanquan::notices
