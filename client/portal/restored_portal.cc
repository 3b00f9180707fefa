#include "client/portal/restored_portal.h"

#include <fstream>
#include <limits>
#include <set>
#include <thread>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/portal/mail_context.h"
#include "client/portal/mail_subscribers.h"
#include "client/support/pages.h"
#include "client/support/read_file.h"
#include "client/support/write_file.h"

namespace sanquan::portal {

Status note_restore(const std::filesystem::path& state, const LostTime& lost) {
    return replace_file(state / kRestoreNote,
                        fmt::format("{} {}\n", lost.from.value, lost.until.value));
}

LostTime load_lost_time(const std::filesystem::path& state) {
    LostTime lost{};
    std::ifstream(state / kRestoreNote) >> lost.from.value >> lost.until.value;
    return lost;
}

notices::Notice restore_notice(const Session& session, const LostTime& lost,
                               const std::string& stop_link) {
    return {
        session.say("[Sanquan] Please check your subscription", "【三权 Sanquan】请核对您的订阅"),
        session.say("This site was restored from its backup of {0}.\n\n"
                    "If you stopped these mails after that time, please stop them again:\n{1}\n\n"
                    "If you changed your address, or a colleague subscribed, please do that again "
                    "in the console.\n\n"
                    "Otherwise you need do nothing. An earlier notice may arrive once more.",
                    "本站已从 {0} 的备份恢复。\n\n"
                    "如您在此之后退订过，请再次退订：\n{1}"
                    "\n\n如您更换过邮箱，或有同事新近订阅，请在控制台重新办理。\n\n"
                    "如无上述情形，无需任何操作。此前的提醒可能会重发一次。",
                    time_text(lost.from, session.zone), stop_link)};
}

Result<std::vector<std::string>> load_unserved_members(const Session& session,
                                                       client::LedgerClient& ledger,
                                                       const std::filesystem::path& state) {
    constexpr std::size_t kSeedFileBytesMax = 1'024;
    std::vector<std::string> unserved;
    if (std::error_code ignored; !std::filesystem::exists(state / "notices/seed", ignored)) {
        return unserved;
    }
    MailContext office;
    SANQUAN_TRY_ASSIGN(office.chain, session.chain());
    SANQUAN_TRY_ASSIGN(const Bytes seed,
                       read_whole_file(state / "notices/seed", kSeedFileBytesMax));
    office.seed = SecretBytes(seed);
    MailSubscribers subscribers(state / "notices/subscribers.json");
    SANQUAN_TRY(subscribers.load());
    std::set<std::string> members;
    PageWalk walk{api::ListOrganisations().target(), std::numeric_limits<std::size_t>::max()};
    SANQUAN_TRY(walk_pages(session, ledger, walk, &api::OrganisationPage::organisations,
                           [&](const auto& entry) { members.insert(entry.id()); }));
    for (const MailSubscriber& subscriber : subscribers.confirmed()) {
        members.erase(subscriber.organisation);
    }
    for (const std::string& member : members) {
        const auto is_allowed = [&] {
            return office.load_reading_key(ledger, member).map([](const ReadingKey& reading) {
                return reading.is_registered;
            });
        };
        auto allowed = is_allowed();
        // A large register takes more questions than a node allows a stranger at once.
        if (!allowed && allowed.error().code == Code::kRateLimited) {
            std::this_thread::sleep_for(std::chrono::seconds(2));
            allowed = is_allowed();
        }
        SANQUAN_TRY(allowed);
        if (*allowed) {
            unserved.push_back(member);
        }
    }
    return unserved;
}

}  // namespace sanquan::portal
