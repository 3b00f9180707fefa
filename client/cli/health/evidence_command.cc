// `sanquan audit evidence`: the proofs of misbehaviour that the profile's nodes hold.

#include <fmt/core.h>

#include <boost/json/array.hpp>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/cli/health/commands.h"
#include "client/lib/http_client.h"
#include "client/support/error_text.h"
#include "client/support/visible.h"
#include "ledger/codec/strict_json.h"

namespace sanquan::cli {
namespace {

Result<api::EvidenceList> load_evidence(const client::NodeAddress& node) {
    client::HttpRequest request;
    request.target = api::ListEvidence().target();
    SANQUAN_TRY_ASSIGN(const auto answer,
                       client::HttpClient(node).request(request, std::chrono::seconds(3)));
    const auto body = parse_strict_json(answer.body);
    if (answer.status != 200 || !body || !body->is_object()) {
        return fail(Code::kBadAnswer,
                    fmt::format("HTTP {}; look for the event evidence in its log", answer.status));
    }
    return api::EvidenceList::read(body->get_object());
}

Status show_evidence(Context& context) {
    SANQUAN_TRY_ASSIGN(const auto nodes, context.all_nodes());
    std::vector<std::vector<std::string>> rows = {
        {context.say("validator", "验证节点"), context.say("kind", "类型"),
         context.say("epoch", "纪元"), context.say("view", "视图"), context.say("times", "次数"),
         context.say("seen by", "报告节点")}};
    boost::json::array entries;
    boost::json::array unanswered;
    std::string failures;
    for (const client::NodeAddress& node : nodes) {
        auto held = load_evidence(node);
        if (!held) {
            unanswered.emplace_back(node.name);
            failures += context.say("{0} was not checked: {1}\n", "{0} 未能检查：{1}\n", node.name,
                                    error_text(context, held.error()));
            continue;
        }
        for (const api::EvidenceEntry& entry : held->evidence()) {
            rows.push_back({visible(entry.validator()), visible(entry.kind_text()),
                            std::to_string(entry.epoch()), std::to_string(entry.view()),
                            std::to_string(entry.count()), visible(node.name)});
            entries.emplace_back(entry.json()).as_object()["seen_by"] = node.name;
        }
    }
    std::string text;
    if (!entries.empty()) {
        text = table(context, rows) + context.say(
                                          "Save the signed messages for the leading group: "
                                          "sanquan audit evidence --json > evidence.json\n",
                                          "请保存签名消息并交给领导小组："
                                          "sanquan audit evidence --json > evidence.json\n");
    } else if (unanswered.size() < nodes.size()) {
        text = context.say("The nodes that answered have seen no evidence since they started.\n",
                           "作答的节点自启动以来未发现违规证据。\n");
    }
    if (!entries.empty() || !unanswered.empty()) {
        context.exit = ExitCode::kFailed;
    }
    show(context, {{"evidence", std::move(entries)}, {"unanswered", std::move(unanswered)}},
         text + failures);
    return {};
}

}  // namespace

void add_evidence_command(Subcommand& audit, Context& context) {
    auto* command =
        audit.add_command("evidence",
                          "List validators that signed conflicting messages; exit code 1 if there "
                          "are any, or a node does not answer",
                          "列出签署过矛盾消息的验证节点；存在此类节点或有节点未响应时退出码为 1",
                          "sanquan audit evidence --json");
    on_call(command, context, [&context] { return show_evidence(context); });
}

}  // namespace sanquan::cli
