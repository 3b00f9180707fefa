// Words events for people, as one mail or chat message. Any thread.
#pragma once

#include <boost/json/value.hpp>
#include <cstddef>
#include <map>
#include <span>
#include <string>
#include <string_view>

#include "client/support/language.h"

namespace sanquan::notices {

using WatchEvents = std::span<const boost::json::value>;

// BOUND: a notice describes so many events, and only counts the others.
constexpr std::size_t kNoticeEventsMax = 50;

struct NoticeStyle : Language {
    std::string reader;   // the organisation as people know it, or empty
    std::string console;  // its URL, or empty
};

struct Notice {
    std::string subject;  // it holds no text from the ledger
    std::string body;
};

// What a receiver has taken.
struct Handover {
    std::size_t events = 1;   // from the front
    std::string answer = {};  // in the receiver's words
    std::map<std::string, std::string> refused =
        {};  // the mailboxes that did not get them, each with the reason
};

// The link to a page such as "desk".
std::string console_link(const std::string& console, const std::string& page);

// Puts what silence would decide first. An event's text is cut to `event_bytes_max`, and keeps its link.
Notice make_notice(const NoticeStyle& style, WatchEvents events,
                   std::size_t event_bytes_max = 4'000);

// The same without any text from the ledger. A title that a spam filter refuses would otherwise block all later events.
Notice make_bare_notice(const NoticeStyle& style, WatchEvents events);

// The longest beginning of a UTF-8 text that has whole characters and at most `bytes_max` bytes.
std::string_view leading_characters(std::string_view text, std::size_t bytes_max);

}  // namespace sanquan::notices
