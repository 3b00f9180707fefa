// `sanquan team list | add | change | remove | commitments | keep`: the keys of an organisation's employees.
#include <algorithm>
#include <array>
#include <boost/json/array.hpp>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/cli/operations/commands.h"
#include "client/cli/operations/commitments.h"
#include "client/cli/operations/key_file.h"
#include "client/cli/operations/send_transaction.h"
#include "client/support/directory.h"
#include "client/support/reader.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "ledger/codec/json_format.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

struct TeamFlags {
    std::string subject;  // a key file, or a label or key id
    std::string label;
    std::vector<std::string> powers;
    std::vector<std::string> daily;
    std::vector<std::string> keep;
    std::string reason = "left the team";
    SendOptions sending;
};

struct PowerWord {
    const char* on_ledger;
    const char* english;
    const char* chinese;
};

constexpr auto kPowerWords = std::to_array<PowerWord>({
    {"POWER_READ", "read", "查看"},
    {"POWER_SPEND", "spend", "采购"},
    {"POWER_SELL", "sell", "销售"},
    {"POWER_PUBLISH", "publish", "发布更新"},
    {"POWER_PAYOUT", "payout", "申请出金"},
    {"POWER_DECIDE", "decide", "审批"},
    {"POWER_ADMINISTER", "administer", "管理"},
});

bool lists_power(const std::vector<std::string>& powers, const char* power) {
    return std::ranges::count(powers, power) > 0;
}

std::string team_powers_text(const Context& context, const api::TeamMember& person) {
    if (lists_power(person.powers(), "POWER_ADMINISTER")) {
        return context.say("all", "全部");
    }
    std::string text;
    for (const PowerWord& word : kPowerWords) {
        if (lists_power(person.powers(), word.on_ledger)) {
            text.append(text.empty() ? "" : context.say(", ", "、"))
                .append(context.say(word.english, word.chinese));
        }
    }
    return text.empty() ? context.say("deliver", "交付") : text;
}

std::string team_sums_text(const Context& context, const api::ListOfMoney& sums) {
    std::string text;
    for (const auto& sum : sums) {
        text += text.empty() ? "" : ", ";
        text += context.directory().money(sum.amount(), sum.currency());
    }
    return text;
}

Result<api::Team> load_team(Context& context, const std::string& as) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, as));
    return api::get_team(ledger, profile->organisation_id(as));
}

Status list_team(Context& context, const TeamFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto team, load_team(context, flags.sending.as));
    std::vector<std::vector<std::string>> rows = {
        {context.say("label", "岗位"), context.say("powers", "权限"),
         context.say("daily sum", "每日限额"), context.say("spent today", "今日已用"),
         context.say("key id", "密钥编号")}};
    for (const auto& person : team.people()) {
        rows.push_back({visible(person.label()),
                        person.live() ? team_powers_text(context, person)
                                      : context.say("not in force", "不在有效期"),
                        team_sums_text(context, person.daily()),
                        team_sums_text(context, person.spent_today()), visible(person.key_id())});
    }
    show(context, team.json(), table(context, rows));
    return {};
}

Result<api::TeamMember> load_employee(Context& context, const TeamFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto team, load_team(context, flags.sending.as));
    std::vector<api::TeamMember> people(team.people().begin(), team.people().end());
    std::erase_if(people, [&](const api::TeamMember& person) {
        return person.kind() != api::TeamMemberKind::kTeam ||
               (person.key_id() != flags.subject && person.label() != flags.subject);
    });
    if (people.size() == 1) {
        return people.front();
    }
    return fail(
        Code::kBadRequest,
        context.say("{0} employees' keys match '{1}'; take a key id from `sanquan team "
                    "list{2}`",
                    "有 {0} 把员工密钥与“{1}”相符；请从 `sanquan team list{2}` 中选用密钥编号",
                    people.size(), flags.subject, flag_with("as", flags.sending.as)));
}

// The label, powers and sums that were typed. Those of `present` stand for what was not.
Result<json::object> team_terms(const Context& context, const TeamFlags& flags,
                                const api::TeamMember& present) {
    std::vector<std::string> powers;
    for (const PowerWord& word : kPowerWords) {
        if (flags.powers.empty() ? lists_power(present.powers(), word.on_ledger)
                                 : std::ranges::count(flags.powers, word.english) > 0) {
            powers.emplace_back(word.on_ledger);
        }
    }
    json::object terms{{"label", flags.label.empty() ? present.label() : flags.label},
                       {"powers", json::array(powers.begin(), powers.end())}};
    const bool administers = lists_power(powers, "POWER_ADMINISTER");
    json::array daily =
        flags.daily.empty() && !administers ? present.daily().json() : json::array();
    for (const std::string& text : flags.daily) {
        SANQUAN_TRY_ASSIGN(const auto sum, context.directory().parse_money(text));
        daily.push_back(
            json::object{{"amount", sum.amount.to_string()}, {"currency", sum.currency}});
    }
    if (daily.empty() && !administers &&
        (lists_power(powers, "POWER_SPEND") || lists_power(powers, "POWER_PAYOUT"))) {
        context.warn(context.say("without --daily, this key cannot pay anything",
                                 "未指定 --daily，此密钥不能支付任何款项"));
    }
    terms["daily"] = std::move(daily);
    return terms;
}

Status send_team_operation(Context& context, const TeamFlags& flags, const char* kind,
                           const json::object& fields) {
    wire::Operation operation;
    SANQUAN_TRY(from_json(json::object{{kind, fields}}, operation));
    return send_operation(context, operation, flags.sending);
}

Status add_employee(Context& context, const TeamFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    const std::string id = profile->organisation_id(flags.sending.as);
    SANQUAN_TRY_ASSIGN(const auto found, load_key_files({flags.subject}, profile->chain, id));
    if (found.size() != 1) {
        return fail(Code::kBadRequest,
                    context.say("{0} holds several keys; ask for the output of `sanquan key new "
                                "{1} --json`",
                                "{0} 含有多把密钥；请对方提供 `sanquan key new {1} --json` 的输出",
                                flags.subject, id));
    }
    SANQUAN_TRY_ASSIGN(auto terms, team_terms(context, flags, {}));
    terms["key"] = found.front();
    return send_team_operation(context, flags, "add_team_key", terms);
}

Status change_employee(Context& context, const TeamFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto person, load_employee(context, flags));
    SANQUAN_TRY_ASSIGN(auto terms, team_terms(context, flags, person));
    // SECURITY: what stays unchanged is one node's word, and a lie must not make an administrator.
    if (flags.powers.empty() && lists_power(person.powers(), "POWER_ADMINISTER")) {
        return fail(Code::kBadRequest,
                    context.say("this key administers; add --may administer, or its new powers",
                                "此密钥有管理权限；请加上 --may administer，或指定新的权限"));
    }
    terms["key_id"] = person.key_id();
    return send_team_operation(context, flags, "change_team_key", terms);
}

std::string commitments_under(const Context& context, const std::string& heading,
                              const CommitmentList& list) {
    return list.empty() ? std::string() : heading + "\n" + commitments_table(context, list);
}

json::array commitments_as_json(const CommitmentList& list) {
    json::array shown;
    for (const api::Commitment& one : list) {
        shown.emplace_back(one.json());
    }
    return shown;
}

Status list_commitments(Context& context, const TeamFlags& flags) {
    std::string key_id;
    if (!flags.subject.empty()) {
        SANQUAN_TRY_ASSIGN(const auto person, load_employee(context, flags));
        key_id = person.key_id();
    }
    SANQUAN_TRY_ASSIGN(const auto answer, load_commitments(context, flags.sending.as, key_id));
    CommitmentList running;
    CommitmentList ended;
    for (const auto& one : answer.commitments()) {
        (one.ended() ? ended : running).push_back(one);
    }
    const std::string text =
        commitments_under(
            context, context.say("These will end with their keys:", "以下事项将随经办密钥终止："),
            running) +
        commitments_under(
            context,
            context.say("These have ended with their keys; `sanquan team keep` restores them:",
                        "以下事项已随经办密钥终止，可用 `sanquan team keep` 恢复："),
            ended);
    show(context, answer.json(),
         text.empty() ? context.say("Nothing depends on an employee's key.\n",
                                    "没有依附于员工密钥的未了事项。\n")
                      : text);
    return {};
}

Status send_with_commitments(Context& context, const TeamFlags& flags,
                             std::vector<wire::Operation> operations, const CommitmentList& kept,
                             const CommitmentList& ended) {
    SendOptions sending = flags.sending;
    sending.remark = [&](const std::string& /*subject*/) {
        return Remark{
            {{"kept", commitments_as_json(kept)}, {"ended", commitments_as_json(ended)}},
            commitments_under(context, context.say("Kept:", "已保留："), kept) +
                commitments_under(context,
                                  context.say("Ended with the key; `sanquan team keep` restores "
                                              "any but a meter or a change of account:",
                                              "以下事项已随密钥终止；除计量账户和收款账户变更外，可"
                                              "用 `sanquan team keep` 恢复："),
                                  ended)};
    };
    return send_operations(context, std::move(operations), sending);
}

Status keep_commitments(Context& context, const TeamFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto answer, load_commitments(context, flags.sending.as, {}));
    CommitmentList all(answer.commitments().begin(), answer.commitments().end());
    SANQUAN_TRY_ASSIGN(const auto kept, take_commitments(context, flags.keep, all));
    if (kept.empty()) {
        return fail(Code::kNotFound, context.say("you have no commitment of that kind to keep",
                                                 "没有可保留的此类未了事项"));
    }
    return send_with_commitments(context, flags, keeping_operations(kept), kept, {});
}

Status remove_employee(Context& context, const TeamFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto person, load_employee(context, flags));
    const auto answer = load_commitments(context, flags.sending.as, person.key_id());
    // SECURITY: a removal must not wait for the list, which earlier nodes do not have.
    CommitmentList ended;
    if (answer) {
        ended = CommitmentList(answer->commitments().begin(), answer->commitments().end());
    } else if (!flags.keep.empty()) {
        return tl::unexpected(answer.error());
    } else {
        context.warn(context.say("the node did not list what this key began",
                                 "节点未能列出此密钥经办的未了事项"));
    }
    SANQUAN_TRY_ASSIGN(const auto kept, take_commitments(context, flags.keep, ended));
    std::vector<wire::Operation> operations = keeping_operations(kept);
    wire::RevokeKey& removal = *operations.emplace_back().mutable_revoke_key();
    SANQUAN_TRY_ASSIGN(*removal.mutable_key_id(), from_hex(person.key_id()));
    removal.set_reason(flags.reason);
    return send_with_commitments(context, flags, std::move(operations), kept, ended);
}

void add_commitment_commands(Subcommand& team, Context& context,
                             const std::shared_ptr<TeamFlags>& flags) {
    auto* lister = team.add_command("commitments", "List what ends, or has ended, with a key",
                                    "列出将随或已随密钥终止的未了事项",
                                    "sanquan team commitments 'Sales 1' --as platform-company");
    lister->add_options({{"employee", &flags->subject, "Only those of this label or key id",
                          "仅列出该岗位或密钥编号的事项"},
                         {"--as", &flags->sending.as, "Your organisation (alias or id)",
                          "本方机构（别名或编号）", mandatory()}});
    on_call(lister, context, [&context, flags] { return list_commitments(context, *flags); });

    auto* keeper = team.add_command("keep", "Keep commitments, whichever key began them",
                                    "保留未了事项，使其不随经办密钥终止",
                                    "sanquan team keep listing --as platform-company");
    keeper->add_options(
        {{"commitments", &flags->keep, "Names from `team commitments`, or kinds such as listing",
          "`team commitments` 列出的名称，或 listing 等类别", mandatory()}});
    add_send_flags(keeper, flags->sending);
    on_call(keeper, context, [&context, flags] { return keep_commitments(context, *flags); });
}

void add_team_terms(Subcommand& command, TeamFlags& flags, const OptionRule& rule) {
    std::vector<std::string> words(kPowerWords.size());
    std::ranges::transform(kPowerWords, words.begin(), &PowerWord::english);
    command.add_options({
        {"--label", &flags.label, "A role such as 'Purchasing 1'; never a person's name",
         "岗位，如“采购 1”；不得填写姓名", rule},
        {"--may", &flags.powers, "Its powers, separated by commas; every key reads",
         "权限，以逗号分隔；所有密钥均可查看", one_value_each(), rule},
        {"--daily", &flags.daily, "The most that it may pay in a day, such as 500.00:CNY",
         "每日付款限额，如 500.00:CNY", one_value_each()},
    });
    command.get_option("--may")->delimiter(',')->one_of(words);
    add_send_flags(&command, flags.sending);
}

}  // namespace

void add_team_commands(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<TeamFlags>();
    const OptionRow employee{"employee", &flags->subject, "Label or key id", "岗位或密钥编号",
                             mandatory()};
    auto* team =
        app.add_group("team", "Employees' keys, with their powers and daily sums",
                      "员工密钥及其权限和每日限额", "sanquan team list --as platform-company");
    auto* lister = team->add_command("list", "List your keys and what each has spent today",
                                     "列出本机构的密钥及其今日支出",
                                     "sanquan team list --as platform-company");
    lister->add_options({{"--as", &flags->sending.as, "Your organisation (alias or id)",
                          "本方机构（别名或编号）", mandatory()}});
    on_call(lister, context, [&context, flags] { return list_team(context, *flags); });

    auto* adder = team->add_command("add", "Register an employee's key", "登记员工密钥",
                                    "sanquan team add buyer.json --label 'Purchasing 1' --may "
                                    "spend --daily 500.00:CNY \\\n    --as platform-company");
    adder->add_options({{"file", &flags->subject, "The employee's file from `sanquan team join`",
                         "员工用 `sanquan team join` 生成的文件", mandatory()}});
    add_team_terms(*adder, *flags, mandatory());
    on_call(adder, context, [&context, flags] { return add_employee(context, *flags); });

    auto* changer = team->add_command(
        "change", "Change a label, powers or daily sums; the rest stays",
        "修改岗位、权限或每日限额，其余不变",
        "sanquan team change 'Purchasing 1' --daily 800.00:CNY --as platform-company");
    changer->add_options({employee});
    add_team_terms(*changer, *flags, nullptr);
    on_call(changer, context, [&context, flags] { return change_employee(context, *flags); });

    auto* remover =
        team->add_command("remove", "Revoke an employee's key for good", "永久吊销员工密钥",
                          "sanquan team remove 'Purchasing 1' --as platform-company");
    remover->add_options(
        {employee,
         {"--reason", &flags->reason, "Why; the ledger keeps it, so name nobody",
          "理由；将记入账本，请勿填写姓名"},
         {"--keep", &flags->keep,
          "A commitment that shall not end with the key, or a kind such as listing",
          "不随密钥终止的未了事项，或 listing 等类别", one_value_each()}});
    add_send_flags(remover, flags->sending);
    on_call(remover, context, [&context, flags] { return remove_employee(context, *flags); });
    add_commitment_commands(*team, context, flags);
}

}  // namespace sanquan::cli
