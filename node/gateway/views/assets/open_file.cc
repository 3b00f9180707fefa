#include "node/gateway/views/assets/open_file.h"

#include <fmt/core.h>

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <string_view>

#include "contracts/access/access.h"
#include "contracts/access/questions.h"
#include "contracts/core/records.h"
#include "contracts/gate/hosting.h"
#include "contracts/policy/provision.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/model/hosting_keys.h"
#include "node/index/state_range.h"

namespace sanquan::node {
namespace {

// BOUND: only exchanges and platform companies can be hosts.
constexpr std::size_t kPortalHostsMax = 100;

// SECURITY: `curl -O` saves under this name, so it must neither name a folder nor hide the file.
std::string harmless_file_name(std::string name, const std::string& code) {
    std::ranges::replace_if(
        name, [](unsigned char one) { return one < ' ' || one == '/' || one == '\\'; }, '_');
    name.erase(0, name.find_first_not_of(".- "));
    return name.empty() ? code : name;
}

std::string as_path_segment(std::string_view name) {
    std::string encoded;
    for (const char one : name) {
        const auto octet = static_cast<unsigned char>(one);
        const bool is_plain = std::isalnum(octet) != 0 || one == '.' || one == '-' || one == '_';
        encoded += is_plain ? std::string(1, one) : fmt::format("%{:02X}", octet);
    }
    return encoded;
}

// People publish the address of whatever page they have open.
std::string origin_of_portal(const std::string& portal) {
    return portal.substr(0, portal.find_first_of("/?#", std::string_view("https://").size()));
}

}  // namespace

OpenFileFacts find_open_file(const ReadView& view, const contracts::BlockContext& block,
                             const std::string& code, std::uint32_t edition) {
    const contracts::Context now = contracts::question_context(block);
    OpenFileFacts file;
    const auto provision = contracts::find_provision(view, now, code);
    contracts::AccessQuestion question;
    question.asset = code;
    question.edition = contracts::kNewestEdition;
    if (!contracts::is_open_data(view, now, code)) {
        const Code refusal = contracts::decide_access(view, block, question).code;
        return {refusal, refusal == Code::kProvisionEnded};
    }
    file.seller = question.asker =
        provision ? provision->provider
                  : contracts::questions::terms_of_open_channel(view, code).seller;
    const contracts::Access newest = contracts::decide_access(view, block, question);
    file.newest = newest.terms ? newest.terms->edition : 0;
    file.edition = question.edition = edition == 0 ? file.newest : edition;
    const auto record = contracts::find_edition(view, code, file.edition);
    if (!record) {
        return {edition == 0 ? Code::kAccessNoContent : Code::kEditionUnknown};
    }
    file.fingerprint = record->content();
    file.size = record->size();
    const std::string provided = provision ? provision->file : "";
    const std::string lasting =
        harmless_file_name(provided.empty() ? record->name() : provided, code);
    const std::string own =
        record->name().empty() ? lasting : harmless_file_name(record->name(), code);
    file.name = edition == 0 ? lasting : own;
    file.path = fmt::format("/open/{}/{}", code, as_path_segment(lasting));
    file.edition_path =
        fmt::format("/open/{}/editions/{}/{}", code, file.edition, as_path_segment(own));
    file.code = edition == 0 ? newest.code : contracts::decide_access(view, block, question).code;
    // Before rules version 6, the ledger only says that such an edition is not included.
    file.is_gone = record->withdrawn_ms() != 0 || record->replaced_ms() != 0;
    if (file.is_gone) {
        file.code = record->replaced_ms() != 0 ? Code::kEditionReplaced : Code::kEditionWithdrawn;
    }
    return file;
}

OpenFileFacts find_open_content(const ReadView& view, const contracts::BlockContext& block,
                                const std::string& code, ByteView content) {
    OpenFileFacts newest = find_open_file(view, block, code);
    if (newest.fingerprint.empty() || newest.fingerprint == content) {
        return newest;
    }
    const std::uint32_t number = contracts::edition_with(view, code, content);
    return number == 0 ? OpenFileFacts{Code::kWrongContent}
                       : find_open_file(view, block, code, number);
}

std::string network_portal(const LedgerService& ledger, const ReadView& view,
                           const contracts::BlockContext& block) {
    const Bytes prefix = keys::host_service("");
    const StateRange hosts = read_range(ledger, prefix, {}, kPortalHostsMax);
    for (const auto& record : hosts.records) {
        const auto offer = contracts::standing_offer(view, contracts::question_context(block),
                                                     record.first.substr(prefix.size()));
        if (offer && offer->sector().empty() && !offer->portal().empty()) {
            return origin_of_portal(offer->portal());
        }
    }
    return {};
}

std::string portal_of_seller(const ReadView& view, const contracts::BlockContext& block,
                             const std::string& seller, const std::string& usual_portal) {
    const auto chosen = contracts::chosen_host(view, seller);
    const auto offer =
        chosen ? contracts::standing_offer(view, contracts::question_context(block), chosen->host())
               : nullptr;
    return offer && !offer->portal().empty() ? origin_of_portal(offer->portal()) : usual_portal;
}

std::string open_origin(const ReadView& view, const contracts::BlockContext& block,
                        const std::string& seller, const std::string& usual_portal) {
    const std::string portal = portal_of_seller(view, block, seller, usual_portal);
    const auto service = contracts::service_of(view, contracts::question_context(block), seller);
    return portal.empty() && service ? "https://" + service->address() + "/v1" : portal;
}

}  // namespace sanquan::node
