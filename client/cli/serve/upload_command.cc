// `sanquan serve upload`: gives the seller's host what this machine's service would have delivered for an asset.
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "client/api/requests.h"
#include "client/api/services.h"
#include "client/cli/serve/commands.h"
#include "client/seller/storage/fingerprints.h"
#include "client/seller/storage/kept_editions.h"
#include "client/seller/storage/samples.h"
#include "client/support/error_text.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/trade/publish/publishing.h"
#include "client/trade/publish/uploading.h"

namespace sanquan::cli {
namespace {

struct UploadFlags {
    std::string as;
    std::string asset;
};

// SECURITY: a listed file may have been overwritten with something that the seller never meant the host to read.
Result<std::vector<seller::ServedFile>> load_files_to_upload(const Context& context,
                                                             const trade::SellerLedger& own,
                                                             const std::string& asset) {
    SANQUAN_TRY_ASSIGN(const auto list, seller::load_served_files(own.folder));
    std::map<std::string, seller::ServedFile> listed;  // by fingerprint
    for (auto [entry, end] = list.files.equal_range(asset); entry != end; ++entry) {
        if (const auto source = seller::open_source(list, entry->second)) {
            SANQUAN_TRY_ASSIGN(
                const auto content,
                seller::load_source_fingerprint(context, own.folder, **source, entry->second.salt));
            listed.emplace(content, entry->second);
        }
    }
    SANQUAN_TRY_ASSIGN(const auto editions, trade::load_every_edition(*own.ledger, asset, ""));
    std::vector<seller::ServedFile> files;
    for (const auto& edition : editions) {
        const std::string content = edition.content();
        if (trade::is_barred_edition(edition.state())) {
            continue;
        }
        if (const auto kept = seller::find_kept_edition(own.folder, asset, content)) {
            files.push_back(*kept);
        } else if (listed.contains(content)) {
            files.push_back(listed.at(content));
        } else {
            context.warn(
                context.say("Edition {0} is not on this machine. If the host lacks it too, find it "
                            "with `sanquan serve rebuild DATA_FOLDER`.",
                            "本机没有第 {0} 版。如代存方也缺少该版，请用 `sanquan serve rebuild "
                            "数据目录` 找回。",
                            edition.number()));
        }
    }
    return files;
}

struct UploadedAsset {
    boost::json::object shown;
    std::string text;
};

Result<UploadedAsset> send_asset(Context& context, const UploadFlags& flags) {
    const std::string as = flag_with("as", flags.as);
    SANQUAN_TRY_ASSIGN(const auto own, trade::connect_seller_ledger(context, flags.as));
    SANQUAN_TRY_ASSIGN(auto link, trade::HostLink::find(context, own, flags.asset));
    if (!link) {
        return fail(
            Code::kNotHosted,
            context.say("first choose a host, which can then read the files: `sanquan trade "
                        "host-asset --asset {0} --host HOST{1}`",
                        "请先选择代存方（代存方可以读取文件）：`sanquan trade host-asset "
                        "--asset {0} --host 代存方{1}`",
                        shell_word(flags.asset), as));
    }
    SANQUAN_TRY_ASSIGN(const auto files, load_files_to_upload(context, own, flags.asset));
    if (files.empty()) {
        return fail(
            Code::kFileNotServed,
            context.say("find the asset's files with `sanquan serve rebuild DATA_FOLDER{0}`",
                        "请用 `sanquan serve rebuild 数据目录{0}` 找回该资产的文件", as));
    }
    for (const seller::ServedFile& file : files) {
        SANQUAN_TRY(link->send_file(file));
    }
    const HashAlgorithm algorithm = own.ledger->member().chain.content_hash();
    for (const std::string& digest :
         seller::sorted_names_in(own.folder / seller::kSamplesFolder / flags.asset)) {
        const auto sample = seller::load_sample(own.folder, algorithm, flags.asset, digest);
        SANQUAN_TRY(sample ? link->send_sample(flags.asset, *sample) : Status());
    }
    SANQUAN_TRY_ASSIGN(const auto account, api::HostAccount::read(link->load_account()));
    const std::uint64_t used = account.used();
    const std::uint64_t quota = account.quota();
    return UploadedAsset{
        {{"asset", flags.asset},
         {"host", link->host()},
         {"files", files.size()},
         {"used", std::to_string(used)},
         {"quota", std::to_string(quota)}},
        context.say("{0} holds the files ({1}), and can read them. You use {2} of {3} MiB there.\n",
                    "{0} 已保存 {1} 个文件，并可读取其内容。贵方已用 {2} MiB，配额为 {3} MiB。\n",
                    visible(link->host()), files.size(), used >> 20U, quota >> 20U)};
}

Status upload_to_host(Context& context, const UploadFlags& flags) {
    if (!flags.asset.empty()) {
        SANQUAN_TRY_ASSIGN(const auto sent, send_asset(context, flags));
        show(context, sent.shown, sent.text);
        return {};
    }
    SANQUAN_TRY_ASSIGN(const auto own, trade::connect_seller_ledger(context, flags.as));
    SANQUAN_TRY_ASSIGN(const auto service, api::get_service(*own.ledger, own.ledger->member().id));
    if (service.hosted_assets().empty()) {
        return send_asset(context, {flags.as, "ASSET"}).map([](const UploadedAsset&) {});
    }
    boost::json::array assets;
    std::string lines;
    // One asset that is not on this machine must not keep the others from their buyers.
    for (const std::string& asset : service.hosted_assets()) {
        if (const auto sent = send_asset(context, {flags.as, asset})) {
            assets.emplace_back(sent->shown);
            lines += asset + "  " + sent->text;
        } else if (const Error& error = sent.error(); error.code == Code::kSellerUnreachable) {
            return tl::unexpected(error);
        } else {
            assets.emplace_back(boost::json::object{
                {"asset", asset}, {"code", text(error.code)}, {"detail", error.context}});
            lines += fmt::format("{}  {}: {}\n", asset, text(error.code),
                                 message_text(context, error.context));
            context.exit = ExitCode::kRefused;
        }
    }
    show(context, {{"assets", std::move(assets)}}, lines);
    return {};
}

}  // namespace

Result<std::string> upload_asset(Context& context, const std::string& as,
                                 const std::string& asset) {
    SANQUAN_TRY_ASSIGN(const auto sent, send_asset(context, {as, asset}));
    return sent.text;
}

void add_upload_command(Subcommand& serve, Context& context, bool& has_run) {
    const auto flags = std::make_shared<UploadFlags>();
    auto* command = serve.add_command(
        "upload", "Send an asset's files and sample to the host that delivers them for you",
        "将资产的文件和样例上传至代为交付的代存方",
        "sanquan serve upload 530000S0100000001S --as lake-weather");
    command->add_options(
        {{"asset", &flags->asset, "The asset's code (default: all that are hosted)",
          "资产编码（默认为全部代存资产）"},
         {"--as", &flags->as, "The seller", "卖方", mandatory()}});
    on_call(command, context, [&context, &has_run, flags] {
        has_run = true;
        return upload_to_host(context, *flags);
    });
}

}  // namespace sanquan::cli
