// Proposes a rule row or the policy's set of requirements, with defaults for everything else that a proposal needs.
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "client/cli/operations/operation_fields.h"
#include "client/cli/operations/proposal_flags.h"
#include "client/cli/policy/commands.h"
#include "client/cli/policy/notation.h"
#include "client/cli/policy/rows.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/input.h"
#include "client/cli/shell/record_text.h"
#include "client/support/directory.h"
#include "client/support/read_file.h"
#include "client/support/reader.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/strict_json.h"

namespace sanquan::cli {
namespace {

struct RowFlags : ProposalOptions {
    wire::RuleRow row;  // the fields that need no conversion
    std::string sector;
    std::vector<std::string> gates;
    std::vector<std::string> conditions;
    std::string needs;
    std::string file;
    std::string document;
    std::string amount;
    std::uint32_t exponent = 0;
    bool retire = false;
};
using SharedRowFlags = std::shared_ptr<RowFlags>;

Status send_proposal(Context& context, const RowFlags& flags, wire::Operation operation) {
    const wire::RuleRow& row = flags.row;
    const std::string usual_reason =
        flags.retire ? context.say("Retire {0} {1}", "停用 {0} {1}", row.table(), row.key())
                     : context.say("Adopt {0} {1}", "采用 {0} {1}", row.table(), row.key());
    return propose_action(context, flags, usual_reason, std::move(operation));
}

// The file holds a row, bare or as `forms show --json` prints it.
Status read_row(const std::string& file, wire::RuleRow& row) {
    SANQUAN_TRY_ASSIGN(const std::string text, read_input(file));
    const auto document = parse_strict_json(text);
    if (!document) {
        return tl::unexpected(at_line_of(file, text, document.error()));
    }
    const auto* inner = document->is_object() ? document->get_object().if_contains("row") : nullptr;
    return from_json(inner == nullptr ? *document : *inner, row);
}

Status fill_requirement(Context& context, const RowFlags& flags, wire::Requirement& requirement) {
    if (flags.gates.empty() || flags.needs.empty()) {
        return fail(Code::kMissingField,
                    context.say("give --gate and --needs; see `sanquan govern require --help`",
                                "请给出 --gate 和 --needs；见 `sanquan govern require --help`"));
    }
    for (const std::string& gate : flags.gates) {
        requirement.mutable_gate()->append(requirement.gate().empty() ? "" : " ").append(gate);
    }
    for (const std::string& condition : flags.conditions) {
        requirement.mutable_when()
            ->append(requirement.when().empty() ? "" : " and ")
            .append(ledger_condition(context, condition));
    }
    requirement.set_needs(ledger_condition(context, flags.needs));
    return {};
}

Status fill_row(Context& context, const RowFlags& flags, wire::RuleRow& row) {
    if (flags.retire) {
        SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, ""));
        SANQUAN_TRY_ASSIGN(const auto versions,
                           load_rows(ledger, flags.row.table(), flags.row.key()));
        row = versions.front().row;
    } else if (flags.row.table() == "requirement") {
        SANQUAN_TRY(fill_requirement(context, flags, *row.mutable_requirement()));
    } else if (flags.row.table() != "form") {
        row.set_exponent(flags.exponent);
        SANQUAN_TRY_ASSIGN(*row.mutable_document(),
                           typed_digest(context, "--document", flags.document));
    } else if (flags.file.empty()) {
        return fail(Code::kMissingField,
                    context.say("give --file; see `sanquan govern form --help`",
                                "请给出 --file；见 `sanquan govern form --help`"));
    } else {
        SANQUAN_TRY(read_row(flags.file, row));
    }
    row.MergeFrom(flags.row);
    row.set_retired(flags.retire);
    if (!flags.sector.empty()) {
        SANQUAN_TRY_ASSIGN(*row.mutable_sector(), context.directory().sector_code(flags.sector));
    }
    if (row.title().en().empty() && row.title().zh().empty()) {
        row.mutable_title()->set_en(row.key());
    }
    return {};
}

Status propose_row(Context& context, const RowFlags& flags) {
    wire::Operation operation;
    auto& change = *operation.mutable_submit_proposal()->mutable_set_rule_row();
    SANQUAN_TRY(fill_row(context, flags, *change.mutable_row()));
    change.set_activation_height(flags.height);
    return send_proposal(context, flags, std::move(operation));
}

Status propose_threshold(Context& context, RowFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto money, context.directory().parse_money(flags.amount));
    flags.row.set_key(money.currency);
    flags.row.mutable_title()->set_en("Counts as 100,000 yuan");
    flags.row.mutable_title()->set_zh("视同 10 万元");
    flags.row.mutable_threshold()->set_currency(money.currency);
    flags.row.mutable_threshold()->set_amount(money.amount.encode());
    return propose_row(context, flags);
}

Status propose_policy(Context& context, const RowFlags& flags) {
    wire::Operation operation;
    auto& change = *operation.mutable_submit_proposal()->mutable_set_rule_parameter();
    change.set_name("policy." + flags.row.key());
    change.set_value(flags.retire ? 0 : 1);
    change.set_activation_height(flags.height);
    return send_proposal(context, flags, std::move(operation));
}

void add_rule_proposal_flags(Subcommand* command, const Context& context, RowFlags& flags) {
    command->add_options(
        {{"--retire", &flags.retire, "Propose to end it instead", "改为提议停用"}});
    add_proposal_flags(command, context, flags);
}

void add_row_flags(Subcommand* command, Context& context, const SharedRowFlags& flags) {
    wire::Text& title = *flags->row.mutable_title();
    command->add_options(
        {{"name", flags->row.mutable_key(), "Its name or code; an existing one gets a new version",
          "名称或代码；已存在时生成新版本", mandatory()}});
    if (flags->row.table() != "form") {
        command->add_options(
            {{"--sector", &flags->sector, "The only sector in which it applies (default: all)",
              "仅适用于该行业（默认适用于全部行业）"}});
    }
    command->add_options({
        {"--title-en", title.mutable_en(), "Title in English", "英文标题"},
        {"--title-zh", title.mutable_zh(), "Title in Chinese", "中文标题"},
    });
    add_rule_proposal_flags(command, context, *flags);
    on_call(command, context, [&context, flags] { return propose_row(context, *flags); });
}

SharedRowFlags flags_for(const char* table_name) {
    auto flags = std::make_shared<RowFlags>();
    flags->row.set_table(table_name);
    return flags;
}

void add_require(Subcommand& govern, Context& context) {
    const auto flags = flags_for("requirement");
    auto* command =
        govern.add_command("require", "Propose a requirement (docs/supervise/policy.md)",
                           "提议增设一项要求（见 docs/supervise/policy.md）",
                           "sanquan govern require tourism-quality --sector S01 --gate list \\\n"
                           "    --when 'price gteq 5000.00 CNY' --needs 'quality-report of asset' "
                           "--as sector-authority");
    command->add_options({
        {"--gate", &flags->gates,
         "The operations that it guards, such as register, certify, license, list, order or "
         "deliver",
         "适用环节，如 register、certify、license、list、order、deliver"},
        {"--when", &flags->conditions,
         "Conditions that must all hold, such as 'price gteq 5000.00 CNY' (default: always)",
         "适用条件，须同时成立，如 'price gteq 5000.00 CNY'（默认始终适用）"},
        {"--needs", &flags->needs,
         "Such as 'quality-report of asset' or 'no overdue finding of seller'",
         "须具备的条件，如 'quality-report of asset' 或 'no overdue finding of seller'"},
    });
    add_row_flags(command, context, flags);
}

void add_code_list(Subcommand& govern, Context& context) {
    const auto flags = flags_for("");
    auto* command = govern.add_command("code-list", "Propose an entry of a code list",
                                       "提议增设或修改代码表条目",
                                       "sanquan govern code-list label hiking --sector S01 "
                                       "--title-en Hiking --as sector-authority");
    command->add_options(
        {{"list", flags->row.mutable_table(), "A list from `sanquan code-lists list`, or a new one",
          "代码表名称，见 `sanquan code-lists list`；也可新建", mandatory()}});
    command->add_options({
        {"--document", &flags->document, "SHA-256 (SM suite: SM3) of the standard or schema",
         "标准或规范文件的 SHA-256（国密套件为 SM3）"},
        {"--exponent", &flags->exponent, "Decimal places of a currency", "币种的小数位数"},
    });
    add_row_flags(command, context, flags);
}

void add_threshold(Subcommand& govern, Context& context) {
    const auto flags = flags_for("price-threshold");
    auto* command =
        govern.add_command("threshold", "Propose the policy's price thresholds for a currency",
                           "提议某币种适用的政策价格门槛",
                           "sanquan govern threshold 14000.00:USD --as leading-group-1");
    command->add_options({{"amount", &flags->amount,
                           "The amount that counts as 100,000 yuan; the other thresholds and fee "
                           "ceilings follow in proportion",
                           "视同 10 万元的金额；其他门槛和收费上限按同一比例折算", mandatory()}});
    add_rule_proposal_flags(command, context, *flags);
    on_call(command, context, [&context, flags] { return propose_threshold(context, *flags); });
}

void add_form(Subcommand& govern, Context& context) {
    const auto flags = flags_for("form");
    auto* command =
        govern.add_command("form", "Propose a form for statements", "提议增设或修改声明表单",
                           "sanquan govern form site-visit --file form.json --as leading-group-1");
    command->add_options(
        {{"--file", &flags->file, "Its definition; start from `sanquan forms show NAME --json`",
          "表单定义；可在 `sanquan forms show 名称 --json` 的输出上修改"}});
    add_row_flags(command, context, flags);
}

void add_policy(Subcommand& govern, Context& context) {
    const auto flags = flags_for("policy");
    auto* command = govern.add_command(
        "policy", "Propose to switch on all requirements of the policy",
        "提议启用政策规定的全部要求", "sanquan govern policy yunnan --as leading-group-1");
    command->add_options(
        {{"name", flags->row.mutable_key(),
          "The set of requirements; `evidence` adds to `yunnan` a valuation for dear sales of "
          "ownership, and batches for collection summaries",
          "要求集名称；evidence 在 yunnan 之上另要求：高价所有权转让须经评估，采集日报须有批次记录",
          mandatory(), one_of_words({"yunnan", "evidence"})}});
    add_rule_proposal_flags(command, context, *flags);
    on_call(command, context, [&context, flags] { return propose_policy(context, *flags); });
}

}  // namespace

void add_row_proposals(Subcommand& app, Context& context) {
    Subcommand& govern = *app.get_subcommand("govern");
    add_require(govern, context);
    add_code_list(govern, context);
    add_holiday_proposal(govern, context);
    add_threshold(govern, context);
    add_form(govern, context);
    add_policy(govern, context);
}

}  // namespace sanquan::cli
