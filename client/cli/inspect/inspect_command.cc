#include "client/cli/inspect/inspect_command.h"

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <memory>
#include <utility>

#include "client/cli/approve/inspect_asset.h"
#include "client/cli/inspect/compare_files.h"
#include "client/cli/shell/dialect_options.h"
#include "client/inspect/inspection_text.h"
#include "client/support/visible.h"
#include "client/support/write_file.h"

namespace sanquan::cli {
namespace {

struct InspectFlags {
    std::string subject;
    std::string against;
    std::string evidence;
    std::string schema;
    std::string new_schema;
    InspectAssetFlags asset;
    inspect::TypedDialect dialect;
};

// One line for each column, with a description to fill in.
std::string editable_schema(const inspect::Inspection& inspection) {
    boost::json::object schema = inspect::table_schema(inspection.columns);
    std::string fields;
    for (boost::json::value& field : schema["fields"].as_array()) {
        // One day of whole numbers must not hold back the first decimal.
        if (field.at("type") == "integer") {
            field.as_object()["type"] = "number";
        }
        field.as_object().emplace("description", "");
        fields.append(fields.empty() ? "    " : ",\n    ").append(boost::json::serialize(field));
    }
    return fmt::format("{{\n  \"fields\": [\n{}\n  ],\n  \"missingValues\": {}\n}}\n", fields,
                       boost::json::serialize(schema["missingValues"]));
}

std::vector<std::string> apply_table_schema(const Context& context, inspect::Inspection& inspection,
                                            const std::vector<inspect::Column>& schema) {
    std::vector<std::string> faults;
    for (const std::string& label : inspect::describe_columns(inspection, schema)) {
        faults.push_back(context.say("The column {0} is missing.", "缺少“{0}”列。", label));
    }
    for (const inspect::Column& column : inspection.columns) {
        const auto field = std::ranges::find(schema, column.label(), &inspect::Column::label);
        if (field == schema.end() && column.name != inspect::kNotesColumn) {
            faults.push_back(context.say("The schema lacks the column {0}.",
                                         "表结构中没有“{0}”列。", column.label()));
        } else if (field != schema.end() && !inspect::fits_type(column.type, field->type)) {
            faults.push_back(
                context.say("The column {0} has the type {1}, but the schema says {2}.",
                            "“{0}”列的类型为 {1}，表结构中则为 {2}。", column.label(), column.type,
                            field->type));
        }
    }
    return faults;
}

Status inspect_local_file(Context& context, const InspectFlags& flags) {
    inspect::TableSchema declared;
    if (!flags.schema.empty()) {
        SANQUAN_TRY_ASSIGN(declared, inspect::load_table_schema(flags.schema));
    }
    const auto& schema = declared.columns;
    SANQUAN_TRY_ASSIGN(const auto dialect, inspect::parse_dialect(context, flags.dialect));
    SANQUAN_TRY_ASSIGN(
        inspect::Inspection inspection,
        inspect::inspect_file(flags.subject, context, {dialect, declared.cell_rules}));
    const auto faults = schema.empty() ? std::vector<std::string>()
                                       : apply_table_schema(context, inspection, schema);
    boost::json::object json = inspect::to_json(inspection);
    std::string text = context.say("{0}: {1}", "{0}：{1}", visible(flags.subject),
                                   inspect::inspection_text(context, inspection));
    if (inspection.layout.is_doubtful && !dialect.top && schema.empty()) {
        text += context.say("The headings may be a row of data. If so, add --header-rows none.\n",
                            "表头可能是一行数据；如确是数据，请加 --header-rows none。\n");
    }
    if (!schema.empty()) {
        json["schema_faults"] = boost::json::array(faults.begin(), faults.end());
        text += faults.empty()
                    ? context.say("The columns fit the schema.\n", "各列与表结构一致。\n")
                    : "";
    }
    for (const std::string& fault : faults) {
        text.append(visible(fault)).append("\n");
        context.exit = ExitCode::kRefused;
    }
    if (!flags.new_schema.empty()) {
        if (!inspection.is_inspected()) {
            return fail(Code::kBadRequest, inspect::summary_text(context, inspection));
        }
        SANQUAN_TRY(write_file(flags.new_schema, editable_schema(inspection), false));
        text += context.say("Wrote {0}. You can describe each column there.\n",
                            "已写入 {0}，可在其中填写各列的说明。\n", visible(flags.new_schema));
    }
    show(context, json, text);
    return {};
}

Status run_inspect(Context& context, const InspectFlags& flags) {
    if (!flags.against.empty()) {
        return compare_files(context, flags.subject, flags.against, flags.evidence);
    }
    std::error_code unknown;
    const bool is_file = std::filesystem::exists(flags.subject, unknown) ||
                         flags.subject.find_first_of("./") != std::string::npos;
    if (!is_file && flags.schema.empty() && flags.new_schema.empty()) {
        return inspect_asset(context, flags.subject, flags.asset);
    }
    if (flags.asset.edition != 0 || !flags.asset.keep.empty()) {
        return fail(Code::kBadRequest,
                    context.say("--edition and --keep are for an asset, not a file",
                                "--edition 和 --keep 仅适用于资产，不适用于文件"));
    }
    return inspect_local_file(context, flags);
}

}  // namespace

void add_inspect_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<InspectFlags>();
    Subcommand* command =
        app.add_command("inspect", "Count a table's rows, gaps and identifiers of people",
                        "检查表格的行列、空值和个人标识",
                        "sanquan inspect guests.csv\n"
                        "  sanquan inspect theirs.csv --against mine.csv\n"
                        "  sanquan inspect 530000S0100000001S --as secrecy-authority");
    command->add_options({
        {"file", &flags->subject,
         "CSV, a workbook or JSON, also in gzip or ZIP; or an asset's code",
         "CSV、工作簿或 JSON 文件（可用 gzip 或 ZIP 压缩），或资产编码", mandatory()},
        {"--against", &flags->against, "Your own file: count the rows that both hold",
         "己方文件：统计两份文件共有的行"},
        {"--evidence", &flags->evidence, "Write the comparison to this new file, for an objection",
         "将比对结果写入此新文件，作为异议的证据", only_with("--against")},
        {"--schema", &flags->schema, "Check the columns against this Table Schema",
         "按此表结构（Table Schema）核对各列", not_with("--against")},
        {"--write-schema", &flags->new_schema,
         "Write the columns to this new file, as a Table Schema",
         "将各列以表结构（Table Schema）写入此新文件", not_with("--against")},
    });
    add_dialect_options(*command, flags->dialect);
    add_inspect_asset_flags(*command, flags->asset);
    command->add_note(
        "A file is read on this machine, and nothing is sent. Data without identifiers need not be "
        "anonymous.\n",
        "文件仅在本机读取，不会发送。未发现个人标识不代表数据已匿名化。\n");
    on_call(command, context, [&context, flags] { return run_inspect(context, *flags); });
}

}  // namespace sanquan::cli
