#include "client/trade/sell/files/sale_inspection.h"

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <cstddef>
#include <vector>

#include "client/api/requests.h"
#include "client/inspect/declared_types.h"
#include "client/inspect/differences.h"
#include "client/inspect/hidden_names.h"
#include "client/seller/storage/fingerprints.h"
#include "client/support/quota_dry_run.h"
#include "client/support/read_file.h"
#include "client/support/visible.h"
#include "client/trade/column_changes.h"
#include "client/trade/edition_layout.h"
#include "client/trade/sell/entrusting_plan.h"
#include "client/trade/sell/files/file_inspection.h"
#include "client/trade/sell/files/series_sale.h"
#include "client/trade/sell/sale_quotas.h"
#include "ledger/codec/strict_json.h"
#include "ledger/crypto/digest.h"

namespace sanquan::trade {
namespace {

// BOUND: the sale's note keeps the schema.
constexpr std::size_t kNotedSchemaBytesMax = 256U << 10U;
// BOUND: a file gets its other line ends in memory.
constexpr std::size_t kResavedFileBytesMax = 16U << 20U;

bool sells_table(const Sale& sale) {
    return sale.has_file() && !sale.is_changed && sale.inside.file.is_inspected();
}

std::vector<inspect::Column> columns_to_promise(const Sale& sale) {
    if (sale.options.promise_columns.text != "yes" || sale.inside.file.layout.hides_columns) {
        return {};
    }
    auto columns = expected_columns(sale.inside.file);
    for (const inspect::Column& stated : sale.inside.schema) {
        const auto column = std::ranges::find(columns, stated.label(), &inspect::Column::label);
        // A field that only describes its column must not loosen the promise, and identifiers always count as strings.
        if (column != columns.end() && stated.type != "any" && column->type != "string") {
            column->type = stated.type;
        }
    }
    return sale.inside.file.layout.hides_tables ? without_tables(columns) : columns;
}

Status check_sold_identifiers(const Session& session, const Sale& sale) {
    const SaleInspection& inside = sale.inside;
    if (const auto found = unexplained_columns(inside.file, inside.explanations);
        !found.empty() && sale.options.provider.is_set && !sale.is_changed) {
        return fail(Code::kUndeclaredIdentifiers, unexplained_text(session, found));
    }
    // Personal data may have no sample at all, which check_publicity says.
    if (is_declared_personal(sale)) {
        return {};
    }
    // A changed file is not sold by this run; `publish` judges it.
    if (const auto found = unexplained_columns(inside.file, inside.explanations);
        !found.empty() && !sale.is_changed) {
        if (is_entrusted(sale) && sale.file.asset.empty()) {
            return fail(Code::kUndeclaredIdentifiers,
                        session.say("{0} To entrust it as personal data, add --source personal.",
                                    "{0}如按个人数据授权运营，请加 --source personal。",
                                    unexplained_text(session, found)));
        }
        // A new identifier would make an operator the owner.
        if (sale.is_provided || (!sale.way.owners.empty() && !sale.options.identifier.is_set &&
                                 !sale.way.owners.contains(sale.terms.seller))) {
            return fail(Code::kUndeclaredIdentifiers, unexplained_text(session, found));
        }
        return fail(Code::kUndeclaredIdentifiers,
                    session.say("{0} To sell it as personal data, add {1}.",
                                "{0}如按个人数据出售，请加 {1}。", unexplained_text(session, found),
                                sale.file.asset.empty() ? "--source personal"
                                                        : "--source personal --identifier NAME"));
    }
    if (const auto found = unexplained_columns(inside.sample, inside.explanations);
        !found.empty()) {
        return fail(Code::kUndeclaredIdentifiers,
                    session.say("anybody could read the sample, in which {0}",
                                "样例对任何人公开，其中 {0}", unexplained_text(session, found)));
    }
    return {};
}

bool lacks_signed_inspection(const Sale& sale) {
    const SaleInspection& inside = sale.inside;
    if (!sells_table(sale) || !inside.known.may_sign || inside.is_signed || inside.stays_unsigned) {
        return false;
    }
    if (!inside.known.can_carry(inside.file)) {
        return false;
    }
    const auto& earlier = inside.known.seller;
    const auto declared = [](const inspect::Column& one) {
        return std::pair(one.type, one.description);
    };
    return !earlier || with_names_of(inside.file, *earlier).explanations != inside.explanations ||
           earlier->result.layout.hides_columns != inside.file.layout.hides_columns ||
           !inspect::differences(Language(), earlier->result, inside.file, earlier->omitted_columns)
                .empty() ||
           (sale.options.schema.is_stated &&
            (earlier->result.layout.schema != inside.file.layout.schema ||
             !std::ranges::equal(earlier->result.columns, inside.file.columns, {}, declared,
                                 declared)));
}

// Whoever promises columns asks for their names to be published. For personal data, that is not enough.
void choose_sale_names(Sale& sale) {
    SaleInspection& inside = sale.inside;
    const bool is_personal = is_declared_personal(sale);
    const bool is_confirmed = sale.options.header_rows.is_set ||
                              (!is_personal && sale.options.promise_columns.text == "yes");
    auto stated = is_confirmed ? inside.file.columns : inside.schema;
    const auto published = published_columns(inside.known);
    stated.insert(stated.end(), published.begin(), published.end());
    inspect::choose_hidden_names(inside.file, is_personal, stated);
}

// A colleague who repeats the sale must not undo a correction.
Status read_by_signed_layout(const Session& session, const SellingParty& party, Sale& sale) {
    SaleInspection& inside = sale.inside;
    const SaleOptions& options = sale.options;
    const inspect::TypedDialect typed{options.header_rows.text, options.delimiter.text,
                                      options.quoting.text};
    const auto read = [&](inspect::Layout layout) {
        layout.schema = options.schema.is_stated ? inside.stated_layout.schema : layout.schema;
        return load_file_inspection(session, party.folder, sale.file, to_hex(sale.fingerprint),
                                    layout);
    };
    if (sells_table(sale) && !inside.known.seller && inside.known.latest) {
        SANQUAN_TRY_ASSIGN(inside.file, inspect_edition(session, read, inside.known, typed));
    }
    if (!sale.has_file() || !inside.known.seller) {
        return {};
    }
    inspect::Layout layout = inside.known.seller->result.layout;
    if (!layout.is_new_reading && layout.schema.empty()) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(layout.dialect, inspect::parse_dialect(session, typed, layout.dialect));
    if (layout.dialect != inside.file.layout.dialect ||
        layout.schema != inside.file.layout.schema) {
        SANQUAN_TRY_ASSIGN(inside.file, read(layout));
    }
    return {};
}

Bytes with_other_line_ends(const Bytes& bytes) {
    const bool has_returns = bytes.find("\r\n") != Bytes::npos;
    Bytes other;
    std::size_t start = 0;
    for (std::size_t end = bytes.find('\n'); end != Bytes::npos; end = bytes.find('\n', start)) {
        const std::size_t dropped = end > start && bytes[end - 1] == '\r' ? 1 : 0;
        other.append(bytes, start, end - start - dropped).append(has_returns ? "\n" : "\r\n");
        start = end + 1;
    }
    return other.append(bytes, start);
}

std::string asset_with_content(const SellingParty& party, Ledger& ledger, const Sale& sale,
                               const Bytes& content) {
    wire::Operation operation;
    wire::RegisterAsset& registration = *operation.mutable_register_asset();
    registration = sale.registration;
    registration.set_content(content);
    make_sole_owner(party, registration);
    DryRun dry_run;
    if (!dry_run.add(operation)) {
        return {};
    }
    // This is advice, so a dry run that the node declines must not prevent the sale.
    const auto answer =
        api::DryRun::read(ledger.post(api::DryRunTransaction::kPath, dry_run.request(party.id)));
    const auto result = answer.value_or(api::DryRun()).receipt().results().front();
    for (const auto& fact : result.facts()) {
        if (fact.name() == "same_content_as") {
            return fact.value();
        }
    }
    return {};
}

}  // namespace

bool is_declared_personal(const Sale& sale) {
    return sale.way.asset.empty()
               ? sale.registration.source_class() == wire::PERSONAL_DATA
               : sale.way.asset.source_class() == api::SourceClass::kPersonalData;
}

Status read_inspection_choices(const Session& session, const SellingParty& party, Sale& sale) {
    SaleOptions& options = sale.options;
    SANQUAN_TRY(check_explanations(session, options.not_personal.text));
    for (const auto* option : {&options.schema, &options.promise_columns}) {
        if (option->is_stated && option->text != "no" && !party.has_rules_5) {
            return fail(Code::kBadRequest, session.say("--{0} needs rules version 5",
                                                       "--{0} 需要第 5 版规则", option->name));
        }
    }
    if (options.not_personal.is_stated && !sale.has_file() && !options.sample.is_set) {
        return fail(Code::kBadRequest,
                    session.say("--not-personal needs the file", "--not-personal 须同时指定文件"));
    }
    if (options.schema.is_stated) {
        SANQUAN_TRY_ASSIGN(const auto schema, inspect::load_table_schema(options.schema.text));
        options.schema_json.set(boost::json::serialize(inspect::table_schema(schema.columns)));
        options.cell_rules.set(schema.cell_rules);
        if (options.schema_json.text.size() + schema.cell_rules.size() > kNotedSchemaBytesMax) {
            return bad_choice(
                session, sale, options.schema,
                session.say("a schema of at most 256 KiB", "不超过 256 KiB 的表结构"));
        }
    }
    if (const auto noted = parse_strict_json(options.schema_json.text)) {
        SANQUAN_TRY_ASSIGN(sale.inside.schema, inspect::columns_of_schema(*noted));
        sale.inside.stated_layout.schema = options.cell_rules.text;
    }
    SANQUAN_TRY_ASSIGN(
        sale.inside.stated_layout.dialect,
        inspect::parse_dialect(
            session, {options.header_rows.text, options.delimiter.text, options.quoting.text}));
    return {};
}

Status inspect_sale(const Session& session, const SellingParty& party, Sale& sale) {
    SaleInspection& inside = sale.inside;
    if (sale.has_file()) {
        SANQUAN_TRY_ASSIGN(inside.file,
                           load_file_inspection(session, party.folder, sale.file,
                                                to_hex(sale.fingerprint), inside.stated_layout));
        warn_of_unread_parts(session, sale.file.path, inside.file);
    }
    if (!sale.sample.empty()) {
        inside.sample = inspect::inspect_bytes(sale.sample);
        warn_of_unread_parts(session, sale.options.sample.text, inside.sample);
        const auto fit = inspect::fit_of_sample(inside.sample, inside.file);
        if (sale.has_file() && !fit.missing.empty()) {
            inside.misfit = session.say("{0} Buyers will not accept the delivery.",
                                        "{0}买方将不予验收。", inspect::misfit_text(session, fit));
        }
    }
    return sale.options.schema.is_stated
               ? inspect::check_declared_types(session, sale.inside.file, sale.inside.schema)
               : Status();
}

Status read_inspections_of_sale(const Session& session, const SellingParty& party, Ledger& ledger,
                                Sale& sale) {
    SaleInspection& inside = sale.inside;
    const SaleOption& promise = sale.options.promise_columns;
    const bool matters = sells_table(sale) || !sale.sample.empty() || promise.is_stated;
    if (matters && party.has_rules_5 && !sale.file.asset.empty() &&
        inside.known_of != sale.file.asset) {
        SANQUAN_TRY_ASSIGN(inside.known,
                           load_inspections(ledger, sale.file.asset, sale.fingerprint));
        inside.known_of = sale.file.asset;
        if (inside.known.may_sign && !inside.known.seller && !inside.known.can_carry(inside.file)) {
            warn_of_old_node(session);
        }
    }
    SANQUAN_TRY(read_by_signed_layout(session, party, sale));
    choose_sale_names(sale);
    // What was signed for this file stands, unless this run says something else.
    const auto& earlier = inside.known.seller ? inside.known.seller : inside.known.latest;
    if (earlier) {
        const SignedInspection named = with_names_of(inside.file, *earlier);
        inside.explanations = named.explanations;
        inspect::describe_columns(inside.file, named.result.columns);
    }
    if (!earlier || sale.options.schema.is_stated) {
        inspect::describe_columns(inside.file, inside.schema);
        inspect::declare_types(inside.file, inside.schema);
    }
    Explanations typed;
    add_explanations(sale.options.not_personal.text, inside.file, typed);
    add_explanations(sale.options.not_personal.text, inside.sample, typed);
    if (sale.options.not_personal.is_stated) {
        inside.explanations.swap(typed);
    }
    inside.explanations.merge(typed);
    SANQUAN_TRY(check_sold_identifiers(session, sale));
    if (!promise.is_stated || promise.text != "yes") {
        return {};
    }
    if (!is_series(sale) || !sells_table(sale)) {
        return fail(
            Code::kBadRequest,
            session.say(
                "--promise-columns needs a series (--updates), and a table that is one of its "
                "editions",
                "--promise-columns 只适用于系列（--updates），且所给文件须为属于该系列版次的表格"));
    }
    // A promise that is too long must show before the registration.
    SANQUAN_TRY(make_promise(sale.file.asset, columns_to_promise(sale)));
    return {};
}

bool could_promise_columns(const SellingParty& party, const Sale& sale) {
    return party.has_rules_5 && !sale.failure && is_series(sale) && !sale.series.is_live &&
           sells_table(sale) && !sale.options.promise_columns.is_set &&
           !sale.inside.file.layout.hides_columns &&
           make_promise(sale.file.asset, expected_columns(sale.inside.file));
}

bool will_change_promise(const Sale& sale) {
    const SaleOption& option = sale.options.promise_columns;
    const FileInspections& known = sale.inside.known;
    // A remembered choice goes only with the first inspection. Otherwise it would undo what `publish` has changed since.
    const bool is_first = option.text == "yes" && !known.latest && !known.promise &&
                          sells_table(sale) && !sale.inside.stays_unsigned;
    if (sale.inside.has_changed_promise || (!option.is_stated && !is_first) ||
        (option.text == "yes" && sale.inside.file.layout.hides_columns)) {
        return false;
    }
    return columns_to_promise(sale) != known.promise.value_or(ColumnPromise()).columns;
}

Status add_inspection_moves(const Sale& sale, SaleMoves& moves) {
    const SaleInspection& inside = sale.inside;
    if (sale.way.asset.content().empty() || !inside.known.is_supported) {
        return {};
    }
    if (will_change_promise(sale)) {
        moves.steps.emplace_back("promise");
        SANQUAN_TRY_ASSIGN(moves.operations.emplace_back(),
                           make_promise(sale.file.asset, columns_to_promise(sale)));
    }
    if (lacks_signed_inspection(sale)) {
        moves.steps.emplace_back("inspection");
        SANQUAN_TRY_ASSIGN(
            moves.operations.emplace_back(),
            make_inspection(sale.file.asset, sale.fingerprint, inside.file, inside.explanations));
    }
    return {};
}

bool note_inspection_step(const std::string& step, Sale& sale) {
    if (step != "inspection" && step != "promise") {
        return false;
    }
    (step == "promise" ? sale.inside.has_changed_promise : sale.inside.is_signed) = true;
    return true;
}

void find_original(const Session& session, const SellingParty& party, Ledger& ledger, Sale& sale) {
    // SECURITY: the node would learn the unsalted fingerprint, and could test guesses about people against it.
    if (sale.failure || sale.file.path.empty() || !sale.file.asset.empty() ||
        !sale.same_content_as.empty() || is_declared_personal(sale)) {
        return;
    }
    if (!sale.file.salt.empty()) {
        const auto plain = seller::load_file_fingerprint(session, party.folder, sale.file.path, {});
        sale.same_content_as =
            asset_with_content(party, ledger, sale, from_hex(plain.value_or("")).value_or(Bytes()));
    }
    if (!sale.same_content_as.empty() || !sells_table(sale) || sale.size > kResavedFileBytesMax) {
        return;
    }
    if (const auto bytes = read_whole_file(sale.file.path, kResavedFileBytesMax)) {
        const Digest other = hash(party.chain.content_hash(), {with_other_line_ends(*bytes)});
        sale.same_content_as = asset_with_content(party, ledger, sale, Bytes(other.bytes()));
    }
}

}  // namespace sanquan::trade
