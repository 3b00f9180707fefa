#include "client/cli/serve/service_changes.h"

#include <utility>
#include <vector>

#include "client/cli/operations/send_transaction.h"
#include "client/cli/shell/receipt_text.h"
#include "client/support/reader.h"
#include "client/support/signing_keys.h"

namespace sanquan::cli {
namespace {

namespace fs = std::filesystem;

Status send_service_change(Context& context, const std::string& seller,
                           std::vector<wire::Operation> operations, const fs::path& out) {
    if (!out.empty()) {
        return send_operations(context, std::move(operations), {seller, {}, "sealed", out});
    }
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    client::TransactionBuilder builder(profile->chain, seller);
    builder.ledger_time(context.ledger_time()).mode(wire::ATOMIC);
    const bool offers_hosting = operations.back().has_offer_hosting();
    for (auto& operation : operations) {
        builder.add(std::move(operation));
    }
    SANQUAN_TRY_ASSIGN(const auto built, builder.build());
    SANQUAN_TRY_ASSIGN(const auto transaction, sign_whole(context, built, {seller}));
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, ""));
    SANQUAN_TRY_ASSIGN(const auto answer, ledger.submit(transaction, client::Stage::kSealed));
    if (!answer.accepted && offers_hosting) {
        return fail(Code::kRefusedByLedger,
                    receipt_line(context, answer.body) +
                        context.say("A host is an exchange, or a platform company that gives "
                                    "--sector. See `sanquan explain {0}`.",
                                    "代存方须为交易中心，或用 --sector 指明行业的平台公司。详见 "
                                    "`sanquan explain {0}`。",
                                    answer.id.hex()));
    }
    return answer.accepted ? Status()
                           : fail(Code::kRefusedByLedger, receipt_line(context, answer.body));
}

}  // namespace

Result<seller::NewServiceKeys> make_service_keys(Context& context, const fs::path& folder,
                                                 const std::string& seller, KeyAlgorithm algorithm,
                                                 const KeyChoice& choice) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    client::KeySource source = choice.for_signing(profile->chain.suite);
    source.algorithm = choice.algorithm.empty() ? algorithm : source.algorithm;
    SANQUAN_TRY_ASSIGN(auto delivery, client::obtain_key(source, seller + "-delivery"));
    SANQUAN_TRY_ASSIGN(auto tls, obtain_tls_key(choice, seller + "-tls"));
    return seller::save_service_keys(profile->chain, folder, seller,
                                     {std::move(delivery), std::move(tls)});
}

Result<seller::NewServiceKeys> replace_service_keys(Context& context, const fs::path& folder,
                                                    const seller::PublishedService& service,
                                                    const std::string& address,
                                                    const KeyChoice& choice, const fs::path& out) {
    if (const fs::path present = seller::published_key_file(folder, service); !present.empty()) {
        SANQUAN_TRY(check_stays_in_device(context, present, choice, /*is_tls=*/false));
        SANQUAN_TRY(check_stays_in_device(context, seller::tls_key_file(folder, service.tls_pin),
                                          choice,
                                          /*is_tls=*/true));
    }
    SANQUAN_TRY_ASSIGN(const auto ordinary, signing_keys(context)(service.seller));
    SANQUAN_TRY_ASSIGN(auto made,
                       make_service_keys(context, folder, service.seller,
                                         ordinary.front()->public_key().algorithm, choice));
    SANQUAN_TRY(service.offer ? seller::note_host_key(context, service.seller, made.key_id)
                              : Status());
    SANQUAN_TRY(send_service_change(context, service.seller,
                                    seller::key_replacement(service, address, made), out));
    if (out.empty()) {
        seller::remove_other_keys(folder, made);
    }
    return made;
}

Status publish_service_address(Context& context, const seller::PublishedService& service) {
    return send_service_change(context, service.seller, {seller::service_publication(service)}, {});
}

Status withdraw_service(Context& context, const seller::PublishedService& service,
                        const fs::path& out) {
    return send_service_change(context, service.seller, seller::service_withdrawal(service), out);
}

}  // namespace sanquan::cli
