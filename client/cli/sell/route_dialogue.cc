#include "client/cli/sell/route_dialogue.h"

#include <fmt/format.h>

#include <algorithm>
#include <iostream>

#include "client/support/error_text.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

std::string operations_table(const Context& context,
                             const std::vector<trade::ApiOperation>& operations) {
    std::vector<std::vector<std::string>> rows{{"#", context.say("name", "名称"),
                                                context.say("route", "路由"),
                                                context.say("about", "说明")}};
    std::string refused;
    for (const trade::ApiOperation& operation : operations) {
        const trade::TypedRoute& route = operation.route;
        if (operation.obstacle.empty()) {
            rows.push_back(
                {std::to_string(rows.size()), route.name, visible(route.target()),
                 visible(operation.node.is("deprecated")
                             ? context.say("{0} (deprecated)", "{0}（已弃用）", route.about)
                             : route.about)});
        } else {
            refused += visible(context.say("  {0}: {1}", "  {0}：{1}", route.target(),
                                           operation.obstacle)) +
                       '\n';
        }
    }
    return (rows.size() > 1 ? table(context, rows) : "") +
           (refused.empty() ? ""
                            : context.say("\nThese cannot be sold:\n{0}",
                                          "\n以下接口无法出售：\n{0}", refused));
}

}  // namespace

Result<std::string> ask_for_picks(const Context& context, bool may_ask,
                                  const std::vector<trade::ApiOperation>& operations) {
    context.warn(operations_table(context, operations));
    const auto first = std::ranges::find(operations, "", &trade::ApiOperation::obstacle);
    if (first == operations.end()) {
        return fail(
            Code::kBadRequest,
            context.say(
                "the document has no route that can be sold; name yours with --route 'GET /PATH'",
                "文档中没有可出售的路由；请用 --route 'GET /路径' 指定"));
    }
    while (may_ask) {
        std::cerr << context.say(
            "Which routes do you sell? Give names, numbers such as 1,3-5, or all: ",
            "出售哪些路由？请输入名称、序号（如 1,3-5）或“全部”：");
        std::string picks;
        if (!std::getline(std::cin, picks) || picks.empty()) {
            break;
        }
        const auto routes = trade::picked_routes(context, operations, picks);
        if (routes) {
            return picks;
        }
        context.warn(visible(routes.error().context));
    }
    return fail(Code::kBadRequest,
                context.say("name the routes to sell, as in --pick {0}, or give --pick all",
                            "请指定要出售的路由，如 --pick {0}；全部出售则用 --pick all",
                            first->route.name));
}

std::string findings_text(const Context& context, const trade::Sale& sale) {
    std::vector<trade::RouteFinding> merged;
    for (const trade::RouteFinding& finding : sale.findings) {
        const auto same =
            std::ranges::find(merged, finding.sentence, &trade::RouteFinding::sentence);
        if (same == merged.end()) {
            merged.push_back(finding);
        } else {
            same->route.append(context.say(", ", "、")).append(finding.route);
        }
    }
    std::string lines;
    bool has_trouble = false;
    for (const trade::RouteFinding& finding : merged) {
        const bool is_trouble = finding.kind != "works" && finding.kind != "untried";
        const std::string line = visible(
            context.say("{0}: {1}", "{0}：{1}", finding.route.empty() ? sale.name : finding.route,
                        translated(context, finding.sentence)));
        lines += is_trouble ? fmt::format("! {}\n", paint(context, 'y', line))
                            : fmt::format("  {}\n", line);
        has_trouble = has_trouble || is_trouble;
    }
    if (has_trouble) {
        lines += context.say(
            "Mend what is marked with ! before buyers come. With --dry-run, this command tries "
            "again and signs nothing.\n",
            "请在买方调用前解决标有 ! 的问题。本命令加 --dry-run 可重新检查，且不签署任何内容。\n");
    }
    const auto has_parameter = [](const auto& route) {
        return route.second.find('{') != std::string::npos;
    };
    if (!lines.empty() && std::ranges::any_of(sale.api.routes, has_parameter)) {
        lines += context.say(
            "A path parameter reaches every route of the same shape that `serve` does not know. "
            "Before you deploy such a route, run this command with --openapi and the new document, "
            "or add it to unsold_paths in the API's file.\n",
            "路径参数可以访问 `serve` 不知道的任何同形路由。上线此类路由之前，请用 --openapi "
            "指定新文档重新运行本命令，或将其写入接口文件的 unsold_paths。\n");
    }
    return lines.empty() ? lines
                         : context.say("Your service, as seen from this machine:\n{0}",
                                       "在本机检查本方服务的结果：\n{0}", lines);
}

}  // namespace sanquan::cli
