// The part of DeliveryService that finds out who asks and of which seller, and answers the sellers of a host.
#include <boost/json/serialize.hpp>

#include "client/seller/delivery/delivery_service.h"
#include "ledger/base/text.h"

namespace sanquan::seller {
namespace {

// With its asset for the log, and its range for a seller that fetches its own file.
Result<client::Download> as_download(const HostRequest& asked, const ServerRequest& request) {
    const std::string& asset = asked.piece.asset;
    const std::string target = std::string(client::kFilesPath) + (asset.empty() ? "-" : asset);
    return client::parse_download({asked.seller, target, request.header("Range")});
}

}  // namespace

Status DeliveryService::check_names(const client::Download& download) {
    for (const std::string* name : {&download.asset, &download.order, &download.grant,
                                    &download.use, &download.sealed, &download.calls}) {
        if (!check_utf8(*name)) {
            return fail(Code::kBadRequest, "the names in the target must be UTF-8");
        }
    }
    return {};
}

// A request names its seller only inside the signature, so a host tries those who sell the asset.
Result<client::DownloadSigner> DeliveryService::verify_for(const std::vector<std::string>& sellers,
                                                           Attempt& attempt) const {
    const ServerRequest& request = attempt.request;
    Result<client::DownloadSigner> signer = fail(Code::kAuthenticationFailed);
    for (auto seller = sellers.begin(); seller != sellers.end() && !signer; ++seller) {
        signer = client::verify_download(settings_.ledger.chain.id,
                                         {*seller, request.target, request.header("Range")},
                                         request.header("Authorization"));
        if (host_ && (signer || seller == sellers.begin())) {
            attempt.parts.question.hosted_for = *seller;
        }
    }
    return signer;
}

Status DeliveryService::identify(Attempt& attempt, const Result<client::Download>& download) {
    const ServerRequest& request = attempt.request;
    const bool is_hosted = host_ && download && !request.target.starts_with(kUploadsPath);
    auto signer = verify_for(
        is_hosted ? host_->files().sellers_of(download->asset) : std::vector{ledger_.seller()},
        attempt);
    SANQUAN_TRY(limits_.take_request(request.peer, signer ? &signer->key : nullptr,
                                     attempt.parts.logged.received));
    SANQUAN_TRY(download);
    attempt.parts.logged.download = *download;
    SANQUAN_TRY(check_names(*download));
    attempt.parts.question.download = *download;
    if (is_hosted && !signer) {
        SANQUAN_TRY_ASSIGN(const auto offers, host_->load_offers(download->asset));
        std::vector<std::string> sellers(offers.size());
        std::ranges::transform(offers, sellers.begin(), &HostedOffer::seller);
        signer = verify_for(sellers, attempt);
    }
    if (request.header("Authorization").empty()) {
        const bool is_open = download->order.empty() && download->grant.empty() &&
                             !request.target.starts_with(kUploadsPath);
        return is_open ? Status() : fail(Code::kAuthenticationRequired, "sign the request");
    }
    SANQUAN_TRY(signer);
    return admit_once(attempt, *signer);
}

Status DeliveryService::admit_once(Attempt& attempt, const client::DownloadSigner& signer) {
    attempt.parts.question.key = signer.key;
    const TimeMs now = client::now_ms();
    Status admitted = replays_.admit(signer, now, attempt.request.age_ms());
    if (!admitted && admitted.error().code == Code::kRequestStale) {
        attempt.problem_members["time_ms"] = std::to_string(now.value);
    }
    return admitted;
}

Result<AccessAnswer> DeliveryService::ask_about(Attempt& attempt) {
    FileBodyParts& parts = attempt.parts;
    SANQUAN_TRY_ASSIGN(auto access, ledger_.ask(parts.question));
    parts.logged.buyer = access.signer;
    if (parts.question.key && !access.signer.empty()) {
        limits_.recognise(*parts.question.key, access.signer);
    }
    if (access.code == Code::kOk) {
        return access;
    }
    // SECURITY: a visitor is not told why, because the reason may be a freeze or a review.
    return fail(parts.question.is_sample ? Code::kSampleNotAllowed : access.code);
}

Result<ServerResponse> DeliveryService::answer_seller(Attempt& attempt) {
    const ServerRequest& request = attempt.request;
    const auto asked = host_ ? parse_host_request(request)
                             : fail(Code::kNoSuchResource, "this service takes no uploads");
    SANQUAN_TRY(
        identify(attempt, asked ? as_download(*asked, request) : tl::unexpected(asked.error())));
    AccessQuestion& question = attempt.parts.question;
    question.hosted_for = asked->seller;
    question.upload = asked->adds() ? asked->piece.content : "";
    question.removes = request.method == "POST" && !asked->adds();
    SANQUAN_TRY_ASSIGN(auto access, ask_about(attempt));
    if (asked->verb == HostRequest::Verb::kFetch) {
        access.fingerprint = asked->piece.content;
        return send_permitted(attempt, access);
    }
    SANQUAN_TRY_ASSIGN(const auto done, host_->perform(*asked));
    offers_.doubt({asked->piece.asset, asked->seller});
    attempt.parts.logged.outcome.context = request.method + ' ' + request.target;
    return ServerResponse{
        200, {{"Content-Type", "application/json"}}, boost::json::serialize(done)};
}

}  // namespace sanquan::seller
