// Shows a message in the reader's language. Libraries, nodes and sellers write English, which programs and logs rely on,
// so a message is translated only when a person is about to read it. The rows are in messages/. Any thread.
#pragma once

#include <string>
#include <string_view>

#include "client/support/language.h"
#include "ledger/base/error.h"

namespace sanquan::inline support {

// `text` with every known English message in it replaced. Values and unknown sentences stay as they are.
std::string in_chinese(std::string_view text);

// The same, if the reader wants Chinese.
std::string translated(const Language& language, std::string_view text);

// The translated text as one line that is safe for a terminal.
std::string message_text(const Language& language, std::string_view text);

// "CODE: detail", likewise.
std::string error_text(const Language& language, const Error& error);

// The tables of messages/ that hold translations, one after another.
std::string_view message_tables();

}  // namespace sanquan::inline support
