#include "client/portal/local/local_delivery.h"

#include <fcntl.h>

#include <boost/json/serialize.hpp>
#include <sstream>
#include <utility>
#include <vector>

#include "client/lib/download_request.h"
#include "client/lib/host_port.h"
#include "client/lib/key_source.h"
#include "client/seller/service_keys.h"
#include "client/seller/storage/samples.h"
#include "client/seller/storage/served_files.h"
#include "client/seller/storage/uploads.h"
#include "client/support/free_ports.h"
#include "client/support/open_file.h"
#include "ledger/base/number.h"
#include "ledger/codec/json_format.h"

namespace sanquan::portal {
namespace {

// Marks the folder of a service that a browser has set up. Only those start with the console.
constexpr std::string_view kConsoleMark = "run-by-console";

std::vector<std::string> delivery_words(const ServerRequest& request) {
    std::vector<std::string> words;
    std::istringstream path(request.path().substr(kDeliveryPath.size()));
    for (std::string word; std::getline(path, word, '/');) {
        words.push_back(word);
    }
    return words;
}

}  // namespace

void LocalDelivery::resume(const OnResumed& on_resumed) {
    const auto any = seller::service_folder(session_, "SELLER");
    std::error_code failed;
    for (std::filesystem::directory_iterator entry(any.value_or("").parent_path(), failed);
         !failed && entry != std::filesystem::directory_iterator(); entry.increment(failed)) {
        const std::string seller = entry->path().filename().string();
        if (std::error_code absent;
            !std::filesystem::exists(entry->path() / kConsoleMark, absent)) {
            continue;
        }
        if (const auto started = start(seller); !started) {
            on_resumed(seller, tl::unexpected(started.error()));
        } else if (*started) {
            on_resumed(seller, {});
        }
    }
}

void LocalDelivery::answer(const ServerRequest& request, LocalConnection& browser) {
    if (const auto done = perform(request)) {
        browser.answer(200, {{"Content-Type", "application/json"}}, boost::json::serialize(*done));
    } else {
        const bool is_operating = info(done.error().code).group == CodeGroup::kOperating;
        browser.refuse(is_operating ? 503 : 400, done.error());
    }
}

Result<boost::json::object> LocalDelivery::perform(const ServerRequest& request) {
    const auto words = delivery_words(request);
    const auto is = [&](const char* verb, std::size_t count) {
        return words.size() == count && seller::is_plain_code(words[0]) && words[1] == verb;
    };
    if (is("start", 2)) {
        SANQUAN_TRY_ASSIGN(const bool is_here, start(words[0]));
        return boost::json::object{{"here", is_here}};
    }
    if (is("keys", 3)) {
        return make_keys(words[0], words[2]);
    }
    const bool is_edition = is("editions", 6);
    if (!is("samples", 3) && !is("files", 6) && !is_edition) {
        return fail(Code::kBadRequest, "a seller has start, keys, files, editions and samples");
    }
    SANQUAN_TRY_ASSIGN(const auto folder, seller::service_folder(session_, words[0]));
    SANQUAN_TRY_ASSIGN(const Chain chain, session_.chain());
    if (words[1] == "samples") {
        SANQUAN_TRY(seller::save_sample(folder, chain.content_hash(), words[2], request.body));
        return boost::json::object();
    }
    const auto size = parse_whole<std::uint64_t>(words[4]);
    const auto offset = parse_whole<std::uint64_t>(words[5]);
    const auto salt = from_hex(request.header(client::kSaltHeader));
    if (!size || !offset || !salt || (!salt->empty() && salt->size() != kDigestBytes)) {
        return fail(Code::kBadRequest,
                    "size and offset are numbers of bytes, and a salt has 64 hexadecimal digits");
    }
    SANQUAN_TRY(seller::save_upload_piece(
        folder, chain.content_hash(),
        {words[2], words[3], *size, *offset, request.body, is_edition, *salt}));
    return boost::json::object();
}

Result<boost::json::object> LocalDelivery::make_keys(const std::string& seller,
                                                     const std::string& algorithm) {
    wire::KeyAlgorithm named = wire::KEY_ALGORITHM_UNSPECIFIED;
    if (!wire::KeyAlgorithm_Parse(algorithm, &named) || named == wire::KEY_ALGORITHM_UNSPECIFIED) {
        return fail(Code::kBadRequest, "name the algorithm of the seller's own key");
    }
    const std::scoped_lock lock(mutex_);
    SANQUAN_TRY_ASSIGN(const auto service, seller::load_published_service(session_, seller));
    // A trial on the seller's laptop must not take over from its real server.
    if (!service.address.empty()) {
        return fail(Code::kServiceElsewhere, service.address);
    }
    SANQUAN_TRY_ASSIGN(const auto folder, seller::service_folder(session_, service.seller));
    SANQUAN_TRY_ASSIGN(const auto ports, free_ports("127.0.0.1", 1));
    SANQUAN_TRY_ASSIGN(const Chain chain, session_.chain());
    SANQUAN_TRY_ASSIGN(
        auto delivery,
        client::obtain_key({.algorithm = static_cast<KeyAlgorithm>(named), .suite = chain.suite},
                           "delivery"));
    SANQUAN_TRY_ASSIGN(auto tls, client::obtain_key({KeyAlgorithm::kEcdsaP256}, "tls"));
    SANQUAN_TRY_ASSIGN(const auto made,
                       seller::save_service_keys(chain, folder, service.seller,
                                                 {std::move(delivery), std::move(tls)}));
    SANQUAN_TRY(OpenFile::open(folder / kConsoleMark, O_WRONLY | O_CREAT));
    return boost::json::object{
        {"key", to_json(made.registration)},
        {"tls_key", made.tls_pin},
        {"address", client::host_port("127.0.0.1", std::to_string(ports.front()))}};
}

Result<bool> LocalDelivery::start(const std::string& seller) {
    const std::scoped_lock lock(mutex_);
    SANQUAN_TRY_ASSIGN(const auto service, seller::load_published_service(session_, seller));
    SANQUAN_TRY_ASSIGN(const auto folder, seller::service_folder(session_, service.seller));
    // SECURITY: without published keys, `serve` would sign their publication with any key that the profile holds.
    if (!seller::has_service_keys(folder, service)) {
        return false;
    }
    // A service that was set up in a terminal may need options, such as --listen, so its operator starts it.
    if (std::error_code absent; std::filesystem::exists(folder / kConsoleMark, absent)) {
        SANQUAN_TRY(services_[service.seller].run(session_.profile_dir, folder,
                                                  service.address + ' ' + service.tls_pin));
    }
    return true;
}

}  // namespace sanquan::portal
