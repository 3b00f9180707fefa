// `sanquan submit` and `sanquan dry-run`: operations from JSON files or lines, signed and sent.
#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>
#include <fstream>
#include <iostream>
#include <map>
#include <optional>
#include <utility>

#include "client/api/answers.h"
#include "client/cli/operations/commands.h"
#include "client/cli/operations/document_aliases.h"
#include "client/cli/operations/line_feed.h"
#include "client/cli/operations/operation_examples.h"
#include "client/cli/operations/operation_file.h"
#include "client/cli/operations/operation_table.h"
#include "client/cli/operations/quota_guard.h"
#include "client/cli/operations/send_transaction.h"
#include "client/cli/operations/signing_terms.h"
#include "client/cli/operations/transaction_file.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/input.h"
#include "client/cli/shell/receipt_text.h"
#include "client/lib/bundles.h"
#include "client/lib/ledger_client.h"
#include "client/support/answer.h"
#include "client/support/error_text.h"
#include "client/support/reader.h"
#include "client/support/signing_keys.h"
#include "client/support/wait_notice.h"
#include "ledger/codec/json_format.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

struct SubmitFlags {
    SubmitDefaults defaults;
    std::string file;   // one JSON document; "-": standard input
    std::string lines;  // JSON lines; "-": standard input
    std::string wait = "sealed";
    unsigned timeout_ms = 30'000;
    std::size_t connections = 64;
    bool stop_on_refusal = false;
    bool any_order = false;
    std::string example;  // operation
};

struct SubmitTotals {
    std::uint64_t sent = 0;
    std::uint64_t admitted = 0;  // no receipt yet
    std::uint64_t accepted = 0;
    std::uint64_t refused = 0;
    std::uint64_t failed = 0;
    std::uint64_t open = 0;  // of those: nobody has said no, so they may be on the ledger
};

// One line per transaction: {"line", "id", "stage", "accepted", "receipt", …} or {"line", "id",
// "error"}.
json::object result_line(const client::SubmitResult& result, SubmitTotals& totals) {
    totals.sent += result.node.empty() ? 0U : 1U;
    json::object line;
    line["line"] = result.number;
    line["id"] = result.id.hex();
    line["node"] = result.node;
    line["latency_us"] = result.latency.count();
    auto answer = result.response
                      ? client::parse_submit_answer(*result.response)
                      : Result<client::SubmitAnswer>(tl::unexpected(result.response.error()));
    if (!answer) {
        ++totals.failed;
        totals.open += info(answer.error().code).group == CodeGroup::kOperating ? 1U : 0U;
        line["error"] = {{"code", text(answer.error().code)},
                         {"number", static_cast<std::uint32_t>(answer.error().code)},
                         {"detail", answer.error().context}};
        return line;
    }
    ++(answer->stage == "admitted" ? totals.admitted
       : answer->accepted          ? totals.accepted
                                   : totals.refused);
    for (auto& member : answer->body) {
        if (member.key() != "id" && member.key() != "stamp") {
            line[member.key()] = std::move(member.value());
        }
    }
    return line;
}

std::string plain_line(const Context& context, const json::object& line) {
    const std::string head =
        "#" + json::serialize(line.at("line")) + " " + std::string(line.at("id").as_string()) + " ";
    if (const auto* error = line.if_contains("error")) {
        return head + paint(context, 'r', std::string(error->at("code").as_string())) + " " +
               message_text(context, error->at("detail").as_string()) + "\n";
    }
    return head + receipt_line(context, line);
}

std::string repeat_line(const Context& context, const json::object& line) {
    const std::string command = member_text(line, "repeat");
    return command.empty() ? command : repeat_advice(context, command) + '\n';
}

// Keeps the command that repeats a line's paid uses until the line has an outcome.
class RepeatableLines {
  public:
    RepeatableLines(Context& context, OperationFile& source) : context_(context) {
        source.follow_rules([this, rules = rules_of_ledger(context)] {
            has_uses_ = true;
            return rules();
        });
    }
    RepeatableLines(const RepeatableLines&) = delete;
    RepeatableLines& operator=(const RepeatableLines&) = delete;

    std::optional<client::SubmitTask> note(std::optional<client::SubmitTask> task) {
        if (task && has_uses_) {
            commands_[task->number] = repeat_command(context_, task->transaction);
        }
        return task;
    }

    void finish(std::uint64_t number, bool is_open, json::object& line) {
        if (const auto command = commands_.extract(number);
            command && is_open && !command.mapped().empty()) {
            line["repeat"] = command.mapped();
        }
    }

  private:
    const Context& context_;
    bool has_uses_ = false;  // a file without uses is spared a second decoding of each line
    std::map<std::uint64_t, std::string> commands_;
};

client::SubmitResult unsent_result(const client::SubmitTask& task, const Error& refusal) {
    client::SubmitResult unsent;
    unsent.number = task.number;
    unsent.id = task.transaction.id;
    unsent.response = tl::unexpected(refusal);
    return unsent;
}

void print_totals(const Context& context, const SubmitTotals& totals, bool has_dependent_lines) {
    const std::string admitted = totals.admitted == 0
                                     ? ""
                                     : context.say("{0} admitted (no receipt yet), ",
                                                   "{0} 已受理（尚无回执），", totals.admitted);
    std::cerr << context.say("{0} sent, {1}{2} accepted, {3} refused by rules, {4} failed\n",
                             "{0} 已发送，{1}{2} 已接受，{3} 被规则拒绝，{4} 失败\n", totals.sent,
                             admitted, totals.accepted, totals.refused, totals.failed);
    if (totals.admitted > 0 && has_dependent_lines) {
        std::cerr << context.say(
            "warning: some lines depend on others; use --wait final to keep their order\n",
            "警告：部分行相互依赖；如需保证顺序，请使用 --wait final\n");
    }
}

Status submit_lines(Context& context, const SubmitFlags& flags, std::istream& input) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(const auto nodes, context.nodes());
    SANQUAN_TRY_ASSIGN(const auto stage, client::parse_stage(flags.wait));
    OperationFile source(*profile, signing_keys(context), flags.defaults, context.ledger_time());
    source.know_aliases(aliases_of(context));
    QuotaGuard quotas(context);
    quotas.foresee(input, source);
    RepeatableLines repeatable(context, source);
    client::BulkOptions options;
    options.wait = stage;
    options.timeout = std::chrono::milliseconds(flags.timeout_ms);
    options.connections = flags.connections;
    options.ask_again = true;
    LineFeed feed(input, source, flags.connections, !flags.any_order);
    SubmitTotals totals;
    Progress progress(context, context.say("Submitting", "提交中"));
    Wait wait("waiting for the next line, or for the ledger to confirm the last ones",
              "正在等待下一行输入，或等待账本确认已发送的提交");
    const auto done = [&](const client::SubmitResult& result) {
        wait.restart();
        const std::uint64_t open_before = totals.open;
        json::object line = result_line(result, totals);
        quotas.note(line);
        repeatable.finish(result.number, totals.open > open_before, line);
        feed.order().finish(result.number, totals.open > open_before);
        if (context.json) {
            std::cout << json::serialize(line) << '\n';
        } else {
            std::cout << plain_line(context, line) << repeat_line(context, line);
        }
        progress.update(std::to_string(totals.sent));
    };
    const auto next = [&]() -> std::optional<client::SubmitTask> {
        while (!flags.stop_on_refusal || totals.refused + totals.failed == 0) {
            auto task = feed.next(done);
            const auto refusal = task ? quotas.hold(*task) : std::nullopt;
            if (!refusal) {
                return repeatable.note(std::move(task));
            }
            done(unsent_result(*task, *refusal));
        }
        return std::nullopt;
    };
    // A pipe may pause at any line, and the lines before it must not wait for a bundle to fill.
    const auto send = input.tellg() < 0 ? client::submit_all : client::submit_bundled;
    SANQUAN_TRY(send(nodes, options, next, done));
    std::cout.flush();
    SANQUAN_TRY(feed.failure());
    if (!context.json) {
        print_totals(context, totals, feed.order().saw_conflict());
    }
    if (totals.refused + totals.failed > 0) {
        context.exit = totals.open > 0 ? ExitCode::kFailed : ExitCode::kRefused;
    }
    return {};
}

// A transaction that is signed already, by all who must.
Status submit_signed(Context& context, const SubmitFlags& flags, const std::string& text) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(const auto transaction, parse_transaction_text(text, profile->chain));
    SANQUAN_TRY_ASSIGN(const auto states, signer_states(context, transaction));
    if (const std::string missing = missing_signers(states); !missing.empty()) {
        // Keys and thresholds may have changed since it was sent: what is on the ledger already lacks nobody's signature.
        SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, ""));
        if (const auto known =
                api::Outcome::read(ledger.get("/v1/transactions/" + transaction.id.hex()))) {
            show(context, known->json(), receipt_text(context, known->json()));
            if (known->has_accepted() && !known->accepted()) {
                context.exit = ExitCode::kRefused;
            }
            return {};
        }
        return fail(
            Code::kThresholdNotMet,
            fmt::format("still to sign: {0}; sanquan cosign {1} --as ORG", missing, flags.file));
    }
    return send_transaction(context, {transaction.raw, transaction.id}, flags.wait,
                            std::chrono::milliseconds(flags.timeout_ms));
}

Status submit_one(Context& context, const SubmitFlags& flags) {
    if (flags.file.ends_with(".csv") || flags.file.ends_with(".xlsx")) {
        return fail(
            Code::kBadEncoding,
            context.say("submit reads JSON; for a spreadsheet, run sanquan import trades {0}",
                        "submit 只读取 JSON；导入表格请执行 sanquan import trades {0}",
                        flags.file));
    }
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(const std::string document, read_input(flags.file));
    if (is_transaction_text(document)) {
        return submit_signed(context, flags, document);
    }
    OperationFile source(*profile, signing_keys(context), flags.defaults, context.ledger_time());
    source.know_aliases(aliases_of(context));
    source.follow_rules(rules_of_ledger(context));
    SANQUAN_TRY_ASSIGN(auto built, source.build_file(flags.file, document));
    SigningTerms terms(context, built.transaction);
    SANQUAN_TRY_ASSIGN(built.transaction, terms.name_sales());
    terms.print();
    if (!QuotaGuard(context).admits(built)) {
        context.exit = ExitCode::kRefused;
        return {};
    }
    SANQUAN_TRY_ASSIGN(const auto transaction,
                       sign_whole(context, built.transaction, built.signers));
    return send_transaction(context, transaction, flags.wait,
                            std::chrono::milliseconds(flags.timeout_ms));
}

Status submit(Context& context, const SubmitFlags& flags) {
    if (!flags.example.empty()) {
        SANQUAN_TRY_ASSIGN(const auto document,
                           example_document(flags.example, context.ledger_time()));
        const std::string text = indented_json(document);
        show(context, document, text);
        // Beside the document, which may go to a file.
        if (const std::string words = placeholders_in(text); !words.empty()) {
            std::cerr << context.say("Replace these placeholders before sending: {0}\n",
                                     "发送前请替换下列占位符：{0}\n", words);
        }
        return {};
    }
    if (flags.file.empty() == flags.lines.empty()) {
        return fail(Code::kBadRequest, "give a FILE, --jsonl or --example");
    }
    if (!flags.file.empty()) {
        return submit_one(context, flags);
    }
    if (flags.lines == "-") {
        return submit_lines(context, flags, std::cin);
    }
    std::ifstream stream(flags.lines);
    if (!stream) {
        return fail(Code::kIo, "cannot read " + flags.lines);
    }
    return submit_lines(context, flags, stream);
}

// Signatures of the organisations besides the sender, by which the node knows that they agree to be asked about.
// SECURITY: without the sender's own nobody can send what is only tried out.
Result<json::array> cosign(const BuiltTransaction& built, const SigningKeysOf& keys_of) {
    json::array signatures;
    for (const std::string& signer : built.signers) {
        if (signer == built.sender) {
            continue;
        }
        SANQUAN_TRY_ASSIGN(const auto keys, keys_of(signer));
        for (const auto* key : keys) {
            SANQUAN_TRY_ASSIGN(const Bytes signature, key->try_sign(built.transaction.message));
            signatures.push_back({{"key_id", key->id().hex()}, {"signature", to_hex(signature)}});
        }
    }
    return signatures;
}

Status dry_run(Context& context, const SubmitFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(const auto nodes, context.nodes());
    SANQUAN_TRY_ASSIGN(const std::string document, read_input(flags.file));
    const auto keys_of = signing_keys(context);
    OperationFile source(*profile, keys_of, flags.defaults, context.ledger_time());
    source.know_aliases(aliases_of(context));
    SANQUAN_TRY_ASSIGN(auto built, source.build_file(flags.file, document));
    SigningTerms terms(context, built.transaction);
    SANQUAN_TRY_ASSIGN(built.transaction, terms.name_sales());
    terms.print();
    SANQUAN_TRY_ASSIGN(const auto signers, keys_of(built.sender));
    SANQUAN_TRY_ASSIGN(auto signatures, cosign(built, keys_of));
    client::LedgerClient ledger(profile->chain, nodes);
    ledger.authenticate_with(signers.front());
    SANQUAN_TRY_ASSIGN(const auto answer, ledger.post("/v1/transactions:dry-run",
                                                      {{"body", to_hex(built.transaction.body)},
                                                       {"signatures", std::move(signatures)}}));
    show(context, answer, receipt_text(context, answer));
    SANQUAN_TRY_ASSIGN(const auto tried, api::DryRun::read(answer));
    if (!tried.accepted()) {
        context.exit = ExitCode::kRefused;
    }
    return {};
}

void add_submit(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<SubmitFlags>();
    auto* command = app.add_command("submit", "Sign operations and send them", "签名并发送操作");
    add_document_flags(command, context, flags->defaults, flags->file);
    command->add_options({
        {"--jsonl", &flags->lines,
         "One transaction per line; lines on the same asset or account keep their order; - for "
         "standard input",
         "每行一笔提交；涉及同一资产或账户的行保持先后顺序；- 表示标准输入"},
        {"--wait", &flags->wait, "Return when the transaction is admitted, final or sealed",
         "在提交已受理（admitted）、已确定（final）或已最终确认（sealed）后返回",
         one_of_words({"admitted", "final", "sealed"})},
        {"--timeout-ms", &flags->timeout_ms, "Maximum wait per transaction, in milliseconds",
         "每笔提交最长等待，毫秒"},
        {"--connections", &flags->connections, "Concurrent transactions", "并发提交数",
         from_to(1, 1'000)},
        {"--stop-on-refusal", &flags->stop_on_refusal, "Stop sending after a refusal",
         "遇拒绝即停止发送"},
        {"--any-order", &flags->any_order, "Let lines overtake one another, which is faster",
         "不保证各行的先后顺序，速度更快"},
    });
    std::vector<std::string> operations;
    for (const auto& sample : operation_samples()) {
        operations.emplace_back(sample.operation);
    }
    command
        ->add_option("--example", flags->example,
                     context.say("Print an example document for an operation, such as issue_money, "
                                 "without sending it (an unknown name lists all)",
                                 "打印该操作（如 issue_money）的示例文档；不发送"
                                 "（名称有误时列出全部）"))
        ->one_of(operations)
        ->option_text("OPERATION");
    command->footer(
        context.say("A document is an operation, a list of operations, or\n  {0}\n"
                    "A file from `sanquan sign` is sent unchanged once everyone has signed.\n",
                    "文档可以是一个操作、操作列表，或\n  {0}\n"
                    "`sanquan sign` 生成的文件在全部签名齐备后原样发送。\n",
                    R"({"as": ORG, "also": [ORG…], "mode": "ATOMIC", "operations": […]})") +
        example_footer(
            context,
            "sanquan submit --example issue_money > ops.json\n"
            "  sanquan submit ops.json\n"
            "  sanquan submit --as settlement-bank --jsonl - --wait final < lines.jsonl"));
    on_call(command, context, [&context, flags] { return submit(context, *flags); });
}

}  // namespace

void add_submit_commands(Subcommand& app, Context& context) {
    add_submit(app, context);
    const auto flags = std::make_shared<SubmitFlags>();
    auto* dry = app.add_command(
        "dry-run", "Show the receipt that operations would get now",
        "预演：显示操作此刻会得到的回执",
        "sanquan dry-run --as settlement-bank --file ops.json\n"
        "  sanquan dry-run --as data-exchange --also platform-company --file ops.json");
    add_document_flags(dry, context, flags->defaults, flags->file);
    dry->get_option("--file")->required();
    on_call(dry, context, [&context, flags] { return dry_run(context, *flags); });
}

}  // namespace sanquan::cli
