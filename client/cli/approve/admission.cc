// `sanquan approve FILE…`: the informatisation authority registers applicants, and an exchange admits them, in either order.

#include <iostream>
#include <map>
#include <utility>

#include "client/cli/approve/application.h"
#include "client/cli/approve/case_session.h"
#include "client/cli/approve/decisions.h"
#include "client/cli/queries/standing.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/record_text.h"
#include "client/support/reader.h"
#include "client/support/signing_keys.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/json_format.h"

namespace sanquan::cli {
namespace {

using Applications = std::map<std::string, Application>;  // by id

Result<Applications> load_applications(const Context& context, const Chain& chain,
                                       const std::vector<std::string>& files) {
    Applications all;
    for (const std::string& file : files) {
        SANQUAN_TRY_ASSIGN(const Application one, load_application(context, chain, file));
        const Application& first = all.try_emplace(one.organisation.id(), one).first->second;
        if (encode(first.organisation) != encode(one.organisation)) {
            return fail(
                Code::kBadApplication,
                context.say("{0}: another of these files applies for {1} too",
                            "{0}：另有文件也以 {1} 的名义申请", file, one.organisation.id()));
        }
    }
    return all;
}

// SECURITY: anybody can apply under any id, so the file speaks for a registered organisation only with that one's key.
bool is_registered_as_applied(const ApplicantStanding& standing, const Application& application,
                              TimeMs now) {
    const wire::RegisterOrganisation& applied = application.organisation;
    const auto registered = standing.entry.organisation();
    return live_key_ids(standing.entry, now).contains(applicant_key_id(application)) &&
           registered.name().json() == to_json(applied.name()) &&
           registered.kind_text() == wire::OrganisationKind_Name(applied.kind()) &&
           registered.region() == applied.region();
}

Decision plan_admission(const Context& context, const Application& application,
                        const ApplicantStanding& standing, bool is_authority, TimeMs now) {
    const wire::RegisterOrganisation& applicant = application.organisation;
    Decision decision{
        applicant.id(),
        context.say("{0} ({1})", "{0}（{1}）",
                    value_text(context, "name", to_json(applicant.name())), applicant.id()),
        is_authority ? "registered" : "admitted",
        is_authority ? context.say("Registered", "已登记")
                     : context.say("Admitted as a member", "已吸收为会员")};
    if (!standing.is_registered()) {
        *decision.operations.emplace_back().mutable_register_organisation() = applicant;
    } else if (!is_registered_as_applied(standing, application, now)) {
        decision.fail_with(Code::kApplicantDiffers);
    } else if (is_authority && standing.is_unconfirmed) {
        auto& confirmation = *decision.operations.emplace_back().mutable_confirm_organisation();
        confirmation.set_id(applicant.id());
        confirmation.add_key_ids(from_hex(applicant_key_id(application)).value_or(Bytes()));
    } else if (!is_authority && !standing.is_member) {
        auto& membership = *decision.operations.emplace_back().mutable_grant_role();
        membership.set_organisation(applicant.id());
        membership.set_role(wire::EXCHANGE_MEMBER);
    } else {
        decision.done = is_authority ? context.say("Already registered", "此前已登记")
                                     : context.say("Already a member", "此前已是会员");
    }
    return decision;
}

// Shows the application and, where a person is there to answer, asks.
Result<bool> accepts_application(const Context& context, const ApproveFlags& flags,
                                 const std::string& shown, bool is_authority) {
    if (!context.json) {
        std::cout << shown << std::endl;
    }
    if (flags.yes || !has_officer_terminal(context)) {
        return true;
    }
    std::cerr << context.say(
        "The file proves only that its sender holds this key. Ask the applicant for the key id "
        "through a channel that you trust.\n",
        "该文件仅证明发送方持有此密钥。请通过可信渠道向申请方核对密钥编号。\n");
    SANQUAN_TRY_ASSIGN(
        const auto yes,
        ask_officer_yes(context, is_authority
                                     ? context.say("Register it?", "予以登记？")
                                     : context.say("Admit it as a member?", "吸收为会员？")));
    return yes.value_or(false);
}

Result<bool> is_registering_authority(Context& context, client::LedgerClient& ledger,
                                      const std::string& office) {
    const TimeMs now = context.ledger_time();
    SANQUAN_TRY_ASSIGN(const auto standing, load_standing(ledger, office, now));
    const bool is_authority = standing.holds(wire::INFORMATISATION_AUTHORITY, now);
    if (!is_authority && !standing.holds(wire::EXCHANGE, now)) {
        return fail(Code::kRoleRequired,
                    context.say("only the informatisation authority and an exchange decide "
                                "applications, and {0} is neither",
                                "申请仅由信息化主管部门和交易中心办理，{0} 均不是", office));
    }
    return is_authority;
}

Status show_admissions(Context& context, client::LedgerClient& ledger, const ApproveFlags& flags,
                       const Applications& applications, const std::vector<Decision>& decisions) {
    std::string text =
        decisions.empty() ? context.say("Nothing was signed.\n", "未作任何签名。\n") : "";
    for (const Decision& decision : decisions) {
        text += decision_text(context, decision);
        if (!decision.is_done()) {
            context.exit = ExitCode::kRefused;
            continue;
        }
        remember_alias(context, applications.at(decision.subject).alias, decision.subject);
        if (applications.size() == 1 && !context.json) {
            SANQUAN_TRY_ASSIGN(const auto standing,
                               load_standing(ledger, decision.subject, context.ledger_time()));
            text += joining_steps_text(context, standing, decision.subject, flags.names.front());
        }
    }
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    show(context,
         {{"office", profile->organisation_id(flags.as)}, {"decisions", decisions_json(decisions)}},
         text);
    return {};
}

}  // namespace

Status decide_applications(Context& context, const ApproveFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    const std::string office = profile->organisation_id(flags.as);
    SANQUAN_TRY_ASSIGN(const auto applications,
                       load_applications(context, profile->chain, flags.names));
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    SANQUAN_TRY_ASSIGN(auto evidence, EvidenceKeeper::open(context, flags.evidence));
    SANQUAN_TRY_ASSIGN(const bool is_authority, is_registering_authority(context, ledger, office));
    std::vector<Decision> decisions;
    for (const auto& [id, application] : applications) {
        const TimeMs now = context.ledger_time();
        SANQUAN_TRY_ASSIGN(const auto standing, load_standing(ledger, id, now));
        Decision decision = plan_admission(context, application, standing, is_authority, now);
        if (!decision.operations.empty()) {
            const std::string shown =
                context.say("Application of {0}\n{1}", "{0}的申请\n{1}", decision.heading,
                            application_lines(context, application));
            SANQUAN_TRY_ASSIGN(const bool yes,
                               accepts_application(context, flags, shown, is_authority));
            if (!yes) {
                continue;
            }
            if (std::string* field = evidence_field(decision.operations.front())) {
                SANQUAN_TRY_ASSIGN(*field, evidence.keep(shown));
                decision.evidence = to_hex(*field);
            }
        }
        decisions.push_back(std::move(decision));
    }
    SANQUAN_TRY(send_decisions(context, ledger, office, decisions));
    return show_admissions(context, ledger, flags, applications, decisions);
}

}  // namespace sanquan::cli
