#include "node/gateway/access/own_grants.h"

#include <map>
#include <optional>

#include "contracts/core/records.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/access/readable_records.h"
#include "node/gateway/access/viewer.h"
#include "node/index/candidates.h"

namespace sanquan::node {
namespace {

// So few grants are read sooner than the index is asked.
constexpr int kGrantsReadWithoutIndex = 16;

using GrantsByTime = std::map<std::uint64_t, std::string>;

// The asset's grants that name `organisation`. Nothing if the index cannot tell, if they exceed a page, or if two
// have the same time, because only the asset's own list has their order then.
std::optional<GrantsByTime> few_grants_naming(const ReadView& now, SubjectIndex& subjects,
                                              const std::string& asset,
                                              const std::string& organisation) {
    Candidates candidates(subjects);
    candidates.filter("grant/", Facet::kParty, organisation);
    candidates.keep(
        {candidates.listed("grant/", list(reports::subjects::ListKind::kLicences, asset))});
    GrantsByTime found;
    for (std::string last; candidates.narrows() && found.size() <= OwnGrants::kPageMax;) {
        const auto id = candidates.after(last);
        if (!id) {
            break;
        }
        last = id->value_or("");
        if (last.empty()) {
            return found;
        }
        const auto grant = contracts::peek<wire::GrantRecord>(now, keys::grant(last));
        if (grant && !found.emplace(grant->granted_ms(), last).second) {
            break;
        }
    }
    return std::nullopt;
}

}  // namespace

Result<OwnGrants> find_own_grants(const ReadView& now, SubjectIndex& subjects, const Call& call,
                                  const std::string& asset, const std::string& organisation) {
    const bool only_held = !call.parameter("holder").value_or("").empty();
    const auto is_own = [&](const std::string& id) {
        const auto grant = contracts::load<wire::GrantRecord>(now, keys::grant(id));
        return grant && grant->asset() == asset &&
               (only_held ? grant->holder() == organisation : names(*grant, organisation));
    };
    auto after = call.parameter("cursor");
    if (after && !is_own(*after)) {
        return tl::unexpected(bad_cursor());
    }
    OwnGrants own;
    if (only_held && !now.get(keys::right(asset, organisation))) {
        return own;
    }
    const HiddenWork hidden(call);
    auto index = contracts::load<wire::GrantIndexRecord>(now, keys::grants(asset));
    if (index && (index->full_pages() > 0 || index->grants_size() > kGrantsReadWithoutIndex)) {
        if (const auto few = few_grants_naming(now, subjects, asset, organisation)) {
            index.emplace();
            for (const auto& grant : *few) {
                index->add_grants(grant.second);
            }
        }
    }
    for (std::uint32_t older = index ? index->full_pages() : 0; index; --older) {
        for (auto id = index->grants().rbegin(); id != index->grants().rend(); ++id) {
            if (after == *id) {
                after.reset();
            } else if (after || !is_own(*id)) {
                SANQUAN_TRY(hidden.pass_over());
            } else if (own.ids.size() == OwnGrants::kPageMax) {
                own.next_cursor = own.ids.back();
                return own;
            } else {
                own.ids.push_back(*id);
            }
        }
        if (older == 0) {
            break;
        }
        index = contracts::load<wire::GrantIndexRecord>(now, keys::grants(asset, older));
    }
    return own;
}

}  // namespace sanquan::node
