#include "client/portal/mail_context.h"

#include <utility>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/notices/message_codes.h"
#include "ledger/base/number.h"
#include "ledger/crypto/derived_key.h"
#include "ledger/crypto/random.h"
#include "ledger/crypto/secret_file.h"
#include "ledger/model/suite.h"

namespace sanquan::portal {
namespace {

constexpr std::size_t kReadingSeedBytes = 32;
// BOUND: each removed key costs one more request.
constexpr unsigned kReadingKeysMax = 32;
constexpr unsigned kMailIntervalSecondsMax = 86'400;

Status load_mail_settings(const Language& language, MailContext& office) {
    notices::MailSettings settings;
    for (const auto& [name, value] : office.place.mail) {
        if (name == "smtp") {
            settings.server = value;
        } else if (name == "from") {
            settings.from = value;
        } else if (name == "login_file") {
            settings.login_file = office.place.settings_folder / value;
        } else if (name == "ca_file") {
            settings.ca_file = office.place.settings_folder / value;
        } else if (name == "interval_seconds") {
            office.interval = std::chrono::seconds(parse_whole<unsigned>(value).value_or(0));
        } else {
            return fail(
                Code::kBadConfig,
                language.say(
                    "unknown setting '{0}'; use smtp, from, login_file, ca_file or "
                    "interval_seconds",
                    "未知配置项“{0}”；可用 smtp、from、login_file、ca_file、interval_seconds",
                    name));
        }
    }
    if (office.interval.count() == 0 || office.interval.count() > kMailIntervalSecondsMax) {
        return fail(Code::kBadConfig,
                    language.say("interval_seconds must be from 1 to {0}",
                                 "interval_seconds 须在 1 至 {0} 之间", kMailIntervalSecondsMax));
    }
    if (settings.server.empty() || settings.from.empty()) {
        return fail(Code::kBadConfig,
                    language.say("give both smtp and from", "须同时填写 smtp 和 from"));
    }
    SANQUAN_TRY_ASSIGN(office.mailer, notices::open_mailer(language, settings));
    return {};
}

Result<SecretBytes> load_reading_seed(const std::filesystem::path& file) {
    if (std::error_code ignored; !std::filesystem::exists(file, ignored)) {
        SANQUAN_TRY(create_owner_only(file, random_bytes(kReadingSeedBytes)));
    }
    auto seed = read_owner_only(file);
    if (seed && seed->size() != kReadingSeedBytes) {
        return fail(Code::kBadConfig, file.string() + " is damaged; restore it from a backup");
    }
    return seed;
}

}  // namespace

Result<KeyStanding> load_key_standing(client::LedgerClient& ledger, const std::string& key_id) {
    const auto answer = api::get_key(ledger, key_id);
    if (!answer && answer.error().code == Code::kNotFound) {
        return KeyStanding::kUnknown;
    }
    SANQUAN_TRY(answer);
    return answer->live() ? KeyStanding::kLive : KeyStanding::kRemoved;
}

// A key belongs to one organisation and cannot return once it is removed, so each organisation has a series of its own.
Result<ReadingKey> MailContext::load_reading_key(client::LedgerClient& ledger,
                                                 const std::string& organisation) const {
    for (unsigned number = 0; number < kReadingKeysMax; ++number) {
        const std::string purpose = fmt::format("{}/{}/{}", chain.id.hex(), organisation, number);
        SANQUAN_TRY_ASSIGN(auto key, derive_key(key_algorithm(chain.suite),
                                                notices::keyed_sha256(seed.view(), purpose)));
        SANQUAN_TRY_ASSIGN(const auto standing, load_key_standing(ledger, key.id().hex()));
        if (standing != KeyStanding::kRemoved) {
            return ReadingKey{std::move(key), standing == KeyStanding::kLive};
        }
    }
    return fail(Code::kTooLong,
                "the portal's key was removed too often; use `sanquan watch` instead");
}

std::string MailContext::link(const char* action, const std::string& token) const {
    return notices::console_link(place.url, fmt::format("notices/{}?token={}", action, token));
}

void MailContext::log(const char* event, const std::string& organisation,
                      const Status& outcome) const {
    boost::json::object line{{"event", event}, {"member", organisation}};
    if (!outcome) {
        line["code"] = info(outcome.error().code).text;
        line["detail"] = outcome.error().context;
    }
    place.log(std::move(line));
}

Result<MailContext> open_mail_office(Session& session, const PortalPlace& place) {
    MailContext office;
    office.place = place;
    if (const Status loaded = load_mail_settings(session, office); !loaded) {
        return fail(Code::kBadConfig, "[mail]: " + loaded.error().context);
    }
    office.profile_dir = session.profile_dir;
    office.zone = session.zone;
    SANQUAN_TRY_ASSIGN(office.chain, session.chain());
    SANQUAN_TRY_ASSIGN(office.nodes, session.nodes());
    office.folder = place.folder / "notices";
    std::error_code ignored;  // the seed's file reports it
    std::filesystem::create_directories(office.folder / "progress", ignored);
    SANQUAN_TRY_ASSIGN(office.seed, load_reading_seed(office.folder / "seed"));
    return office;
}

}  // namespace sanquan::portal
