// What `sanquan doctor` finds: one sentence of what is wrong and one of what to do, in both languages.
#pragma once

#include <fmt/core.h>

#include <filesystem>
#include <string>
#include <vector>

#include "client/cli/processes/node_toml.h"
#include "client/cli/queries/node_status.h"
#include "client/cli/shell/command.h"
#include "client/support/error_text.h"

namespace sanquan::cli {

struct Bilingual {
    std::string english;
    std::string chinese;

    [[nodiscard]] const std::string& in(const Context& context) const {
        return context.chinese ? chinese : english;
    }
};

// Like Context::say, but keeps both languages, because the JSON of a finding has both. A value may be an English message.
template <typename... Values>
Bilingual bilingual(fmt::format_string<const Values&...> english,
                    fmt::format_string<const Values&...> chinese, const Values&... values) {
    return {fmt::format(english, values...), in_chinese(fmt::format(chinese, values...))};
}

// Two steps of one advice. Each has a line of its own, so that a command at its end can be copied.
inline Bilingual then(const Bilingual& first, const Bilingual& second) {
    return {first.english + "\n    " + second.english, first.chinese + "\n    " + second.chinese};
}

struct Finding {
    bool serious = true;  // else good to know: the exit code stays 0
    std::string subject;  // node or file
    Bilingual what;
    Bilingual action;
};

using Findings = std::vector<Finding>;

// The profile's folder: genesis, key files and their modes; and for nodes of this machine configuration, certificate,
// ports and disk. `states`: what the profile's nodes answered.
Findings check_folder(Context& context, const std::vector<NodeState>& states);

// Adds each clock that differs from most others, this machine's included.
void check_clocks(const std::vector<NodeState>& states, Findings& findings);

// The nodes together: who is down, behind, at odds, alone, on another release, or has a wrong clock.
Findings check_nodes(Context& context, const std::vector<NodeState>& states);

// The rules version, if it is not the newest, and each duty of `--strict` that is off.
Findings check_protections(const Chain& chain, const std::vector<NodeState>& states);

// Adds a note if a production network lacks the holidays of the coming weeks' year.
void check_holiday_list(const Chain& chain, const std::vector<NodeState>& states, TimeMs now,
                        Findings& findings);

// Adds the editions that the profile's delivery services lack. With `may_ask`, it also asks whether they answer.
// `only` is an organisation, or empty for all.
void check_stock(Context& context, const std::string& only, TimeMs now, bool may_ask,
                 Findings& findings);

// Adds what is wrong with the portal, the installed services and the background jobs of this machine.
void check_machine(const Context& context, const std::string& only, TimeMs now, bool may_ask,
                   Findings& findings);

// `name` is that of the node's folder, and `silent` is the node among `states`.
Finding explain_silence(const std::filesystem::path& directory, const std::string& name,
                        const LocalNode& node, const NodeState& silent,
                        const std::vector<NodeState>& states);

}  // namespace sanquan::cli
