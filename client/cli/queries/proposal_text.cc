// Proposals as the leading group reads them: in `govern show`, in lists, and before a vote is signed.

#include <cstdint>
#include <iostream>
#include <memory>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/cli/queries/answer_text.h"
#include "client/cli/queries/commands.h"
#include "client/cli/shell/record_text.h"
#include "client/support/pages.h"
#include "client/support/reader.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

struct ProposalFlags {
    std::string id;
    std::string as;
    bool all = false;
};

std::string proposal_id(const api::RecordEntry& entry) {
    const std::string key = entry.key();
    return key.substr(key.find('/') + 1);
}

bool takes_votes(Context& context, const api::RecordEntry& entry) {
    const api::ProposalRecord record(entry.record());
    return record.status() == api::ProposalStatus::kOpen &&
           context.ledger_time().value < record.proposal().voting_ends_ms();
}

std::string voting_lines(const Context& context, const std::string& id, const std::string& as) {
    return context.say(
        "  to vote for it:     sanquan govern vote --proposal {0} --approve --as {1}\n"
        "  to vote against it: sanquan govern vote --proposal {0} --as {1}\n",
        "  赞成：sanquan govern vote --proposal {0} --approve --as {1}\n"
        "  反对：sanquan govern vote --proposal {0} --as {1}\n",
        visible(id), visible(as));
}

Status show_proposals(Context& context, const ProposalFlags& flags) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    std::size_t shown = 0;
    PageWalk walk{api::ListRecords("proposal/" + flags.id).target(), SIZE_MAX};
    SANQUAN_TRY(walk_pages(
        context, ledger, walk, &api::RecordPage::records, [&](const api::RecordEntry& entry) {
            const bool is_open = takes_votes(context, entry);
            if (!is_open && !flags.all && flags.id.empty()) {
                return;
            }
            const std::string text =
                (shown++ == 0 ? "" : "\n") + proposal_text(context, entry, 0) +
                (is_open ? voting_lines(context, proposal_id(entry), flags.as) : "");
            show(context, entry.json(), text);
        }));
    if (shown == 0 && !context.json) {
        std::cerr << (flags.all
                          ? context.say("You can read no proposals.\n", "没有可查看的提案。\n")
                          : context.say("No proposal that you can read is open; --all shows "
                                        "the earlier ones.\n",
                                        "没有可查看的待表决提案；可用 --all 查看以往提案。\n"));
    }
    return {};
}

}  // namespace

std::string proposal_text(const Context& context, const api::RecordEntry& entry,
                          std::size_t indent) {
    const api::ProposalRecord record(entry.record());
    const json::object& words = entry.words().json();
    json::object facts{{"id", proposal_id(entry)}};
    const json::object& terms = record.proposal().json();
    facts.insert(terms.begin(), terms.end());
    facts.insert(record.json().begin(), record.json().end());
    facts.stable_erase("proposal");
    if (record.decided_height() == 0) {
        facts.stable_erase("decided_height");
    }
    if (words.empty()) {  // an older node
        return record_text(context, facts, indent);
    }
    for (const char* told : {"proposer", "reason", "reference"}) {
        facts.stable_erase(told);
    }
    return std::string(indent, ' ') + paint(context, 'b', value_text(context, "words", words)) +
           '\n' + record_text(context, facts, indent + 2);
}

void add_proposal_query(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<ProposalFlags>();
    auto* command = app.get_subcommand("govern")->add_command(
        "show", "Show who proposes what and why, and the votes so far",
        "查看提案：提案方、内容、理由和表决情况", "sanquan govern show --all --as leading-group-1");
    command->add_options({
        {"proposal", &flags->id, "Proposal id (default: all open ones)",
         "提案编号（默认为全部待表决提案）"},
        {"--as", &flags->as, "Organisation to query as (alias or id)", "查询方机构（别名或编号）",
         mandatory()},
        {"--all", &flags->all, "Also decided and expired proposals", "包括已表决和已过期的提案"},
    });
    on_call(command, context, [&context, flags] { return show_proposals(context, *flags); });
}

}  // namespace sanquan::cli
