#include "client/portal/local/bank_jobs.h"

#include <boost/json/value_from.hpp>
#include <utility>

#include "client/bank/amending.h"
#include "client/bank/clerk.h"
#include "client/bank/sent_files.h"
#include "client/bank/statements/preview.h"
#include "client/support/answer.h"
#include "client/support/base64.h"
#include "client/support/directory.h"
#include "ledger/base/number.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/strict_json.h"
#include "ledger/model/organisation_id.h"

namespace sanquan::portal {
namespace {

Result<boost::json::object> with_operations(Result<bank::Plan> planned) {
    SANQUAN_TRY_ASSIGN(auto plan, std::move(planned));
    boost::json::array& operations = plan.report["operations"].emplace_array();
    for (const auto& operation : plan.operations) {
        operations.emplace_back(to_json(operation));
    }
    return std::move(plan.report);
}

Result<bank::StatementOptions> statement_options_of(const bank::Clerk& clerk,
                                                    const boost::json::object& given) {
    SANQUAN_TRY_ASSIGN(const auto custody, bank::load_custody(clerk));
    bank::StatementOptions options;
    options.encoding = member_text(given, "encoding");
    options.sheet = member_text(given, "sheet");
    options.columns = member_texts(given, "columns");
    options.opening = member_text(given, "opening");
    if (const std::string order = member_text(given, "date-order"); !order.empty()) {
        options.date_order =
            order == "dmy" ? imports::DateOrder::kDayFirst : imports::DateOrder::kMonthFirst;
    }
    if (const std::string sign = member_text(given, "decimal"); !sign.empty()) {
        options.decimal_sign = sign == "comma" ? ',' : '.';
    }
    return bank::options_for_account(clerk, custody, std::move(options));
}

Result<boost::json::object> import_for_page(const bank::Clerk& clerk, const BankJob& job) {
    SANQUAN_TRY_ASSIGN(const auto options, statement_options_of(clerk, job.arguments));
    SANQUAN_TRY_ASSIGN(const auto bytes, job.fetch("file"));
    SANQUAN_TRY_ASSIGN(const auto statement, bank::read_statement(bytes, options, clerk.session));
    bank::ImportChoice choice;
    choice.dry_run = member_is_true(job.arguments, "dry_run");
    choice.amend = member_text(job.arguments, "amend");
    SANQUAN_TRY_ASSIGN(auto report, with_operations(bank::plan_import(clerk, statement, choice)));
    auto preview = bank::preview_statement(statement, options.exponent, clerk.session);
    preview.rows.erase(preview.rows.begin(), preview.rows.begin() + std::ssize(statement.lines));
    report["summary"] = boost::json::value_from(preview.summary);
    report["skipped_rows"] = boost::json::value_from(preview.rows);
    return report;
}

// The job "payouts" plans the next file, and "payout-file" writes it once the plan is sealed.
Result<boost::json::object> payouts_for_page(const bank::Clerk& clerk, const BankJob& job) {
    bank::PayoutFileOptions options;
    options.is_workbook = member_is_true(job.arguments, "workbook");
    options.encoding = member_text(job.arguments, "encoding");
    SANQUAN_TRY_ASSIGN(options.bank_template, job.fetch("file"));
    if (job.name == "payouts") {
        return with_operations(bank::plan_payouts(clerk, options));
    }
    SANQUAN_TRY_ASSIGN(auto made,
                       bank::finish_payouts(clerk, member_number(job.arguments, "file"),
                                            member_is_true(job.arguments, "again"), options));
    made.report["content"] = to_base64(made.content);
    return std::move(made.report);
}

// The plan refuses a zero, which stands for whatever is not a number.
Result<boost::json::object> split_for_page(const bank::Clerk& clerk,
                                           const boost::json::object& given) {
    std::set<std::uint64_t> lines;
    for (const std::string& line : member_texts(given, "lines")) {
        lines.insert(parse_whole<std::uint64_t>(line).value_or(0));
    }
    std::vector<std::int64_t> parts;
    for (const std::string& part : member_texts(given, "parts")) {
        parts.push_back(static_cast<std::int64_t>(parse_whole<std::uint64_t>(part).value_or(0)));
    }
    return with_operations(bank::plan_split(clerk, lines, parts, member_text(given, "reason")));
}

Result<boost::json::object> run_as_clerk(const bank::Clerk& clerk, const BankJob& job) {
    if (job.name == "import") {
        return import_for_page(clerk, job);
    }
    if (job.name == "waiting") {
        return bank::load_waiting(clerk);
    }
    if (job.name == "return") {
        return with_operations(bank::plan_return(clerk, member_number(job.arguments, "line")));
    }
    if (job.name == "split") {
        return split_for_page(clerk, job.arguments);
    }
    if (job.name == "resume") {
        return with_operations(
            bank::plan_resumption(clerk, member_texts(job.arguments, "settled")));
    }
    if (job.name == "account") {
        SANQUAN_TRY_ASSIGN(const auto content, job.fetch("file"));
        return bank::take_account_file(clerk, content);
    }
    if (job.name == "payouts" || job.name == "payout-file") {
        return payouts_for_page(clerk, job);
    }
    if (job.name == "handed-out") {
        SANQUAN_TRY(bank::mark_handed_out(clerk, member_number(job.arguments, "file")));
        return boost::json::object();
    }
    if (job.name == "reconcile") {
        return with_operations(bank::plan_reconciliation(clerk, member_text(job.arguments, "day")));
    }
    return fail(Code::kBadRequest, "this console has no such job; reload the page");
}

}  // namespace

Result<boost::json::object> run_bank_job(const Session& session,
                                         const std::filesystem::path& folder, const BankJob& job) {
    const std::string id = member_text(job.arguments, "bank");
    const std::string currency = member_text(job.arguments, "currency");
    // SECURITY: both become parts of file names.
    SANQUAN_TRY(check_organisation_id(id));
    SANQUAN_TRY(session.directory().exponent(currency));
    SANQUAN_TRY_ASSIGN(const Chain chain, session.chain());
    const auto ask = [&](const std::string& target) -> Result<boost::json::object> {
        SANQUAN_TRY_ASSIGN(const auto text, job.fetch(target));
        SANQUAN_TRY_ASSIGN(auto answer, parse_strict_json(text, kBankReplyBytesMax));
        if (!answer.is_object()) {
            return fail(Code::kBadEncoding, "a node's answer is a JSON object");
        }
        return std::move(answer.get_object());
    };
    return run_as_clerk({session, ask, chain.suite, id, currency,
                         folder.empty() ? bank::default_folder(session, id) : folder},
                        job);
}

}  // namespace sanquan::portal
