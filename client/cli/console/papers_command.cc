#include "client/cli/console/papers_command.h"

#include <algorithm>
#include <memory>

#include "client/bank/private_folder.h"
#include "client/cli/bank/account_papers.h"
#include "client/portal/paper_file.h"
#include "client/support/directory.h"
#include "client/support/read_file.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kShownPaperDigits = 8;

struct PapersFlags {
    std::string task;
    std::string as;
    std::string portal;
    std::vector<std::filesystem::path> sent;
    std::string withdrawn;
    std::filesystem::path output;
};

const char* paper_status_text(const Context& context, const api::Paper& paper) {
    switch (paper.status()) {
        case api::PaperStatus::kTaken:
            return context.say("taken", "已收妥");
        case api::PaperStatus::kRefused:
            return context.say("refused", "未接受");
        case api::PaperStatus::kWithdrawn:
            return context.say("withdrawn", "已撤回");
        case api::PaperStatus::kWaiting:
        case api::PaperStatus::kUnknown:
            break;
    }
    return context.say("arrived", "已送达");
}

std::string papers_text(const Context& context, const api::ListOfPaper& papers) {
    std::vector<std::vector<std::string>> rows{
        {context.say("fingerprint", "指纹"), context.say("file", "文件"),
         context.say("from", "提交方"), context.say("sent", "提交时间"),
         context.say("state", "状态"), context.say("opened by", "已查看")}};
    for (const auto& paper : papers) {
        std::string readers;
        for (const auto& opening : paper.opened()) {
            readers += readers.empty() ? "" : context.say(", ", "、");
            readers += context.directory().organisation(opening.organisation());
        }
        rows.push_back({visible(paper.name().substr(0, kShownPaperDigits)), visible(paper.file()),
                        context.directory().organisation(paper.sender()),
                        time_text({paper.received_ms()}, context.zone),
                        paper_status_text(context, paper), readers});
    }
    return papers.empty() ? context.say("No papers have arrived.\n", "尚无材料。\n")
                          : table(context, rows);
}

Status withdraw_named_paper(Context& context, const portal::PaperClient& client,
                            const std::string& topic, const PapersFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(const auto papers, client.list(topic));
    const auto is_meant = [&](const api::Paper& paper) {
        return paper.sender() == profile->organisation_id(flags.as) &&
               (paper.name().starts_with(flags.withdrawn) || paper.file() == flags.withdrawn);
    };
    if (std::ranges::count_if(papers, is_meant) != 1) {
        return fail(Code::kBadRequest,
                    context.say("{0} is not the name or fingerprint of exactly one of your papers",
                                "按名称或指纹 {0} 无法唯一确定本方的一份材料", flags.withdrawn));
    }
    return client.answer(*std::ranges::find_if(papers, is_meant), "withdraw");
}

// The fingerprint keeps files of the same name apart. One damaged paper does not keep back the others.
Result<boost::json::array> save_task_papers(Context& context, const portal::PaperClient& client,
                                            const api::ListOfPaper& papers,
                                            const std::filesystem::path& folder) {
    SANQUAN_TRY(make_private_folder(folder));
    boost::json::array saved;
    for (const auto& paper : papers) {
        if (!paper.kept()) {
            continue;
        }
        const auto content = client.read(paper);
        if (!content) {
            report(context, content.error());
            continue;
        }
        const std::string name = paper.name().substr(0, kShownPaperDigits) + '-' + paper.file();
        const auto file = folder / portal::describe_paper_file(visible(name), *content).name;
        SANQUAN_TRY(bank::replace_private_file(file, *content));
        saved.emplace_back(file.string());
    }
    return saved;
}

Status run_papers(Context& context, const PapersFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto client,
                       portal::PaperClient::open(context, flags.as, flags.portal));
    const std::string topic =
        flags.task.find('/') == std::string::npos ? "order/" + flags.task : flags.task;
    if (client.post().url().empty()) {
        context.warn(context.say(
            "These papers stay in this profile's folder. To reach others, add --papers with the "
            "portal's address.",
            "这些材料只保存在本机的配置目录中。如需与其他机构互通，请用 --papers 指定门户网址。"));
    }
    SANQUAN_TRY(flags.withdrawn.empty() ? Status()
                                        : withdraw_named_paper(context, client, topic, flags));
    for (const auto& file : flags.sent) {
        SANQUAN_TRY_ASSIGN(const Bytes content, read_whole_file(file, portal::kPaperBytesMax));
        SANQUAN_TRY(client.send(topic, file.filename().string(), content));
    }
    SANQUAN_TRY_ASSIGN(const auto papers, client.list(topic));
    boost::json::object shown{{"portal", client.post().url()}, {"papers", papers.json()}};
    std::string text = papers_text(context, papers);
    if (!flags.output.empty()) {
        SANQUAN_TRY_ASSIGN(const auto saved,
                           save_task_papers(context, client, papers, flags.output));
        shown["saved"] = saved;
        text += context.say("Files saved in {0}: {1}.\n", "已将 {1} 个文件保存到 {0}。\n",
                            visible(flags.output.string()), saved.size());
    }
    show(context, shown, text);
    return {};
}

}  // namespace

void add_papers_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<PapersFlags>();
    auto* command =
        app.add_command("papers", "List, send and save the evidence of a complaint",
                        "查看、发送和保存投诉的证明材料",
                        "sanquan papers ORDER --send screenshot.png --as platform-company\n"
                        "sanquan papers ORDER -o evidence-files --as data-exchange");
    command->add_note(
        "Buyer, seller and the portal's operator can read them. After a complaint, so can\nthe "
        "exchange, whoever decides, the data's owners and the supervisors.\n",
        "买卖双方和门户运营方可以读取。\n投诉后，交易中心、裁定方、数据所有权人和监管部门也可读取。"
        "\n");
    command->add_options({
        {"task", &flags->task, "An order's id, or account/BANK, sale/COMPANY or contact/COMPANY",
         "订单编号，或 account/银行编号、sale/本方编号、contact/本方编号", mandatory()},
        {"--as", &flags->as, "Your organisation", "本方机构", mandatory()},
        papers_option(flags->portal),
        {"--send", &flags->sent, "Send this file, of at most 16 MiB", "发送该文件，不超过 16 MiB",
         one_value_each()},
        {"-o,--output", &flags->output, "Save all papers in this folder", "将全部材料保存到该目录"},
        {"--withdraw", &flags->withdrawn, "Erase your paper with this name or fingerprint",
         "按名称或指纹撤回本方的材料"},
    });
    on_call(command, context, [&context, flags] { return run_papers(context, *flags); });
}

}  // namespace sanquan::cli
