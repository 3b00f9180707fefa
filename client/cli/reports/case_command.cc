// `sanquan case`: opens, lists, shows, hands over, closes and saves a supervisor's cases.
#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include "client/api/reports.h"
#include "client/api/request.h"
#include "client/api/requests.h"
#include "client/cli/proofs/case_file.h"
#include "client/cli/reports/case_reasons.h"
#include "client/cli/reports/commands.h"
#include "client/cli/reports/table_query.h"
#include "client/cli/shell/confirm.h"
#include "client/support/aliases.h"
#include "client/support/directory.h"
#include "client/support/patience.h"
#include "client/support/reader.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/support/write_file.h"
#include "client/trade/ledger.h"
#include "ledger/model/policy_keys.h"
#include "ledger/model/state_keys.h"

namespace sanquan::cli {
namespace {

// BOUND: a statement holds 32 values of 512 bytes.
constexpr std::size_t kOpenedRowsMax = 500;
constexpr std::size_t kRowsPerValue = 20;
constexpr auto kCasePatience = std::chrono::seconds(30);

struct CaseFlags {
    std::string as;
    std::string id;
    std::string reason;
    std::string receiver;
    std::string sector;
    std::string out;
    std::vector<std::string> reason_files;
    std::vector<std::string> rows;
    std::map<std::string, std::string> filter;
    bool only_mine = false;
    bool has_agreed = false;
};

// One run of one of the commands.
class CaseCommand {
  public:
    CaseCommand(Context& context, const CaseFlags& flags, client::LedgerClient& reader,
                trade::Ledger& ledger, CaseReasons reasons)
        : context_(context),
          flags_(flags),
          reader_(reader),
          ledger_(ledger),
          reasons_(std::move(reasons)) {}

    Status open() {
        SANQUAN_TRY_ASSIGN(const auto rows, select_rows());
        if (rows.empty() || rows.size() > kOpenedRowsMax) {
            return fail(
                Code::kBadRequest,
                rows.empty()
                    ? context_.say("no row is selected; name rows of `sanquan journal --wide`, or "
                                   "use --party or --asset",
                                   "未选中任何流水；请给出 `sanquan journal --wide` "
                                   "中的流水号，或使用 --party、--asset")
                    : context_.say("a case cites at most 500 rows; narrow it with --kind or --from",
                                   "一个案件最多引用 500 条流水；请用 --kind 或 --from 缩小范围"));
        }
        SANQUAN_TRY_ASSIGN(const auto reason, reasons_.keep(flags_.reason));
        context_.warn(
            context_.say("The reason stays with you, but the cited rows go onto the ledger. "
                         "Whoever runs a node, "
                         "such as an exchange or a bank, can infer from them whom you investigate.",
                         "理由由本方保管，但所引流水号会写入账本。交易所、银行等节点运维方可据此推"
                         "断调查对象。"));
        if (!flags_.has_agreed && can_ask(context_) && !agrees_or_is_absent(context_)) {
            return fail(Code::kNotConfirmed, context_.say("no case was opened", "未立案"));
        }
        auto terms = statement("case-opening", {{"reason", reason}});
        for (std::size_t count = 0; const std::string& row : rows) {
            if (count++ % kRowsPerValue == 0) {
                terms.add_values()->set_name("rows");
            }
            std::string& list = *terms.mutable_values(terms.values_size() - 1)->mutable_value();
            list.append(list.empty() ? "" : " ").append(row);
        }
        SANQUAN_TRY_ASSIGN(const auto sent, sign(terms));
        const auto receipt = api::Outcome(api::Part::unchecked(sent.answer)).receipt();
        return print(fmt::format("{}.{}.0.0-0", receipt.height(), receipt.index()));
    }

    Status list() {
        api::ListAlertCases request;
        SANQUAN_TRY(set_filters(request.limit(500)));
        std::vector<std::vector<std::string>> lines{
            {context_.say("case", "案件"), context_.say("time", "时间"),
             context_.say("status", "状态"), context_.say("about", "说明")}};
        boost::json::array cases;
        // An earlier node raises no alerts about deals, and refuses the parameter.
        const auto probe = load(api::ListAlertCases().limit(1).handed("me").deals(true));
        request.deals(probe || probe.error().code != Code::kBadRequest)
            .lang(context_.say("", "zh"))
            .handed(flags_.only_mine ? "me" : "");
        SANQUAN_TRY(each_row(request, "cases", [&](const api::View& listed) {
            const api::CaseRow row(listed);
            cases.push_back(row.json());
            lines.push_back({visible(row.id()), time_text({row.time()}, context_.zone),
                             visible(context_.chinese ? row.status_zh() : row.status()),
                             visible(context_.chinese ? row.sentence_zh() : row.sentence())});
            return true;
        }));
        show(context_, {{"cases", cases}},
             cases.empty() ? context_.say("No matching cases are visible to you.\n",
                                          "没有本方可见的相关案件。\n")
                           : table(context_, lines));
        return {};
    }

    Status read() { return print(flags_.id); }

    // The ledger would accept a decision that the node then ignores, so this asks the node first.
    Status decide() {
        const bool refers = !flags_.receiver.empty();
        SANQUAN_TRY_ASSIGN(const auto answer, load_case(flags_.id));
        const api::CasePowersRow powers(case_rows(answer, "powers").front());
        if ((refers ? powers.hand_over() : powers.close()) != "yes") {
            return fail(Code::kForbidden,
                        context_.say("only a supervisor who is no party to the case can do this",
                                     "只有与本案无关的监管机构才能办理"));
        }
        const api::CaseRow found(case_rows(answer, "cases").front());
        // The ledger knows a sector's authority only by the sector that the statement names.
        std::string sector = found.sector();
        for (const auto& row : case_rows(answer, "trades")) {
            sector = sector.empty() ? api::CitedTradeRow(row).sector() : sector;
        }
        if (!flags_.sector.empty()) {
            SANQUAN_TRY_ASSIGN(sector, context_.directory().sector_code(flags_.sector));
        }
        SANQUAN_TRY_ASSIGN(const auto reason, reasons_.keep(flags_.reason));
        auto terms = statement(refers ? "alert-referral" : "alert-closure",
                               {{"alert", flags_.id}, {"reason", reason}, {"sector", sector}});
        if (refers) {
            SANQUAN_TRY_ASSIGN(*terms.add_addressees(),
                               organisation_named(context_, flags_.receiver));
            if (std::ranges::count(found.parties(), terms.addressees(0)) > 0) {
                return fail(Code::kBadRequest,
                            context_.say("{0} is a party to the case; choose another authority",
                                         "{0} 是本案当事方，请改选其他部门", flags_.receiver));
            }
        }
        SANQUAN_TRY(sign(terms));
        return print(flags_.id);
    }

    Status save() {
        const Chain& chain = ledger_.member().chain;
        const auto check = [&](ByteView voucher) { return verify_voucher(chain.id, voucher); };
        auto content = gather();
        if (!content && content.error().code == Code::kForbidden) {
            content.error().context = context_.say(
                "only an auditor or the informatisation authority can sign a case file; ask it for "
                "one",
                "只有审计机构或信息化主管部门可以签署案卷，请向其索取");
        }
        SANQUAN_TRY(content);
        SANQUAN_TRY_ASSIGN(std::string page, make_case_page(context_, *content, check));
        auto terms =
            statement(kCaseFileForm,
                      {{"alert", flags_.id},
                       {"rows", std::to_string(case_rows(content->answer, "journal").size())}});
        terms.set_evidence(case_digest(chain, page));
        SANQUAN_TRY_ASSIGN(const auto sent, sign(terms));
        SANQUAN_TRY_ASSIGN(const Bytes seal, prove_state(keys::statement(sent.subject)));
        page += case_seal_line(seal);
        SANQUAN_TRY_ASSIGN(auto verified, verify_case_file(context_, page, check));
        const std::string file = flags_.out.empty() ? "case-" + flags_.id + ".html" : flags_.out;
        SANQUAN_TRY(replace_file(file, page));
        verified.json.erase("tables");
        verified.json["file"] = file;
        show(context_, verified.json,
             context_.say("Signed and saved. Anybody can check it without the network:\n  sanquan "
                          "verify {0} --genesis-digest {1}\n",
                          "案卷已签署并保存。任何人均可离线验证：\n  sanquan verify {0} "
                          "--genesis-digest {1}\n",
                          visible(shell_word(file)), chain.id.hex()));
        return {};
    }

  private:
    static wire::MakeStatement statement(const char* form,
                                         const std::map<std::string, std::string>& values) {
        wire::MakeStatement terms;
        terms.set_form(form);
        terms.set_subject("network");
        for (const auto& [name, text] : values) {
            if (!text.empty()) {
                wire::Fact& value = *terms.add_values();
                value.set_name(name);
                value.set_value(text);
            }
        }
        return terms;
    }

    Result<trade::Sent> sign(const wire::MakeStatement& terms) {
        wire::Operation operation;
        *operation.mutable_make_statement() = terms;
        SANQUAN_TRY_ASSIGN(
            auto sent, ledger_.send({.operations = {operation}, .wait = client::Stage::kSealed}));
        if (sent.refusal != Code::kOk) {
            return fail(
                sent.refusal,
                context_.say("`sanquan forms show {0}` says who may sign it, and to whom",
                             "签署方和接收方的条件见 `sanquan forms show {0}`", terms.form()));
        }
        has_signed_ = true;
        return sent;
    }

    // The reader prefers the supervisor's own audit node, but only the sender is sure to see what it has just signed.
    Result<api::Tables> load(api::Request request) {
        Progress progress(context_, context_.say("waiting for the node", "正在等待节点"));
        return api::Tables::read(request.get_json([&](const std::string& target) {
            return ask_patiently(
                [&] { return has_signed_ ? ledger_.get(target) : reader_.get(target); },
                Patience(progress, kCasePatience));
        }));
    }

    Result<api::Tables> load_case(const std::string& id) {
        // With lang=zh, the answer has both languages.
        SANQUAN_TRY_ASSIGN(auto answer, load(api::GetAlertCase(id).lang("zh")));
        if (case_rows(answer, "cases").empty() || case_rows(answer, "powers").empty()) {
            return fail(Code::kBadAnswer, "the answer holds no case");
        }
        return answer;
    }

    Result<api::Tables> load_with_reasons(const std::string& id) {
        SANQUAN_TRY_ASSIGN(const auto answer, load_case(id));
        for (const std::string& file : flags_.reason_files) {
            SANQUAN_TRY(reasons_.take(file, answer));
        }
        SANQUAN_TRY_ASSIGN(auto revealed, reasons_.reveal(answer));
        if (CaseReasons::lacks_any(revealed)) {
            context_.warn(
                context_.say("You lack a reason of this case. Ask the office that signed it for "
                             "its file, then run:\n"
                             "  sanquan case show {0} --reasons FILE --as {1}",
                             "本方缺少本案的部分理由。请向签署单位索取理由文件，然后运行：\n"
                             "  sanquan case show {0} --reasons FILE --as {1}",
                             shell_word(id), shell_word(flags_.as)));
        }
        return revealed;
    }

    // Returns the file. Once the step is signed, a wrong --out must not look like its failure.
    Result<std::string> write_reasons(const std::string& id, const api::Tables& answer) {
        if (!flags_.out.empty()) {
            const Status written = CaseReasons::write(flags_.out, answer);
            if (written || !has_signed_) {
                SANQUAN_TRY(written);
                return flags_.out;
            }
            context_.warn(written.error().context);
        }
        const auto file = reasons_.folder() / ("case-" + id + ".reasons.json");
        SANQUAN_TRY(CaseReasons::write(file, answer));
        return file.string();
    }

    Status each_row(api::Request request, const char* name,
                    const std::function<bool(const api::View&)>& visit) {
        for (std::string cursor;;) {
            request.set("cursor", cursor);
            SANQUAN_TRY_ASSIGN(const auto page, load(request));
            if (!std::ranges::all_of(case_rows(page, name), visit) || page.next_cursor().empty()) {
                return {};
            }
            if (std::exchange(cursor, page.next_cursor()) == page.next_cursor()) {
                return fail(Code::kBadAnswer,
                            "the node repeats a page; choose another with --node");
            }
        }
    }

    // Returns whether the user gave any filter.
    Result<bool> set_filters(api::Request& request) {
        bool is_filtered = false;
        for (const auto& [name, text] : flags_.filter) {
            if (!text.empty()) {
                SANQUAN_TRY_ASSIGN(const auto value,
                                   parameter_value(context_, reader_, name, text));
                request.require(name, value);
                is_filtered = true;
            }
        }
        return is_filtered;
    }

    Result<std::set<std::string>> select_rows() {
        std::set<std::string> rows;
        api::GetJournal filtered;
        SANQUAN_TRY_ASSIGN(const bool is_filtered, set_filters(filtered.limit(1'000)));
        if (is_filtered) {
            SANQUAN_TRY(each_row(filtered, "journal", [&](const auto& row) {
                rows.insert(api::CitedRow(row).id());
                return rows.size() <= kOpenedRowsMax;
            }));
        }
        std::set<std::string> known;
        for (const std::string& id : flags_.rows) {
            if (id.find('-') != std::string::npos) {
                SANQUAN_TRY_ASSIGN(const auto other, load_case(id));
                const auto cited = api::CaseRow(case_rows(other, "cases").front()).rows();
                rows.insert(cited.begin(), cited.end());
                continue;
            }
            if (!known.contains(id) && id.find_first_not_of("0123456789.") == std::string::npos) {
                const std::string height = id.substr(0, id.find('.'));
                auto block = api::GetJournal().limit(1'000);
                block.require("from", height);
                block.require("to", height);
                SANQUAN_TRY(each_row(block, "journal", [&](const auto& row) {
                    known.insert(api::CitedRow(row).id());
                    return true;
                }));
            }
            if (!known.contains(id)) {
                return fail(Code::kNotFound,
                            context_.say("row {0}; `sanquan journal --wide` shows the ids",
                                         "流水 {0}；流水号见 `sanquan journal --wide`", id));
            }
            rows.insert(id);
        }
        return rows;
    }

    // A node that lags has not sealed the receipt yet, or still proves that the record is absent.
    Result<Bytes> prove(const api::Request& request, bool must_be_held = false) {
        for (const Poll poll(kCasePatience);;) {
            auto voucher = ask_patiently([&] { return reader_.get_file(request.target()); });
            if (voucher && must_be_held) {
                SANQUAN_TRY_ASSIGN(const auto fact,
                                   verify_voucher(ledger_.member().chain.id, *voucher));
                if (fact.kind != FactKind::kHeld) {
                    voucher = fail(Code::kNotSealed);
                }
            }
            if (voucher || voucher.error().code != Code::kNotSealed || !poll.again()) {
                return voucher;
            }
        }
    }

    Result<Bytes> prove_state(const Bytes& key) {
        return prove(api::ProveState(key), /*must_be_held=*/true);
    }

    Result<CaseContent> gather() {
        CaseContent content;
        SANQUAN_TRY_ASSIGN(content.answer, load_with_reasons(flags_.id));
        SANQUAN_TRY_ASSIGN(content.signer, prove_state(keys::organisation(ledger_.member().id)));
        Progress progress(context_, context_.say("proofs fetched", "已获取证明"));
        std::set<std::string> enclosed;
        for (const auto& row : api::ListOfCitedRow(case_rows(content.answer, "journal"))) {
            const std::string id = row.id();
            if (const auto sent = row.transaction(); enclosed.insert(sent).second) {
                SANQUAN_TRY_ASSIGN(content.receipts.emplace_back(), prove(api::ProveReceipt(sent)));
            }
            progress.update(std::to_string(enclosed.size()));
            const std::string kind = row.kind();
            if (kind != "sale" && kind != "settlement" && kind != "paid-use") {
                continue;
            }
            const auto voucher = prove(api::ProveTrade().id(id));
            if (!voucher && (voucher.error().code == Code::kUnsupported ||
                             voucher.error().code == Code::kNotFound)) {
                continue;  // the file says that this row has only its receipt
            }
            SANQUAN_TRY(voucher);
            SANQUAN_TRY_ASSIGN(const auto proven,
                               verify_trade_voucher(ledger_.member().chain.id, *voucher));
            // An order's voucher shows its whole price, of which a row may be only a part.
            if ((proven.id == id || shows_row(proven, row)) && enclosed.insert(proven.id).second) {
                content.trades.push_back(*voucher);
            }
        }
        return content;
    }

    Status print(const std::string& id) {
        SANQUAN_TRY_ASSIGN(const auto answer, load_with_reasons(id));
        std::string text;
        for (const std::string& line : case_account(context_, answer)) {
            text.append(line) += '\n';
        }
        text += '\n' + tables_screen(context_, answer,
                                     {{"id", "time", "kind", "asset", "sender", "seller", "buyer",
                                       "amount", "reference"},
                                      {},
                                      flags_.as,
                                      case_rows(answer, "journal").empty() ? "trades" : "journal"});
        boost::json::object body = answer.json();
        body["id"] = id;
        if (has_signed_ || !flags_.out.empty()) {
            SANQUAN_TRY_ASSIGN(const auto file, write_reasons(id, answer));
            body["reasons_file"] = file;
            text += context_.say(
                "\nThe reasons are in this file. Give it to the offices that handle the case, but "
                "never through a portal:\n  {0}\n",
                "\n理由保存在以下文件中。请直接交给办案单位，切勿经由门户传递：\n  {0}\n",
                visible(file));
        }
        show(context_, body, text);
        return {};
    }

    Context& context_;
    const CaseFlags& flags_;
    client::LedgerClient& reader_;
    trade::Ledger& ledger_;
    CaseReasons reasons_;
    bool has_signed_ = false;
};

Status run_case(Context& context, const CaseFlags& flags, Status (CaseCommand::*run)()) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto reader, open_ledger(context, flags.as));
    SANQUAN_TRY_ASSIGN(const auto ledger, trade::connect_ledger(context, flags.as, kCasePatience));
    // Backups save the folder of evidence.
    const auto folder = profile->keys_dir / ".." / "evidence" / "cases" / ledger->member().id;
    return (CaseCommand(context, flags, reader, *ledger,
                        {context, profile->chain, folder.lexically_normal()}).*
            run)();
}

void refuse_empty_value(Option& option) {
    // An unset shell variable must neither widen a selection nor turn a referral into a closure.
    option.check([](const std::string& value) { return value.empty() ? "the value is empty" : ""; },
                 /*kind=*/"");
}

void add_case_filter(Subcommand& command, CaseFlags& flags) {
    command.add_options({
        {"--party", &flags.filter["party"], "Only this organisation", "仅限该机构",
         refuse_empty_value},
        {"--asset", &flags.filter["asset"], "The code of an asset", "资产编码", refuse_empty_value},
        {"--from", &flags.filter["from"], "Start: a date, a time, yesterday, -7d or a height",
         "起点：日期、时间、昨天、-7d 或高度", refuse_empty_value},
        {"--to", &flags.filter["to"], "End, inclusive (default: now)", "终点（含；默认为当前）",
         refuse_empty_value},
    });
}

}  // namespace

void add_case_commands(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<CaseFlags>();
    auto* group = app.add_group("case", "Open, hand over and save a supervisor's cases",
                                "立案、移交案件和保存案卷", "sanquan case list --as regulator");
    const auto add = [&](const char* name, const char* english, const char* chinese,
                         const char* example, Status (CaseCommand::*run)(),
                         std::initializer_list<OptionRow> options) {
        auto* command = group->add_command(name, english, chinese, example);
        command->add_options(options);
        command->add_options({{"--as", &flags->as, "Your organisation", "本方机构", mandatory()}});
        on_call(command, context,
                [&context, flags, run] { return run_case(context, *flags, run); });
        return command;
    };
    const OptionRow id{"case", &flags->id, "Id of the case or alert", "案件或预警编号",
                       mandatory()};
    const OptionRow reason{"--reason", &flags->reason, "Why; only a digest reaches the ledger",
                           "理由（账本只记录其摘要）", mandatory()};
    const OptionRow out{"-o,--out", &flags->out, "Write the reasons here", "将理由写入该文件"};
    const OptionRow files{"--reasons", &flags->reason_files, "A file of reasons that you received",
                          "收到的理由文件", one_value_each()};
    const OptionRow sector{"--sector", &flags->sector,
                           "The sector authority's sector (default: the case's)",
                           "行业主管部门所辖行业（默认取案件的行业）"};
    auto* opener = add("open", "Open a case that cites rows of the journal", "立案并引用相关流水",
                       "sanquan case open --party lake-ferry --reason 'sham sales' --as regulator",
                       &CaseCommand::open,
                       {{"row", &flags->rows, "Rows to cite, or cases whose rows to cite",
                         "要引用的流水号，或要引用其流水的案件"},
                        reason,
                        out,
                        {"--yes", &flags->has_agreed, "Do not ask", "不再询问"},
                        {"--kind", &flags->filter["kind"], "Only these kinds, such as trade,refund",
                         "仅限这些类型，如 trade,refund", refuse_empty_value}});
    add_case_filter(*opener, *flags);
    auto* lister =
        add("list", "List cases and alerts, newest first", "列出案件和预警，最新的在前",
            "sanquan case list --status open --as regulator", &CaseCommand::list,
            {{"--status", &flags->filter["status"], "open, handed-over or closed",
              "open、handed-over 或 closed"},
             {"--mine", &flags->only_mine, "Only those handed to you", "仅限移交本方的案件"}});
    add_case_filter(*lister, *flags);
    add("show", "Show a case and the rows that it cites", "查看案件及所引流水",
        "sanquan case show 812.0.0.0-0 --reasons reasons.json --as regulator", &CaseCommand::read,
        {id, files, out});
    add("refer", "Hand a case to an authority, which can then read its rows",
        "将案件移交主管部门，该部门即可查阅所引流水",
        "sanquan case refer 812.0.0.0-0 --to secrecy-authority --reason leak --as regulator",
        &CaseCommand::decide,
        {id,
         {"--to", &flags->receiver, "The authority", "接收部门", mandatory(), refuse_empty_value},
         reason,
         sector,
         out});
    add("close", "Close a case", "结案",
        "sanquan case close 812.0.0.0-0 --reason 'no offence' --as regulator", &CaseCommand::decide,
        {id, reason, sector, out});
    add("save", "Sign a case and save it as one file, with its proofs",
        "签署案卷，连同证明保存为一个文件",
        "sanquan case save 812.0.0.0-0 -o case.html --as regulator", &CaseCommand::save,
        {id,
         files,
         {"-o,--out", &flags->out, "The file (default: case-ID.html)",
          "文件（默认为 case-编号.html）"}});
}

}  // namespace sanquan::cli
