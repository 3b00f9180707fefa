#include "client/cli/approve/provision_case.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>

#include "client/cli/shell/record_text.h"
#include "client/support/answer.h"
#include "client/support/directory.h"

namespace sanquan::cli {
namespace {

// Empty values are left out.
wire::Operation asset_statement(std::string_view form, const std::string& code,
                                const std::map<std::string, std::string>& values) {
    wire::Operation operation;
    wire::MakeStatement& terms = *operation.mutable_make_statement();
    terms.set_form(std::string(form));
    terms.set_subject("asset/" + code);
    for (const auto& [name, value] : values) {
        if (const auto first = value.find_first_not_of(' '); first != std::string::npos) {
            wire::Fact& fact = *terms.add_values();
            fact.set_name(name);
            fact.set_value(value.substr(first, value.find_last_not_of(' ') + 1 - first));
        }
    }
    return operation;
}

// SECURITY: only its limits are taken from the node. Nothing if the applicant has a licence already.
std::optional<wire::GrantRight> proposed_licence(const api::DataApplication& application) {
    for (const auto& proposed : application.approval()) {
        if (wire::Operation operation;
            read_record(proposed.json(), operation) && operation.has_grant_right()) {
            return operation.grant_right();
        }
    }
    return std::nullopt;
}

}  // namespace

TimeMs applicant_access_end(const api::DataApplication& application, TimeMs wanted) {
    const auto limits = proposed_licence(application);
    return limits ? std::min(wanted, TimeMs{limits->valid_until_ms()}) : wanted;
}

std::optional<StatedProvision> read_stated_provision(const api::AssetSteps& entry) {
    const auto stated = entry.provision();
    const auto way = provision_way(stated.way());
    if (!way) {
        return std::nullopt;
    }
    return StatedProvision{stated.statement(),  *way,
                           stated.file(),       stated.terms(),
                           stated.conditions(), stated.offices()};
}

std::string provision_way_text(const Context& context, const StatedProvision& provision) {
    switch (provision.way) {
        case ProvisionWay::kOpen:
            return context.say("open to everybody, without an account",
                               "无条件开放，无需账号即可下载");
        case ProvisionWay::kApplication:
            return context.say("on application to the owner", "有条件开放，由提供方审核申请");
        case ProvisionWay::kEntrusted:
            return context.say("entrusted to a platform", "授权运营");
        case ProvisionWay::kShared:
            break;
    }
    std::string names;
    for (const std::string& office : provision.offices) {
        names.append(names.empty() ? "" : context.say(", ", "、"))
            .append(context.directory().organisation(office));
    }
    return context.say("shared with {0}", "共享给{0}", names);
}

bool is_pending(const api::DataApplication& application) {
    return application.status() == api::DataApplicationStatus::kOpen ||
           application.status() == api::DataApplicationStatus::kOverdue;
}

void add_data_application_lines(const Context& context, const api::DataApplication& application,
                                LabelledLines& lines) {
    lines.add("applicant", "申请方", context.directory().organisation(application.applicant()));
    lines.add("purpose", "用途", application.purpose());
    lines.add("reason", "申请理由", application.reason());
    lines.add("applied", "申请时间", time_text({application.made_ms()}, context.zone));
    if (is_pending(application)) {
        const std::string due = time_text({application.due_ms()}, context.zone);
        lines.add("answer due", "答复期限",
                  application.status() == api::DataApplicationStatus::kOverdue
                      ? context.say("{0}, overdue", "{0}，已逾期", due)
                      : due);
    }
}

wire::Operation make_provision_answer(const std::string& code, const StatedProvision& provision,
                                      const OfficerAnswer& answer) {
    wire::Operation operation;
    if (answer.choice == Choice::kRefuse) {
        operation = asset_statement(kProvisionRefusalForm, code, {{"reason", answer.reason}});
        operation.mutable_make_statement()->set_answers(provision.statement);
        return operation;
    }
    wire::SetChannel& channel = *operation.mutable_set_channel();
    channel.set_asset(code);
    channel.set_channel(provision.way == ProvisionWay::kOpen ? wire::CHANNEL_OPEN
                                                             : wire::CHANNEL_SHARE);
    for (const std::string& office : std::set(provision.offices.begin(), provision.offices.end())) {
        channel.add_bodies(office);
    }
    return operation;
}

wire::Operation make_data_application(const api::Provision& provision, const std::string& purpose,
                                      const std::string& reason) {
    wire::Operation operation = asset_statement(kDataApplicationForm, provision.asset(),
                                                {{"purpose", purpose}, {"reason", reason}});
    operation.mutable_make_statement()->add_addressees(provision.provider());
    return operation;
}

std::vector<wire::Operation> make_application_answer(const api::DataApplication& application,
                                                     const OfficerAnswer& answer, TimeMs until) {
    wire::Operation reply =
        asset_statement(kApplicationAnswerForm, application.asset(), {{"reason", answer.reason}});
    reply.mutable_make_statement()->set_answers(application.id());
    if (answer.choice == Choice::kRefuse) {
        reply.mutable_make_statement()->set_negative(true);
        return {reply};
    }
    wire::Operation consent =
        asset_statement(kDeliveryConsentForm, application.asset(),
                        {{"party", application.applicant()}, {"purpose", application.purpose()}});
    const TimeMs end = applicant_access_end(application, until);
    consent.mutable_make_statement()->set_valid_until_ms(end.value);
    const auto limits = proposed_licence(application);
    if (!limits) {
        return {consent, reply};
    }
    wire::Operation licence;
    wire::GrantRight& grant = *licence.mutable_grant_right();
    grant.set_asset(application.asset());
    grant.set_holder(application.applicant());
    grant.set_right(wire::USAGE);
    grant.add_actions(wire::USE);
    grant.set_valid_from_ms(limits->valid_from_ms());
    grant.set_valid_until_ms(end.value);
    *grant.mutable_constraints() = limits->constraints();
    return {consent, licence, reply};
}

}  // namespace sanquan::cli
