// The part of DeliveryService that gives open files to anybody, and tells their provider how often.
#include <boost/json/serialize.hpp>
#include <string>
#include <utility>

#include "client/seller/delivery/delivery_service.h"
#include "client/seller/delivery/open_request.h"
#include "client/seller/storage/samples.h"

namespace sanquan::seller {
namespace {

constexpr unsigned kNotModifiedStatus = 304;

ServerResponse json_response(const boost::json::object& body) {
    return {.headers = {{"Content-Type", "application/json"}},
            .text = boost::json::serialize(body)};
}

}  // namespace

Result<ServerResponse> DeliveryService::answer_visitor(Attempt& attempt) {
    const ServerRequest& request = attempt.request;
    AccessQuestion& question = attempt.parts.question;
    // A portal's visitors share its address with its buyers, whose budget they must not use up.
    const std::string visitor = "open/" + request.peer;
    SANQUAN_TRY(limits_.take_request(visitor, nullptr, attempt.parts.logged.received));
    SANQUAN_TRY_ASSIGN(
        const auto asked,
        parse_open_request(std::string_view(request.target).substr(kServedOpenPath.size())));
    SANQUAN_TRY_ASSIGN(const auto told,
                       ledger_.get_current<api::OpenFileAnswer>(asked.node_target()));
    question.download.asset = asked.asset;
    question.download.edition = static_cast<std::uint32_t>(told.edition());
    question.hosted_for = host_ ? told.seller() : "";
    attempt.parts.logged.download = question.download;
    SANQUAN_TRY(check_open_answer(told));
    SANQUAN_TRY_ASSIGN(const auto access, ask_about(attempt));
    const std::string tag = '"' + access.fingerprint + '"';
    if (!asked.is_preview && has_edition_already(request, tag)) {
        return ServerResponse{kNotModifiedStatus, {{"ETag", tag}}};
    }
    SANQUAN_TRY_ASSIGN(attempt.parts.place, limits_.take_download(visitor));
    SANQUAN_TRY_ASSIGN(auto file, open_permitted(attempt, access));
    const std::uint64_t size = file.source->facts().size;
    if (asked.is_preview) {
        SANQUAN_TRY_ASSIGN(auto preview, first_rows_.load(access.fingerprint, *file.source));
        preview["size"] = std::to_string(size);
        preview["downloads"] =
            std::to_string(counts_.load_count({seller_in(question), asked.asset}));
        attempt.parts.logged.outcome.context = "preview";
        return json_response(preview);
    }
    question.download.range = wanted_range(request, tag, size);
    SANQUAN_TRY_ASSIGN(auto response, prepare_opened(attempt, access, std::move(file)));
    response.permitted_until = access.good_until;
    response.headers.insert(response.headers.end(),
                            {{"ETag", tag},
                             {"Accept-Ranges", "bytes"},
                             {"Content-Disposition", attachment_named(told.name())}});
    return response;
}

void DeliveryService::count_when_sent(FileBodyParts& parts, const AccessAnswer& access) {
    const client::Download& download = parts.question.download;
    CountedFile file{seller_in(parts.question), download.asset,
                     access.is_open ? "" : access.signer};
    // A seller that takes its own file back from its host is no user of it.
    if (!parts.question.upload) {
        parts.on_sent = [this, counted = std::move(file)] {
            if (const Status added = counts_.add(counted, client::now_ms()); !added) {
                log_.warn(counted.asset, added.error());
            }
        };
    }
}

Result<ServerResponse> DeliveryService::report_downloads(Attempt& attempt) {
    const ServerRequest& request = attempt.request;
    const std::string seller = request.target.substr(kDownloadsPath.size());
    const auto signer = verify_for({seller}, attempt);
    SANQUAN_TRY(limits_.take_request(request.peer, signer ? &signer->key : nullptr,
                                     attempt.parts.logged.received));
    SANQUAN_TRY(signer);
    SANQUAN_TRY(admit_once(attempt, *signer));
    SANQUAN_TRY_ASSIGN(attempt.parts.logged.buyer, ledger_.load_organisation_of(signer->key));
    if (attempt.parts.logged.buyer != seller || !is_plain_code(seller)) {
        return fail(Code::kForbidden, "only the provider may read its downloads");
    }
    attempt.parts.logged.outcome.context = "downloads";
    return json_response(counts_.load_report(seller));
}

}  // namespace sanquan::seller
