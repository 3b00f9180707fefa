#include "client/cli/sell/publish_command.h"

#include <algorithm>
#include <boost/json/object.hpp>
#include <cstdint>
#include <iostream>
#include <limits>
#include <memory>
#include <string>
#include <vector>

#include "client/api/requests.h"
#include "client/cli/queries/standing.h"
#include "client/cli/sell/inside_text.h"
#include "client/cli/shell/confirm.h"
#include "client/cli/shell/dialect_options.h"
#include "client/cli/shell/receipt_text.h"
#include "client/seller/service_keys.h"
#include "client/support/aliases.h"
#include "client/support/answer.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/trade/publish/publishing.h"
#include "client/trade/publish/seller_ledger.h"
#include "client/trade/publish/uploading.h"
#include "client/trade/sell/sale_records.h"

namespace sanquan::cli {
namespace {

using trade::Publication;
using trade::PublishOutcome;

struct PublishFlags {
    trade::PublishRequest request;
    std::string as;
    std::vector<std::string> also;
    std::vector<std::string> not_personal;
    inspect::TypedDialect dialect;
    bool yes = false;
    bool no_data = false;
    bool is_provided = false;  // from the ledger: the data has users instead of buyers
};

// What a correction of a one-off file means for those who have paid, and for those who would.
bool agrees_to_correct(const Context& context, trade::Ledger& ledger, const PublishFlags& flags) {
    if (context.json) {
        return true;
    }
    const std::string& asset = flags.request.asset;
    const auto customers = trade::load_list(ledger, api::ListCustomers(asset).limit(500),
                                            &api::CustomerPage::customers);
    std::cerr
        << (flags.is_provided
                ? context.say(
                      "This file replaces the present one of {0}, and is delivered after any "
                      "review that it needs.\nFor regular editions, make it a "
                      "series first: sanquan provide --asset {0} --updates monthly{1}\n",
                      "本文件将取代 {0} "
                      "的现有文件，须经审查的，审查通过后方可下载。\n如需定期发布新版次，请先改为系"
                      "列：sanquan provide --asset {0} --updates 每月{1}\n",
                      asset, flag_with("as", flags.as))
                : context.say("{0} is not a series, so this file replaces its present one. "
                              "Nobody can order it until the "
                              "secrecy authority has reviewed the change.\n",
                              "{0} "
                              "不是连续更新的系列，本文件将取代其现有文件。保密部门审查通过前"
                              "，该资产暂停接受订单。\n",
                              asset));
    std::cerr << context.say(
        "It is recorded as your own processing under the standard {0} (--standard).\n",
        "此项更正将记录为贵方依据标准 {0} 所作的处理（--standard）。\n",
        visible(flags.request.standard));
    if (!flags.is_provided && customers && !customers->empty()) {
        std::cerr << context.say(
            "Customers with a running licence: {0}. They get the correction after the review, at "
            "no charge.\n",
            "许可尚在有效期内的客户：{0} 家。审查通过后，他们可免费获得更正版。\n",
            customers->size());
    }
    return flags.yes || !can_ask(context) ||
           ask_yes(context.say("Do you sign the correction?", "是否签署此项更正？"));
}

std::string co_owner_advice(const Context& context, const PublishFlags& flags,
                            const Publication& done) {
    std::string also;
    for (const std::string& owner : flags.also) {
        also += flag_with("also", owner);
    }
    for (const auto& result : done.receipt.results()) {
        for (const auto& fact : result.facts()) {
            if (fact.name() == "missing_signature_of") {
                also += flag_with("also", visible(fact.value()));
            }
        }
    }
    std::string said = context.say("If the co-owners' keys are here, add{0}.\n",
                                   "共有人的密钥在本机的，请加上{0}。\n", also);
    if (done.series.live()) {
        said += context.say(
            "Otherwise they can sign once that you may publish alone:\n  sanquan edition allow {0} "
            "{1}{2} --out allow.json{3}\n",
            "否则可请共有人签署一次授权，由贵方单独发布：\n  sanquan edition allow {0} {1}{2} "
            "--out allow.json{3}\n",
            flags.request.asset, shell_word(flags.as), also, flag_with("as", flags.as));
    }
    return said;
}

std::string refusal_advice(const Context& context, const PublishFlags& flags,
                           const Publication& done) {
    const Code refusal = done.refusal;
    const std::string& asset = flags.request.asset;
    const std::string as = flag_with("as", flags.as);
    if (refusal == Code::kSeriesNotApproved) {
        return context.say("See which office is next:\n  sanquan asset steps {0}{1}\n",
                           "查看下一步由哪个部门办理：\n  sanquan asset steps {0}{1}\n", asset, as);
    }
    if (refusal == Code::kEditionUnknown || refusal == Code::kEditionStatus ||
        refusal == Code::kEditionsWaiting) {
        return context.say("See its editions:\n  sanquan edition list {0}{1}\n",
                           "查看各版次：\n  sanquan edition list {0}{1}\n", asset, as);
    }
    if (refusal == Code::kOwnerSignatureMissing) {
        return co_owner_advice(context, flags, done);
    }
    if (refusal == Code::kNotThePublisher) {
        return context.say(
            "The owners can let you publish:\n  sanquan edition allow {0} {1} --as OWNER\n",
            "所有权人可授权贵方发布：\n  sanquan edition allow {0} {1} --as 所有权人\n", asset,
            shell_word(flags.as));
    }
    if (refusal == Code::kUnknownField) {
        return context.say("Editions need rules version 4.\n", "版次需要第 4 版规则。\n");
    }
    return "";
}

std::string edition_state_text(Context& context, const PublishFlags& flags,
                               const Publication& done) {
    const std::string state = done.edition.state();
    const std::string& asset = flags.request.asset;
    const std::uint64_t number = done.edition.number();
    if (trade::is_barred_edition(state)) {
        const CodeInfo& code = info(find_code(state).value_or(Code::kEditionStopped));
        return context.say(
            "{0}: {1}\nThis edition is not delivered. See why:\n  sanquan edition show {2} "
            "{3}{4}\n",
            "{0}：{1}\n交付服务不会交付该版次。查看原因：\n  sanquan edition show {2} {3}{4}\n",
            state, context.chinese ? code.chinese : code.english, asset, number,
            flag_with("as", flags.as));
    }
    if (done.edition.withdrawn_ms() != 0) {
        return context.say(
            "It stays withdrawn. To put the file on sale again, add --replaces {0}.\n",
            "该版次仍处于撤回状态。如需重新发布此文件，请加上 --replaces {0}。\n", number);
    }
    if (state != text(Code::kEditionWaiting)) {
        return "";
    }
    return done.edition.awaits().empty()
               ? context.say(
                     "It is delivered once the secrecy authority has reviewed the change:\n{0}",
                     "保密部门审查此项变更后即可交付：\n{0}",
                     office_commands(context, wire::SECRECY_AUTHORITY, "sanquan approve " + asset))
               : context.say(
                     "It is delivered once the offices have seen it. Their `sanquan waiting` shows "
                     "it.\n",
                     "主管部门审查通过后即可交付。该版次已列入其 `sanquan waiting` 待办。\n");
}

std::string repeat_text(const Context& context, const PublishFlags& flags,
                        const Publication& done) {
    std::string said =
        context.say("{0} is already edition {1} of {2}, so nothing was added.\n",
                    "{0} 已是 {2} 的第 {1} 版，未重复发布。\n", visible(flags.request.file),
                    done.edition.number(), flags.request.asset);
    if (done.is_copy_new) {
        said +=
            context.say("The delivery service now has its copy.\n", "交付服务现已存有其副本。\n");
    } else if (done.is_undated && flags.request.replaces == 0 && done.series.live() &&
               done.edition.state() == "OK") {
        said += context.say("If the same bytes are the data of another day, give its --date.\n",
                            "如相同内容确为另一天的数据，请用 --date 指定日期。\n");
    }
    const std::uint64_t corrected = std::max(done.edition.latest(), done.edition.replaced_by());
    if (const std::uint64_t last = done.series.live() ? corrected : done.series.editions();
        last > done.edition.number()) {
        said +=
            context.say("Edition {0} came later. To go back to this file, add --replaces {0}.\n",
                        "此后已有第 {0} 版。如需改回此文件，请加上 --replaces {0}。\n", last);
    }
    return said;
}

std::string recorded_text(const Context& context, const PublishFlags& flags,
                          const Publication& done) {
    const std::uint64_t number = done.edition.number();
    const std::string file = visible(flags.request.file);
    const std::string date = visible(done.edition.date());
    if (const std::uint64_t replaces = done.edition.replaces(); replaces != 0) {
        return context.say("{0} is edition {1} of {2}, and corrects edition {3}.\n",
                           "{0} 已登记为 {2} 的第 {1} 版，用于更正第 {3} 版。\n", file, number,
                           flags.request.asset, replaces);
    }
    std::string said = context.say("{0} is edition {1} of {2}, dated {3}.\n",
                                   "{0} 已登记为 {2} 的第 {1} 版，数据日期 {3}。\n", file, number,
                                   flags.request.asset, date);
    if (done.edition.late()) {
        said += context.say("It came later than the series promises, and buyers can see that.\n",
                            "该版次晚于承诺的更新时间，买方可见此记录。\n");
    }
    return said;
}

std::string filled_period_warning(const Context& context, const Publication& done) {
    if (done.same_period_as == 0) {
        return "";
    }
    return context.say(
        "Warning: the file's period already has edition {0}. Both files are delivered, but the "
        "period is paid once.\n"
        "Data about another period needs its --date. Only a correction needs --replaces {0}.\n",
        "注意：该周期已有第 {0} 版。两份文件都会交付，但该周期只计费一次。\n"
        "如属其他周期的数据，须用 --date 指定日期；只有更正才使用 --replaces {0}。\n",
        done.same_period_as);
}

std::string calendar_remarks(const Context& context, const Publication& done, bool has_warned) {
    std::string said = has_warned ? "" : filled_period_warning(context, done);
    if (done.older_than != 0) {
        said += context.say("Its date is older than that of edition {0}, which stays the newest.\n",
                            "其数据日期早于第 {0} 版，最新版次仍为第 {0} 版。\n", done.older_than);
    }
    return said;
}

std::string raw_data_remark(const Context& context, const Publication& done) {
    for (const auto& result : done.receipt.results()) {
        for (const auto& fact : result.facts()) {
            if (fact.name() == "stays_raw") {
                return context.say(
                    "This is still raw public data, which is never sold. Sell a product of it "
                    "instead:\n  {0}\n",
                    "更正后仍属原始公共数据，不得出售。可出售由其加工而成的产品：\n  {0}\n",
                    "sanquan sell PRODUCT-FILE --from " + visible(result.subject()) +
                        " --price PRICE --term TERM");
            }
        }
    }
    return "";
}

std::string publication_text(Context& context, const PublishFlags& flags, const Publication& done) {
    switch (done.outcome) {
        case PublishOutcome::kRecorded:
            return recorded_text(context, flags, done) +
                   (flags.is_provided ? "" : raw_data_remark(context, done)) +
                   edition_state_text(context, flags, done);
        case PublishOutcome::kRepeated:
            return repeat_text(context, flags, done) + edition_state_text(context, flags, done);
        case PublishOutcome::kRefused:
            return context.say("{0} was not published.\n", "{0} 未能发布。\n",
                               visible(flags.request.file)) +
                   (done.answer.empty() ? edition_check_text(context, done)
                                        : receipt_text(context, done.answer) +
                                              refusal_advice(context, flags, done));
        case PublishOutcome::kNotSigned:
            break;
    }
    if (!flags.request.is_dry_run) {
        return context.say("Nothing was signed.\n", "未签署任何内容。\n");
    }
    const bool corrects = done.edition.replaces() != 0 || !done.series.live();
    return corrects ? context.say("{0} would correct {1}. Nothing was signed.\n",
                                  "{0} 将用于更正 {1}。未签署任何内容。\n",
                                  visible(flags.request.file), flags.request.asset)
                    : context.say("{0} would be the next edition of {1}. Nothing was signed.\n",
                                  "{0} 将成为 {1} 的下一个版次。未签署任何内容。\n",
                                  visible(flags.request.file), flags.request.asset);
}

const char* publish_outcome_word(PublishOutcome outcome) {
    switch (outcome) {
        case PublishOutcome::kRecorded:
            return "recorded";
        case PublishOutcome::kRepeated:
            return "repeated";
        case PublishOutcome::kRefused:
            return "refused";
        case PublishOutcome::kNotSigned:
            break;
    }
    return "not-signed";
}

// A seller has one address. Once that is a host's, buyers ask the host for every asset of that seller.
void warn_if_not_hosted(Context& context, const PublishFlags& flags,
                        const trade::SellerLedger& seller) {
    if (const auto link = trade::HostLink::find(context, seller, flags.request.asset);
        link && !*link) {
        context.warn(context.say(
            "Your buyers cannot download this edition, because your host does not keep this asset. "
            "`sanquan serve upload {0}{1}` says how to send it there.",
            "代存方未保存此资产，贵方的买方无法下载本期数据。执行 `sanquan serve upload {0}{1}` "
            "可查看上传方法。",
            shell_word(flags.request.asset), flag_with("as", flags.as)));
    }
}

// The copy helps only the service that runs from this folder.
void warn_of_other_service(Context& context, const PublishFlags& flags,
                           const trade::SellerLedger& seller) {
    const auto service = seller::load_published_service(context, flags.as);
    if (service && !service->host.empty()) {
        warn_if_not_hosted(context, flags, seller);
        return;
    }
    if (!service || seller::has_service_keys(seller.folder, *service)) {
        return;
    }
    context.warn(
        service->address.empty()
            ? context.say("Buyers get it from `sanquan serve{0}`. If an operator sells it, the "
                          "operator stores the file with this same command.",
                          "买方通过 `sanquan serve{0}` "
                          "获取该文件。如由经营方出售，经营方须执行同一命令以保存文件。",
                          flag_with("as", flags.as))
            : context.say(
                  "Your service at {0} runs from another folder. Run this same command "
                  "there, which then only stores the file.",
                  "贵方位于 {0} 的交付服务使用另一目录。请在那里执行同一命令，届时只会保存文件。",
                  visible(service->address)));
}

Status check_file_or_no_data(const Context& context, const PublishFlags& flags) {
    const trade::PublishRequest& request = flags.request;
    if (flags.no_data && (!request.file.empty() || request.replaces != 0 || !request.note.empty() ||
                          request.is_dry_run)) {
        return fail(Code::kBadRequest,
                    context.say("--no-data cannot go with a file, --replaces, --note or --dry-run",
                                "--no-data 不能与文件、--replaces、--note 或 --dry-run 同用"));
    }
    if (!flags.no_data && request.file.empty()) {
        return fail(Code::kBadRequest, context.say("give the file to publish, or --no-data",
                                                   "请给出要发布的文件，或使用 --no-data"));
    }
    return {};
}

Status publish_no_data(Context& context, const trade::SellerLedger& seller,
                       const trade::PublishRequest& request) {
    SANQUAN_TRY_ASSIGN(const auto sent, trade::say_no_data(context, seller, request));
    boost::json::object shown = sent.answer;
    shown["asset"] = request.asset;
    shown["code"] = text(sent.refusal);
    shown["outcome"] = publish_outcome_word(sent.refusal == Code::kOk ? PublishOutcome::kRecorded
                                                                      : PublishOutcome::kRefused);
    if (sent.refusal != Code::kOk) {
        context.exit = ExitCode::kRefused;
        show(context, shown, receipt_text(context, sent.answer));
        return {};
    }
    show(context, shown,
         context.say(
             "Buyers of {0} now see that this period has no data. Subscribers do not pay for it.\n",
             "已向 {0} 的买方声明本期无数据。订阅方无须为本期付费。\n", request.asset));
    return {};
}

boost::json::object publication_json(const std::string& asset, const Publication& done) {
    const std::string state = done.edition.state();
    boost::json::object shown{
        {"asset", asset},
        {"outcome", publish_outcome_word(done.outcome)},
        {"code", trade::is_barred_edition(state) ? state : std::string(text(done.refusal))},
        {"edition", done.edition.json()},
        {"copy_stored", done.is_copy_new}};
    if (done.outcome != PublishOutcome::kRepeated && !done.transaction.empty()) {
        shown["id"] = done.transaction;
    }
    if (done.outcome != PublishOutcome::kRepeated && !done.receipt.empty()) {
        shown["receipt"] = done.receipt.json();
    }
    if (done.same_period_as != 0) {
        shown["same_period_as"] = done.same_period_as;
    }
    if (done.older_than != 0) {
        shown["older_than"] = done.older_than;
    }
    if (done.check) {
        add_edition_check_json(*done.check, shown);
        shown["inspection_signed"] = done.is_inspection_signed;
    }
    return shown;
}

Status publish_file(Context& context, PublishFlags flags) {
    SANQUAN_TRY(check_file_or_no_data(context, flags));
    SANQUAN_TRY_ASSIGN(const auto seller, trade::connect_seller_ledger(context, flags.as));
    trade::PublishRequest request = flags.request;
    for (const std::string& owner : flags.also) {
        SANQUAN_TRY_ASSIGN(request.also.emplace_back(), organisation_named(context, owner));
    }
    if (flags.no_data) {
        return publish_no_data(context, seller, request);
    }
    // Only the wording depends on this, so an older node need not answer.
    flags.is_provided = api::get_provision(*seller.ledger, request.asset)
                            .value_or(api::ProvisionAnswer())
                            .has_provision();
    request.dialect = flags.dialect;
    for (const std::string& line : flags.not_personal) {
        request.not_personal += line + '\n';
    }
    bool has_warned = false;
    // A job that discards its output still mails what it has written to standard error.
    request.on_checked = [&](const Publication& planned) {
        std::cerr << (context.json ? ""
                                   : edition_check_text(context, planned) +
                                         filled_period_warning(context, planned));
        has_warned = planned.same_period_as != 0;
    };
    request.agrees_to_correct = [&] { return agrees_to_correct(context, *seller.ledger, flags); };
    SANQUAN_TRY_ASSIGN(const auto done, trade::publish_edition(context, seller, request));
    show(context, publication_json(request.asset, done),
         publication_text(context, flags, done) + calendar_remarks(context, done, has_warned));
    if (done.outcome == PublishOutcome::kRefused ||
        trade::is_barred_edition(done.edition.state())) {
        context.exit = ExitCode::kRefused;
    } else if (done.is_copy_new && !seller.is_server) {
        warn_of_other_service(context, flags, seller);
    }
    return {};
}

}  // namespace

void add_publish_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<PublishFlags>();
    auto* command =
        app.add_command("publish", "Add an edition to a series, or correct a file; safe to repeat",
                        "发布系列的新版次，或更正文件；可放心重复执行",
                        "sanquan publish ASSET rain/2026-12-28.csv --as lake-weather\n"
                        "  sanquan publish ASSET fixed.csv --replaces 12 --note 'Gauge 4 "
                        "corrected' --as lake-weather");
    add_dialect_options(*command, flags->dialect);
    command->add_note(
        "`sanquan serve` gets its own copy, so you may overwrite the file afterwards. A file that "
        "is an\n"
        "edition already is only stored again. On a server, the delivery key signs if the owners "
        "allow that.\n",
        "`sanquan serve` 会保存一份副本，发布后即可覆盖原文件。已是某一版次的文件只会补存副本。\n"
        "在服务器上执行时，如所有权人已授权，则由交付密钥签署。\n");
    trade::PublishRequest& request = flags->request;
    command->add_options({
        {"asset", &request.asset, "The asset's code", "资产编码", mandatory()},
        {"file", &request.file, "A file, a folder to pack as a ZIP file, or s3://STORE/OBJECT",
         "文件、要打包为 ZIP 的目录，或 s3://存储名/对象名"},
        {"--as", &flags->as, "An owner, or a publisher that the owners named (alias or id)",
         "所有权人或其指定的发布方（别名或编号）", mandatory()},
        {"--replaces", &request.replaces, "The number of the edition that it corrects",
         "所更正的版次编号", from_to(1U, std::numeric_limits<std::uint32_t>::max())},
        {"--date", &request.date,
         "The date that the data is about (default: from the file's name, or today)",
         "数据日期（默认取自文件名，否则为今天）"},
        {"--rows", &request.rows,
         "add: its rows join the earlier ones; replace: it is the whole table (default: as edition "
         "1)",
         "add：增量数据，追加到此前各行之后；replace：全量数据（默认与第 1 版相同）"},
        {"--schema", &request.schema, "A Table Schema with the columns' types and descriptions",
         "载明各列类型和说明的 Table Schema 文件"},
        {"--no-data", &flags->no_data,
         "Say that the date's period has no data, instead of giving a file (rules version 5)",
         "不提供文件，声明该日期所在周期无数据（第 5 版规则）"},
        {"--note", &request.note, "What buyers should know about this edition",
         "供买方阅读的版次说明"},
        {"--not-personal", &flags->not_personal,
         "'COLUMN=REASON' why its identifiers are not personal; may be repeated",
         "'列名=理由'，说明该列的标识为何不属于个人信息；可多次指定", one_value_each()},
        {"--new-columns", &request.has_new_columns,
         "Change the promised columns to this file's, and tell subscribers",
         "将承诺的表结构改为本文件的各列，并告知订阅方"},
        {"--standard", &request.standard,
         "The standard that the correction of a one-off file follows",
         "更正一次性文件所依据的标准"},
        {"--also", &flags->also, "A co-owner whose key is here", "密钥在本机的共有人",
         one_value_each()},
        {"--dry-run", &request.is_dry_run, "Say what would happen, and sign nothing",
         "只显示结果，不签署"},
        {"--yes", &flags->yes, "Do not ask before correcting a one-off file",
         "更正一次性文件前不再确认"},
    });
    command->get_option("--no-data")
        ->excludes("--new-columns")
        ->excludes("--not-personal")
        ->excludes("--rows")
        ->excludes("--schema");
    on_call(command, context, [&context, flags] { return publish_file(context, *flags); });
}

}  // namespace sanquan::cli
