// `sanquan backup` and `sanquan restore`, for all that an organisation keeps beside its node.
#include <algorithm>
#include <boost/json/value_from.hpp>
#include <memory>
#include <set>

#include "client/backup/losses.h"
#include "client/backup/saving.h"
#include "client/cli/backup/commands.h"
#include "client/support/job_success.h"
#include "client/support/shell_word.h"
#include "client/support/time_source.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

struct BackupFlags {
    backup::BackupOptions options;
    std::vector<std::string> encrypt_to;
};

struct RestoreFlags {
    std::filesystem::path from;
    std::filesystem::path only;
    std::filesystem::path to;
    std::filesystem::path identity;
    bool checks = false;
    bool reports = false;
};

struct BackupOutput {
    boost::json::object json;
    std::string text;

    void list(const char* name, const backup::Paths& paths, const std::string& heading) {
        boost::json::array& all = json[name].emplace_array();
        text += paths.empty() ? "" : heading + '\n';
        for (const auto& path : paths) {
            all.emplace_back(visible(path.string()));
            text += "  " + visible(path.string()) + '\n';
        }
    }
};

BackupOutput backup_heading(const Context& context, const backup::Contents& contents) {
    const std::string folder = visible(contents.folder.string());
    return {{{"backup", folder}, {"began", rfc3339_text(contents.began, context.zone)}},
            context.say("Backup of {0}: {1}\n", "{0} 的备份：{1}\n",
                        time_text(contents.began, context.zone), folder)};
}

// A profile notes the keys that it gave to a host, but not where that host's folder went.
bool lacks_prepared_host(const backup::Contents& contents) {
    std::set<std::filesystem::path> prepared;  // organisations
    std::set<std::filesystem::path> saved;
    for (const backup::Entry& entry : contents.entries) {
        const std::filesystem::path path = entry.path;
        const std::filesystem::path folder = path.parent_path();
        if (folder.filename() == "host-keys") {
            prepared.insert(folder.parent_path().filename());
        } else if (folder.filename() == "host" && path.filename() == "keys") {
            saved.insert(folder.parent_path().filename());
        }
    }
    return !std::ranges::includes(saved, prepared);
}

void list_source_faults(const Context& context, const backup::Contents& contents,
                        BackupOutput& out) {
    boost::json::array& all = out.json["faults"].emplace_array();
    for (const backup::Fault& fault : contents.faults) {
        const std::string path = visible(fault.path.string());
        const std::string good =
            fault.last_good.empty()
                ? ""
                : visible((backup::real_path(contents.folder).parent_path() / fault.last_good)
                              .string());
        all.emplace_back(boost::json::object{
            {"path", path}, {"kind", visible(fault.kind)}, {"last_good", good}});
        out.text +=
            fault.kind == backup::kMissingSource
                ? context.say("INCOMPLETE: {0} was missing.\n", "备份不完整：{0} 不存在。\n", path)
            : fault.kind == backup::kEmptiedSource
                ? context.say("INCOMPLETE: {0} had been emptied.\n", "备份不完整：{0} 已被清空。\n",
                              path)
                : context.say("INCOMPLETE: {0} was damaged.\n", "备份不完整：{0} 已损坏。\n", path);
        if (!good.empty()) {
            out.text += context.say(
                "  Remove any bad file, and restore the last good copy: sanquan restore {0} --only "
                "{1}{2}\n",
                "  如有损坏的文件请先移走，再恢复最后一份完好的副本：sanquan restore {0} --only "
                "{1}{2}\n",
                shell_word(good), shell_word(path),
                contents.recipients.empty() ? "" : " --identity FILE");
        }
    }
}

void list_backup_gaps(const Context& context, const backup::Saved& saved, BackupOutput& out) {
    out.list(
        "passphrases", saved.passphrases,
        context.say(
            "Not included, because the backup is not encrypted. The saved keys are useless without "
            "these, so keep copies in your safe:",
            "备份未加密，因此未包含以下口令。缺少口令将无法使用备份中的密钥，请另行妥善保管："));
    out.list("unreadable", saved.unreadable,
             context.say("The backup is INCOMPLETE. Check the disk and your right to read these:",
                         "备份不完整。以下内容无法读取，请检查磁盘和读取权限："));
    list_source_faults(context, saved.contents, out);
    if (!saved.contents.faults.empty()) {
        out.text += context.say(
            "The rest is saved, and no older backup was removed. If you meant the change, take the "
            "path out of --also or /etc/sanquan/backup-folders, or add .kept to the name of the "
            "last good backup.\n",
            "其余内容已备份，较早的备份均未删除。如属有意变更，请从 --also 或 "
            "/etc/sanquan/backup-folders 中去掉该路径，或在最后一份完好备份的名称后加上 .kept。\n");
    }
}

Result<backup::Recipients> choose_backup_recipients(const Context& context,
                                                    const BackupFlags& flags,
                                                    const backup::Paths& roots) {
    if (!flags.encrypt_to.empty()) {
        return backup::load_recipients(context, flags.encrypt_to);
    }
    const auto file =
        (flags.options.has_services ? std::filesystem::path("/etc/sanquan") : roots.front()) /
        backup::kRecipientsFile;
    // SECURITY: a list that cannot be read must not lead to a plain backup.
    if (std::error_code ignored; std::filesystem::symlink_status(file, ignored).type() ==
                                 std::filesystem::file_type::not_found) {
        return backup::Recipients();
    }
    return backup::load_recipients(context, {file.string()});
}

Status run_backup(Context& context, BackupFlags flags) {
    SANQUAN_TRY_ASSIGN(const auto roots, flags.options.has_services
                                             ? backup::load_service_roots("/")
                                             : backup::load_profile_roots(context.profile_dir));
    SANQUAN_TRY_ASSIGN(flags.options.recipients, choose_backup_recipients(context, flags, roots));
    flags.options.roots.insert(flags.options.roots.end(), roots.begin(), roots.end());
    SANQUAN_TRY_ASSIGN(const auto saved,
                       backup::save_backup(context, flags.options, machine_time().wall()));
    BackupOutput out = backup_heading(context, saved.contents);
    out.json["files"] = saved.files;
    out.json["bytes"] = saved.bytes;
    out.json["copied_bytes"] = saved.copied_bytes;
    out.list(
        "folders", saved.contents.roots,
        context.say("Files: {0}, with {1:.1f} MB, of which {2:.1f} MB are new. They come from:",
                    "共 {0} 个文件，{1:.1f} MB，其中新增 {2:.1f} MB。来自：", saved.files,
                    static_cast<double>(saved.bytes) / 1e6,
                    static_cast<double>(saved.copied_bytes) / 1e6));
    out.list("ledgers", saved.ledgers,
             context.say("Not included; save a node's data with `sanquan-node backup`:",
                         "未包含以下节点数据，请用 `sanquan-node backup` 备份："));
    out.list(
        "outside", saved.outside,
        context.say("Not included, although a link or a setting leads there; add each with --also:",
                    "链接或配置指向以下位置，但备份未包含；请用 --also 逐个添加："));
    const bool lacks_host = lacks_prepared_host(saved.contents);
    out.json["lacks_host"] = lacks_host;
    if (lacks_host) {
        out.text += context.say(
            "Not included: the files that you host for sellers. Add the folder from `sanquan serve "
            "prepare` with --also, or back it up on its own machine.\n",
            "未包含为卖方代存的文件。请用 --also 添加 `sanquan serve prepare` "
            "生成的目录，或在其所在的机器上备份。\n");
    }
    list_backup_gaps(context, saved, out);
    out.list("removed", saved.removed, context.say("Removed older backups:", "已删除较早的备份："));
    const backup::Recipients& keys = saved.contents.recipients;
    out.list("encrypted_to", backup::Paths(keys.begin(), keys.end()),
             context.say(
                 "Copy the backup to another machine. A restore needs the private key of one of:",
                 "请将备份复制到另一台机器。恢复时须提供以下任一公钥对应的私钥："));
    if (keys.empty()) {
        out.text += context.say(
            "Copy the backup to another machine. It is not encrypted, so guard it like your keys, "
            "or use --encrypt-to.\n",
            "请将备份复制到另一台机器。备份未加密，请像保管密钥一样保管，或使用 --encrypt-to。\n");
    }
    show(context, out.json, out.text);
    if (saved.is_complete()) {
        record_job_success();
    } else {
        context.exit = ExitCode::kFailed;
    }
    return {};
}

boost::json::object describe_loss(const Context& context, const backup::Loss& loss,
                                  std::string& text) {
    boost::json::object row{{"kind", loss.kind},
                            {"folder", visible(loss.folder.string())},
                            {"advice", loss.advice},
                            {"next", boost::json::value_from(loss.next)},
                            {"tell", boost::json::value_from(loss.tell)}};
    text += '\n' + paint(context, 'b', visible(loss.folder.string())) + '\n';
    if (loss.last_block && loss.ledger_block) {
        row["last_block"] = *loss.last_block;
        row["ledger_block"] = *loss.ledger_block;
        text += context.say("  It last saw block {0}, and the ledger is at block {1}.\n",
                            "  该目录最后见到区块 {0}，账本现已到区块 {1}。\n", *loss.last_block,
                            *loss.ledger_block);
    }
    text += "  " + loss.advice + '\n';
    for (const std::string& command : loss.next) {
        text += "    " + visible(command) + '\n';
    }
    for (const std::string& member : loss.tell) {
        text += context.say(
            "  Tell {0} to subscribe again: it allows notices, but nobody there gets them.\n",
            "  请通知 {0} 重新订阅：该机构已授权发送提醒，但无人接收。\n", visible(member));
    }
    if (loss.failure) {
        row["failure"] = info(loss.failure->code).text;
        text +=
            loss.failure->code == Code::kHistoryChanged
                ? context.say(
                      "  The ledger has lost that block. See \"All validators are lost\" in "
                      "docs/operate/restart.md.\n",
                      "  账本已丢失该区块。请参阅 docs/operate/restart.md 的“All validators are "
                      "lost”一节。\n")
                : context.say(
                      "  It was not compared with the ledger ({0}). Once a node answers, repeat "
                      "this command with --report.\n",
                      "  未能与账本核对（{0}）。节点恢复应答后，请加 --report 重新运行本命令。\n",
                      info(loss.failure->code).text);
    }
    return row;
}

Status run_restore(Context& context, const RestoreFlags& flags) {
    SANQUAN_TRY_ASSIGN(auto plan, backup::plan_restore(context, flags.from, flags.only, flags.to));
    if (!flags.identity.empty() || (!flags.checks && !flags.reports)) {
        SANQUAN_TRY(backup::unlock_backup(context, flags.identity, plan));
    }
    BackupOutput out = backup_heading(context, plan.contents);
    backup::Paths places;
    for (const auto& root : plan.contents.roots) {
        places.push_back(plan.place_of(root));
    }
    backup::Restored restored;
    if (flags.checks) {
        restored.damaged = backup::find_damaged_copies(plan.contents);
        out.list("folders", places,
                 context.say("Damaged files: {0}. A restore would write to:",
                             "损坏的文件：{0} 个。恢复时将写入：", restored.damaged.size()));
    } else if (!flags.reports) {
        SANQUAN_TRY_ASSIGN(restored, backup::restore_backup(context, plan, machine_time().wall()));
        std::erase_if(places,
                      [&](const auto& place) { return backup::is_within(place, restored.kept); });
        out.list("folders", places, context.say("Restored:", "已恢复："));
    }
    out.list("kept", restored.kept,
             context.say(
                 "These files exist, and were kept. Compare them with the backup's folder `files`:",
                 "以下文件已存在，未作改动。请与备份中 `files` 目录下的副本比对："));
    out.list("damaged", restored.damaged,
             context.say("DAMAGED in this backup; restore each from another one with --only:",
                         "以下文件在本备份中已损坏；请用 --only 从其他备份逐个恢复："));
    out.list("left_out", plan.contents.left_out,
             context.say("Not in this backup; bring these back yourself:",
                         "本备份不含以下内容，请另行恢复："));
    list_source_faults(context, plan.contents, out);
    if (!flags.checks) {
        out.text += context.say(
            "Keys and settings that changed after the backup must come from your safe.\n",
            "备份之后更换的密钥和配置，须从另行保管的副本取回。\n");
        boost::json::array& losses = out.json["losses"].emplace_array();
        for (const backup::Loss& loss : backup::load_losses(context, plan)) {
            losses.emplace_back(describe_loss(context, loss, out.text));
        }
    }
    show(context, out.json, out.text);
    context.exit = restored.damaged.empty() && plan.contents.faults.empty() ? ExitCode::kOk
                                                                            : ExitCode::kRefused;
    return {};
}

}  // namespace

void add_backup_commands(Subcommand& app, Context& context) {
    const auto saving = std::make_shared<BackupFlags>();
    auto* save =
        app.add_command("backup", "Back up keys, hosted files and papers while the services run",
                        "备份密钥、代存文件和业务材料，无需停止服务",
                        "sanquan backup --to /mnt/backups --keep 14\nsanquan backup --services "
                        "--to /var/backups/sanquan");
    save->add_options({
        {"--to", &saving->options.to, "The folder of your backups; each gets a dated folder in it",
         "存放备份的目录；每次备份在其中新建一个以时间命名的目录", mandatory()},
        {"--services", &saving->options.has_services,
         "Instead of the profile, take the folders of all installed services; needs root",
         "备份所有已安装服务的目录，而非当前配置目录；需要 root 权限"},
        {"--also", &saving->options.roots, "Take this folder or file too", "同时备份此目录或文件",
         one_value_each()},
        {"--without", &saving->options.without,
         "Leave this folder or file out, such as a passphrase", "不备份此目录或文件，如口令文件",
         one_value_each()},
        {"--encrypt-to", &saving->encrypt_to,
         "Encrypt to this public key of `age`, or to those in this file (default: the file "
         "backup-recipients, if any)",
         "用此 age 公钥或此文件中的公钥加密（默认使用 backup-recipients 文件，如有）",
         one_value_each()},
        {"--no-plain-passphrases", &saving->options.omits_plain_passphrases,
         "Leave the keys' passphrases out, unless the backup is encrypted",
         "备份未加密时，不备份密钥的口令"},
        {"--keep", &saving->options.keep, "Keep only so many backups of these folders",
         "这些目录的备份只保留最近的几份", from_to(1U, 100'000U)},
    });
    on_call(save, context, [&context, saving] { return run_backup(context, *saving); });

    const auto flags = std::make_shared<RestoreFlags>();
    auto* restore =
        app.add_command("restore", "Put a backup back, and say what is missing and whom to tell",
                        "恢复备份，并说明缺少什么、应通知谁",
                        "sanquan restore /mnt/backups\nsanquan restore /mnt/backups --check");
    restore->add_options({
        {"backup", &flags->from, "A backup, or a folder of backups to take the newest from",
         "某一份备份，或存放备份的目录（取最新一份）", mandatory()},
        {"--only", &flags->only, "Only this folder or file, named by its old path",
         "只恢复此目录或文件（填写原路径）"},
        {"--to", &flags->to, "Restore here instead of in the old place", "恢复到此处，而非原位置"},
        {"--identity", &flags->identity, "The file with the private key of an encrypted backup",
         "加密备份的私钥文件"},
        {"--check", &flags->checks, "Only compare every file with its checksum",
         "只核对每个文件的校验值"},
        {"--report", &flags->reports, "After a restore, only say again what is missing",
         "恢复之后，只重新列出缺少的内容", not_with("--check")},
    });
    on_call(restore, context, [&context, flags] { return run_restore(context, *flags); });
}

}  // namespace sanquan::cli
