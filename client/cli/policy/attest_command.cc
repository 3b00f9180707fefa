// `sanquan attest` and `statements answer`. They convert notation; the ledger judges everything else.
#include <algorithm>
#include <filesystem>
#include <iostream>
#include <memory>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/cli/operations/operation_fields.h"
#include "client/cli/operations/send_transaction.h"
#include "client/cli/policy/account_decision.h"
#include "client/cli/policy/commands.h"
#include "client/cli/policy/notation.h"
#include "client/cli/policy/rows.h"
#include "client/cli/shell/command.h"
#include "client/support/aliases.h"
#include "client/support/file_digest.h"
#include "client/support/open_file.h"
#include "client/support/read_file.h"
#include "client/support/reader.h"
#include "client/support/visible.h"
#include "client/support/write_file.h"
#include "ledger/crypto/digest.h"
#include "ledger/crypto/random.h"
#include "ledger/model/form_words.h"

namespace sanquan::cli {
namespace {

struct AttestFlags {
    std::string form;
    std::string subject;
    std::string answers;
    std::vector<std::string> values;
    std::vector<std::string> addressees;
    std::string evidence;
    std::string person;
    std::string file;
    std::string content;
    std::string until;
    std::string due;
    std::string reference;
    bool negative = false;
    bool carry_out = false;
    bool already_done = false;
    SendOptions sending;
};

// Each person has a salt of their own, which can be shown alone. The same text gets the same digest again, so that a renewal replaces the statement.
Status fill_person(Context& context, const std::string& person, const wire::Form& form,
                   wire::MakeStatement& terms) {
    const auto* field = field_named(form, "person");
    field = field == nullptr ? field_named(form, "staff") : field;
    if (field == nullptr || field->type() != wire::FIELD_DIGEST) {
        return fail(Code::kBadRequest, context.say("--person: this form names no person",
                                                   "--person：该表单不涉及具体人员"));
    }
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    const HashAlgorithm algorithm = profile->chain.content_hash();
    const auto folder = (profile->keys_dir / ".." / "people").lexically_normal();
    const auto file = folder / (hash(algorithm, {person}).hex() + ".salt");
    if (std::error_code unknown; !std::filesystem::exists(file, unknown)) {
        SANQUAN_TRY(make_private_folder(folder));
        SANQUAN_TRY(write_file(file, to_hex(random_bytes(kDigestBytes)), true));
    }
    SANQUAN_TRY_ASSIGN(const Bytes kept, read_whole_file(file, 2 * kDigestBytes));
    SANQUAN_TRY_ASSIGN(const Bytes salt, parse_salt(kept));
    wire::Fact& value = *terms.add_values();
    value.set_name(field->name());
    value.set_value(hash(algorithm, {salt, person}).hex());
    if (!context.json) {
        std::cerr << context.say("The ledger gets only a salted digest. The salt is in {0}\n",
                                 "账本只记录加盐摘要。盐值保存在 {0}\n", visible(file.string()));
    }
    return {};
}

Status fill_values(Context& context, const AttestFlags& flags, const wire::Form& form,
                   wire::MakeStatement& terms) {
    for (const std::string& typed : flags.values) {
        const auto equals = typed.find('=');
        if (equals == std::string::npos) {
            return fail(Code::kBadRequest, context.say("--set {0}: write FIELD=VALUE",
                                                       "--set {0}：请写作 字段=值", typed));
        }
        wire::Fact& value = *terms.add_values();
        value.set_name(typed.substr(0, equals));
        value.set_value(typed.substr(equals + 1));
        if (const auto* field = field_named(form, value.name())) {
            SANQUAN_TRY_ASSIGN(*value.mutable_value(),
                               ledger_value(context, *field, value.value()));
        }
    }
    return {};
}

Status fill_terms(Context& context, const AttestFlags& flags, const wire::Form& form,
                  wire::MakeStatement& terms) {
    terms.set_form(flags.form);
    terms.set_answers(flags.answers);
    terms.set_negative(flags.negative);
    terms.set_reference(flags.reference);
    if (!flags.subject.empty()) {
        SANQUAN_TRY_ASSIGN(*terms.mutable_subject(), subject_key(context, flags.subject, form));
    } else if (is_about_network(form)) {
        terms.set_subject("network");
    }
    for (const std::string& addressee : flags.addressees) {
        SANQUAN_TRY_ASSIGN(*terms.add_addressees(), organisation_named(context, addressee));
    }
    if (!flags.until.empty()) {
        SANQUAN_TRY_ASSIGN(const auto until_ms, parse_time_ms(context, flags.until));
        terms.set_valid_until_ms(until_ms);
    }
    if (!flags.due.empty()) {
        SANQUAN_TRY_ASSIGN(const auto due_ms, parse_time_ms(context, flags.due));
        terms.set_due_ms(due_ms);
    }
    SANQUAN_TRY_ASSIGN(*terms.mutable_evidence(),
                       typed_digest(context, "--evidence", flags.evidence));
    SANQUAN_TRY_ASSIGN(*terms.mutable_content(), typed_digest(context, "--content", flags.content));
    SANQUAN_TRY(flags.person.empty() ? Status() : fill_person(context, flags.person, form, terms));
    return fill_values(context, flags, form, terms);
}

// The ledger refuses an unknown form itself, so that scripts get the same code from the CLI as from the API.
Result<wire::RuleRow> load_form(client::LedgerClient& ledger, const std::string& name) {
    auto versions = name.empty() ? fail(Code::kNotFound) : load_rows(ledger, "form", name);
    if (!versions && versions.error().code == Code::kNotFound) {
        return wire::RuleRow();
    }
    return versions.map([](const ListedRows& rows) { return rows.front().row; });
}

Status attest(Context& context, AttestFlags flags) {
    if (!flags.file.empty()) {
        SANQUAN_TRY_ASSIGN(flags.evidence, load_file_digest(context, flags.file));
    }
    // With --out, the sender's key may be on another machine.
    SANQUAN_TRY_ASSIGN(auto ledger,
                       open_ledger(context, flags.sending.out.empty() ? flags.sending.as : ""));
    SANQUAN_TRY_ASSIGN(const auto row, load_form(ledger, flags.form));
    wire::Operation operation;
    wire::MakeStatement& terms = *operation.mutable_make_statement();
    SANQUAN_TRY(fill_terms(context, flags, row.form(), terms));
    const bool lacks_subject = terms.subject().empty() && terms.answers().empty();
    if (row.has_form() &&
        (lacks_subject || (terms.evidence().empty() && !row.form().evidence_optional()))) {
        const std::string example =
            visible(attest_command(row, lacks_subject ? "SUBJECT" : flags.subject,
                                   flags.answers.empty() ? "STATEMENT" : flags.answers));
        return fail(Code::kMissingField, lacks_subject
                                             ? context.say("the subject is missing; write: {0}",
                                                           "缺少对象，请写作：{0}", example)
                                             : context.say("the evidence is missing; write: {0}",
                                                           "缺少证据，请写作：{0}", example));
    }
    if (approves_account_request(terms) && !flags.already_done) {
        return send_account_decision(context, operation, flags.carry_out, flags.sending);
    }
    if (flags.carry_out) {
        return fail(Code::kBadRequest, context.say("--carry-out is only for approving a deposit, a "
                                                   "withdrawal or a request for membership",
                                                   "--carry-out 仅用于同意入金、出金或入会申请"));
    }
    return send_operation(context, std::move(operation), flags.sending);
}

Status answer_statement(Context& context, AttestFlags flags) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.sending.as));
    SANQUAN_TRY_ASSIGN(const auto asked, api::get_signed_statement(ledger, flags.answers));
    SANQUAN_TRY_ASSIGN(const auto forms, load_rows(ledger, "form"));
    const std::string form = asked.statement().terms().form();
    const auto names = answer_forms(forms, form, true);
    if (names.size() != 1) {
        // Another kind of answer may end the statement, so it is never chosen silently.
        const std::string all = visible(comma_list(answer_forms(forms, form, false)));
        return fail(
            Code::kBadRequest,
            all.empty()
                ? context.say("this statement takes no answer", "该声明无需答复")
                : context.say("use `sanquan attest FORM --answers ID` with one of these forms: {0}",
                              "请用 `sanquan attest 表单 --answers 编号` 答复，可选表单：{0}",
                              all));
    }
    flags.form = names.front();
    return attest(context, std::move(flags));
}

void add_statement_flags(Subcommand* command, AttestFlags& flags) {
    command->add_options({
        {"--set", &flags.values, "FIELD=VALUE; `sanquan forms show FORM` lists the fields",
         "字段=值；字段见 `sanquan forms show 表单`"},
        {"--person", &flags.person,
         "Whom a credential or consent is about; only a salted digest is sent",
         "资格或同意所涉的人员；只发送加盐摘要"},
        {"--evidence", &flags.evidence,
         "SHA-256 (SM suite: SM3) of the report or other evidence, hexadecimal",
         "报告等证据的 SHA-256（国密套件为 SM3），十六进制"},
        {"--file", &flags.file, "The evidence itself; only its digest is sent",
         "证据文件；只发送其摘要", not_with("--evidence")},
        {"--until", &flags.until, "When it ends, such as +180d (default: the form's longest term)",
         "有效期至，如 +180d（默认为表单的最长有效期）"},
        {"--negative", &flags.negative, "The result is failed, refused or suspended",
         "结论为不合格、不同意或暂停"},
        {"--to", &flags.addressees, "The organisations that it addresses", "接收方"},
        {"--due", &flags.due, "Deadline for the answer (default: the form's)",
         "答复期限（默认按表单规定）"},
        {"--content", &flags.content,
         "Digest of the data that you examined; it must still be the asset's content",
         "所审查数据的摘要，须与资产当前内容一致"},
        {"--reference", &flags.reference, "Your own reference, so that a retry cannot count twice",
         "业务编号，可防止重试时重复记账"},
        {"--carry-out", &flags.carry_out,
         "Credit the deposit, pay out or admit together with the decision",
         "作出决定的同时办理入账、出金或入会"},
        {"--already-done", &flags.already_done,
         "Only close such a request, because you have carried it out already",
         "此前已办理，仅办结该申请", not_with("--carry-out")},
    });
    add_send_flags(command, flags.sending);
}

}  // namespace

void add_attest_commands(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<AttestFlags>();
    auto* command = app.add_command(
        "attest", "Sign a statement, such as a valuation, a finding or a consent",
        "签署声明，如估值、检查发现的问题或个人同意",
        "sanquan attest key-enterprise --of platform-company --file decision.pdf \\\n"
        "    --as informatisation-authority");
    command->add_options({
        {"form", &flags->form, "A name from `sanquan forms list`",
         "表单名称，见 `sanquan forms list`", mandatory()},
        {"--of", &flags->subject,
         "The subject: an asset code, organisation, sector, id or state key",
         "对象：资产编码、机构、行业、编号或状态键"},
        {"--answers", &flags->answers, "The statement that it answers", "所答复声明的编号"},
    });
    add_statement_flags(command, *flags);
    on_call(command, context, [&context, flags] { return attest(context, *flags); });

    auto* answer =
        app.get_subcommand("statements")
            ->add_command(
                "answer", "Give the answer that a statement waits for", "答复一份待答复的声明",
                "sanquan statements answer STATEMENT --file remedy.pdf --as platform-company");
    answer->add_options({{"statement", &flags->answers, "Statement id", "声明编号", mandatory()}});
    add_statement_flags(answer, *flags);
    on_call(answer, context, [&context, flags] { return answer_statement(context, *flags); });
}

}  // namespace sanquan::cli
