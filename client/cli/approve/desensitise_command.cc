// `sanquan asset desensitise`: records a provider's step with the counts before and after, which the reviewing offices then see.
#include <iostream>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/cli/approve/commands.h"
#include "client/cli/operations/send_transaction.h"
#include "client/cli/shell/dialect_options.h"
#include "client/inspect/hidden_names.h"
#include "client/inspect/inspection_text.h"
#include "client/seller/storage/served_files.h"
#include "client/support/aliases.h"
#include "client/support/file_digest.h"
#include "client/support/reader.h"
#include "client/support/visible.h"
#include "client/trade/sell/files/output_salt.h"
#include "client/trade/signed_inspection.h"

namespace sanquan::cli {
namespace {

struct DesensitiseFlags {
    std::string asset;
    std::string before;
    std::string after;
    std::string provider;
    std::string tool;
    std::string tool_version;
    std::string standard;
    std::string grant;
    std::string salt;
    std::vector<std::string> not_personal;
    inspect::TypedDialect dialect;
    SendOptions sending;
};

// Fails if the output still has identifiers that --not-personal does not explain.
Result<trade::Explanations> explain_remaining(const Context& context, const DesensitiseFlags& flags,
                                              const inspect::Inspection& after) {
    trade::Explanations explanations;
    for (const inspect::Column& column : after.columns) {
        const std::string start = column.label() + '=';
        for (const std::string& typed : flags.not_personal) {
            if (typed.starts_with(start) && typed != start) {
                explanations[column.label()] = typed.substr(start.size());
            }
        }
        if (column.identifiers != 0 && !explanations.contains(column.label())) {
            return fail(
                Code::kUndeclaredIdentifiers,
                context.say("after desensitising, {0}. Have them removed, or explain them with "
                            "--not-personal '{1}REASON'",
                            "脱敏后，{0}。请予以去除，或用 --not-personal '{1}理由' 作出说明",
                            inspect::finding_text(context, column), visible(start)));
        }
    }
    if (explanations.size() != flags.not_personal.size()) {
        return fail(Code::kBadRequest,
                    context.say("--not-personal: write COLUMN=REASON once for a column of {0}",
                                "--not-personal：请写成“列名=理由”，须为 {0} 中的列，每列一次",
                                flags.after));
    }
    return explanations;
}

// `sell` salts personal data by itself, and keeps that salt in the seller's list of files.
Result<std::string> load_input_fingerprint(Context& context, client::LedgerClient& ledger,
                                           const DesensitiseFlags& flags, const Bytes& typed_salt) {
    SANQUAN_TRY_ASSIGN(const auto found, api::get_asset(ledger, flags.asset));
    SANQUAN_TRY_ASSIGN(const std::string id, organisation_named(context, flags.sending.as));
    SANQUAN_TRY_ASSIGN(const auto folder, seller::service_folder(context, id));
    SANQUAN_TRY_ASSIGN(const auto served, seller::load_served_files(folder));
    std::vector<Bytes> salts;
    for (const auto& [asset, file] : served.files) {
        if (asset == flags.asset && file.salt != typed_salt) {
            salts.push_back(file.salt);
        }
    }
    salts.push_back(typed_salt);
    for (const Bytes& salt : salts) {
        SANQUAN_TRY_ASSIGN(std::string fingerprint, load_file_digest(context, flags.before, salt));
        if (fingerprint == found.asset().content()) {
            return fingerprint;
        }
    }
    // The output of an earlier step is in no list until it is sold.
    SANQUAN_TRY_ASSIGN(const std::string plain, load_file_digest(context, flags.before, Bytes()));
    SANQUAN_TRY_ASSIGN(std::string salted,
                       load_file_digest(context, flags.before,
                                        trade::load_output_salt(folder, flags.asset, plain)));
    if (salted == found.asset().content()) {
        return salted;
    }
    return fail(Code::kNotAsRegistered,
                context.say("{0} is not the present file of {1}. If it was salted on another "
                            "machine, add --salt HEX",
                            "{0} 不是 {1} 当前登记的文件。如在其他计算机上加过盐，请加 --salt 盐值",
                            flags.before, flags.asset));
}

// The output is still personal data, so it is salted whenever the input is.
Result<Bytes> choose_output_salt(Context& context, const DesensitiseFlags& flags,
                                 const std::string& input) {
    SANQUAN_TRY_ASSIGN(const std::string unsalted,
                       load_file_digest(context, flags.before, Bytes()));
    if (unsalted == input) {
        return Bytes();
    }
    SANQUAN_TRY_ASSIGN(const std::string id, organisation_named(context, flags.sending.as));
    SANQUAN_TRY_ASSIGN(const auto folder, seller::service_folder(context, id));
    SANQUAN_TRY_ASSIGN(const std::string plain, load_file_digest(context, flags.after, Bytes()));
    SANQUAN_TRY_ASSIGN(Bytes salt, trade::keep_output_salt(folder, flags.asset, plain));
    if (!context.json) {
        std::cerr << context.say(
            "The new file's fingerprint is salted. To sell it from another profile, add --salt "
            "{0}\n",
            "新文件的指纹已加盐。如用其他配置目录出售，请加 --salt {0}\n", to_hex(salt));
    }
    return salt;
}

Result<wire::ProcessingStep> load_desensitising_step(Context& context, client::LedgerClient& ledger,
                                                     const DesensitiseFlags& flags) {
    SANQUAN_TRY_ASSIGN(const Bytes salt,
                       flags.salt.empty() ? Result<Bytes>() : parse_salt(flags.salt));
    SANQUAN_TRY_ASSIGN(const std::string input,
                       load_input_fingerprint(context, ledger, flags, salt));
    SANQUAN_TRY_ASSIGN(const Bytes output_salt, salt.empty()
                                                    ? choose_output_salt(context, flags, input)
                                                    : Result<Bytes>(salt));
    SANQUAN_TRY_ASSIGN(const std::string output,
                       load_file_digest(context, flags.after, output_salt));
    wire::ProcessingStep step;
    step.set_kind(wire::STEP_DESENSITISING);
    step.set_tool(flags.tool);
    step.set_tool_version(flags.tool_version);
    step.set_standard(flags.standard);
    SANQUAN_TRY_ASSIGN(*step.mutable_input(), from_hex(input));
    SANQUAN_TRY_ASSIGN(*step.mutable_output(), from_hex(output));
    SANQUAN_TRY_ASSIGN(*step.mutable_operator_(), organisation_named(context, flags.provider));
    return step;
}

Status run_desensitise(Context& context, DesensitiseFlags flags) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.sending.as));
    SANQUAN_TRY_ASSIGN(const auto step, load_desensitising_step(context, ledger, flags));
    const auto get = [&](const std::string& target) { return ledger.get(target); };
    SANQUAN_TRY_ASSIGN(const auto stated, trade::load_inspections(get, flags.asset, step.input()));
    const auto sellers = stated.seller.value_or(trade::SignedInspection()).result;
    SANQUAN_TRY_ASSIGN(const auto dialect, inspect::parse_dialect(context, flags.dialect));
    SANQUAN_TRY_ASSIGN(auto before, inspect::inspect_file(flags.before, context, sellers.layout));
    SANQUAN_TRY_ASSIGN(auto after, inspect::inspect_file(flags.after, context, {dialect}));
    inspect::choose_hidden_names(before, /*is_personal=*/true, sellers.columns);
    inspect::choose_hidden_names(after, /*is_personal=*/true,
                                 dialect.top ? after.columns : sellers.columns);
    if (!context.json) {
        std::cout << context.say("Before: {0}\nAfter:  {1}\n", "脱敏前：{0}\n脱敏后：{1}\n",
                                 trade::counts_text(context, before),
                                 trade::counts_text(context, after))
                  << std::flush;
    }
    if (after.skipped_files > 0) {
        std::cerr << inspect::unread_text(context, after) << '\n';
    }
    SANQUAN_TRY_ASSIGN(const auto explanations, explain_remaining(context, flags, after));
    std::vector<wire::Operation> operations;
    if (stated.may_sign && !stated.seller && before.is_inspected()) {
        SANQUAN_TRY_ASSIGN(operations.emplace_back(),
                           trade::make_inspection(flags.asset, step.input(), before, {}));
    }
    if (stated.may_sign && after.is_inspected() && stated.can_carry(after)) {
        SANQUAN_TRY_ASSIGN(operations.emplace_back(),
                           trade::make_inspection(flags.asset, step.output(), after, explanations));
    }
    wire::ProcessAsset& processing = *operations.emplace_back().mutable_process_asset();
    processing.set_asset(flags.asset);
    processing.set_grant(flags.grant);
    *processing.add_steps() = step;
    flags.sending.also.push_back(step.operator_());
    flags.sending.remark = [&](const std::string& /*subject*/) {
        return Remark{{{"before", inspect::to_json(before)}, {"after", inspect::to_json(after)}},
                      ""};
    };
    return send_operations(context, std::move(operations), flags.sending);
}

}  // namespace

void add_desensitise_command(Subcommand& asset, Context& context) {
    const auto flags = std::make_shared<DesensitiseFlags>();
    auto* command = asset.add_command(
        "desensitise", "Record a provider's desensitising, with the counts before and after",
        "登记第三方机构的脱敏处理及脱敏前后的统计结果",
        "sanquan asset desensitise ASSET guests.csv masked.csv --provider PROVIDER --tool sieve "
        "--tool-version 2.1 --out step.json --as lake-hotel");
    command->add_note(
        "This replaces the asset's content. To keep it, make a product instead: sanquan sell AFTER "
        "--from ASSET --provider PROVIDER\n\n",
        "本命令会替换该资产的内容。如需保留，请改为登记产品：sanquan sell AFTER --from ASSET "
        "--provider PROVIDER\n\n");
    command->add_options({
        {"asset", &flags->asset, "Asset code", "资产编码", mandatory()},
        {"before", &flags->before, "The registered file", "已登记的文件", mandatory()},
        {"after", &flags->after, "The desensitised file", "脱敏后的文件", mandatory()},
        {"--provider", &flags->provider, "The accredited provider, which signs too",
         "具备资质的第三方机构，须会签", mandatory()},
        {"--tool", &flags->tool, "The tool that it used", "所用工具", mandatory()},
        {"--tool-version", &flags->tool_version, "The version of that tool", "工具版本",
         mandatory()},
        {"--standard", &flags->standard, "The code of the standard that it followed",
         "所依据标准的代码"},
        {"--grant", &flags->grant, "Your grant, if you are not an owner",
         "本方的授权编号（非所有权人填写）"},
        {"--salt", &flags->salt,
         "Salt of both fingerprints, hexadecimal; the one that `sell` chose is found without it",
         "前后两个指纹的盐值（十六进制）；`sell` 自动生成的盐值无须填写"},
        {"--not-personal", &flags->not_personal,
         "COLUMN=REASON: why its remaining identifiers are not personal",
         "列名=理由：说明该列保留的标识为何不属于个人信息"},
    });
    add_send_flags(command, flags->sending);
    add_dialect_options(*command, flags->dialect);
    on_call(command, context, [&context, flags] { return run_desensitise(context, *flags); });
}

}  // namespace sanquan::cli
