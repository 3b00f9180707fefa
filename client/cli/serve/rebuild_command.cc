// `sanquan serve rebuild`: makes a lost folder again, and says what the ledger and the files cannot bring back.
#include <fmt/format.h>

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "client/cli/serve/commands.h"
#include "client/cli/serve/service_changes.h"
#include "client/cli/shell/command.h"
#include "client/support/file_digest.h"
#include "client/support/repeated_command.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/trade/publish/rebuilding.h"
#include "client/trade/publish/stock.h"
#include "ledger/base/text.h"

namespace sanquan::cli {
namespace {

struct RebuildFlags {
    std::string as;
    trade::FileSearch search;
    std::vector<std::string> salts;
    bool makes_keys = false;
    KeyChoice keys;
};

bool is_missing_stock(const trade::StockFile& file) { return file.is_due && file.found_at.empty(); }

// With the listed names and descriptions, `sell` leaves the listing as it is.
std::string lost_api_command(const trade::StockApi& api, const std::string& as) {
    std::vector<std::string> routes;
    for (const auto& route : api.routes) {
        const std::string about = route.about();
        routes.push_back(fmt::format("{}={} /PATH{}{}", route.name(), route.method(),
                                     about.empty() ? "" : " ", about));
    }
    if (routes.empty()) {
        routes.emplace_back("NAME=GET /PATH");
    }
    return repeated_command(
        {"sell"},
        {{"api", api.name}, {"asset", api.asset}, {"url", "URL"}, {"route", routes}, {"as", as}});
}

std::string rebuilt_files_text(const Context& context, const trade::Stock& stock) {
    std::vector<std::vector<std::string>> rows{{context.say("missing asset", "缺少文件的资产"),
                                                context.say("edition", "版次"),
                                                context.say("name", "名称")}};
    std::size_t found = 0;
    for (const trade::StockFile& file : stock.files) {
        found += file.found_at.empty() ? 0U : 1U;
        if (is_missing_stock(file)) {
            const std::string edition = file.edition == 0 ? "-" : std::to_string(file.edition);
            rows.push_back({file.asset, file.is_sample ? context.say("sample", "样例") : edition,
                            file.is_personal ? context.say("{0} (needs its salt)",
                                                           "{0}（需要盐值）", visible(file.name))
                                             : visible(file.name)});
        }
    }
    std::string text =
        context.say("Files, editions and samples in place: {0}. Missing: {1}.\n",
                    "已就位的文件、版次和样例共 {0} 个，缺少 {1} 个。\n", found, rows.size() - 1);
    if (rows.size() > 1) {
        text += table(context, rows) +
                context.say(
                    "Name further folders, and run this again. A buyer's copy will do.\n"
                    "The ledger has no salts: give --salt, or put a buyer's FILE.salt beside the "
                    "file.\n",
                    "请指定其他目录后重新运行；也可使用买方手中的副本。\n"
                    "账本不保存盐值：请用 --salt 给出，或将买方的 文件名.salt 放在该文件旁。\n");
    }
    return text;
}

std::string lost_business_text(const Context& context, const trade::Stock& stock,
                               const std::string& as) {
    std::string text;
    if (!stock.lost_apis.empty()) {
        text += context.say(
            "The ledger has no API's address, paths or secret headers. Give them again, where the "
            "seller's keys are:\n",
            "账本不保存接口的地址、路径和保密请求头。请在存有卖方密钥的机器上重新指定：\n");
    }
    for (const trade::StockApi& api : stock.lost_apis) {
        text += "  " + visible(lost_api_command(api, as)) + '\n';
    }
    if (!stock.lost_apis.empty()) {
        text += context.say(
            "If the service has an OpenAPI document, add --openapi FILE. It keeps path parameters "
            "away from routes that you do not sell.\n",
            "服务如有 OpenAPI 文档，请加上 --openapi 文件，以免买方借路径参数访问未出售的路由。\n");
    }
    if (!stock.earlier_routes.empty()) {
        text += context.say(
            "Buyers of earlier listings may still call these routes. Add each under [routes] in "
            "its file in the service's folder:\n",
            "此前挂牌的买方可能仍要调用以下路由。请在服务目录相应文件的 [routes] 下逐条补上：\n");
    }
    for (const trade::EarlierRoute& route : stock.earlier_routes) {
        text += visible(fmt::format(R"(  apis/{}.toml: "{}" = "{} /PATH")", route.asset, route.name,
                                    route.method)) +
                '\n';
    }
    if (!stock.keyless_orders.empty()) {
        text += context.say(
            "These sealed orders have no key here: {0}. A buyer whose download had begun gets its "
            "money back after the deadline, and must order again.\n",
            "本机没有以下密封订单的密钥：{0}"
            "。已开始下载的买方将在期限届满后获得退款，并须重新下单。\n",
            visible(fmt::to_string(fmt::join(stock.keyless_orders, ", "))));
    }
    if (!stock.uncounted_meters.empty()) {
        text += context.say(
            "Open meters without a count here: {0}. They keep working, but calls that were not "
            "claimed before the loss stay unpaid, and a retry of an earlier call is charged "
            "again.\n",
            "有 {0} "
            "个未关闭的计量账户在本机没有计数，将从上次结算处继续：未结算的调用收不到费用，重试的调"
            "用会再次计费。\n",
            stock.uncounted_meters.size());
    }
    return text;
}

boost::json::object rebuilt_json(const trade::Stock& stock, const std::string& as) {
    boost::json::array found;
    boost::json::array missing;
    for (const trade::StockFile& file : stock.files) {
        boost::json::object row{{"asset", file.asset},
                                {"edition", file.edition},
                                {"content", file.content},
                                {"name", file.name},
                                {"sample", file.is_sample}};
        if (!file.found_at.empty()) {
            row["path"] = check_utf8(file.found_at) ? file.found_at : visible(file.found_at);
            found.emplace_back(std::move(row));
        } else if (file.is_due) {
            missing.emplace_back(std::move(row));
        }
    }
    boost::json::array apis;
    for (const trade::StockApi& api : stock.lost_apis) {
        apis.emplace_back(
            boost::json::object{{"asset", api.asset}, {"next", lost_api_command(api, as)}});
    }
    boost::json::array routes;
    for (const trade::EarlierRoute& route : stock.earlier_routes) {
        routes.emplace_back(boost::json::object{
            {"asset", route.asset}, {"name", route.name}, {"method", route.method}});
    }
    const auto list = [](const auto& ids) { return boost::json::array(ids.begin(), ids.end()); };
    return {{"found", std::move(found)},
            {"missing", std::move(missing)},
            {"apis", std::move(apis)},
            {"earlier_routes", std::move(routes)},
            {"sealed_orders", list(stock.keyless_orders)},
            {"meters", list(stock.uncounted_meters)}};
}

Status rebuild_folder(Context& context, RebuildFlags flags) {
    for (const std::string& salt : flags.salts) {
        SANQUAN_TRY_ASSIGN(flags.search.salts.emplace_back(), parse_salt(salt));
    }
    SANQUAN_TRY_ASSIGN(const auto seller, trade::connect_seller_ledger(context, flags.as));
    SANQUAN_TRY_ASSIGN(auto stock, trade::load_stock(context, seller));
    SANQUAN_TRY(trade::restore_files(context, seller, flags.search, stock.files));
    SANQUAN_TRY_ASSIGN(const auto service, seller::load_published_service(context, flags.as));
    const std::string as = flag_with("as", flags.as);
    std::string text =
        rebuilt_files_text(context, stock) + lost_business_text(context, stock, flags.as);
    const bool lacks_keys = service.host.empty() && !service.address.empty() &&
                            !seller::has_service_keys(seller.folder, service);
    // The keys may be on the seller's server, which new ones would shut out.
    const bool is_elsewhere = lacks_keys && !flags.makes_keys;
    if (lacks_keys && flags.makes_keys) {
        SANQUAN_TRY(
            replace_service_keys(context, seller.folder, service, service.address, flags.keys));
        text += context.say("Published {0} with new keys, and revoked the lost ones.\n",
                            "已公布 {0} 及新密钥，并吊销丢失的密钥。\n", visible(service.address));
    }
    if (!service.host.empty()) {
        text += context.say(
            "Give your host the files that it lacks:\n  sanquan serve upload ASSET{0}\n",
            "请向代存方上传其缺少的文件：\n  sanquan serve upload 资产{0}\n", as);
    } else if (is_elsewhere) {
        text += context.say(
            "The keys of the service at {0} are not here. Unless it runs on another "
            "machine, replace them:\n  sanquan serve rotate{1}\n",
            "本机没有 {0} 处服务的密钥。除非该服务在其他机器上运行，否则请更换密钥：\n  "
            "sanquan serve rotate{1}\n",
            visible(service.address), as);
    } else {
        text += context.say("Start the service, unless it is running:\n  sanquan serve{0}\n",
                            "如服务尚未运行，请启动：\n  sanquan serve{0}\n", as);
    }
    boost::json::object shown = rebuilt_json(stock, flags.as);
    shown["needs_keys"] = is_elsewhere;
    show(context, shown, text);
    if (!stock.lost_apis.empty() || std::ranges::any_of(stock.files, is_missing_stock)) {
        context.exit = ExitCode::kRefused;
    }
    return {};
}

}  // namespace

void add_rebuild_command(Subcommand& serve, Context& context, bool& has_run) {
    const auto flags = std::make_shared<RebuildFlags>();
    auto* command =
        serve.add_command("rebuild", "Make a lost folder again from the ledger and your files",
                          "根据账本和贵方的文件重建丢失的服务目录",
                          "sanquan serve rebuild /data --new-keys --as lake-weather");
    command->add_options({
        {"places", &flags->search.places,
         "Folders, files or s3://STORE/OBJECT to search; without any, it lists what is missing",
         "要查找的目录、文件或 s3://存储名/对象名；不指定时只列出缺少的内容"},
        {"--as", &flags->as, "The seller", "卖方", mandatory()},
        {"--salt", &flags->salts, "Also try this salt on every file", "同时用此盐值核对每个文件",
         one_value_each()},
        {"--zip", &flags->search.packs_folders,
         "Also try each named folder as one ZIP file, whatever its name",
         "同时将所指定的每个目录打包为 ZIP 文件核对，不论其名称"},
        {"--new-keys", &flags->makes_keys,
         "If the service's keys are not here, revoke them and make new ones",
         "如本机没有服务的密钥，则将其吊销并生成新密钥"},
    });
    add_device_options(*command, context, flags->keys);
    add_server_key_options(*command, context, flags->keys, "--delivery-key");
    on_call(command, context, [&context, &has_run, flags] {
        has_run = true;
        return rebuild_folder(context, *flags);
    });
}

}  // namespace sanquan::cli
