#include "client/cli/approve/office_case.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <cstdint>
#include <functional>
#include <limits>
#include <utility>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/support/answer.h"
#include "client/support/pages.h"
#include "client/support/shell_word.h"
#include "ledger/base/number.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/api_route.h"
#include "ledger/model/asset_as_seen.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/role_key.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

constexpr std::size_t kMarkDigits = 24;
constexpr std::size_t kListingIdLength = 26;
// Up to so many named cases, asking for each is cheaper than reading the queue.
constexpr std::size_t kSingleLookUpsMax = 100;

bool is_listing_id(const std::string& text) {
    return text.size() == kListingIdLength && text.starts_with("L-") && from_hex(text.substr(2));
}

bool is_application_id(const std::string& text) {
    return text.size() == kListingIdLength + 1 && text.starts_with("ST-") &&
           from_hex(text.substr(3));
}

bool may_name_extension(const std::string& text) {
    return is_application_id(text) || (role_of_key(text) && shell_word(text) == text);
}

json::array step_names(const OfficeCase& one) {
    json::array names;
    if (one.needs_grading) {
        names.emplace_back("grade");
    }
    if (one.needs_certificate) {
        names.emplace_back("certify");
    }
    for (const wire::RecordReview& review : one.reviews) {
        names.emplace_back(wire::ReviewKind_Name(review.kind()) +
                           (review.sector().empty() ? "" : "/" + review.sector()));
    }
    if (one.is_providers()) {
        names.emplace_back("desensitise");
    }
    if (one.needs_channel) {
        names.emplace_back("channel");
    }
    if (one.application) {
        names.emplace_back("data-application");
    }
    if (one.extension) {
        names.emplace_back("extend");
    }
    if (one.is_listing()) {
        names.emplace_back("approve");
    }
    if (one.is_edition()) {
        names.emplace_back(one.is_appeal() ? "edition-appeal" : "edition-review");
    }
    return names;
}

// Only the kind of a step is taken from the node. The operations are built here, from what is shown.
void add_owed_step(OfficeCase& one, const api::SaleStep& step) {
    wire::Operation operation;
    if (!read_record(step.operation().json(), operation)) {
        return;  // a kind of review that this release does not know
    }
    if (operation.has_review_grading()) {
        one.needs_grading = true;
    } else if (operation.has_certify_asset()) {
        one.needs_certificate = true;
    } else if (operation.has_set_channel() && one.provision) {
        one.needs_channel = true;
    } else if (operation.has_record_review()) {
        one.reviews.emplace_back().set_kind(operation.record_review().kind());
        one.reviews.back().set_sector(operation.record_review().sector());
    } else {
        return;
    }
    one.ripe.value = std::max(one.ripe.value, step.not_before_ms());
}

Status read_listing_step(const api::SaleStep& step, OfficeCase& offer) {
    SANQUAN_TRY(from_json(step.listing_record().json(), offer.listing));
    SANQUAN_TRY(from_json(step.plan().json(), offer.plan));
    SANQUAN_TRY(from_json(step.replaced_record().json(), offer.replaced));
    offer.subject = offer.listing.id();
    if (!is_listing_id(offer.subject) || offer.listing.terms().asset() != offer.code) {
        return fail(Code::kBadAnswer, "a step of " + offer.code + " lacks its listing");
    }
    return {};
}

Status read_edition_step(const api::SaleStep& step, OfficeCase& one) {
    SANQUAN_TRY(from_json(step.edition_record().json(), one.edition));
    if (one.edition.number() == 0 || one.edition.asset() != one.code) {
        return fail(Code::kBadAnswer, "a step of " + one.code + " lacks its edition");
    }
    return {};
}

// One entry of the queue is an asset. Each of its waiting listings and editions is a case of its own.
Result<std::vector<OfficeCase>> cases_of_entry(const api::AssetSteps& entry) {
    OfficeCase about;
    about.code = about.subject = entry.code();
    SANQUAN_TRY(parse_asset_code(about.code));
    SANQUAN_TRY(from_json(entry.asset().json(), about.asset));
    SANQUAN_TRY(from_json(entry.dataset().json(), about.dataset));
    SANQUAN_TRY(from_json(entry.description().json(), about.description));
    about.provision = read_stated_provision(entry);
    for (const api::StatedRoute& route : entry.api_routes()) {
        about.routes.push_back(route);
    }
    about.lacks_routes = entry.has_api_routes() && about.routes.empty();
    std::vector<OfficeCase> cases{about};
    cases.front().work = read_providers_work(entry);
    for (const api::SaleStep& step : entry.steps()) {
        const std::string name = step.step();
        if (name == "approve") {
            SANQUAN_TRY(read_listing_step(step, cases.emplace_back(about)));
        } else if (name == "edition-review" || name == "edition-appeal") {
            OfficeCase& one = cases.emplace_back(about);
            SANQUAN_TRY(read_edition_step(step, one));
            one.subject = fmt::format("{0}/{1}", one.code, one.edition.number());
        } else {
            add_owed_step(cases.front(), step);
            if (step.has_edition_record()) {
                SANQUAN_TRY(read_edition_step(step, cases.front()));
            }
        }
    }
    std::erase_if(cases, [](const OfficeCase& one) { return step_names(one).empty(); });
    return cases;
}

// Hands over cases until `take` answers false, or the list ends.
Status walk_cases(const Context& context, client::LedgerClient& ledger, api::ListCases request,
                  const std::function<bool(OfficeCase)>& take) {
    Progress progress(context, context.say("reading the cases", "正在读取待办事项"));
    std::size_t count = 0;
    auto page = request.part("office").renewals(true).limit(500).get_json(patient(ledger));
    // Older nodes refuse the parameter.
    if (!page && page.error().code == Code::kBadRequest) {
        page = request.renewals(false).get_json(patient(ledger));
    }
    while (true) {
        SANQUAN_TRY_ASSIGN(const auto answer, api::CasePage::read(page));
        for (const api::AssetSteps& entry : answer.cases()) {
            SANQUAN_TRY_ASSIGN(auto cases, cases_of_entry(entry));
            count += cases.size();
            if (!std::ranges::all_of(cases, take)) {
                return {};
            }
        }
        const std::string cursor = answer.next_cursor();
        if (cursor.empty()) {
            return {};
        }
        page = request.cursor(cursor).get_json(patient(ledger));
        progress.update(std::to_string(count));
    }
}

}  // namespace

std::vector<std::string> OfficeCase::route_statements() const {
    std::vector<std::string> ids(routes.size());
    std::ranges::transform(routes, ids.begin(), &api::StatedRoute::statement);
    return ids;
}

std::string OfficeCase::name() const {
    Bytes owed;
    for (const json::value& step : step_names(*this)) {
        owed.append(step.get_string().c_str()).push_back('\0');
    }
    owed += work ? encode(work->terms) + work->staff : "";
    owed += provision ? provision->statement : "";
    owed += extension ? encode(extension->terms) + std::to_string(extension->ends.value) : "";
    const Digest terms =
        hash(HashAlgorithm::kSha256, {encode(listing), encode(plan), encode(edition)});
    // The mark is only a name, so it is the same under every suite.
    const Digest seen = routes_as_seen(Chain(), asset_as_seen(Chain(), asset, dataset, description),
                                       route_statements());
    const Digest mark = hash(HashAlgorithm::kSha256, {seen.view(), terms.view(), owed});
    return subject + '@' + mark.hex().substr(0, kMarkDigits);
}

bool OfficeCase::is_from(const std::string& organisation) const {
    if (organisation.empty()) {
        return true;
    }
    if (application || is_listing()) {
        return organisation == (application ? application->applicant() : listing.seller());
    }
    return std::ranges::any_of(
        asset.owners(), [&](const auto& share) { return share.organisation() == organisation; });
}

bool OfficeCase::has_name(const std::string& typed) const {
    return typed == subject || typed == name();
}

std::string subject_of_name(const std::string& typed) {
    std::string subject = typed.substr(0, typed.find('@'));
    const auto slash = subject.find('/');
    const bool has_number =
        slash == std::string::npos || parse_whole<std::uint32_t>(subject.substr(slash + 1));
    return is_listing_id(subject) || may_name_extension(subject) ||
                   (parse_asset_code(subject.substr(0, slash)) && has_number)
               ? subject
               : std::string();
}

Result<std::vector<OfficeCase>> load_application_cases(const Context& context,
                                                       client::LedgerClient& ledger) {
    std::vector<OfficeCase> cases;
    PageWalk walk{api::ListDataApplications().side("provider").target(),
                  std::numeric_limits<std::uint32_t>::max()};
    const Status read =
        walk_pages(context, ledger, walk, &api::DataApplicationPage::applications,
                   [&](const api::DataApplication& application) {
                       if (is_pending(application) && is_application_id(application.id())) {
                           OfficeCase& one = cases.emplace_back();
                           one.subject = application.id();
                           one.code = application.asset();
                           one.dataset.mutable_title()->set_en(application.title().en());
                           one.dataset.mutable_title()->set_zh(application.title().zh());
                           one.application = application;
                       }
                   });
    // Older nodes lack the route.
    if (!read && read.error().code != Code::kNoSuchResource) {
        return tl::unexpected(read.error());
    }
    std::ranges::reverse(cases);
    return cases;
}

Result<OfficeQueue> load_office_queue(const Context& context, client::LedgerClient& ledger,
                                      TimeMs now, std::size_t limit, const std::string& from) {
    OfficeQueue queue;
    std::size_t ripe = 0;
    const auto take = [&](OfficeCase one) {
        if (!one.is_from(from)) {
            return true;
        }
        const bool is_ripe = one.ripe <= now;
        if ((is_ripe ? ripe : queue.cases.size() - ripe) == limit) {
            queue.has_more = true;
            return !is_ripe;
        }
        ripe += is_ripe ? 1U : 0U;
        queue.cases.push_back(std::move(one));
        return true;
    };
    SANQUAN_TRY_ASSIGN(const auto applications, load_application_cases(context, ledger));
    if (std::ranges::all_of(applications, take)) {
        SANQUAN_TRY(walk_cases(context, ledger, api::ListCases(), take));
    }
    return queue;
}

Status add_extension_cases(const Context& context, client::LedgerClient& ledger, std::size_t limit,
                           OfficeQueue& queue) {
    SANQUAN_TRY_ASSIGN(auto extensions, load_term_extensions(context, ledger));
    for (TermExtension& extension : extensions) {
        if (queue.cases.size() >= limit) {
            queue.has_more = true;
        } else if (may_name_extension(extension.subject)) {
            OfficeCase& one = queue.cases.emplace_back();
            one.subject = extension.subject;
            one.extension = std::move(extension);
        }
    }
    return {};
}

Result<OfficeQueue> load_named_cases(const Context& context, client::LedgerClient& ledger,
                                     const std::set<std::string>& subjects) {
    OfficeQueue queue;
    std::set<std::string> missing = subjects;
    const auto take = [&](OfficeCase one) {
        if (missing.erase(one.subject) == 1) {
            queue.cases.push_back(std::move(one));
        }
        return !missing.empty();
    };
    if (std::ranges::any_of(subjects, is_application_id)) {
        SANQUAN_TRY_ASSIGN(const auto applications, load_application_cases(context, ledger));
        std::ranges::for_each(applications, take);
    }
    if (std::ranges::any_of(missing, may_name_extension)) {
        OfficeQueue ending;
        SANQUAN_TRY(
            add_extension_cases(context, ledger, std::numeric_limits<std::size_t>::max(), ending));
        std::ranges::for_each(ending.cases, take);
        std::erase_if(missing, may_name_extension);
    }
    if (missing.size() > kSingleLookUpsMax) {
        SANQUAN_TRY(walk_cases(context, ledger, api::ListCases(), take));
        return queue;
    }
    for (const std::string& subject : subjects) {
        api::ListCases request;
        request.require(is_listing_id(subject) ? "listing" : "asset",
                        subject.substr(0, subject.find('/')));
        const Status found =
            missing.contains(subject) ? walk_cases(context, ledger, request, take) : Status();
        if (!found && found.error().code != Code::kNotFound) {
            return tl::unexpected(found.error());
        }
    }
    return queue;
}

Status load_case_inspections(const Context& context, client::LedgerClient& ledger,
                             OfficeQueue& queue) {
    Progress progress(context, context.say("reading the inspections", "正在读取检查结果"));
    const auto get = [&](const std::string& target) { return get_page(ledger, target); };
    for (OfficeCase& one : queue.cases) {
        const Bytes& present = one.work ? one.work->step.output() : one.asset.content();
        const Bytes& file = one.is_edition() ? one.edition.content() : present;
        if (file.empty()) {
            continue;
        }
        progress.update(one.subject);
        SANQUAN_TRY_ASSIGN(one.inspections, trade::load_inspections(
                                                get, one.code, one.is_listing() ? Bytes() : file));
        if (!one.inspections.is_supported) {
            break;
        }
    }
    return {};
}

json::object office_case_json(const OfficeCase& one, TimeMs now) {
    json::object shown{{"case", one.name()},
                       {"subject", one.subject},
                       {"code", one.code},
                       {"steps", step_names(one)},
                       {"ripe", one.ripe <= now},
                       {"not_before_ms", std::to_string(one.ripe.value)},
                       {"asset", to_json(one.asset)},
                       {"dataset", to_json(one.dataset)},
                       {"description", to_json(one.description)}};
    if (one.is_listing()) {
        shown["listing"] = to_json(one.listing);
    }
    if (one.inspections.is_supported) {
        shown["inspections"] = one.inspections.json;
    }
    if (one.application) {
        shown["application"] = one.application->json();
    }
    if (const auto& stated = one.provision) {
        shown["provision"] = {
            {"statement", stated->statement},
            {"way", word_of(stated->way)},
            {"file", stated->file},
            {"terms", stated->terms},
            {"conditions", json::array(stated->conditions.begin(), stated->conditions.end())},
            {"offices", json::array(stated->offices.begin(), stated->offices.end())}};
    }
    if (one.extension) {
        shown["extension"] = {{"terms", to_json(one.extension->terms)},
                              {"ends_ms", std::to_string(one.extension->ends.value)}};
    }
    if (one.work) {
        shown["desensitising"] = to_json(one.work->step);
    }
    if (!one.routes.empty()) {
        json::array& routes = shown["api_routes"].emplace_array();
        for (const api::StatedRoute& route : one.routes) {
            routes.push_back(route.json());
        }
    }
    if (one.checks) {
        shown["checks"] = checks_json(*one.checks);
    }
    if (one.plan.ByteSizeLong() != 0) {
        shown["plan"] = to_json(one.plan);
    }
    if (one.edition.number() != 0) {
        shown["edition"] = to_json(one.edition);
    }
    return shown;
}

}  // namespace sanquan::cli
