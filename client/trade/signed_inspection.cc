#include "client/trade/signed_inspection.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>
#include <string_view>
#include <utility>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/inspect/differences.h"
#include "client/inspect/hidden_names.h"
#include "client/inspect/inspection_text.h"
#include "client/support/visible.h"
#include "ledger/base/text.h"

namespace sanquan::trade {
namespace {

// A statement has 32 values of 512 bytes. A full piece still has room for one escaped character.
constexpr std::size_t kDetailPiecesMax = 28;
constexpr std::size_t kDetailPieceFullBytes = 500;

// One UTF-8 character, as JSON escapes it.
std::string escaped_character(std::string_view character) {
    std::uint32_t point = static_cast<unsigned char>(character[0]) & (0xFFU >> character.size());
    for (const char byte : character.substr(1)) {
        point = (point << 6U) | (static_cast<unsigned char>(byte) & 0x3FU);
    }
    return point <= 0xFFFFU ? fmt::format("\\u{:04x}", point)
                            : fmt::format("\\u{:04x}\\u{:04x}", 0xD7C0U + (point >> 10U),
                                          0xDC00U + (point & 0x3FFU));
}

// The ledger takes no invisible character in a value, and no space at either end.
std::vector<std::string> detail_pieces(const boost::json::object& details) {
    const std::string whole = boost::json::serialize(details);
    std::vector<std::string> pieces(1);
    for (std::size_t at = 0; at < whole.size();) {
        std::string character(1, whole[at++]);
        while (at < whole.size() && character.size() < 4 &&
               (static_cast<unsigned char>(whole[at]) & 0xC0U) == 0x80U) {
            character += whole[at++];
        }
        std::string& piece =
            pieces.back().size() < kDetailPieceFullBytes ? pieces.back() : pieces.emplace_back();
        const bool is_inner_space =
            character == " " && !piece.empty() && piece.size() + 1 < kDetailPieceFullBytes;
        if (is_inner_space || check_name(character)) {
            piece += character;
        } else {
            piece += check_utf8(character) ? escaped_character(character) : "?";
        }
    }
    return pieces;
}

boost::json::array packed_columns(const std::vector<inspect::Column>& columns) {
    boost::json::array all;
    const boost::json::array defaults{"", "", 0, boost::json::array(), "", ""};
    for (const inspect::Column& column : columns) {
        const auto kinds = column.identifiers == 0
                               ? boost::json::array()
                               : boost::json::array(column.kinds.begin(), column.kinds.end());
        boost::json::array packed{column.name, column.type,  column.empty,
                                  kinds,       column.sheet, column.description};
        while (packed.size() > 2 && packed.back() == defaults[packed.size() - 1]) {
            packed.pop_back();
        }
        all.emplace_back(std::move(packed));
    }
    return all;
}

// Descriptions go first. An inspection then loses its last columns, and those with identifiers last of all.
Result<std::vector<std::string>> fitted_details(boost::json::object details,
                                                std::vector<inspect::Column> columns,
                                                std::vector<inspect::SheetRows> sheets,
                                                std::size_t width, bool may_omit) {
    for (bool is_described = true;; is_described = false) {
        if (columns.size() < width) {
            details["omitted_columns"] = width - columns.size();
        }
        auto& packed = details["sheets"].emplace_array();
        for (const inspect::SheetRows& sheet : sheets) {
            packed.emplace_back(boost::json::array{sheet.name, sheet.rows});
        }
        details["columns"] = packed_columns(columns);
        auto pieces = detail_pieces(details);
        if (pieces.size() <= kDetailPiecesMax) {
            return pieces;
        }
        if (is_described) {
            std::ranges::for_each(columns, [](inspect::Column& one) { one.description.clear(); });
            continue;
        }
        if (!may_omit || columns.empty()) {
            return fail(Code::kTooLong,
                        "one statement holds about 14 kB of column names, explanations and notes");
        }
        const std::size_t kept = columns.size() * kDetailPiecesMax / pieces.size();
        for (std::size_t i = columns.size(); i > 0 && columns.size() > kept; --i) {
            if (columns[i - 1].identifiers == 0) {
                columns.erase(columns.begin() + static_cast<std::ptrdiff_t>(i - 1));
            }
        }
        columns.resize(kept);
        std::erase_if(sheets, [&](const inspect::SheetRows& sheet) {
            return std::ranges::count(columns, sheet.name, &inspect::Column::sheet) == 0;
        });
    }
}

wire::Operation detailed_statement(const char* form, const std::string& asset,
                                   std::vector<std::pair<const char*, std::string>> values,
                                   const std::vector<std::string>& pieces) {
    for (const std::string& piece : pieces) {
        values.emplace_back("details", piece);
    }
    wire::Operation operation;
    wire::MakeStatement& statement = *operation.mutable_make_statement();
    statement.set_form(form);
    statement.set_subject("asset/" + asset);
    for (const auto& [name, value] : values) {
        wire::Fact& fact = *statement.add_values();
        fact.set_name(name);
        fact.set_value(value);
    }
    return operation;
}

std::vector<inspect::Column> stated_columns(const api::ListOfInspectedColumn& stated) {
    std::vector<inspect::Column> columns;
    for (const api::InspectedColumn& one : stated) {
        const auto kinds = one.kinds();
        columns.push_back({one.name(),
                           one.sheet(),
                           one.type(),
                           one.empty_(),
                           one.identifiers(),
                           {kinds.id_number(), kinds.mobile(), kinds.bank_card(), kinds.email()},
                           one.description()});
    }
    return columns;
}

// SECURITY: it cannot fail, so that no seller's statement can block an office's queue.
std::optional<SignedInspection> stated_inspection(const api::SignedInspection& stated) {
    if (stated.statement().empty()) {
        return std::nullopt;
    }
    SignedInspection one;
    one.statement = stated.statement();
    one.signer = stated.signer();
    one.made = TimeMs{stated.made_ms()};
    one.omitted_columns = stated.omitted_columns();
    one.contradicts = stated.contradicts();
    for (const std::string& label : stated.explanations().keys()) {
        one.explanations[label] = stated.explanations().of(label);
    }
    const api::Inspection result = stated.result();
    one.result.version = result.version();
    one.result.skipped_files = result.skipped_files();
    one.result.layout = inspect::layout_from_json(result.layout().json());
    one.result.bytes = result.bytes();
    one.result.rows = result.rows();
    one.result.repeated_rows = result.repeated_rows();
    one.result.is_repeated_estimated = result.repeated_rows_estimated();
    for (const auto& sheet : result.sheets()) {
        one.result.sheets.push_back({sheet.name(), sheet.rows()});
    }
    one.result.columns = stated_columns(result.columns());
    return one;
}

std::string promise_line(const Language& language, const std::optional<ColumnPromise>& promise) {
    if (!promise) {
        return {};
    }
    std::vector<std::string> labels;
    for (const inspect::Column& column : promise->columns) {
        labels.push_back(column.label());
    }
    return language.say("The seller promises these columns in every edition: {0}\n",
                        "卖方承诺各版次均包含以下各列：{0}\n",
                        inspect::column_names_text(language, labels));
}

}  // namespace

Result<FileInspections> read_inspections(const boost::json::object& holder) {
    FileInspections found;
    const auto answer = api::InspectionsAnswer(api::Part::unchecked(holder));
    if (!answer.has_inspections() && !answer.has_inspections_v2()) {
        return found;
    }
    const auto either = answer.has_inspections() ? answer.inspections() : answer.inspections_v2();
    SANQUAN_TRY_ASSIGN(const auto stated, api::FileInspections::read(either.json()));
    found.knows_layouts = stated.knows_layouts();
    found.is_supported = true;
    found.may_sign = stated.may_sign();
    SANQUAN_TRY_ASSIGN(found.file, from_hex(stated.file()));
    found.seller = stated_inspection(stated.seller());
    found.office = stated_inspection(stated.office());
    found.latest = stated_inspection(stated.latest());
    found.before = stated_inspection(stated.before());
    if (stated.has_promise()) {
        const auto promise = stated.promise();
        found.promise =
            ColumnPromise{promise.statement(), promise.signer(), TimeMs{promise.made_ms()},
                          stated_columns(promise.columns()), promise.note()};
    }
    found.json = stated.json();
    return found;
}

Result<FileInspections> load_inspections(const GetAnswer& get, const std::string& asset,
                                         ByteView file) {
    const auto answer = api::GetInspections(asset).file(to_hex(file)).get_json(get);
    if (!answer && answer.error().code != Code::kNotFound &&
        answer.error().code != Code::kNoSuchResource) {
        return tl::unexpected(answer.error());
    }
    return read_inspections(answer.value_or(boost::json::object()));
}

Result<FileInspections> load_inspections(Ledger& ledger, const std::string& asset, ByteView file) {
    return load_inspections([&](const std::string& target) { return ledger.get(target); }, asset,
                            file);
}

bool FileInspections::can_carry(const inspect::Inspection& result) const {
    return knows_layouts || !inspect::needs_second_form(result);
}

SignedInspection with_names_of(const inspect::Inspection& file, SignedInspection stated) {
    const auto hidden = inspect::with_hidden_names(file, stated.result.layout).columns;
    for (inspect::Column& column : stated.result.columns) {
        auto place = std::ranges::find(hidden, column.label(), &inspect::Column::label);
        if (place == hidden.end() && stated.result.layout.hides_names()) {
            place = std::ranges::find(hidden, column.name, &inspect::Column::name);
        }
        if (place == hidden.end()) {
            continue;
        }
        const inspect::Column& named =
            file.columns.at(static_cast<std::size_t>(place - hidden.begin()));
        if (auto reason = stated.explanations.extract(column.label())) {
            stated.explanations[named.label()] = reason.mapped();
        }
        column.name = named.name;
        column.sheet = named.sheet;
    }
    return stated;
}

Result<wire::Operation> make_inspection(const std::string& asset, ByteView file,
                                        const inspect::Inspection& result,
                                        const Explanations& explanations) {
    const inspect::Inspection listed = inspect::with_hidden_names(result, result.layout);
    boost::json::object details{{"version", result.version},
                                {"skipped_files", result.skipped_files},
                                {"bytes", result.bytes},
                                {"repeated_rows", result.repeated_rows}};
    if (result.is_repeated_estimated) {
        details["repeated_rows_estimated"] = true;
    }
    details["layout"] = inspect::layout_json(result.layout);
    if (inspect::needs_second_form(result)) {
        details["form"] = 2;
    }
    // An explanation that is carried over may name a table or a column of an earlier file.
    Explanations published = result.layout.hides_names() ? Explanations() : explanations;
    for (std::size_t i = 0; i < result.columns.size(); ++i) {
        if (const auto reason = explanations.find(result.columns[i].label());
            reason != explanations.end()) {
            published[listed.columns[i].label()] = reason->second;
        }
    }
    std::erase_if(published, [](const auto& one) { return one.second.empty(); });
    if (!published.empty()) {
        auto& reasons = details["explanations"].emplace_object();
        for (const auto& [label, reason] : published) {
            reasons[label] = reason;
        }
    }
    std::uint64_t unexplained = 0;
    for (const inspect::Column& column : result.columns) {
        unexplained += explanations.contains(column.label()) ? 0 : column.identifiers;
    }
    SANQUAN_TRY_ASSIGN(const auto pieces, fitted_details(details, listed.columns, listed.sheets,
                                                         result.columns.size(), /*may_omit=*/true));
    return detailed_statement("data-inspection", asset,
                              {{"file", to_hex(file)},
                               {"rows", std::to_string(result.rows)},
                               {"identifiers", std::to_string(result.identifiers())},
                               {"unexplained", std::to_string(unexplained)}},
                              pieces);
}

Result<wire::Operation> make_promise(const std::string& asset,
                                     const std::vector<inspect::Column>& columns,
                                     const std::string& note) {
    std::vector<inspect::Column> promised = columns;
    for (inspect::Column& column : promised) {
        column.empty = column.identifiers = 0;
    }
    boost::json::object details;
    details["note"] = note;
    SANQUAN_TRY_ASSIGN(const auto pieces, fitted_details(details, std::move(promised), {},
                                                         columns.size(), /*may_omit=*/false));
    return detailed_statement("column-promise", asset, {}, pieces);
}

std::string counts_text(const Language& language, const inspect::Inspection& result) {
    const std::string summary = inspect::summary_text(language, result);
    return (result.is_inspected() && result.skipped_files == 0) || result.identifiers() > 0
               ? language.say("{0}; identifiers of people: {1}", "{0}；个人标识 {1} 个", summary,
                              inspect::count_text(result.identifiers()))
               : summary;
}

std::string inspections_text(const Language& language, const FileInspections& inspections) {
    const SignedInspection* counted = inspections.counted();
    if (counted == nullptr) {
        return language.say("The file is not inspected.\n", "该文件未经检查。\n") +
               promise_line(language, inspections.promise);
    }
    std::string text = inspections.office
                           ? language.say("Counted by the office {0}: ", "经主管部门 {0} 统计：",
                                          visible(counted->signer))
                           : language.say("As the seller says: ", "据卖方声明：");
    text += inspect::inspection_text(language, counted->result);
    if (counted->result.layout.hides_names()) {
        text += language.say("Numbers stand for the names that are not published.\n",
                             "未公开的名称以序号代替。\n");
    }
    if (counted->omitted_columns != 0) {
        text += language.say("Further columns that are not listed: {0}\n", "另有 {0} 列未列出。\n",
                             inspect::count_text(counted->omitted_columns));
    }
    if (inspections.before) {
        text += language.say("Before desensitising: {0}\n", "脱敏前：{0}\n",
                             counts_text(language, inspections.before->result));
    }
    if (inspections.office && counted->contradicts) {
        text += language.say("THE OFFICE FOUND THE SELLER'S COUNTS TO BE WRONG.\n",
                             "【声明不实】主管部门的统计与卖方的声明不符。\n");
        if (inspections.seller) {
            text += language.say("The seller says: {0}\n", "卖方声明：{0}\n",
                                 counts_text(language, inspections.seller->result));
        }
    }
    const auto& explaining = inspections.seller ? inspections.seller : inspections.latest;
    text += explaining ? explanations_text(language, explaining->explanations) : "";
    return text + promise_line(language, inspections.promise);
}

std::string explanations_text(const Language& language, const Explanations& explanations) {
    std::string text;
    for (const auto& [label, reason] : explanations) {
        text += language.say("The seller says that {0} is not personal: {1}\n",
                             "卖方说明“{0}”不属于个人信息：{1}\n", visible(label), visible(reason));
    }
    return text;
}

}  // namespace sanquan::trade
