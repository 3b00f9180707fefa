#include "client/backup/losses.h"

#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <set>
#include <utility>

#include "client/portal/restored_portal.h"
#include "client/support/last_block.h"
#include "client/support/shell_word.h"

namespace sanquan::backup {
namespace {

// The kind of folder that holds this file, or "".
std::string kind_marked_by(const fs::path& file) {
    const std::string name = file.filename();
    const std::string folder = file.parent_path().filename();
    if (file.native().find(fmt::format("/{}/shared/", kFoundingFolder)) != std::string::npos) {
        return "";  // the settings of all founders' nodes
    }
    if (name == "serve.lock" || name == "files.toml") {
        return folder == "host" ? "host" : "seller";
    }
    if (name.starts_with("watch") && name.ends_with(".json.lock")) {
        return "watch";
    }
    return name == "node.toml"           ? "node"
           : name == portal::kPortalLock ? "portal"
           : name == kJoinedFile         ? "services"
           : name == "memos"             ? "bank"
           : folder == "evidence"        ? "evidence"
                                         : "";
}

fs::path profile_above(fs::path folder, const fs::path& otherwise) {
    for (std::error_code ignored; folder.has_relative_path(); folder = folder.parent_path()) {
        if (fs::exists(folder / "client.toml", ignored)) {
            return folder;
        }
    }
    return otherwise;
}

// Data that root made would be closed to the node, whose user may not enter root's present folder either.
std::string as_owner_of(const fs::path& folder) {
    struct stat facts{};
    const passwd* owner = ::stat(folder.c_str(), &facts) == 0 && facts.st_uid != ::geteuid()
                              ? ::getpwuid(facts.st_uid)
                              : nullptr;
    return owner == nullptr ? ""
                            : fmt::format("env -C / setpriv --reuid {} --regid {} --init-groups ",
                                          shell_word(owner->pw_name), owner->pw_gid);
}

void advise_node(const Session& session, Loss& loss) {
    const fs::path settings = loss.folder / "node.toml";
    const std::string program = as_owner_of(loss.folder) + "sanquan-node";
    const std::string config = flag_with("config", settings.string());
    if (load_setting(settings, "role") == "audit") {
        loss.advice = session.say(
            "The audit node has its keys and settings, but no data. Restore its own backup, which "
            "the timer wrote to /var/backups/sanquan-nodes. Without one, see "
            "docs/operate/recover.md.",
            "审计节点的密钥和配置已恢复，但没有数据。请恢复该节点的备份（定时任务将其写入 "
            "/var/backups/sanquan-nodes）；如无备份，请参阅 docs/operate/recover.md。");
        loss.next = {program + " restore" + config + " --from NODE-BACKUP"};
        return;
    }
    loss.advice = session.say(
        "The validator has its keys and settings, but no data. Make sure that its old machine "
        "stays off. After this command it fetches the ledger when it starts. To use a backup of "
        "the ledger instead, or without a quorum of other validators, see docs/operate/recover.md.",
        "验证节点的密钥和配置已恢复，但没有数据。请确认原机器不再启动。执行以下命令后，节点启动时会"
        "自行同步账本；如要改用账本备份，或其他验证节点不足法定数，请参阅 "
        "docs/operate/recover.md。");
    loss.next = {program + " init" + config + " --after-loss"};
}

void advise_services(const Session& session, Loss& loss) {
    loss.advice = session.say("Once the nodes are prepared, start all services and timers again.",
                              "节点准备就绪后，请重新启动全部服务和定时任务。");
    loss.next = {
        "sanquan network join" + flag_with("plan", (loss.folder / "plan.toml").string()) +
        flag_with("dir", loss.folder.parent_path().string()) +
        flag_with("from", (loss.folder / "shared").string()) +
        flag_with("organisation", load_setting(loss.folder / kJoinedFile, "organisation")) +
        flag_with("digest", load_setting(loss.folder / kJoinedFile, "digest")) +
        " --only-configure --install"};
}

void advise(const Session& session, const std::string& day, Loss& loss) {
    const std::string profile = flag_with("profile", session.profile_dir.string());
    if (loss.kind == "node") {
        advise_node(session, loss);
    } else if (loss.kind == "services") {
        advise_services(session, loss);
    } else if (loss.kind == "host") {
        loss.advice = session.say(
            "The host lacks later uploads, unless they are in S3. Start it: it then puts each "
            "missing edition in its seller's inbox, and `doctor` lists them. Tell those sellers to "
            "run `sanquan serve upload`.",
            "代存服务缺少此后上传的文件（存于 S3 "
            "的除外）。请启动服务：缺少的版次会列入各卖方的待办，也可用 `doctor` "
            "查看。请通知这些卖方运行 `sanquan serve upload`。");
        loss.next = {"sanquan doctor" + profile};
    } else if (loss.kind == "seller") {
        loss.advice = session.say(
            "Later sales, editions and keys of sealed orders are missing. List them, and then add "
            "the folders that hold your data to the command.",
            "缺少此后的出售记录、版次和密封订单的密钥。请先用以下命令列出，再在命令中加上存放数据的"
            "目录。");
        loss.next = {"sanquan serve rebuild" + profile +
                     flag_with("as", loss.folder.filename().string())};
    } else if (loss.kind == "portal") {
        loss.advice = session.say(
            "Later applications are lost: announce that they must be sent again. Closed ones are "
            "open again, with their papers: tell the offices to close them once more. If the "
            "portal sends mail, it asks each subscriber to repeat any change. Members must also "
            "send later evidence and account files again, withdraw again what they withdrew, and "
            "check the terms of unfinished sales.",
            "此后提交的申请已丢失，请公告申请方重新提交。此后办结或驳回的申请连同材料重新出现，请通"
            "知受理部门再次处理。已启用邮件的门户会请各订阅人重新办理此后的变更。会员还须重新发送此"
            "后的证明材料和收款账户文件，再次撤回已撤回的材料，并核对出售草稿的条款。");
    } else if (loss.kind == "bank") {
        loss.advice = session.say(
            "Later payers' names and members' account files are missing. Tell the clerks to run "
            "`sanquan bank import` on every statement since {0} before they pay; nothing is "
            "credited twice. `sanquan bank payouts` names the members who must send their account "
            "file again.",
            "缺少此后的付款人名称和成员机构的收款账户文件。请通知经办人在出金前用 `sanquan bank "
            "import` 重新导入 {0} 以来的全部对账单，不会重复入账。`sanquan bank payouts` "
            "会列出须重新提供账户文件的机构。",
            day);
    } else if (loss.kind == "evidence") {
        loss.advice = session.say(
            "The papers behind later decisions are missing, and the ledger has only their digests. "
            "Ask the clerks who have decided since {0} for their copies.",
            "缺少此后各项决定的依据材料，账本只存有其摘要。请向 {0} 以来的经办人索取副本。", day);
    } else {
        loss.advice = session.say("`watch` sends the later notices again. Tell their receivers.",
                                  "`watch` 会重发此后的通知，请告知接收方。");
    }
}

Status compare_with_ledger(Session& session, Loss& loss) {
    if (const auto own = load_last_block(loss.folder)) {
        loss.last_block = own->height;
    } else if (loss.kind != "portal") {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const Chain chain, session.chain());
    SANQUAN_TRY_ASSIGN(const auto nodes, session.all_nodes());
    client::LedgerClient ledger(chain, nodes);
    SANQUAN_TRY_ASSIGN(const auto newest, client::load_newest_position(ledger));
    loss.ledger_block = newest.height;
    if (loss.kind == "portal") {
        SANQUAN_TRY_ASSIGN(loss.tell, portal::load_unserved_members(session, ledger, loss.folder));
    }
    return check_last_block(ledger, loss.folder);
}

}  // namespace

std::vector<Loss> load_losses(const Session& session, const Restore& restore) {
    std::set<std::pair<fs::path, std::string>> folders;
    for (const Entry& entry : restore.contents.entries) {
        if (const std::string kind = kind_marked_by(entry.path); !kind.empty()) {
            folders.emplace(restore.place_of(entry.path).parent_path(), kind);
        }
    }
    std::vector<Loss> losses;
    for (const auto& [folder, kind] : folders) {
        Session own;
        own.chinese = session.chinese;
        own.profile_dir = profile_above(folder, session.profile_dir);
        Loss loss{kind, folder};
        advise(own, date_text(restore.contents.began, session.zone), loss);
        if (const Status compared = compare_with_ledger(own, loss); !compared) {
            loss.failure = compared.error();
        }
        losses.push_back(std::move(loss));
    }
    // The services need their node, and the other steps need the services.
    std::ranges::stable_sort(losses, {}, [](const Loss& loss) {
        return std::pair(loss.kind != "node", loss.kind != "services");
    });
    return losses;
}

}  // namespace sanquan::backup
