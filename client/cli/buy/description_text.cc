#include "client/cli/buy/description_text.h"

#include <boost/json/array.hpp>
#include <vector>

#include "client/inspect/differences.h"
#include "client/support/visible.h"

namespace sanquan::cli::buy {
namespace {

// `edition` is null for a file that is none.
Result<trade::DescriptionCheck> recount_download(const Context& context,
                                                 const Result<trade::FileInspections>& told,
                                                 trade::PromiseCheck& promises,
                                                 const trade::Edition* edition,
                                                 const std::filesystem::path& file) {
    SANQUAN_TRY(told);
    SANQUAN_TRY_ASSIGN(auto check, trade::check_against_inspection(context, told->counted(), file));
    SANQUAN_TRY(edition == nullptr ? Status() : promises.add_to(check, *told, *edition, file));
    return check;
}

std::string tell_of_recount(const Context& context, const Result<trade::DescriptionCheck>& check,
                            const std::filesystem::path& file, boost::json::object& result) {
    if (check) {
        return tell_of_check(context, *check, file, result);
    }
    context.warn(context.say("{0} was not compared with a signed inspection ({1}).",
                             "未将 {0} 与已签署的检查结果比对（{1}）。", visible(file.string()),
                             text(check.error().code)));
    return {};
}

bool is_first_under_promise(trade::Buyer& buyer, const trade::Edition& edition, TimeMs promised) {
    if (edition.number() <= 1 || edition.record.recorded_ms() < promised.value) {
        return false;
    }
    const auto before = trade::load_edition(buyer, edition.record.asset(), edition.number() - 1);
    return before && before->record.recorded_ms() < promised.value;
}

}  // namespace

std::string tell_of_check(const Context& context, const trade::DescriptionCheck& check,
                          const std::filesystem::path& file, boost::json::object& result) {
    if (check.statement.empty() && check.promise.empty() && !check.has_compared_sample &&
        check.differences.empty()) {
        return {};
    }
    result["checked"] = boost::json::object{
        {"inspection", check.statement},
        {"promise", check.promise},
        {"sample", check.has_compared_sample},
        {"differences", boost::json::array(check.differences.begin(), check.differences.end())}};
    for (const std::string& difference : check.differences) {
        context.warn(context.say("{0} is not as described. {1}", "{0} 与描述不符。{1}",
                                 visible(file.string()), difference));
    }
    std::string lines;
    if (check.differences.empty() && !check.statement.empty()) {
        lines += context.say("Its rows and columns agree with the signed inspection.\n",
                             "其行数和各列与已签署的检查结果一致。\n");
    }
    if (check.differences.empty() && check.has_compared_sample) {
        lines += context.say("It has the columns of the sample.\n", "样例中的各列均在文件中。\n");
    }
    return lines;
}

std::string tell_of_fetched_file(const Context& context, trade::Buyer& buyer,
                                 const trade::FetchReport& report,
                                 const std::filesystem::path& file, boost::json::object& result) {
    const auto told = trade::load_inspections(buyer.ledger, report.what.asset, report.content);
    const Result<trade::Edition> edition =
        report.edition == 0 ? fail(Code::kNotFound)
                            : trade::load_edition(buyer, report.what.asset, report.edition);
    trade::PromiseCheck promises(buyer);
    return tell_of_recount(
        context, recount_download(context, told, promises, edition ? &*edition : nullptr, file),
        file, result);
}

std::string tell_of_fetched_edition(const Context& context, trade::Buyer& buyer,
                                    trade::PromiseCheck& promises, const trade::Edition& edition,
                                    const std::filesystem::path& file, boost::json::object& event) {
    const auto told =
        trade::load_inspections(buyer.ledger, edition.record.asset(), edition.record.content());
    tell_of_recount(context, recount_download(context, told, promises, &edition, file), file,
                    event);
    const auto promise = told ? told->promise : std::nullopt;
    if (!promise || promise->columns.empty() ||
        !is_first_under_promise(buyer, edition, promise->made)) {
        return {};
    }
    std::vector<std::string> labels;
    labels.reserve(promise->columns.size());
    for (const inspect::Column& column : promise->columns) {
        labels.push_back(column.label());
    }
    event["promised_columns"] = boost::json::array(labels.begin(), labels.end());
    const bool is_noted = edition.record.note().find(promise->note) != std::string::npos;
    return context.say("From this edition on, the seller promises these columns: {0}.",
                       "自本版起，卖方承诺提供以下列：{0}。",
                       inspect::column_names_text(context, labels)) +
           (is_noted ? "" : ' ' + visible(promise->note));
}

}  // namespace sanquan::cli::buy
