// What the routes and the rounds of the portal's mail share: the settings in [mail], and the keys that read. Any thread.
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "client/lib/ledger_client.h"
#include "client/notices/mail.h"
#include "client/portal/portal_extension.h"
#include "client/support/session.h"
#include "ledger/crypto/secret.h"

namespace sanquan::portal {

enum class KeyStanding : std::uint8_t { kUnknown, kLive, kRemoved };

// Fails as a read does.
Result<KeyStanding> load_key_standing(client::LedgerClient& ledger, const std::string& key_id);

struct ReadingKey {
    SigningKey key;
    bool is_registered = false;
};

struct MailContext {
    PortalPlace place;
    std::filesystem::path folder;
    notices::Mailer mailer;
    std::chrono::seconds interval{300};
    std::filesystem::path profile_dir;
    Zone zone;
    Chain chain;
    std::vector<client::NodeAddress> nodes;
    SecretBytes seed;  // of every reading key

    // The key that reads for the organisation, or that its administrator should register. kTooLong, and what a read fails with.
    Result<ReadingKey> load_reading_key(client::LedgerClient& ledger,
                                        const std::string& organisation) const;
    // The page that confirms or stops a subscription. The token is in the fragment, so it reaches no server's log.
    [[nodiscard]] std::string link(const char* action, const std::string& token) const;
    // SECURITY: the log never names an address.
    void log(const char* event, const std::string& organisation, const Status& outcome) const;
};

// Makes the folder and the seed on the first start. kBadConfig, kIo.
Result<MailContext> open_mail_office(Session& session, const PortalPlace& place);

}  // namespace sanquan::portal
