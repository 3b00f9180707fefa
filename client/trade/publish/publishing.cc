#include "client/trade/publish/publishing.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "client/api/requests.h"
#include "client/inspect/declared_types.h"
#include "client/inspect/hidden_names.h"
#include "client/seller/storage/kept_editions.h"
#include "client/seller/storage/samples.h"
#include "client/support/answer.h"
#include "client/support/shell_word.h"
#include "client/trade/edition_layout.h"
#include "client/trade/publish/earlier_editions.h"
#include "client/trade/publish/edition_file.h"
#include "client/trade/publish/repeat_rule.h"
#include "client/trade/publish/uploading.h"
#include "client/trade/sell/files/file_inspection.h"
#include "client/trade/sell/sale_note.h"
#include "ledger/base/limits.h"
#include "ledger/base/number.h"
#include "ledger/codec/json_format.h"
#include "ledger/crypto/digest.h"
#include "ledger/crypto/random.h"
#include "ledger/display/time_text.h"
#include "ledger/model/dataset_rules.h"

namespace sanquan::trade {
namespace {

// BOUND: the copies that are read in search of a table.
constexpr std::size_t kComparedEditionsMax = 10;

Status check_publish_request(const Session& session, const PublishRequest& request) {
    if (!seller::is_plain_code(request.asset)) {
        return fail(
            Code::kBadAssetCode,
            session.say("'{0}' is not an asset's code; write `sanquan publish ASSET FILE`",
                        "'{0}' 不是资产编码；请写作 `sanquan publish 资产 文件`", request.asset));
    }
    if (!request.date.empty() && !is_dataset_date(request.date)) {
        return fail(Code::kBadRequest,
                    session.say("--date '{0}': write 2027-01-31, 2027-01 or 2027-01-31T08:00:00Z",
                                "--date '{0}'：请写作 2027-01-31、2027-01 或 2027-01-31T08:00:00Z",
                                request.date));
    }
    if (!parse_rows_word(request.rows)) {
        return fail(Code::kBadRequest, session.say("--rows: give add or replace",
                                                   "--rows：请填写 add（增量）或 replace（全量）"));
    }
    SANQUAN_TRY(inspect::parse_dialect(session, request.dialect));
    return check_explanations(session, request.not_personal);
}

std::uint64_t edition_in_fact(const api::Receipt& receipt, const char* name) {
    for (const auto& result : receipt.results()) {
        for (const auto& fact : result.facts()) {
            if (fact.name() == name) {
                return parse_whole<std::uint64_t>(fact.value()).value_or(0);
            }
        }
    }
    return 0;
}

Code last_code_of(const api::DryRun& dry_run) {
    const auto results = dry_run.receipt().results();
    return find_code(results.empty() ? dry_run.receipt().code() : results.back().code())
        .value_or(Code::kBadAnswer);
}

class PublishRun {
  public:
    PublishRun(const Session& session, const SellerLedger& seller, PublishRequest request,
               EditionFile& file)
        : session_(session),
          seller_(seller),
          ledger_(*seller.ledger),
          is_server_(seller.is_server),
          request_(std::move(request)),
          file_(file) {}

    Result<Publication> run() {
        SANQUAN_TRY(load_editions());
        SANQUAN_TRY(read_table_options());
        SANQUAN_TRY(load_fingerprint());
        describe();
        if (repeats().takes_one_edition()) {
            SANQUAN_TRY(load_editions_back_to(ledger_, request_.asset, result_.series,
                                              repeats().effective_date(), recent_));
        }
        if (const auto same = repeats().find_repeat()) {
            SANQUAN_TRY(repeat(*same));
            return result_;
        }
        SANQUAN_TRY(check_server_may_publish());
        SANQUAN_TRY_ASSIGN(const std::uint32_t corrected, repeats().find_corrected());
        if (corrected != 0) {
            request_.replaces = corrected;
            describe();
        }
        SANQUAN_TRY(look_inside());
        if (result_.outcome == PublishOutcome::kRefused) {
            return result_;
        }
        SANQUAN_TRY_ASSIGN(const auto operation, make_operation());
        SANQUAN_TRY(try_out(operation));
        if (result_.outcome != PublishOutcome::kNotSigned) {
            return result_;
        }
        request_.on_checked(result_);
        if (!request_.is_dry_run && (is_series() || request_.agrees_to_correct())) {
            SANQUAN_TRY(record(operation));
        }
        return result_;
    }

  private:
    [[nodiscard]] bool is_series() const { return result_.series.live(); }

    [[nodiscard]] RepeatRule repeats() const {
        return {session_,       ledger_, request_, file_,   note_,
                result_.series, recent_, stated_,  missing_};
    }

    Status load_editions() {
        const auto page =
            api::ListEditions(request_.asset).newest(true).limit(kRecentEditionsMax).get(ledger_);
        if (!page && page.error().code == Code::kNoSuchResource) {
            return fail(
                Code::kBadRequest,
                session_.say("editions need rules version 4, and this node does not know it",
                             "版次需要第 4 版规则，而该节点尚不支持"));
        }
        SANQUAN_TRY(page);
        result_.series = page->series();
        for (const auto& edition : page->editions()) {
            recent_.push_back(edition);
        }
        missing_ = page->undeliverable().edition();
        return {};
    }

    Status read_table_options() {
        if (!request_.rows.empty() && !is_series()) {
            return fail(Code::kBadRequest,
                        session_.say(
                            "--rows needs a series; see `sanquan sell --asset {0} --updates daily`",
                            "--rows 只适用于系列；见 `sanquan sell --asset {0} --updates daily`",
                            request_.asset));
        }
        request_.note = note_with_rows(
            request_.note, parse_rows_word(request_.rows).value_or(EditionRows::kUnstated));
        if (!request_.schema.empty()) {
            SANQUAN_TRY_ASSIGN(schema_, inspect::load_table_schema(request_.schema));
        }
        SANQUAN_TRY_ASSIGN(stated_, load_stated_rows(ledger_, request_.asset, recent_));
        return {};
    }

    // A delivery key cannot read the asset, so it takes an office's review of each edition as the sign.
    Result<bool> is_personal_data() {
        if (is_server_) {
            return !result_.series.reviewers().empty();
        }
        SANQUAN_TRY_ASSIGN(const auto answer, api::get_asset(ledger_, request_.asset));
        return answer.asset().source_class() == api::SourceClass::kPersonalData;
    }

    // All editions share a salt, because a repeat is known by its fingerprint.
    Status load_fingerprint() {
        std::vector<std::string> known;
        known.reserve(recent_.size());
        for (const auto& edition : recent_) {
            known.push_back(edition.content());
        }
        SANQUAN_TRY_ASSIGN(const auto salt, file_.load_salt(known));
        SANQUAN_TRY(file_.load_fingerprint(salt.value_or(Bytes())));
        if (salt || std::ranges::count(known, file_.fingerprint()) > 0) {
            return {};
        }
        // SECURITY: without a salt, anybody could test guesses about people against the public fingerprint.
        SANQUAN_TRY_ASSIGN(const bool needs_salt, is_personal_data());
        return needs_salt ? file_.load_fingerprint(random_bytes(kDigestBytes)) : Status();
    }

    // A correction keeps the date of what it corrects, whatever its file is called.
    void describe() {
        const bool adds = is_series() && request_.replaces == 0;
        note_.set_name(file_.name());
        note_.set_date(request_.date.empty() && adds ? repeats().date_by_name(note_.name())
                                                     : request_.date);
        note_.set_size(file_.size());
        note_.set_note(request_.note);
        note_.set_replaces(request_.replaces);
        result_.is_undated = note_.date().empty();
        result_.edition = planned_edition();
    }

    [[nodiscard]] api::Edition planned_edition(std::optional<std::uint64_t> number = {}) const {
        boost::json::object edition = to_json(note_);
        edition["content"] = file_.fingerprint();
        if (number) {
            edition["number"] = *number;
        }
        return api::Edition(api::Part::unchecked(std::move(edition)));
    }

    Status repeat(const api::Edition& edition) {
        result_.outcome = PublishOutcome::kRepeated;
        result_.edition = edition;
        if (is_barred_edition(edition.state())) {
            file_.discard_copy();
            result_.is_copy_new = false;
            return {};
        }
        SANQUAN_TRY(repeats().check_repeated_rows(edition));
        return request_.is_dry_run ? Status() : keep_and_upload();
    }

    Status keep_and_upload() {
        SANQUAN_TRY(keep_copy());
        if (is_server_) {
            return {};
        }
        SANQUAN_TRY_ASSIGN(auto host, HostLink::find(session_, seller_, request_.asset));
        return host ? host->send_file(seller::find_kept_edition(seller_.folder, request_.asset,
                                                                file_.fingerprint())
                                          .value_or(file_.served()))
                    : Status();
    }

    Status keep_copy() {
        SANQUAN_TRY_ASSIGN(const bool is_new, file_.keep());
        result_.is_copy_new = result_.is_copy_new || is_new;
        return {};
    }

    Status check_server_may_publish() {
        const std::string& id = ledger_.member().id;
        const auto publishers = result_.series.publishers();
        const bool is_allowed = std::ranges::any_of(publishers, [&](const auto& one) {
            return one.organisation() == id && one.by_server();
        });
        if (!is_server_ || (is_series() && is_allowed)) {
            return {};
        }
        if (!is_series()) {
            return fail(Code::kDeliveryKeyOnly,
                        session_.say("a server cannot correct a one-off file; run this where the "
                                     "owner's keys are, and then here to store the file",
                                     "服务器不能更正一次性文件；请先在存有所有权人密钥的机器上执行"
                                     "本命令，再在此执行以保存文件"));
        }
        return fail(
            Code::kDeliveryKeyOnly,
            session_.say(
                "this server may publish once the owners have run `sanquan "
                "edition allow {0} {1} --server`",
                "所有权人执行 `sanquan edition allow {0} {1} --server` 后，本服务器方可发布",
                request_.asset, shell_word(id)));
    }

    // Where the ledger has no inspection, the service's copy of the last edition with rows stands in.
    [[nodiscard]] std::optional<SignedInspection> load_kept_inspection(
        const inspect::Layout& layout = {}) const {
        for (std::size_t at = 0; at < std::min(recent_.size(), kComparedEditionsMax); ++at) {
            const std::string content = recent_[at].content();
            const auto kept = seller::find_kept_edition(seller_.folder, request_.asset, content);
            if (!kept) {
                continue;
            }
            const auto result =
                load_file_inspection(session_, seller_.folder, *kept, content, layout);
            if (result && result->rows > 0) {
                SignedInspection earlier;
                earlier.result = *result;
                return earlier;
            }
        }
        return std::nullopt;
    }

    Result<EditionExpectation> load_expectation(const FileInspections& known,
                                                const inspect::Inspection& found) {
        EditionExpectation expected;
        expected.promised = known.promise.value_or(ColumnPromise()).columns;
        expected.earlier = known.latest ? known.latest : load_kept_inspection();
        if (known.latest && known.latest->result.layout.hides_names()) {
            const auto kept = load_kept_inspection(known.latest->result.layout);
            const bool is_kept = kept && kept->result.bytes == known.latest->result.bytes;
            expected.earlier = with_names_of(is_kept ? kept->result : found, *known.latest);
        }
        expected.not_personal = request_.not_personal;
        expected.has_new_columns = request_.has_new_columns;
        if (const auto old = std::ranges::find(recent_, request_.replaces, &api::Edition::number);
            old != recent_.end() && known.is_supported) {
            SANQUAN_TRY_ASSIGN(const Bytes content, from_hex((*old).content()));
            SANQUAN_TRY_ASSIGN(const auto of_old,
                               load_inspections(ledger_, request_.asset, content));
            if (of_old.seller) {
                expected.corrected = with_names_of(found, *of_old.seller);
            }
        }
        if (found.identifiers() == 0) {
            return expected;
        }
        if (!known.latest) {
            const std::string noted = load_noted_explanations(seller_.folder, request_.asset);
            if (auto& earlier = expected.earlier) {
                add_explanations(noted, found, earlier->explanations);
            } else {
                expected.not_personal = noted + '\n' + request_.not_personal;
            }
        }
        SANQUAN_TRY_ASSIGN(expected.is_personal, is_personal_data());
        // A server must infer it. Offices also review data that is not personal, and need not review all that is.
        if (const auto& earlier = expected.earlier; is_server_) {
            const bool had_identifiers =
                earlier && !unexplained_columns(earlier->result, earlier->explanations).empty();
            expected.is_personal =
                !file_.served().salt.empty() && (expected.is_personal || had_identifiers);
        } else if (expected.is_personal) {
            // The newest inspection of desensitised data may still be that of its raw file.
            SANQUAN_TRY_ASSIGN(const auto answer, api::get_asset(ledger_, request_.asset));
            expected.is_personal = !answer.asset().desensitised();
        }
        return expected;
    }

    // Without --schema, a column that is text in both the first and the last inspection stays text. One faulty night does not make it so.
    Status declare_column_types(const FileInspections& known, inspect::Inspection& file) {
        SANQUAN_TRY(inspect::check_declared_types(session_, file, schema_.columns));
        const auto is_text_in = [](const std::vector<inspect::Column>& columns,
                                   const inspect::Column& one) {
            const auto same = std::ranges::find(columns, one.label(), &inspect::Column::label);
            return same != columns.end() && same->type == "string";
        };
        auto declared = schema_.columns;
        if (declared.empty() && known.latest && request_.replaces == 0 && is_series() &&
            !request_.has_new_columns) {
            declared = known.latest->result.columns;
            std::erase_if(declared, [&](const auto& one) {
                return one.type != "string" || is_text_in(file.columns, one);
            });
            SANQUAN_TRY_ASSIGN(const Bytes content, from_hex(stated_.first_content));
            SANQUAN_TRY_ASSIGN(const auto first,
                               declared.empty()
                                   ? FileInspections()
                                   : load_inspections(ledger_, request_.asset, content));
            std::erase_if(declared, [&](const auto& one) {
                return !first.seller || !is_text_in(first.seller->result.columns, one);
            });
        }
        // A buyer must not read a wider type as a broken promise.
        if (known.promise && !request_.has_new_columns) {
            for (const inspect::Column& promised : known.promise->columns) {
                std::erase_if(declared, [&](const auto& one) {
                    return one.label() == promised.label() &&
                           !inspect::fits_type(one.type, promised.type);
                });
            }
        }
        inspect::declare_types(file, declared);
        auto described = schema_.columns;
        std::erase_if(described, [](const auto& one) { return one.description.empty(); });
        inspect::describe_columns(file, described);
        return {};
    }

    // Judges what the file holds, and prepares what is signed beside the edition.
    Status look_inside() {
        SANQUAN_TRY_ASSIGN(const Bytes content, from_hex(file_.fingerprint()));
        SANQUAN_TRY_ASSIGN(const auto known, load_inspections(ledger_, request_.asset, content));
        const auto read = [&](inspect::Layout layout) {
            layout.schema = request_.schema.empty() ? layout.schema : schema_.cell_rules;
            return load_file_inspection(session_, seller_.folder, file_.served(),
                                        file_.fingerprint(), layout);
        };
        SANQUAN_TRY_ASSIGN(auto found, inspect_edition(session_, read, known, request_.dialect));
        SANQUAN_TRY_ASSIGN(bool is_personal, is_personal_data());
        is_personal = is_personal || (is_server_ && !file_.served().salt.empty());
        const bool is_confirmed = !request_.dialect.header_rows.empty() ||
                                  (!is_personal && known.promise && request_.has_new_columns);
        auto named = is_confirmed ? found.columns : published_columns(known);
        named.insert(named.end(), schema_.columns.begin(), schema_.columns.end());
        inspect::choose_hidden_names(found, is_personal, named);
        if (is_personal) {
            note_.set_name(impersonal_file_name(file_.name()));
            result_.edition = planned_edition();
        }
        warn_of_unread_parts(session_, file_.served().path, found);
        SANQUAN_TRY_ASSIGN(const auto expected, load_expectation(known, found));
        EditionCheck& check = result_.check.emplace(check_edition(session_, found, expected));
        if (check.refusal != Code::kOk) {
            result_.outcome = PublishOutcome::kRefused;
            result_.refusal = check.refusal;
            return {};
        }
        SANQUAN_TRY(declare_column_types(known, check.result));
        repeats().warn_of_doubled_rows(check);
        const bool withholds_names = is_personal || found.layout.hides_names() ||
                                     (known.latest && known.latest->result.layout.hides_names());
        if (withholds_names) {
            std::erase_if(check.explanations, [&](const auto& one) {
                return std::ranges::count(found.columns, one.first, &inspect::Column::label) == 0;
            });
        }
        if (known.may_sign && !known.can_carry(found)) {
            warn_of_old_node(session_);
        } else if (known.may_sign && found.is_inspected() &&
                   (!known.seller ||
                    with_names_of(found, *known.seller).explanations != check.explanations)) {
            SANQUAN_TRY_ASSIGN(inspection_, make_inspection(request_.asset, content, check.result,
                                                            check.explanations));
        }
        return check.change.empty() ? Status() : announce_columns(known, check, withholds_names);
    }

    // Every program of a subscriber shows the edition's note, also those that know no promise.
    Status announce_columns(const FileInspections& known, const EditionCheck& check,
                            bool withholds_names) {
        const std::string own = request_.note.empty() ? "" : ' ' + request_.note;
        const bool fits =
            !withholds_names && check.change.size() + own.size() <= limits::kNameBytesMax;
        note_.set_note(
            (fits ? check.change : session_.say("The columns have changed.", "表结构已变更。")) +
            own);
        result_.edition = planned_edition();
        if (!known.promise) {
            return {};
        }
        if (!known.may_sign) {
            return fail(Code::kColumnsPromised,
                        session_.say("only an owner or its operator can change the promise; run "
                                     "this with their keys",
                                     "只有所有权人或其经营方可以变更承诺；请使用其密钥执行本命令"));
        }
        if (check.result.layout.hides_columns) {
            return fail(Code::kColumnsPromised,
                        session_.say("a new promise publishes the headings of personal data; if "
                                     "they name no person, confirm them with --header-rows 1",
                                     "新的承诺将公开个人数据的列名；如其中不含个人信息，请加 "
                                     "--header-rows 1 予以确认"));
        }
        const auto renewed = renewed_promise(known.promise->columns, check.result);
        const auto columns = check.result.layout.hides_tables ? without_tables(renewed) : renewed;
        SANQUAN_TRY_ASSIGN(promise_, make_promise(request_.asset, columns, note_.note()));
        return {};
    }

    Result<wire::Operation> make_operation() {
        SANQUAN_TRY_ASSIGN(const Bytes content, from_hex(file_.fingerprint()));
        wire::Operation operation;
        if (is_series()) {
            wire::RecordCollection& batch = *operation.mutable_record_collection();
            batch.set_asset(request_.asset);
            batch.set_content(content);
            *batch.mutable_edition() = note_;
            return operation;
        }
        SANQUAN_TRY_ASSIGN(const auto answer, api::get_asset(ledger_, request_.asset));
        const Bytes present = from_hex(answer.asset().content()).value_or(Bytes());
        if (present.empty()) {
            return fail(
                Code::kContentMissing,
                session_.say("{0} has no file to correct; see `sanquan sell --help`",
                             "{0} 没有可更正的文件；见 `sanquan sell --help`", request_.asset));
        }
        wire::ProcessAsset& correction = *operation.mutable_process_asset();
        correction.set_asset(request_.asset);
        *correction.mutable_edition() = note_;
        wire::ProcessingStep& step = *correction.add_steps();
        step.set_kind(wire::STEP_TRANSFORMATION);
        step.set_tool("sanquan publish");
        step.set_tool_version("1");
        step.set_standard(request_.standard);
        step.set_input(present);
        step.set_output(content);
        step.set_operator_(ledger_.member().id);
        return operation;
    }

    void note_remarks(const api::Receipt& receipt) {
        result_.same_period_as = edition_in_fact(receipt, "same_period_as");
        result_.older_than = edition_in_fact(receipt, "older_than");
    }

    // A job that is refused every hour would fill the regulator's journal. A dry run takes neither cosigners nor a delivery key.
    Status try_out(const wire::Operation& operation) {
        if (is_server_ || !request_.also.empty()) {
            result_.same_period_as = repeats().find_same_period();
            return {};
        }
        SANQUAN_TRY_ASSIGN(auto answer, load_dry_run({operation}));
        // A requirement may ask for the inspection that is about to be signed.
        if (inspection_ && last_code_of(answer) != Code::kOk) {
            SANQUAN_TRY_ASSIGN(const auto inspected, load_dry_run({*inspection_, operation}));
            if (last_code_of(inspected) != last_code_of(answer)) {
                answer = inspected;
            }
        }
        note_remarks(answer.receipt());
        const Code code = last_code_of(answer);
        return code == Code::kOk ? Status() : take_answer(answer, answer.receipt(), code);
    }

    Result<api::DryRun> load_dry_run(const std::vector<wire::Operation>& operations) {
        boost::json::object dry_run{{"sender", ledger_.member().id}};
        boost::json::array& list = dry_run["operations"].emplace_array();
        for (const wire::Operation& operation : operations) {
            list.emplace_back(to_json(operation));
        }
        return api::DryRun::read(ledger_.post(api::DryRunTransaction::kPath, dry_run));
    }

    // It has a transaction of its own, so its refusal cannot stop the edition, whose receipt scripts read.
    Result<Sent> send_with_inspection(const wire::Operation& operation) {
        if (inspection_) {
            SANQUAN_TRY_ASSIGN(const Sent sent, ledger_.send({{*inspection_}}));
            result_.is_inspection_signed = sent.refusal == Code::kOk;
            if (!result_.is_inspection_signed) {
                warn_of_unsigned_inspection(session_, request_.file, sent.refusal);
            }
        }
        return promise_ ? ledger_.send({{operation, *promise_}, wire::ATOMIC, request_.also})
                        : ledger_.send({{operation}, wire::INDEPENDENT, request_.also});
    }

    Status record(const wire::Operation& operation) {
        // ORDER: followers ask for the file as soon as the block is final.
        SANQUAN_TRY(keep_and_upload());
        const auto sent = send_with_inspection(operation);
        if (!sent && info(sent.error().code).group != CodeGroup::kOperating) {
            file_.discard_copy();
        }
        SANQUAN_TRY(sent);
        SANQUAN_TRY_ASSIGN(const auto outcome, api::Outcome::read(sent->answer));
        result_.transaction = outcome.id();
        return take_answer(outcome, outcome.receipt(), sent->refusal);
    }

    // The edition that the receipt names. A file that was processed without a note has no edition's record.
    Result<api::Edition> load_named_edition() {
        const std::uint64_t number = edition_in_fact(result_.receipt, "edition");
        const auto answer = api::get_edition(ledger_, request_.asset, number);
        if (!answer && answer.error().code == Code::kNotFound) {
            return planned_edition(number);
        }
        SANQUAN_TRY(answer);
        return answer->edition();
    }

    Status take_answer(const api::View& answer, const api::Receipt& receipt, Code code) {
        result_.answer = answer.json();
        result_.receipt = receipt;
        note_remarks(receipt);
        if (code != Code::kOk && code != Code::kEditionExists) {
            file_.discard_copy();
            result_.is_copy_new = false;
            result_.outcome = PublishOutcome::kRefused;
            result_.refusal = code;
            return {};
        }
        SANQUAN_TRY_ASSIGN(const auto edition, load_named_edition());
        if (code == Code::kEditionExists) {
            return repeat(edition);
        }
        result_.outcome = PublishOutcome::kRecorded;
        result_.edition = edition;
        // A run beside this one may have made the copy, and deleted it after its own refusal.
        return keep_copy();
    }

    const Session& session_;
    const SellerLedger& seller_;
    Ledger& ledger_;
    bool is_server_;
    PublishRequest request_;
    EditionFile& file_;
    EarlierEditions recent_;
    StatedRows stated_;
    inspect::TableSchema schema_;
    std::uint64_t missing_ = 0;  // the edition that the service has reported
    wire::EditionNote note_;
    std::optional<wire::Operation> inspection_;
    std::optional<wire::Operation> promise_;
    Publication result_;
};

}  // namespace

bool is_barred_edition(const std::string& state) {
    return state == text(Code::kEditionStopped) || state == text(Code::kContentWithdrawn);
}

Result<Publication> publish_edition(const Session& session, const SellerLedger& seller,
                                    const PublishRequest& request) {
    SANQUAN_TRY(check_publish_request(session, request));
    SANQUAN_TRY_ASSIGN(auto file,
                       EditionFile::open(session, seller.folder, request.asset, request.file));
    auto publication = PublishRun(session, seller, request, file).run();
    file.discard_zip_file();
    return publication;
}

Result<Sent> say_no_data(const Session& session, const SellerLedger& seller,
                         const PublishRequest& request) {
    SANQUAN_TRY(check_publish_request(session, request));
    wire::Operation operation;
    wire::ChangeSeries& change = *operation.mutable_change_series();
    change.set_asset(request.asset);
    change.set_change(wire::SAY_NO_DATA);
    // A delivery key may sign this only with a date.
    change.set_date(request.date.empty() ? date_text(seller.ledger->time(), Zone()) : request.date);
    return seller.ledger->send({{operation}, wire::INDEPENDENT, request.also});
}

}  // namespace sanquan::trade
