#include "client/trade/sell/files/series_sale.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <limits>
#include <string>
#include <string_view>

#include "client/api/requests.h"
#include "client/import/catalogues/vocabulary.h"
#include "client/import/sheets/cell_values.h"
#include "client/seller/storage/kept_editions.h"
#include "client/support/answer.h"
#include "client/support/visible.h"
#include "client/trade/dated_name.h"
#include "client/trade/edition_rows.h"
#include "client/trade/first_edition.h"
#include "client/trade/sell/files/desensitising.h"
#include "client/trade/sell/files/file_inspection.h"
#include "client/trade/sell/files/sale_inspection.h"
#include "client/trade/sell/sale_records.h"
#include "ledger/base/number.h"
#include "ledger/codec/json_format.h"
#include "ledger/display/time_text.h"
#include "ledger/model/dataset_rules.h"
#include "ledger/model/day_span.h"

namespace sanquan::trade {
namespace {

// The ledger's own bounds. Checking them here saves the seller the reviews of an asset that it cannot list.
constexpr std::size_t kSoldPlanNameBytesMax = 64;
constexpr std::size_t kSoldFileNameBytesMax = 200;

// DCAT's word. A revision cannot empty a field, so no promise needs a word of its own.
constexpr const char* kIrregular = "irregular";
// Catalogues also have words for "never", which must not make a series.
constexpr auto kIrregularWords = std::to_array<std::string_view>(
    {"IRREGULAR", "AS-NEEDED", "不定期", "不定期更新", "不定时", "按需"});

std::string frequency_in(const std::string& text) {
    std::string period = imports::forms::usual_period(text).value_or("");
    if (!period.empty() || std::ranges::count(kIrregularWords, imports::upper_cell(text)) == 0) {
        return period;
    }
    return kIrregular;
}

std::filesystem::path sold_path(const Sale& sale) {
    return sale.file.object.empty() ? sale.file.path : std::filesystem::path(sale.file.object);
}

Status check_series_options(const Session& session, const SellingParty& party, const Sale& sale) {
    const SaleOptions& options = sale.options;
    for (const auto* option : {&options.updates, &options.history, &options.plan, &options.trial,
                               &options.date, &options.rows}) {
        if (option->is_stated && !party.has_rules_4) {
            return fail(Code::kBadRequest, session.say("--{0} needs rules version 4",
                                                       "--{0} 需要第 4 版规则", option->name));
        }
    }
    const bool counts_uses = sale.options.uses.is_stated && sale.terms.uses != 0;
    for (const auto* option : {&options.updates, &options.history}) {
        if (option->is_stated && (counts_uses || sale.is_api() || sale.options.sealed.is_stated)) {
            return fail(Code::kBadRequest,
                        session.say("--{0} sells a subscription to files, which cannot go with "
                                    "--uses, --sealed or --api",
                                    "--{0} 出售的是文件订阅，不能与 --uses、--sealed 或 --api 同用",
                                    option->name));
        }
    }
    return {};
}

// A batch from before rules version 4 has no edition's record.
Result<bool> is_recorded_edition(const SellingParty& party, Ledger& ledger, const Sale& sale) {
    const std::string content = to_hex(sale.fingerprint);
    const auto batches = load_record<api::CollectionRecord>(ledger, "collection/" + sale.file.asset)
                             .value_or(api::CollectionRecord())
                             .contents();
    const bool is_batch = std::ranges::count(batches, content) > 0;
    if (is_batch || !party.has_rules_4) {
        return is_batch;
    }
    auto request = api::ListEditions(sale.file.asset).newest(true).limit(200);
    for (std::uint64_t before = std::numeric_limits<std::uint32_t>::max(); before != 0;) {
        SANQUAN_TRY_ASSIGN(const auto page, request.get(ledger));
        for (const auto& edition : page.editions()) {
            if (edition.content() == content) {
                return true;
            }
        }
        const std::uint64_t next = page.next_before();
        before = next < before ? next : 0;
        request.before(before);
    }
    return false;
}

Status read_series_state(Ledger& ledger, Sale& sale) {
    SANQUAN_TRY_ASSIGN(const auto page, api::ListEditions(sale.file.asset).limit(1).get(ledger));
    SeriesState& series = sale.series;
    series.is_live = page.series().live();
    // An entrusted series needs no approval of its own.
    series.is_approved = page.series().approved() ||
                         (series.is_live && sale.way.answer.provision().entrusting().status() ==
                                                api::EntrustingStatus::kEntrusted);
    series.frequency = page.series().frequency();
    series.first_date = page.editions().front().date();
    series.has_editions = page.count() > 1 || !series.first_date.empty();
    if (sale.options.rows.is_stated && series.has_editions) {
        SANQUAN_TRY_ASSIGN(const auto first, load_first_edition(ledger, sale.file.asset));
        series.has_other_rows = parse_rows_word(sale.options.rows.text) != first.rows;
    }
    // The answer makes up edition 1 while it has no record.
    if (series.is_approved && !series.has_editions) {
        SANQUAN_TRY_ASSIGN(const auto record,
                           load_record<api::SeriesRecord>(ledger, "series/" + sale.file.asset));
        series.has_editions = record.editions() > 0;
    }
    return {};
}

// An edition passes the same gate as a listing, so it must wait for the certificate and every review.
bool is_left_to_seller(const SaleWay& way) {
    constexpr auto kSellersSteps = std::to_array<std::string_view>(
        {"grant", "license", "aggregate", "process", "withdraw", "unpause", "consent", "share"});
    for (const auto& step : way.answer.steps()) {
        if (step.step() == "offer" || step.step() == "channel" || step.step() == "serve") {
            break;
        }
        if (step.state() != api::SaleStepState::kDone &&
            std::ranges::count(kSellersSteps, step.step()) == 0) {
            return false;
        }
    }
    return true;
}

// A series hardly begins with a file that is years old, so such digits are rather a station's number.
std::string first_date_in_name(const Sale& sale, const std::string& name, TimeMs now) {
    constexpr std::uint64_t kNearMs = 2 * 365ULL * 86'400'000;
    const std::string& frequency = sale.terms.frequency;
    const bool is_slower = frequency == "R/P3M" || frequency == "R/P6M" || frequency == "R/P1Y";
    const std::uint64_t months = frequency == "R/P1M" ? 1 : 0;
    const std::string date = period_in_name(name, is_slower ? 3 : months);
    const bool is_near =
        date >= date_text(TimeMs{now.value - std::min(now.value, kNearMs)}, Zone()) &&
        date <= date_text(TimeMs{now.value + kNearMs}, Zone());
    return is_near ? date : date_in_name(name);
}

}  // namespace

Status read_series_terms(const Session& session, const SellingParty& party, Sale& sale) {
    SANQUAN_TRY(check_series_options(session, party, sale));
    if (sale.options.updates.is_set) {
        sale.terms.frequency = frequency_in(sale.options.updates.text);
        if (sale.terms.frequency.empty()) {
            return bad_choice(
                session, sale, sale.options.updates,
                "hourly | daily | weekly | monthly | working-days | irregular | R/P3D");
        }
        if (sale.terms.frequency == kWorkingDaysFrequency && !party.has_rules_5) {
            return fail(Code::kBadRequest,
                        session.say("a promise of working days needs rules version 5",
                                    "承诺按工作日更新需要第 5 版规则"));
        }
    }
    if (sale.options.date.is_set && !is_dataset_date(sale.options.date.text)) {
        return bad_choice(session, sale, sale.options.date, "2027-01-31");
    }
    if (sale.options.rows.is_set &&
        (sale.options.rows.text.empty() || !parse_rows_word(sale.options.rows.text))) {
        return bad_choice(session, sale, sale.options.rows, "add | replace");
    }
    const std::string history = sale.options.history.text;
    if (history == "all" || history == "全部") {
        sale.terms.history_ms = kAllHistory;
    } else if (sale.options.history.is_set && history != "none" && history != "0") {
        sale.terms.history_ms = parse_duration_ms(history).value_or(0);
        if (sale.terms.history_ms == 0) {
            return bad_choice(session, sale, sale.options.history, "90d | all | none");
        }
    }
    const std::string plan = sale.options.plan.text;
    if (sale.options.plan.is_set &&
        (plan.empty() || plan.size() > kSoldPlanNameBytesMax || visible(plan) != plan ||
         plan.front() == ' ' || plan.back() == ' ')) {
        return bad_choice(session, sale, sale.options.plan,
                          session.say("a name of at most 64 bytes, such as month",
                                      "不超过 64 字节的名称，如 包月"));
    }
    return {};
}

std::string usual_identifier(const Sale& sale) {
    const std::filesystem::path path = sold_path(sale);
    std::string name = path.filename().string();
    if (!sale.options.updates.is_set || date_in_name(name).empty()) {
        return name;
    }
    std::string common = name_without_date(name);
    if (common.empty() && sale.packed_from.empty()) {
        common = path.parent_path().filename().string();
    }
    return common.empty() ? name : common;
}

Status read_series(const SellingParty& party, Ledger& ledger, Sale& sale) {
    SeriesState& series = sale.series;
    // Only a revision makes a one-off file a series, so many files cost one question each, and new ones none.
    const bool is_known_one_off = (series.is_read || sale.has_signed("register")) &&
                                  !series.is_live && !sale.options.updates.is_set;
    if (party.has_rules_4 && !sale.is_api() && !is_known_one_off) {
        SANQUAN_TRY(read_series_state(ledger, sale));
    }
    series.is_read = true;
    const std::string content = sale.way.asset.content();
    if (!sale.has_file() || content.empty() || content == to_hex(sale.fingerprint) ||
        awaits_provider(sale)) {
        sale.is_changed = false;
    } else {
        SANQUAN_TRY_ASSIGN(const bool is_edition, is_recorded_edition(party, ledger, sale));
        sale.is_changed = !is_edition;
    }
    if (will_revise_frequency(sale) && !series.is_live && series.authority.empty()) {
        const boost::json::object dry_run{
            {"sender", party.id},
            {"operations", boost::json::array({to_json(frequency_revision(sale))})}};
        SANQUAN_TRY_ASSIGN(const auto answer,
                           api::DryRun::read(ledger.post(api::DryRunTransaction::kPath, dry_run)));
        const auto code = find_code(answer.receipt().results().front().code());
        // A dry run has no cosigners, so it cannot show what the ledger asks after the co-owners' signatures.
        SANQUAN_TRY_ASSIGN(const auto customers, code == Code::kOwnerSignatureMissing
                                                     ? load_customers(ledger, sale.file.asset)
                                                     : Customers());
        if (code == Code::kSignatureRequired || customers.count > 0) {
            SANQUAN_TRY_ASSIGN(series.authority, load_sector_lead(ledger, sale.file.asset));
        }
    }
    return {};
}

void note_first_edition(const Session& session, TimeMs now, Sale& sale) {
    const std::string content = to_hex(sale.fingerprint);
    const std::string registered = sale.way.asset.content();
    if (!is_series(sale) || !sale.has_file() || (!registered.empty() && registered != content)) {
        return;
    }
    if (sale.options.first_content.text != content) {
        const std::string name = sold_path(sale).filename().string();
        const std::string date = first_date_in_name(sale, name, now);
        const bool fits = name.size() <= kSoldFileNameBytesMax && visible(name) == name &&
                          name.find('\\') == std::string::npos;
        sale.options.first_content.set(content);
        sale.options.first_size.set(std::to_string(sale.size));
        sale.options.first_name.set(fits ? name : "");
        sale.options.first_date.set(date.empty() ? date_text(now, session.zone) : date);
    }
    if (is_declared_personal(sale)) {
        sale.options.first_name.set(impersonal_file_name(sold_path(sale)));
    }
    if (sale.options.date.is_stated) {
        sale.options.first_date.set(sale.options.date.text);
    }
}

bool is_series(const Sale& sale) {
    return sale.series.is_live ||
           (sale.file.asset.empty() ? sale.options.updates.is_set : sale.options.updates.is_stated);
}

bool will_revise_frequency(const Sale& sale) {
    const std::string promised = imports::forms::usual_period(sale.series.frequency).value_or("");
    return !sale.file.asset.empty() && sale.options.updates.is_stated &&
           (!sale.series.is_live ||
            sale.terms.frequency != (promised.empty() ? kIrregular : promised));
}

bool awaits_series_approval(const Sale& sale) {
    return is_series(sale) && (!sale.series.is_approved || will_revise_frequency(sale));
}

wire::Operation frequency_revision(const Sale& sale) {
    wire::Operation operation;
    wire::ReviseDataset& revision = *operation.mutable_revise_dataset();
    revision.set_asset(sale.file.asset);
    revision.mutable_dataset()->set_real_time(true);
    revision.mutable_dataset()->set_accrual_periodicity(sale.terms.frequency);
    revision.set_reason("New editions will appear with this frequency.");
    return operation;
}

bool lacks_first_edition(const Sale& sale) {
    return sale.series.is_approved && !sale.series.has_editions &&
           !sale.way.asset.content().empty() && is_left_to_seller(sale.way);
}

wire::Operation first_edition(const Sale& sale) {
    wire::Operation operation;
    wire::RecordCollection& batch = *operation.mutable_record_collection();
    batch.set_asset(sale.file.asset);
    // With the registered content, the ledger describes what it has, and adds nothing.
    batch.set_content(from_hex(sale.way.asset.content()).value_or(Bytes()));
    wire::EditionNote& note = *batch.mutable_edition();
    note.set_note(note_with_rows(
        "", parse_rows_word(sale.options.rows.text).value_or(EditionRows::kUnstated)));
    if (sale.options.first_content.text == sale.way.asset.content()) {
        note.set_size(parse_whole<std::uint64_t>(sale.options.first_size.text).value_or(0));
        note.set_name(sale.options.first_name.text);
        note.set_date(sale.options.first_date.text);
    }
    if (sale.options.date.is_stated) {
        note.set_date(sale.options.date.text);
    }
    return operation;
}

Status keep_series_file(const Session& session, const SellingParty& party, const Sale& sale) {
    // A ZIP file is never overwritten, and an object stays in its store.
    if (!is_series(sale) || sale.file.path.empty() || !sale.packed_from.empty()) {
        return {};
    }
    SANQUAN_TRY(seller::keep_edition(
        session, party.folder,
        {sale.file.asset, sale.file.path, sale.file.salt, to_hex(sale.fingerprint)}));
    return {};
}

}  // namespace sanquan::trade
