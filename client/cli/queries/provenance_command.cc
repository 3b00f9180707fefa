// `sanquan asset provenance`: where data came from and where it went.

#include <boost/json/serialize.hpp>
#include <cstdint>
#include <iostream>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/cli/queries/asset_finder.h"
#include "client/cli/queries/commands.h"
#include "client/cli/queries/provenance_graph.h"
#include "client/cli/queries/trace_text.h"
#include "client/cli/shell/record_text.h"
#include "client/support/pages.h"
#include "client/support/reader.h"
#include "client/support/visible.h"

namespace sanquan::cli {

Status show_provenance(Context& context, const std::string& subject, const std::string& as,
                       const std::string& format) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, as));
    SANQUAN_TRY_ASSIGN(const FoundAsset found,
                       find_meant_asset(context, ledger, subject, !as.empty()));
    const std::string& code = found.code;
    SANQUAN_TRY_ASSIGN(const auto answer, api::Provenance::read(get_indexed_page(
                                              context, ledger, api::GetProvenance(code).target())));
    SANQUAN_TRY_ASSIGN(const auto graph, make_provenance_graph(answer));
    if (answer.has_history_lost()) {
        context.warn(
            context.say("warning: HISTORY_LOST: payments before block {0} are missing, because "
                        "those blocks are lost",
                        "警告：HISTORY_LOST：区块 {0} 之前的历史已丢失，其中的付款未列出",
                        answer.history_from()));
    } else if (answer.has_history_from()) {
        context.warn(context.say(
            "warning: payments before block {0} are missing, because no archive node could answer; "
            "see `sanquan status`",
            "警告：没有归档节点能够作答，区块 {0} 之前的付款未列出；见 `sanquan status`",
            answer.history_from()));
    }
    const bool is_older_node = !answer.has_descendants_left_off();
    if (format == "prov") {
        std::cout << boost::json::serialize(provenance_prov(graph, profile->chain.id.hex()))
                  << '\n';
    } else if (context.json) {
        show(context, answer.json(), "");
        return {};
    } else if (format == "tree") {
        std::cout << (found.content ? matches_text(context, *found.content) : "");
        // An older node has no `trades` for the tree, but its `payments` are worth showing.
        std::cout << (is_older_node ? record_text(context, answer.json(), 0)
                                    : provenance_tree(context, graph));
        const auto trace = api::get_trace(patient(ledger), code);
        if (trace) {
            std::cout << trace_holders_text(context, *trace, SIZE_MAX);
        } else if (trace.error().code != Code::kNotFound) {  // older nodes lack the route
            return tl::unexpected(trace.error());
        }
    } else {
        std::cout << (format == "dot" ? provenance_dot(context, graph)
                                      : provenance_svg(context, graph));
    }
    if (is_older_node || answer.descendants_left_off()) {
        std::cerr << context.say(
            "Some products may be missing; run: sanquan report descendants --asset {0}\n",
            "衍生产品可能不全，请运行：sanquan report descendants --asset {0}\n", visible(code));
    }
    if (as.empty()) {
        std::cerr << context.say("Add --as ORG to see payments and assets that are not public.\n",
                                 "加上 --as 机构，可查看付款及未公开的资产。\n");
    }
    return {};
}

}  // namespace sanquan::cli
