// What an owner must hear of: a registration of its bytes, and a licence that brings it nothing. Pure.
#pragma once

#include <string>
#include <string_view>

#include "ledger/codec/state_asset.pb.h"
#include "ledger/state/read_view.h"

namespace sanquan::reports {

class Agenda;

// What the holder gave for a grant, as the word of TracedHolder.basis in docs/openapi.yaml.
std::string_view basis_of_grant(const ReadView& state, const std::string& id,
                                const wire::GrantRecord& grant);

// The agenda's walks over assets and grants call these for each record.
void add_copy_notice(Agenda& agenda, const std::string& code, const wire::AssetRecord& asset);
void add_gift_notice(Agenda& agenda, const std::string& id, const wire::GrantRecord& grant);

}  // namespace sanquan::reports
