// What joining writes into the user's client.toml.

#include <fstream>
#include <iostream>
#include <system_error>

#include "client/cli/approve/application.h"
#include "client/lib/toml_text.h"
#include "client/support/error_text.h"
#include "client/support/read_file.h"
#include "client/support/write_file.h"
#include "ledger/model/genesis.h"

namespace sanquan::cli {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kEditedProfileBytesMax = 1U << 20U;

fs::path own_profile_file(const Context& context) {
    std::error_code ignored;
    const fs::path& named = context.profile_dir;
    return fs::is_regular_file(named, ignored) || named.extension() == ".toml"
               ? named
               : named / "client.toml";
}

std::string alias_entry(const std::string& alias, const std::string& id) {
    return "\n[[organisations]]\nalias = " + client::toml_quoted(alias) +
           "\nid = " + client::toml_quoted(id) + '\n';
}

}  // namespace

Status write_alias(const fs::path& file, const std::string& alias, const std::string& id,
                   const std::string& replaced) {
    SANQUAN_TRY_ASSIGN(std::string text, read_whole_file(file, kEditedProfileBytesMax));
    const std::string entry = alias_entry(alias, id);
    const std::string earlier = alias_entry(alias, replaced);
    const auto at = text.find(earlier);
    if (at != std::string::npos) {
        text.erase(at, earlier.size());
    }
    SANQUAN_TRY_ASSIGN(const auto edited, client::parse_profile(text + entry, file));
    if (edited.organisation_id(alias) != id) {
        return fail(Code::kBadProfile, file.string());
    }
    if (at != std::string::npos) {
        return replace_file(file, text + entry);
    }
    // Appending loses no entry when several commands add theirs at once.
    std::ofstream stream(file, std::ios::app | std::ios::binary);
    stream << entry << std::flush;
    return stream ? Status() : fail(Code::kIo, "cannot write " + file.string());
}

Status adopt_network(const Context& context, const fs::path& source) {
    SANQUAN_TRY_ASSIGN(client::Profile profile, client::load_profile(source));
    const fs::path file = own_profile_file(context);
    std::error_code error;
    if (fs::exists(file, error)) {
        SANQUAN_TRY_ASSIGN(const auto present, client::load_profile(file));
        return present.chain.id == profile.chain.id
                   ? Status()
                   : fail(Code::kBadProfile,
                          context.say("{0} belongs to another network; join in another folder",
                                      "{0} 属于其他网络；请在其他目录中申请", file.string()));
    }
    const fs::path folder = file.parent_path();
    fs::create_directories(folder, error);
    // Without this file, commands ask a node for the genesis.
    if (const auto genesis = read_whole_file(profile.genesis, kGenesisBytesMax)) {
        SANQUAN_TRY(replace_file(folder / "genesis.bin", *genesis));
    }
    profile.genesis = "genesis.bin";
    profile.keys_dir = "keys";
    profile.passphrase_file = "keys/passphrase";
    for (client::NodeAddress& node : profile.nodes) {
        node.ca_file = node.ca_file.empty() ? "" : fs::absolute(node.ca_file, error).string();
    }
    return replace_file(file, client::profile_toml(profile));
}

bool remember_alias(Context& context, const std::string& alias, const std::string& id,
                    const std::string& replaced) {
    const auto profile = context.profile();
    if (!profile || alias.empty()) {
        return false;
    }
    const std::string present = (*profile)->organisation_id(alias);
    if (present != alias && present != replaced) {
        return present == id;
    }
    if (const Status written = write_alias(own_profile_file(context), alias, id, present);
        !written) {
        std::cerr << context.say(
            "warning: the alias was not saved ({0}); write {1} instead of {2}\n",
            "警告：别名未能保存（{0}）；请用 {1} 代替 {2}\n",
            message_text(context, written.error().context), id, alias);
        return false;
    }
    auto& known = (*profile)->organisations;
    known.insert(known.begin(), {alias, id});
    return true;
}

}  // namespace sanquan::cli
