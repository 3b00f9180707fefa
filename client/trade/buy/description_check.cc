#include "client/trade/buy/description_check.h"

#include <optional>

#include "client/api/requests.h"
#include "client/inspect/differences.h"
#include "client/trade/buy/ordered_inspections.h"
#include "ledger/crypto/digest.h"

namespace sanquan::trade {
namespace {

DescriptionCheck compare_with_signed(const Session& session, const SignedInspection& stated,
                                     const inspect::Inspection& counted) {
    if (!inspect::is_comparable(stated.result)) {
        session.warn(
            session.say("Another version of the program made the signed inspection, so only the "
                        "size, the rows and the columns' names were checked.",
                        "已签署的检查结果出自其他版本的程序，仅核对了大小、行数和列名。"));
    }
    DescriptionCheck check;
    check.statement = stated.statement;
    check.differences =
        inspect::differences(session, stated.result, counted, stated.omitted_columns);
    // Two versions may read an honest file differently, but they agree on its size.
    if (!check.differences.empty() &&
        (inspect::is_read_alike(stated.result, counted) || stated.result.bytes != counted.bytes)) {
        check.complaint = "the data differs from its signed inspection " + stated.statement;
    }
    return check;
}

// What the buyer was shown comes first, because the seller can sign anew once it has the order.
Result<std::optional<SignedInspection>> load_ordered_inspection(Buyer& buyer, const Offer& offer,
                                                                const Order& order) {
    SANQUAN_TRY_ASSIGN(FileInspections told, read_inspections(offer.about.json()));
    if (told.file != order.content) {
        SANQUAN_TRY_ASSIGN(told,
                           load_inspections(buyer.ledger, order.record.asset(), order.content));
    }
    return OrderedInspections(buyer.ledger, order).load(told);
}

Result<Bytes> load_consented_sample(Buyer& buyer, const Order& order) {
    SANQUAN_TRY_ASSIGN(const auto access,
                       api::GetAccess().sample(true).asset(order.record.asset()).get(buyer.ledger));
    SANQUAN_TRY_ASSIGN(DownloadPlan plan, plan_download(buyer, download_of(order)));
    plan.what.asset = order.record.asset();
    plan.on_progress = [](const std::string& /*trouble*/) {};
    SANQUAN_TRY_ASSIGN(Bytes sample, download_sample(plan));
    if (hash(buyer.chain().content_hash(), {sample}).hex() != access.fingerprint()) {
        return fail(Code::kWrongContent);
    }
    return sample;
}

// Whoever renews knows the data, and does not buy on the strength of a sample.
std::optional<inspect::Inspection> inspect_offered_sample(Buyer& buyer, const Offer& offer,
                                                          const Order& order) {
    if (!offer.about.has_sample() || !order.shown.holding().renews().empty()) {
        return std::nullopt;
    }
    const auto sample = load_consented_sample(buyer, order);
    if (!sample) {
        buyer.session.warn(buyer.session.say(
            "The sample could not be downloaded ({0}), so the file was not compared with it.",
            "无法下载样例（{0}），未将文件与样例比对。", text(sample.error().code)));
        return std::nullopt;
    }
    return inspect::inspect_bytes(*sample);
}

}  // namespace

Result<DescriptionCheck> check_against_inspection(const Session& session,
                                                  const SignedInspection* stated,
                                                  const std::filesystem::path& file) {
    if (stated == nullptr) {
        return DescriptionCheck();
    }
    SANQUAN_TRY_ASSIGN(const auto counted, inspect::inspect_file(file, {}, stated->result.layout));
    return compare_with_signed(session, *stated, counted);
}

Result<DescriptionCheck> check_delivered_file(Buyer& buyer, const Offer& offer, const Order& order,
                                              const std::filesystem::path& file) {
    const Session& session = buyer.session;
    SANQUAN_TRY_ASSIGN(const auto told, load_ordered_inspection(buyer, offer, order));
    const SignedInspection* stated = told ? &*told : nullptr;
    const auto sample = inspect_offered_sample(buyer, offer, order);
    if (!sample) {
        return check_against_inspection(session, stated, file);
    }
    SANQUAN_TRY_ASSIGN(
        const auto counted,
        inspect::inspect_file(file, {}, told ? told->result.layout : inspect::Layout()));
    DescriptionCheck check =
        stated != nullptr ? compare_with_signed(session, *stated, counted) : DescriptionCheck();
    const inspect::SampleFit fit = inspect::fit_of_sample(*sample, counted);
    check.has_compared_sample = fit.shares_column || !fit.missing.empty();
    if (fit.missing.empty()) {
        return check;
    }
    // A series keeps its first sample when it changes its columns properly.
    if (fit.shares_column && offer.is_series && order.edition() > 1) {
        session.warn(inspect::misfit_text(session, fit));
        check.has_compared_sample = false;
        return check;
    }
    check.differences.push_back(inspect::misfit_text(session, fit));
    if (check.complaint.empty()) {
        check.complaint = "the data lacks columns of its sample";
    }
    return check;
}

}  // namespace sanquan::trade
