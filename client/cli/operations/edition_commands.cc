// The commands of `sanquan edition` that change an edition or a series. Each signs one operation.
#include <algorithm>
#include <array>
#include <cstdint>
#include <iostream>
#include <memory>
#include <string>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/cli/operations/commands.h"
#include "client/cli/operations/send_transaction.h"
#include "client/cli/queries/edition_queries.h"
#include "client/cli/queries/edition_text.h"
#include "client/lib/ledger_client.h"
#include "client/support/aliases.h"
#include "client/support/pages.h"
#include "client/support/reader.h"
#include "client/support/visible.h"
#include "ledger/codec/edition.pb.h"
#include "ledger/model/edition_keys.h"

namespace sanquan::cli {
namespace {

template <typename Change>
struct ChangeCommand {
    Change change;
    const char* name;
    const char* english;
    const char* chinese;
    const char* example;
};

constexpr auto kEditionCommands = std::to_array<ChangeCommand<wire::EditionChange>>({
    {wire::WITHDRAW_EDITION, "withdraw",
     "Seller: take an edition off sale; whoever paid for it keeps it",
     "卖方：撤回一个版次，不再出售；已付款的买方仍可下载",
     "sanquan edition withdraw 530000S0100000001S 2 --reason 'a sensor was faulty' --as "
     "sector-authority"},
    {wire::STOP_EDITION, "stop",
     "Office: refuse a waiting edition, stop a published one, or uphold a stop on appeal",
     "主管部门：不予通过待审版次、叫停已发布的版次，或在申诉中维持叫停",
     "sanquan edition stop 530000S0100000001S 2 --reason 'it names a person' --as "
     "secrecy-authority"},
    {wire::APPROVE_EDITION, "approve", "Office: let a waiting edition out, or lift a stop",
     "主管部门：批准待审版次，或解除叫停",
     "sanquan edition approve 530000S0100000001S 2 --as secrecy-authority"},
    {wire::APPEAL_EDITION, "appeal",
     "Owner, seller or buyer: take the stop of an edition to the leading group",
     "所有权人、卖方或买方：就版次被叫停向领导小组申诉",
     "sanquan edition appeal 530000S0100000001S 2 --reason 'it names nobody' --as "
     "sector-authority"},
});

constexpr auto kSeriesCommands = std::to_array<ChangeCommand<wire::SeriesChange>>({
    {wire::REVIEW_EACH_EDITION, "review-each", "Office: demand to see each new edition first",
     "主管部门：要求每个新版次先经本部门审查",
     "sanquan edition review-each 530000S0100000001S --as secrecy-authority"},
    {wire::REVIEW_NO_EDITION, "review-none", "Office: let new editions out without your review",
     "主管部门：新版次不再经本部门逐期审查",
     "sanquan edition review-none 530000S0100000001S --as secrecy-authority"},
    {wire::ALLOW_PUBLISHER, "allow",
     "Owners: let an organisation, or its servers, publish editions",
     "所有权人：允许某机构或其服务器发布版次",
     "sanquan edition allow 530000S0100000001S platform-company --server --as sector-authority"},
    {wire::FORBID_PUBLISHER, "forbid", "Owners: take that permission back",
     "所有权人：收回发布权限",
     "sanquan edition forbid 530000S0100000001S platform-company --as sector-authority"},
});

struct EditionChangeFlags {
    std::string asset;
    std::uint32_t number = 0;
    std::string reason;
    std::string publisher;
    bool by_server = false;
    SendOptions sending;
};

// A repeated command would only leave a refusal in the journal.
bool has_had_change(const api::Edition& edition, wire::EditionChange change) {
    const api::EditionStatus status = edition.status();
    const bool is_under_appeal =
        edition.stop().appealed_ms() != 0 && edition.stop().upheld_by().empty();
    if (change == wire::WITHDRAW_EDITION) {
        return edition.withdrawn_ms() != 0;
    }
    if (change == wire::APPROVE_EDITION) {
        return status == api::EditionStatus::kPublished;
    }
    return change == wire::APPEAL_EDITION
               ? is_under_appeal
               : status == api::EditionStatus::kStopped && !is_under_appeal;
}

// Each party has its own appeal, so an edition that is under appeal may still be open to the sender's.
bool has_own_appeal_left(client::LedgerClient& ledger, const EditionChangeFlags& flags) {
    const auto answer = api::list_stops(ledger, "asset/" + flags.asset);
    const std::string name = keys::edition(flags.asset, flags.number);
    return answer && std::ranges::any_of(answer->stops(), [&](const auto& stop) {
               return stop.stop() == name && stop.may_appeal();
           });
}

Status send_edition_change(Context& context, const EditionChangeFlags& flags,
                           wire::EditionChange change) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.sending.as));
    const auto answer = api::get_edition(patient(ledger), flags.asset, flags.number);
    // A file for other signers can be written without a node.
    if (!answer && flags.sending.out.empty()) {
        return tl::unexpected(answer.error());
    }
    if (answer) {
        const api::Edition edition = answer->edition();
        const std::string page = context.json ? "" : edition_page(context, edition);
        if (has_had_change(edition, change) &&
            (change != wire::APPEAL_EDITION || !has_own_appeal_left(ledger, flags))) {
            show(context, {{"already_done", true}, {"edition", edition.json()}},
                 page + context.say("That is so already, and nothing was sent.\n",
                                    "已是该状态，未发送任何内容。\n"));
            return {};
        }
        std::cerr << page;
    }
    if (change == wire::WITHDRAW_EDITION && !context.json) {
        std::cerr << context.say(
            "Present customers can still download it. If nobody may have this file, stop `sanquan "
            "serve` at once, and ask the sector's authority to run:\n  sanquan edition stop {0} "
            "{1} --reason REASON\n",
            "现有客户仍可下载该版次。如该文件不得提供给任何人，请立即停止 `sanquan serve`，"
            "并请行业主管部门运行：\n  sanquan edition stop {0} {1} --reason REASON\n",
            visible(flags.asset), flags.number);
    }
    wire::Operation operation;
    wire::ChangeEdition& changed = *operation.mutable_change_edition();
    changed.set_asset(flags.asset);
    changed.set_edition(flags.number);
    changed.set_change(change);
    changed.set_reason(flags.reason);
    return send_operation(context, operation, flags.sending);
}

Status send_series_change(Context& context, const EditionChangeFlags& flags,
                          wire::SeriesChange change) {
    SANQUAN_TRY_ASSIGN(const std::string publisher, organisation_named(context, flags.publisher));
    wire::Operation operation;
    wire::ChangeSeries& changed = *operation.mutable_change_series();
    changed.set_asset(flags.asset);
    changed.set_change(change);
    changed.set_publisher(publisher);
    changed.set_by_server(flags.by_server);
    return send_operation(context, operation, flags.sending);
}

template <typename Change>
Subcommand* add_change_command(Subcommand& group, const ChangeCommand<Change>& row,
                               EditionChangeFlags& flags) {
    auto* command = group.add_command(row.name, row.english, row.chinese, row.example);
    command->add_options({{"asset", &flags.asset, "Asset code", "资产编码", mandatory()}});
    return command;
}

}  // namespace

void add_edition_commands(Subcommand& app, Context& context) {
    Subcommand& group = *app.get_subcommand("edition");
    group.footer(context.say("To add or correct an edition, see `sanquan publish --help`.\n",
                             "发布或更正版次，见 `sanquan publish --help`。\n") +
                 example_footer(context, "sanquan edition list 530000S0100000001S --as regulator"));
    add_edition_queries(group, context);
    const auto flags = std::make_shared<EditionChangeFlags>();
    for (const auto& row : kEditionCommands) {
        Subcommand* command = add_change_command(group, row, *flags);
        command->add_options({
            {"edition", &flags->number, "The edition's number", "版次编号", mandatory()},
            {"--reason", &flags->reason, "Why; the ledger records it", "理由，记入账本",
             row.change == wire::APPROVE_EDITION ? OptionRule() : mandatory()},
        });
        add_send_flags(command, flags->sending);
        on_call(command, context, [&context, flags, change = row.change] {
            return send_edition_change(context, *flags, change);
        });
    }
    for (const auto& row : kSeriesCommands) {
        Subcommand* command = add_change_command(group, row, *flags);
        if (row.change == wire::ALLOW_PUBLISHER || row.change == wire::FORBID_PUBLISHER) {
            command->add_options({{"organisation", &flags->publisher, "The publisher (alias or id)",
                                   "发布方（别名或编号）", mandatory()}});
        }
        if (row.change == wire::ALLOW_PUBLISHER) {
            command->add_options({{"--server", &flags->by_server,
                                   "Its delivery keys may publish too", "其交付专用密钥也可发布"}});
        }
        add_send_flags(command, flags->sending);
        on_call(command, context, [&context, flags, change = row.change] {
            return send_series_change(context, *flags, change);
        });
    }
}

}  // namespace sanquan::cli
