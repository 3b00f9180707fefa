// Warns before a command signs private text. on_call() sets it up for every command.
#pragma once

#include <mutex>
#include <set>
#include <string>

#include "client/cli/shell/command.h"
#include "client/lib/signing_check.h"

namespace sanquan::cli {

class TextWarning {
  public:
    // With `may_ask`, a person at the terminal can still refuse; signing then fails with kNotConfirmed.
    TextWarning(const Context& context, bool may_ask);

  private:
    Status check(ByteView body);

    const Context& context_;
    bool may_ask_;
    bool is_refused_ = false;
    std::mutex mutex_;
    std::set<std::string> shown_;
    client::SigningCheck check_;  // last, because it uses the others
};

}  // namespace sanquan::cli
