// `sanquan export catalogue`: joins the pages of the public catalogue into one document, holding one page at a time.
#include <algorithm>
#include <boost/json/serialize.hpp>
#include <filesystem>
#include <fstream>
#include <iostream>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/cli/queries/commands.h"
#include "client/cli/shell/command.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/pages.h"
#include "client/support/reader.h"
#include "client/support/site_address.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

struct ExportFlags {
    std::string format = "dcat";
    std::string catalogue;
    std::string sector;
    std::string portal;
    std::string out;
    std::string as;
};

// Everything before the first dataset.
std::string document_opening(const json::object& page, const std::string& list) {
    json::object frame;
    for (const auto& member : page) {
        if (member.key() != list && member.key() != "stamp" && member.key() != "next_cursor") {
            frame[member.key()] = member.value();
        }
    }
    frame[list].emplace_array();
    const std::string text = json::serialize(frame);
    return text.substr(0, text.rfind(']'));
}

// The profile's own console, unless a host has published a portal or the node is too old to address open files.
std::string default_export_portal(const Context& context, client::LedgerClient& ledger) {
    const std::string site = load_site_address(context);
    if (site.empty()) {
        return {};
    }
    const auto hosts = api::list_hosts(patient(ledger));
    const bool has_portal = hosts && std::ranges::any_of(hosts->hosts(), [](const auto& host) {
                                return !host.portal().empty();
                            });
    return !has_portal && api::GetCatalogue().limit(1).portal(site).get_json(patient(ledger)) ? site
                                                                                              : "";
}

// Writes one dataset per line, so that two exports compare well, and returns their number.
Result<std::size_t> write_catalogue(Context& context, const ExportFlags& flags, std::ostream& out) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    SANQUAN_TRY_ASSIGN(const std::string sector, context.directory().sector_code(flags.sector));
    const std::string portal =
        flags.portal.empty() ? default_export_portal(context, ledger) : flags.portal;
    auto request = api::GetCatalogue()
                       .limit(500)
                       .format(flags.format)
                       .catalogue(flags.catalogue)
                       .sector(sector)
                       .portal(portal);
    const std::string list = flags.format == "dcat-us" ? "dataset" : "dcat:dataset";
    Progress progress(context, context.say("exporting datasets", "正在导出数据集"));
    std::size_t count = 0;
    std::string cursor;
    do {
        SANQUAN_TRY_ASSIGN(const auto page, request.cursor(cursor).get_json(patient(ledger)));
        out << (cursor.empty() ? document_opening(page, list) : "");
        for (const json::object& dataset : member_objects(page, list)) {
            out << (count++ == 0 ? "" : ",") << (context.json && flags.out.empty() ? "" : "\n")
                << json::serialize(dataset);
        }
        cursor = member_text(page, "next_cursor");
        progress.update(std::to_string(count));
    } while (!cursor.empty() && out);
    if (!(out << "]}\n" << std::flush)) {
        return fail(
            Code::kIo,
            context.say("cannot write the catalogue; check the folder and its free space: {0}",
                        "无法写出目录，请检查文件夹及剩余空间：{0}",
                        flags.out.empty() ? "-" : flags.out));
    }
    return count;
}

Status export_catalogue(Context& context, const ExportFlags& flags) {
    if (flags.out.empty() || flags.out == "-") {
        SANQUAN_TRY(write_catalogue(context, flags, std::cout));
        return {};
    }
    // A web server may be publishing the file, so only a complete export replaces it.
    std::error_code error;
    const bool is_device = std::filesystem::is_other(flags.out, error);
    const std::string draft = is_device ? flags.out : flags.out + ".part";
    std::ofstream file(draft, std::ios::binary);
    auto written = write_catalogue(context, flags, file);
    if (!is_device) {
        if (written) {
            std::filesystem::rename(draft, flags.out, error);
        }
        if (written && error) {
            written = fail(Code::kIo, flags.out + ": " + error.message());
        }
        std::filesystem::remove(draft, error);
    }
    SANQUAN_TRY_ASSIGN(const std::size_t count, std::move(written));
    show(context, {{"file", flags.out}, {"datasets", count}},
         context.say("{0}: public datasets {1}\n", "{0}：公开数据集 {1}\n", visible(flags.out),
                     count));
    return {};
}

}  // namespace

void add_export_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<ExportFlags>();
    const std::string example =
        example_footer(context, "sanquan export catalogue --format dcat-us --out data.json");
    auto* group = app.add_command("export", "Export the catalogue for other systems",
                                  "导出目录，供其他系统使用");
    group->require_subcommand(1)->footer(example);
    auto* command = group->add_command("catalogue", "Write the public catalogue as DCAT",
                                       "以 DCAT 格式导出公开目录");
    command->footer(example);
    command->add_options({
        {"--format", &flags->format,
         "dcat (DCAT 3 JSON-LD, the default), dcat-ap (3) or dcat-us (1.1)",
         "dcat（DCAT 3 JSON-LD，默认）、dcat-ap（3）或 dcat-us（1.1）",
         one_of_words({"dcat", "dcat-ap", "dcat-us"})},
        {"--portal", &flags->portal, "Address of the portal that delivers open files",
         "提供开放文件下载的门户网址"},
        {"--catalogue", &flags->catalogue, "Only this source catalogue", "仅该来源目录"},
        {"--sector", &flags->sector, "Only this sector (code or name)", "仅该行业（代码或名称）"},
        {"--out", &flags->out, "File to write (default: standard output)",
         "输出文件（默认为标准输出）"},
        {"--as", &flags->as, "Organisation to query as, for its higher rate limit",
         "查询方机构（可获得更高的查询限额）"},
    });
    on_call(command, context, [&context, flags] { return export_catalogue(context, *flags); });
}

}  // namespace sanquan::cli
