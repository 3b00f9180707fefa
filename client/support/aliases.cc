#include "client/support/aliases.h"

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <set>
#include <vector>

#include "client/api/requests.h"
#include "client/lib/ledger_client.h"
#include "client/support/directory.h"
#include "client/support/pages.h"
#include "client/support/reader.h"
#include "client/support/visible.h"
#include "ledger/base/limits.h"
#include "ledger/base/text.h"
#include "ledger/crypto/digest.h"
#include "ledger/model/organisation_id.h"

namespace sanquan::inline support {
namespace {

constexpr std::size_t kAliasDigestDigits = 16;
constexpr std::size_t kRegisterEntriesMax = 1'000'000;

std::string own_id_from(std::string word) {
    std::ranges::transform(word, word.begin(), [](unsigned char letter) {
        return static_cast<char>(std::toupper(letter));
    });
    return "X-" + word;
}

// SECURITY: it reads the whole register, because X-LAKE-FERRY may not be the Lake Ferry that the user means.
Result<std::set<std::string>> load_alias_bearers(Session& session, const std::string& alias) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(session, ""));
    std::set<std::string> ids;
    PageWalk walk{api::ListOrganisations().target(), kRegisterEntriesMax};
    const auto take = [&](const api::OrganisationEntry& entry) {
        if (const std::string id = entry.id();
            answers_to_alias(entry, alias) && check_organisation_id(id)) {
            ids.insert(id);
        }
    };
    SANQUAN_TRY(walk_pages(session, ledger, walk, &api::OrganisationPage::organisations, take));
    if (!walk.cursor.empty()) {
        return fail(Code::kBadAnswer, "the register does not end");
    }
    return ids;
}

// SECURITY: one node must not choose who is paid, so more validators than may be faulty must know the name.
bool validators_confirm_alias(const client::Profile& profile, const std::string& alias,
                              const std::string& id) {
    std::vector<client::NodeAddress> validators = profile.nodes;
    std::erase_if(validators, [](const auto& node) { return node.audit; });
    std::size_t confirmed = 0;
    for (const client::NodeAddress& node : validators) {
        client::LedgerClient ledger(profile.chain, std::vector<client::NodeAddress>{node});
        const auto entry =
            api::OrganisationEntry::read(api::GetOrganisation(id).get_json(patient(ledger)));
        confirmed += entry && answers_to_alias(*entry, alias) ? 1U : 0U;
        if (3 * confirmed >= validators.size()) {
            return true;
        }
    }
    return false;
}

}  // namespace

std::string alias_for_name(const std::string& name) {
    std::string alias;
    for (const char letter : name) {
        const auto byte = static_cast<unsigned char>(letter);
        if (byte >= 0x80 || std::isalnum(byte) != 0) {
            alias.push_back(byte >= 0x80 ? letter : static_cast<char>(std::tolower(byte)));
        } else if (!alias.empty() && alias.back() != '-') {
            alias.push_back('-');
        }
    }
    alias.erase(alias.find_last_not_of('-') + 1);
    // SECURITY: an alias takes precedence over an id, so it must not look like one.
    const bool is_usable = alias.size() <= limits::kNameBytesMax && check_utf8(alias) &&
                           visible(alias) == alias && !check_organisation_id(alias);
    return is_usable ? alias : std::string();
}

std::string id_for_alias(const std::string& alias) {
    if (std::string spelt = own_id_from(alias); check_organisation_id(spelt)) {
        return spelt;
    }
    return own_id_from("n" +
                       hash(HashAlgorithm::kSha256, {alias}).hex().substr(0, kAliasDigestDigits));
}

bool answers_to_alias(const api::OrganisationEntry& entry, const std::string& alias) {
    return entry.id() == id_for_alias(alias) ||
           alias_for_name(entry.organisation().name().en()) == alias ||
           alias_for_name(entry.organisation().name().zh()) == alias;
}

Result<std::string> organisation_named(Session& session, const std::string& text) {
    SANQUAN_TRY_ASSIGN(const auto* profile, session.profile());
    if (std::string known = profile->organisation_id(text);
        known != text || text.empty() || alias_for_name(text) != text) {
        return known;
    }
    const auto ids = load_alias_bearers(session, text);
    if (!ids) {
        return fail(ids.error().code,
                    session.say("this profile lacks the alias {0}, and the register cannot be read "
                                "({1}); write the organisation's id",
                                "本配置中没有别名 {0}，且无法读取机构名录（{1}）；请改填机构编号",
                                text, ids.error().context));
    }
    if (ids->empty()) {
        if (session.shows_names()) {
            session.warn(session.say(
                "warning: no organisation is known as {0}; `sanquan org list` shows the ids",
                "警告：没有名为 {0} 的机构；可用 `sanquan org list` 查询编号", text));
        }
        return text;
    }
    const std::string& id = *ids->begin();
    if (ids->size() > 1) {
        return fail(Code::kBadRequest,
                    session.say("{0} fits several organisations, such as {1} and {2}; write the id",
                                "{0} 对应多家机构，如 {1} 和 {2}；请改填编号", text,
                                session.directory().organisation(id),
                                session.directory().organisation(*ids->rbegin())));
    }
    if (id != id_for_alias(text) && !validators_confirm_alias(*profile, text, id)) {
        return fail(
            Code::kBadAnswer,
            session.say("too few validators confirm who {0} is; write the organisation's id",
                        "确认 {0} 身份的验证节点不足；请改填机构编号", text));
    }
    return id;
}

}  // namespace sanquan::inline support
