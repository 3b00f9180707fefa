#include "client/support/reader.h"

#include <algorithm>
#include <mutex>

#include "client/support/directory.h"
#include "client/support/signing_keys.h"

namespace sanquan::inline support {

std::optional<client::NodeAddress> own_audit_node(Session& session) {
    const auto nodes = session.all_nodes();
    if (!nodes || !session.node.empty()) {
        return std::nullopt;
    }
    std::error_code ignored;
    const auto folder = std::filesystem::is_directory(session.profile_dir, ignored)
                            ? session.profile_dir
                            : session.profile_dir.parent_path();
    const auto is_here = [&](const client::NodeAddress& node) {
        return std::filesystem::exists(folder / "nodes" / node.name / "node.toml", ignored);
    };
    const auto own =
        std::ranges::find_if(*nodes, [&](const auto& node) { return node.audit && is_here(node); });
    const bool runs_all =
        std::ranges::all_of(*nodes, [&](const auto& node) { return node.audit || is_here(node); });
    return own == nodes->end() || runs_all ? std::nullopt : std::optional(*own);
}

Result<client::LedgerClient> open_ledger(Session& session, const std::string& as) {
    SANQUAN_TRY_ASSIGN(const auto* profile, session.profile());
    SANQUAN_TRY_ASSIGN(auto nodes, session.nodes());
    client::LedgerClient ledger(profile->chain, std::move(nodes));
    if (session.node.empty()) {
        std::vector<client::NodeAddress> audit_nodes = profile->nodes;
        std::erase_if(audit_nodes, [](const auto& node) { return !node.audit; });
        ledger.read_history_from(std::move(audit_nodes));
    }
    if (const auto own = own_audit_node(session)) {
        ledger.read_first_from(*own, [&session] {
            static std::once_flag warned;
            std::call_once(warned, [&] {
                session.warn(session.say(
                    "warning: a validator answered because your audit node could not; run `sanquan "
                    "audit status`",
                    "警告：本方审计节点未能作答，以下结果来自验证节点；请运行 `sanquan audit "
                    "status`"));
            });
        });
    }
    if (!as.empty()) {
        SANQUAN_TRY_ASSIGN(const auto signers, signing_keys(session)(profile->organisation_id(as)));
        ledger.authenticate_with(signers.front());
        session.directory().ask_with(signers.front());
    }
    return ledger;
}

}  // namespace sanquan::inline support
