#include "client/portal/application_routes.h"

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <utility>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/lib/download_request.h"
#include "client/lib/transaction_builder.h"
#include "client/portal/known_contacts.h"
#include "client/portal/paper_file.h"
#include "client/portal/site.h"
#include "client/support/answer.h"
#include "client/support/base64.h"
#include "ledger/codec/strict_json.h"
#include "ledger/crypto/digest.h"

namespace sanquan::portal {
namespace {

constexpr std::uint64_t kApplicationDaySeconds = 86'400;
// BOUND: all of an application but its licence, and an office's reason.
constexpr std::size_t kApplicationTextBytesMax = 12U << 10U;
constexpr std::size_t kApplicationValuesMax = 4'096;

Result<boost::json::object> posted_object(const std::string& body, std::size_t bytes_max) {
    // BOUND: megabytes of tiny values would take many times their size.
    if (std::cmp_greater(std::ranges::count(body, ','), kApplicationValuesMax)) {
        return fail(Code::kTooLong, "the body has too many values");
    }
    SANQUAN_TRY_ASSIGN(auto value, parse_strict_json(body, bytes_max));
    if (!value.is_object()) {
        return fail(Code::kBadRequest, "send a JSON object");
    }
    return std::move(value.get_object());
}

Result<boost::json::object> describe_business_licence(const std::string& name, const Bytes& bytes) {
    if (bytes.size() > kBusinessLicenceBytesMax) {
        return fail(Code::kTooLong, "the business licence is larger than 4 MiB");
    }
    const PaperFile file = describe_paper_file(name.empty() ? "licence" : name, bytes);
    if (file.type.empty()) {
        return fail(Code::kBadApplication,
                    "attach the business licence as a PDF, PNG or JPEG file");
    }
    return boost::json::object{{"name", file.name},
                               {"type", file.type},
                               {"bytes", bytes.size()},
                               {"sha256", hash(HashAlgorithm::kSha256, {bytes}).hex()}};
}

Result<boost::json::object> make_application_entry(const boost::json::object& sent,
                                                   const Bytes& licence) {
    const std::string purpose = member_text(sent, "purpose");
    if (purpose != "join" && purpose != "new_key") {
        return fail(Code::kBadApplication, "the purpose is join or new_key");
    }
    boost::json::object contact;
    for (const char* name : {"name", "phone", "email"}) {
        contact[name] = member_text(member_object(sent, "contact"), name);
    }
    if (contact["name"] == "" || (contact["phone"] == "" && contact["email"] == "")) {
        return fail(Code::kBadApplication,
                    "name a contact person, with a telephone number or an e-mail address");
    }
    SANQUAN_TRY_ASSIGN(const auto described,
                       describe_business_licence(member_text(sent, "licence.name"), licence));
    boost::json::object entry{
        {"purpose", purpose},   {"application", member_object(sent, "application")},
        {"contact", contact},   {"note", member_text(sent, "note")},
        {"licence", described}, {"status", "waiting"},
        {"reason", ""}};
    if (boost::json::serialize(entry).size() > kApplicationTextBytesMax) {
        return fail(Code::kTooLong, "shorten the note or the contact");
    }
    return entry;
}

}  // namespace

ApplicationRoutes::ApplicationRoutes(const PortalHooks& hooks, const Chain& chain,
                                     const PortalSettings& settings, PortalMembers& members,
                                     const PaperStore& papers)
    : hooks_(hooks),
      chain_(chain),
      settings_(settings),
      members_(members),
      papers_(papers),
      store_(settings.state / "applications", settings.limits.applications),
      senders_(settings.limits.visitor_applications_per_day / double{kApplicationDaySeconds},
               settings.limits.visitor_applications_per_day) {}

// SECURITY: the application file is no secret. Only the request's signature ties contact and licence to the key.
Status ApplicationRoutes::verify_applicant(const ServerRequest& request,
                                           const boost::json::object& entry) const {
    SANQUAN_TRY_ASSIGN(const PublicKey key,
                       hooks_.verify_application(
                           chain_, boost::json::serialize(member_object(entry, "application"))));
    SANQUAN_TRY(verify_signed_request(chain_, request, key));
    return claimed_key_id(request) == key.id().hex()
               ? Status()
               : fail(Code::kAuthenticationFailed,
                      "the request names another key than the application");
}

Result<boost::json::object> ApplicationRoutes::receive(const ServerRequest& request,
                                                       NodeForwarder& nodes) {
    SANQUAN_TRY_ASSIGN(const auto sent, posted_object(request.body, kApplicationBodyBytesMax));
    const Bytes licence = from_base64(member_text(sent, "licence.data")).value_or(Bytes());
    SANQUAN_TRY_ASSIGN(auto entry, make_application_entry(sent, licence));
    SANQUAN_TRY(verify_applicant(request, entry));
    if (!senders_.take(request.peer)) {
        return fail(
            Code::kRateLimited,
            fmt::format("this address has sent too many applications; try again in {} minutes",
                        senders_.pause().count()));
    }
    const std::uint64_t now = client::now_ms().value;
    entry["id"] = claimed_key_id(request);
    entry["received_ms"] = std::to_string(now);
    entry["expires_ms"] =
        std::to_string(now + settings_.limits.application_days * kApplicationDaySeconds * 1'000);
    if (member_is_true(sent, "keep_contact") && is_newcomer(entry, nodes)) {
        entry["keep_contact"] = true;
    }
    SANQUAN_TRY(store_.save(entry, licence));
    return entry;
}

// Only the authority gives a company a new key. An exchange may enter a newcomer, but not read its rival's applicants.
Result<ApplicationRoutes::Purposes> ApplicationRoutes::load_purposes(const PortalMember& member,
                                                                     NodeForwarder& nodes) const {
    SANQUAN_TRY_ASSIGN(const auto office, api::get_organisation(nodes, member.organisation));
    Purposes purposes;
    for (const auto& held : office.roles()) {
        const std::uint64_t until = held.valid_until_ms();
        const std::string role = until == 0 || until > client::now_ms().value ? held.role() : "";
        if (role == "informatisation-authority") {
            purposes.insert({"join", "new_key"});
        } else if (role == "exchange" && member.organisation == settings_.run_by) {
            purposes.insert("join");
        }
    }
    if (purposes.empty() || !member.decides) {
        return fail(Code::kForbidden, "only those who decide applications may read them");
    }
    return purposes;
}

Status ApplicationRoutes::answer_office(const ServerRequest& request, const Purposes& purposes,
                                        NodeForwarder& nodes, LocalConnection& browser) {
    const auto is_hidden = [&](const boost::json::object& entry) {
        return !purposes.contains(member_text(entry, "purpose"));
    };
    const std::string rest = request.path().substr(kApplicationsPath.size());
    if (rest.empty()) {
        auto waiting = store_.waiting();
        std::erase_if(waiting, is_hidden);
        for (auto& entry : waiting) {
            add_known_contact(papers_, entry);
        }
        boost::json::object list;
        list["applications"] = boost::json::array(waiting.begin(), waiting.end());
        return answer_json(list, browser);
    }
    const std::string id = rest.substr(1, rest.find('/', 1) - 1);
    const std::string action = request.method + rest.substr(1 + id.size());
    SANQUAN_TRY_ASSIGN(auto entry, store_.find(id));
    if (is_hidden(entry)) {
        return fail(Code::kForbidden, "the informatisation authority decides this application");
    }
    if (action == "GET/licence") {
        SANQUAN_TRY_ASSIGN(const Bytes licence, store_.load_licence(id));
        browser.answer(200,
                       {{"Content-Type", member_text(entry, "licence.type")},
                        {"Content-Disposition", "attachment"}},
                       licence);
        return {};
    }
    if (action == "POST/close") {
        SANQUAN_TRY_ASSIGN(const auto sent, posted_object(request.body, kApplicationTextBytesMax));
        if (member_text(sent, "reason").empty()) {
            SANQUAN_TRY(keep_known_contact(papers_, entry, nodes));
        }
        return answer_json(store_.close(id, member_text(sent, "reason")), browser);
    }
    add_known_contact(papers_, entry);
    return action == "GET" ? answer_json(entry, browser)
                           : fail(Code::kNotFound, "an application has GET licence and POST close");
}

Status ApplicationRoutes::answer(const ServerRequest& request, PortalCaller& caller,
                                 NodeForwarder& nodes, LocalConnection& browser) {
    if (request.method == "POST" && request.path() == kApplicationsPath) {
        browser.set_retry_after(senders_.pause());
        return answer_json(receive(request, nodes), browser);
    }
    const std::string signer = claimed_key_id(request);
    if (request.method == "GET" &&
        request.path() == fmt::format("{}/{}", kApplicationsPath, signer)) {
        SANQUAN_TRY_ASSIGN(const auto entry, store_.find(signer));
        SANQUAN_TRY(verify_applicant(request, entry));
        return answer_json(entry, browser);
    }
    SANQUAN_TRY_ASSIGN(const auto member, members_.identify(request, nodes));
    caller.member = member.organisation;
    SANQUAN_TRY_ASSIGN(const auto purposes, load_purposes(member, nodes));
    return answer_office(request, purposes, nodes, browser);
}

}  // namespace sanquan::portal
