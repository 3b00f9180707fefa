#include "client/cli/reports/table_query.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>
#include <chrono>
#include <iostream>
#include <optional>
#include <utility>

#include "client/api/answers.h"
#include "client/api/request.h"
#include "client/api/requests.h"
#include "client/cli/queries/steps_text.h"
#include "client/cli/reports/alert_text.h"
#include "client/cli/shell/command.h"
#include "client/support/aliases.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/patience.h"
#include "client/support/reader.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "ledger/base/number.h"
#include "ledger/codec/strict_json.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

constexpr std::size_t kTablePageRows = 5'000;
// Six lines about the block, an empty line and the headings.
constexpr std::size_t kCsvOpeningLines = 8;

constexpr auto kStalledMax = std::chrono::seconds(60);

// The words for each default of a request, for when an older node refuses it.
struct LaterParameter {
    std::string_view path;
    const char* name;
    const char* lack;  // what the answer of an older node leaves out
    const char* lack_zh;
};

constexpr LaterParameter kLaterParameters[] = {
    {api::GetAlertsReport::kPath, "custody", "alerts about banks", "存管银行预警"},
    {api::GetAlertsReport::kPath, "deals", "alerts about deals and editions", "订单和版次预警"},
    {api::GetMarketDay::kPath, "net", "refunds and net figures", "退款和净额"},
    {api::GetMarketTrend::kPath, "net", "refunds and net figures", "退款和净额"},
    {api::GetDescendantsReport::kPath, "net", "refunds, and each source's own income",
     "退款及各来源的单独收益"},
    {api::GetDisclosureReport::kPath, "net", "the ledger's revenue", "账本记载的收入"},
    {api::GetTargetsReport::kPath, "net", "the check for repeated editions", "对重复版次的核查"},
    {api::GetTargetsReport::kPath, "obtainable", "the datasets that can be obtained",
     "可获取的数据集"},
    {api::GetCatalogueReport::kPath, "obtainable", "the datasets that can be obtained",
     "可获取的数据集"},
    {api::GetScorecard::kPath, "obtainable", "the datasets that can be obtained", "可获取的数据集"},
};

std::string lack_text(const Context& context, const TableQuery& query,
                      const std::string& parameter) {
    for (const LaterParameter& one : kLaterParameters) {
        if (one.path == query.path && one.name == parameter) {
            return context.chinese ? one.lack_zh : one.lack;
        }
    }
    return parameter;
}

// A question about one rule is about alerts alone.
bool includes_ranking(const TableQuery& query) {
    const auto rule = query.typed.find("rule");
    return query.path == api::GetAlertsReport::kPath &&
           (rule == query.typed.end() || rule->second.empty());
}

// What the screen would show beyond the released table that an export keeps.
std::string left_out_of_export(const Context& context, const TableQuery& query) {
    if (!query.csv && !context.json) {
        return {};
    }
    if (query.path == api::GetStatement::kPath) {
        return context.say(
            "This export leaves out each sum's fee, tax and shares; --details adds them.",
            "本导出不含各笔款项的服务费、税款和分成；可用 --details 列出。");
    }
    if (query.csv && includes_ranking(query)) {
        return context.say(
            "This export leaves out the ranking of pairs; `sanquan report pairs --csv` has it.",
            "本导出不含异常交易关系排名；可用 `sanquan report pairs --csv` 导出。");
    }
    if (query.path == api::GetWaiting::kPath) {
        return context.say(
            "This export leaves out the steps to a sale, open alerts and the cases to approve, and "
            "CSV also the "
            "items' descriptions. The screen shows them.",
            "本导出不含上架步骤、待处理的预警和待审事项，CSV 另不含事项内容；请在屏幕上查看。");
    }
    return query.csv && query.path == api::GetDueReport::kPath
               ? context.say("This export leaves out the items' descriptions; --json has them.",
                             "本导出不含事项内容；可用 --json 查看。")
               : "";
}

// A mistyped party, asset or sector must not look like a quiet day.
Result<std::string> known_id(client::LedgerClient& ledger, const api::Request& request,
                             const std::string& id) {
    const auto record = ledger.get(request.target());
    if (!record && record.error().code != Code::kForbidden &&
        record.error().code != Code::kRateLimited) {
        return tl::unexpected(record.error());
    }
    return id;
}

Result<std::string> period_value(Context& context, client::LedgerClient& ledger,
                                 const std::string& name, const std::string& text) {
    if (text.find_first_not_of("0123456789") == std::string::npos) {
        // A number is a height, but 20261201 was meant as a date unless the ledger is that long.
        if (text.size() == 8 && text.starts_with("20") &&
            !known_id(ledger, api::GetBlockAtTime(text), text)) {
            return fail(Code::kBadRequest,
                        context.say("{0} is not a known height; write a date as 2026-12-01",
                                    "{0} 不是已知的高度；日期请写作 2026-12-01", text));
        }
        return text;
    }
    const auto time =
        parse_time(text, context.zone, name == "from" ? DayEdge::kStart : DayEdge::kEnd,
                   [&] { return context.ledger_time(); });
    if (!time) {
        return fail(Code::kBadRequest,
                    context.say("--{0} {1}: write 2026-12-01, '2026-12-01 09:30', yesterday or -7d",
                                "--{0} {1}：请写作 2026-12-01、'2026-12-01 09:30'、昨天或 -7d",
                                name, text));
    }
    return name == "day" ? date_text(*time, context.zone) : rfc3339_text(*time, context.zone);
}

}  // namespace

Result<std::string> parameter_value(Context& context, client::LedgerClient& ledger,
                                    const std::string& name, const std::string& text) {
    if (name == "from" || name == "to" || name == "at" || name == "day") {
        return period_value(context, ledger, name, text);
    }
    if (name == "party") {
        SANQUAN_TRY_ASSIGN(const std::string party, organisation_named(context, text));
        return known_id(ledger, api::GetOrganisation(party), party);
    }
    if (name == "asset") {
        return known_id(ledger, api::GetAsset(text), text);
    }
    if (name == "sector") {
        SANQUAN_TRY_ASSIGN(const auto code, context.directory().sector_code(text));
        return known_id(ledger, api::ListRecords("sector/" + code), code);
    }
    return text;
}

namespace {

Result<api::Request> table_request(Context& context, client::LedgerClient& ledger,
                                   const TableQuery& query) {
    api::Request request(query.path);
    request.set("zone", zone_text(context.zone));
    request.set("lang", context.say("en", "zh"));
    request.set("format", query.csv ? "csv" : "");
    for (const auto& [name, text] : query.typed) {
        if (!text.empty()) {
            SANQUAN_TRY_ASSIGN(const auto value, parameter_value(context, ledger, name, text));
            request.set(name, value);
        }
    }
    return request;
}

Result<client::HttpResponse> load_table_page(const Context& context, client::LedgerClient& ledger,
                                             const api::Request& request) {
    Progress progress(context, context.say("waiting for the node", "正在等待节点"));
    return ask_patiently([&] { return ledger.get_response(request.target()); },
                         Patience(progress, kStalledMax));
}

Result<api::Tables> read_table_page(const client::HttpResponse& page) {
    auto answer = parse_strict_json(page.body, client::kAnswerBytesMax);
    if (!answer || !answer->is_object()) {
        return fail(Code::kBadAnswer, "the answer holds no table");
    }
    SANQUAN_TRY_ASSIGN(auto read, api::Tables::read(std::move(answer->get_object())));
    if (read.tables().empty()) {
        return fail(Code::kBadAnswer, "the answer holds no table");
    }
    return read;
}

std::size_t count_csv_lines(std::string_view csv) {
    std::size_t lines = 0;
    bool is_quoted = false;
    for (const char c : csv) {
        is_quoted = is_quoted != (c == '"');
        lines += c == '\n' && !is_quoted ? 1U : 0U;
    }
    return lines;
}

// Only answers with a single table have more than one page.
class PagePrinter {
  public:
    // `closing` follows the tables on the screen, and takes the place of the sentence for an empty answer.
    PagePrinter(const Context& context, const TableQuery& query, std::string closing)
        : context_(context), query_(query), closing_(std::move(closing)) {}

    [[nodiscard]] std::size_t rows() const { return rows_; }

    Status print(const client::HttpResponse& page, bool is_first) {
        if (query_.csv) {
            const std::size_t lines = count_csv_lines(page.body);
            rows_ += lines - std::min(lines, is_first ? kCsvOpeningLines : 0);
            std::cout << page.body;
            return {};
        }
        SANQUAN_TRY_ASSIGN(last_, read_table_page(page));
        const api::ListOfView found = last_.tables().front().rows();
        if (!context_.json) {
            const bool is_empty = rows_ == 0 && found.empty() && page.next_cursor.empty();
            std::cout << (is_empty && closing_.empty() ? query_.nothing : "")
                      << tables_screen(context_, last_, query_.layout);
        } else if (!is_first || !page.next_cursor.empty()) {
            stream_rows(found.json());
        }
        rows_ += found.size();
        return {};
    }

    [[nodiscard]] std::uint64_t height() const { return last_.height(); }

    void finish(const std::optional<api::Tables>& ranking) {
        json::object rest = last_.json();
        if (ranking && context_.json) {
            rest["ranking"] = ranking->json();
        } else if (ranking) {
            closing_ += ranking_text(context_, *ranking, query_.layout);
        }
        if (const std::string note = left_out_of_export(context_, query_); !note.empty()) {
            rest["left_out"] = note;
            std::cerr << (query_.csv ? note + '\n' : "");
        }
        if (is_streaming_) {
            json::object first_table = last_.tables().front().json();
            first_table.erase("rows");
            std::cout << "]," << json::serialize(first_table).substr(1);
            rest.erase("tables");
            rest["names"] = std::move(names_);
            rest["currencies"] = std::move(currencies_);
            std::cout << "]," << json::serialize(rest).substr(1) << '\n';
        } else if (!query_.csv) {
            show(context_, rest, closing_ + period_line(context_, last_));
        }
    }

  private:
    // The rows go first; finish() closes the object with the members of the last page.
    void stream_rows(const json::array& found) {
        std::cout << (std::exchange(is_streaming_, true) ? "" : R"({"tables":[{"rows":[)");
        for (std::size_t i = 0; i < found.size(); ++i) {
            std::cout << (rows_ + i == 0 ? "" : ",") << json::serialize(found[i]);
        }
        for (const auto& entry : last_.names().json()) {
            names_[entry.key()] = entry.value();
        }
        for (const auto& entry : last_.currencies().json()) {
            currencies_[entry.key()] = entry.value();
        }
    }

    const Context& context_;
    const TableQuery& query_;
    std::string closing_;
    api::Tables last_;
    json::object names_;
    json::object currencies_;
    std::size_t rows_ = 0;
    bool is_streaming_ = false;
};

// The rows of `waiting` are fixed for programs, so the screen adds the steps to a sale from their own route.
std::string steps_beside(Context& context, client::LedgerClient& ledger, const TableQuery& query) {
    const auto typed = [&](const char* name) { return query.typed.at(name); };
    if (query.path != api::GetWaiting::kPath || query.csv || context.json ||
        query.layout.as.empty() || !(typed("at") + typed("to") + typed("day")).empty()) {
        return {};
    }
    std::string text =
        load_own_steps_text(context, ledger, parse_whole<std::uint16_t>(typed("top")).value_or(0));
    if (has_office_cases(context, ledger)) {
        text += context.say("To see and decide your cases: sanquan approve{0}\n",
                            "查看并办理本方待审事项：sanquan approve{0}\n",
                            visible(flag_with("as", query.layout.as)));
    }
    return text + load_open_alerts_text(context, ledger, query.layout.as);
}

// The alerts are already printed, so a node that cannot rank only causes a warning.
std::optional<api::Tables> ranking_beside(Context& context, client::LedgerClient& ledger,
                                          TableQuery query, std::uint64_t height) {
    query.path = api::GetUnusualPairs::kPath;
    query.typed["at"] = std::to_string(height);
    std::cout.flush();
    auto pages = load_table_pages(context, ledger, query);
    if (!pages) {
        std::cerr << context.say(
            "This node could not rank the pairs of parties; `sanquan report pairs` says why.\n",
            "该节点未能给出异常交易关系排名；可用 `sanquan report pairs` 查看原因。\n");
        return std::nullopt;
    }
    return std::move(pages->front());
}

// Returns whether the limit left rows out.
Result<bool> print_pages(Context& context, client::LedgerClient& ledger, const TableQuery& query,
                         api::Request request) {
    PagePrinter printer(context, query, steps_beside(context, ledger, query));
    Progress progress(context, context.say("rows written", "已输出行数"));
    std::string cursor;
    do {
        if (query.limit > 0) {
            request.set("limit",
                        std::to_string(std::min(query.limit - printer.rows(), kTablePageRows)));
        }
        request.set("cursor", cursor);
        auto page = load_table_page(context, ledger, request);
        if (!page && !cursor.empty()) {
            std::cout << '\n';
            page.error().context += context.say("; the output is incomplete", "；输出不完整");
        }
        SANQUAN_TRY_ASSIGN(const auto loaded, std::move(page));
        if (!cursor.empty() && loaded.next_cursor == cursor) {
            return fail(Code::kBadAnswer, "the node repeats a page; choose another with --node");
        }
        SANQUAN_TRY(printer.print(loaded, cursor.empty()));
        cursor = loaded.next_cursor;
        if (context.columns == 0) {  // on a terminal, the rows themselves show progress
            progress.update(std::to_string(printer.rows()));
        }
    } while (!cursor.empty() && printer.rows() < query.limit && std::cout);
    printer.finish(includes_ranking(query) && !query.csv
                       ? ranking_beside(context, ledger, query, printer.height())
                       : std::nullopt);
    return !cursor.empty();
}

// The node's gross tables count a price that stays in escrow as zero.
void correct_zero_prices(json::object& row, const api::Tables& net) {
    if (member_text(row, "lowest") != "0") {
        return;
    }
    for (const auto& source : net.tables()) {
        for (const auto& other : source.rows()) {
            const auto is_same = [&](const char* name) {
                return member_text(row, name) == member_text(other.json(), name);
            };
            if (other.json().contains("median") && is_same("currency") && is_same("sector") &&
                is_same("trades") && is_same("value")) {
                for (const char* name : {"lowest", "median", "highest"}) {
                    row[name] = member_text(other.json(), name);
                }
                return;
            }
        }
    }
}

// Programs rely on the gross ranking in `tables`, so the screen's tables stand beside it.
Result<bool> print_gross_and_net(Context& context, client::LedgerClient& ledger, TableQuery query,
                                 const api::Request& net_request) {
    SANQUAN_TRY_ASSIGN(const auto net_page, load_table_page(context, ledger, net_request));
    SANQUAN_TRY_ASSIGN(const auto net, read_table_page(net_page));
    query.typed["at"] = std::to_string(net.height());
    SANQUAN_TRY_ASSIGN(auto gross_request, table_request(context, ledger, query));
    gross_request.omit_defaults();
    SANQUAN_TRY_ASSIGN(const auto gross_page, load_table_page(context, ledger, gross_request));
    SANQUAN_TRY_ASSIGN(const auto gross, read_table_page(gross_page));
    json::object both = gross.json();
    for (json::value& source : both["tables"].as_array()) {
        for (json::value& row : source.as_object()["rows"].as_array()) {
            correct_zero_prices(row.as_object(), net);
        }
    }
    both["net"] = net.json();
    show(context, both, "");
    return false;
}

}  // namespace

Result<std::vector<api::Tables>> load_table_pages(Context& context, client::LedgerClient& ledger,
                                                  const TableQuery& query) {
    SANQUAN_TRY_ASSIGN(auto request, table_request(context, ledger, query));
    api::Request plain = request;
    plain.omit_defaults();
    std::vector<api::Tables> pages;
    std::string cursor;
    do {
        request.set("cursor", cursor);
        auto loaded = load_table_page(context, ledger, request);
        // The year's report was released before this parameter, so it must do without it.
        if (!loaded && request.target().ends_with("&obtainable=true") &&
            request.fall_back(loaded.error())) {
            loaded = load_table_page(context, ledger, request);
            std::cerr << context.say(
                "This node's program is older, so {0} counts entries instead of obtainable "
                "files.\n",
                "该节点的程序版本较旧，{0} 统计的是目录条目，而非可获取的文件。\n", query.path);
        }
        if (!loaded && loaded.error().code == Code::kBadRequest &&
            load_table_page(context, ledger, plain)) {
            return fail(
                Code::kUnsupported,
                context.say("this node's program is too old for that; choose another with --node",
                            "该节点的程序版本过旧；请用 --node 改问其他节点"));
        }
        SANQUAN_TRY_ASSIGN(const auto page, std::move(loaded));
        if (!cursor.empty() && page.next_cursor == cursor) {
            return fail(Code::kBadAnswer, "the node repeats a page; choose another with --node");
        }
        SANQUAN_TRY_ASSIGN(pages.emplace_back(), read_table_page(page));
        cursor = page.next_cursor;
    } while (!cursor.empty());
    return pages;
}

Status print_tables(Context& context, const TableQuery& query) {
    if (query.csv && context.json) {
        return fail(Code::kBadRequest,
                    context.say("choose either --csv or --json", "--csv 与 --json 只能选其一"));
    }
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, query.layout.as));
    SANQUAN_TRY_ASSIGN(auto request, table_request(context, ledger, query));
    auto printed = context.json && query.path == api::GetMarketDay::kPath
                       ? print_gross_and_net(context, ledger, query, request)
                       : print_pages(context, ledger, query, request);
    std::string lacks;
    while (!printed && request.fall_back(printed.error())) {
        lacks += context.say("This node's program is older, so the answer leaves out {0}.\n",
                             "该节点的程序版本较旧，结果不含{0}。\n",
                             lack_text(context, query, request.dropped().back()));
        printed = print_pages(context, ledger, query, request);
    }
    SANQUAN_TRY_ASSIGN(const bool has_more, std::move(printed));
    std::cerr << lacks;
    if (!std::cout.flush()) {
        return fail(Code::kIo, context.say("cannot write the output; is the disk full?",
                                           "无法写入输出，请检查磁盘空间"));
    }
    if (has_more && !context.json) {
        std::cerr << context.say("More rows follow. Use --all, or narrow the period with --from.\n",
                                 "还有更多记录。请使用 --all，或用 --from 缩小时段。\n");
    }
    return {};
}

}  // namespace sanquan::cli
