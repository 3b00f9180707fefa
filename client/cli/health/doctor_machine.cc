// The services and background jobs of this machine, whichever profile `doctor` was given.
#include <algorithm>
#include <chrono>
#include <filesystem>
#include <string>
#include <utility>

#include "client/backup/age.h"
#include "client/cli/health/doctor.h"
#include "client/cli/health/machine_jobs.h"
#include "client/cli/processes/background.h"
#include "client/portal/portal_settings.h"
#include "client/portal/restored_portal.h"
#include "client/support/http/curl.h"

namespace sanquan::cli {
namespace {

constexpr std::chrono::seconds kPortalQuestionTimeout{5};

Finding hidden_from_user(const std::string& subject) {
    return {false,
            subject,
            {"was not checked, because you may not read its files", "未检查：无权读取其文件"},
            {"Run this command as root.", "请以 root 身份运行本命令。"}};
}

void check_machine_jobs(const Context& context, TimeMs now, Findings& findings) {
    for (const MachineJob& job : load_machine_jobs("/")) {
        const Bilingual action = bilingual(
            "Read `journalctl -u {0}`, mend any cause, and run: systemctl restart {0}",
            "请查看 `journalctl -u {0}`，排除故障后运行：systemctl restart {0}", job.name);
        const TimeMs last{
            static_cast<std::uint64_t>(std::chrono::milliseconds(job.last_success).count())};
        if (output_of({"systemctl", "is-failed", job.name})) {
            findings.push_back({true, job.name, {"has failed", "运行失败"}, action});
        } else if (job.is_hidden) {
            findings.push_back(hidden_from_user(job.name));
        } else if (job.is_overdue(now)) {
            findings.push_back({true, job.name,
                                last.value == 0
                                    ? Bilingual{"has recorded no success yet", "尚无成功运行的记录"}
                                    : bilingual("last succeeded at {0}", "上次成功运行于 {0}",
                                                time_text(last, context.zone)),
                                action});
        }
        if (std::error_code error;
            job.name == "sanquan-backup" &&
            !fs::exists(fs::path("/etc/sanquan") / backup::kRecipientsFile, error) && !error) {
            findings.push_back(
                {false,
                 job.name,
                 {"does not encrypt, so it leaves out the passphrases of your keys",
                  "未启用加密，因此不备份密钥的口令"},
                 {"Put a public key into /etc/sanquan/backup-recipients; see "
                  "docs/operate/backup.md.",
                  "请将公钥写入 /etc/sanquan/backup-recipients；见 docs/operate/backup.md。"}});
        }
    }
}

// Settings alone may be a copy of those that run elsewhere. The lock file shows that the portal has run here.
void check_portal_in(const fs::path& folder, Findings& findings) {
    const auto settings = portal::load_portal_settings({}, folder / "portal.toml");
    if (std::error_code ignored; !settings || settings->server.listen.port == 0 ||
                                 !fs::exists(settings->state / portal::kPortalLock, ignored)) {
        return;
    }
    const auto& [host, port] = settings->server.listen;
    const std::string url =
        settings->server.certificate.empty()
            ? fmt::format("http://{}:{}",
                          host.find(':') == std::string::npos ? host : fmt::format("[{}]", host),
                          port)
            : settings->url;
    if (const auto answer =
            Curl().perform({.url = url + "/healthz", .timeout = kPortalQuestionTimeout});
        !answer) {
        findings.push_back({true,
                            url,
                            bilingual("The portal does not answer: {0}", "门户没有应答：{0}",
                                      answer.error().context),
                            {"Read its log, and start it again; see docs/operate/portal.md.",
                             "请查看其日志并重新启动；见 docs/operate/portal.md。"}});
    }
}

}  // namespace

void check_machine(const Context& context, const std::string& only, TimeMs now, bool may_ask,
                   Findings& findings) {
    Findings found;
    check_portal_in(context.profile_dir, found);
    for (const std::string& unit : load_expected_units("/")) {
        const std::string name = fs::path(unit).stem();
        if (!output_of({"systemctl", "is-active", unit})) {
            found.push_back(
                {true,
                 unit,
                 {"is not running", "未在运行"},
                 bilingual("Read `journalctl -u {0}`, and then run: systemctl enable --now {0}",
                           "请查看 `journalctl -u {0}`，然后运行：systemctl enable --now {0}",
                           unit)});
        } else if (name == "sanquan-portal") {
            check_portal_in("/var/lib/sanquan-portal", found);
        } else if (name.starts_with("sanquan-serve@")) {
            Context own;
            own.profile_dir = fs::path("/var/lib/sanquan-serve") / name.substr(name.find('@') + 1);
            if (own.profile()) {
                check_stock(own, only, now, may_ask, found);
            } else {
                found.push_back(hidden_from_user(name));
            }
        }
    }
    check_machine_jobs(context, now, found);
    // The given profile may be that of one of these services.
    for (Finding& finding : found) {
        if (std::ranges::none_of(findings, [&](const Finding& known) {
                return known.subject == finding.subject &&
                       known.what.english == finding.what.english;
            })) {
            findings.push_back(std::move(finding));
        }
    }
}

}  // namespace sanquan::cli
