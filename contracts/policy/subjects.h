// What a statement is about, and who has a part in it.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/state/read_view.h"

namespace sanquan::contracts {

// Members that do not apply to the kind of subject are empty.
struct StatementSubject {
    std::string organisation;
    std::string asset;
    std::string sector;
    std::string seller;
    std::string buyer;
    std::string exchange;
    std::string second_seller;         // of an agreement in which both parties give a licence
    std::vector<std::string> parties;  // of an agreement; of a statement, its signer and addressees
};

// The first word of a state key.
inline std::string_view kind_of_key(std::string_view key) { return key.substr(0, key.find('/')); }

bool is_subject_kind(std::string_view kind);

// The subject at a state key; nothing if the key names no record that a statement can be about.
std::optional<StatementSubject> find_subject(const ReadView& view, std::string_view key);

// A value that changes with the asset's content and never returns, even if the content does.
Bytes asset_version(const ReadView& view, std::string_view asset);

}  // namespace sanquan::contracts
