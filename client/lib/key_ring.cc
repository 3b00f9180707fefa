#include "client/lib/key_ring.h"

#include <algorithm>
#include <system_error>

#include "client/lib/key_source.h"
#include "client/lib/passphrase.h"
#include "ledger/base/limits.h"
#include "ledger/crypto/digest.h"
#include "ledger/crypto/key_address.h"
#include "ledger/crypto/key_store.h"

namespace sanquan::client {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kKeysPerOrganisationMax = 64;
constexpr std::string_view kWalletName = "wallet";
constexpr std::string_view kSuffix = ".pem";

// Ids become file names: only what organisation ids and node names are made of, and no dots.
bool is_file_name(const std::string& id) {
    return !id.empty() && id.size() <= limits::kIdentifierBytesMax &&
           std::all_of(id.begin(), id.end(), [](char c) {
               return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') ||
                      c == '-' || c == '_';
           });
}

Result<SigningKey> load_asking(const fs::path& file, const fs::path& passphrase_file) {
    SANQUAN_TRY_ASSIGN(const auto secret, obtain_passphrase(file, passphrase_file));
    return load_key(file.string(), secret);
}

}  // namespace

KeyRing::KeyRing(fs::path keys_dir, fs::path passphrase_file)
    : keys_dir_(std::move(keys_dir)), passphrase_file_(std::move(passphrase_file)) {}

fs::path KeyRing::file_of(const std::string& organisation, std::size_t number) const {
    const std::string tail = number <= 1 ? std::string() : "." + std::to_string(number);
    return keys_dir_ / (organisation + tail + std::string(kSuffix));
}

Result<std::vector<const SigningKey*>> KeyRing::keys_of(const std::string& organisation) {
    if (!is_file_name(organisation)) {
        return fail(Code::kNoSigningKey, "'" + organisation + "' is not an organisation id");
    }
    auto& keys = keys_[organisation];
    const bool keys_are_new = keys.empty();
    std::error_code ignored;
    for (std::size_t number = 1; keys_are_new && number <= kKeysPerOrganisationMax; ++number) {
        const auto file = file_of(organisation, number);
        if (fs::exists(file, ignored)) {  // that of a revoked key may be gone
            SANQUAN_TRY_ASSIGN(auto key, lacks_passphrase(file, passphrase_file_)
                                             ? load_asking(file, passphrase_file_)
                                             : open_key(file.string(), passphrase_file_.string()));
            keys.push_back(std::move(key));
        }
    }
    if (keys.empty()) {
        SANQUAN_TRY_ASSIGN(auto key, derived(organisation));
        keys.push_back(std::move(key));
    }
    std::vector<const SigningKey*> result;
    result.reserve(keys.size());
    for (const auto& key : keys) {
        result.push_back(&key);
    }
    return result;
}

Result<SigningKey> KeyRing::derived(const std::string& organisation) {
    if (!wallet_) {
        const auto file = keys_dir_ / (std::string(kWalletName) + std::string(kSuffix));
        std::error_code ignored;
        if (!fs::exists(file, ignored)) {
            return fail(Code::kNoSigningKey, "no " + file_of(organisation, 1).string() +
                                                 "; create it with `sanquan key new " +
                                                 organisation + "`");
        }
        // A wallet is never in a device, because the keys that it derives would not be.
        SANQUAN_TRY_ASSIGN(wallet_, load_asking(file, passphrase_file_));
    }
    // Deterministic and secret: only the holder of the wallet key can make this signature (RFC
    // 8032, 5.1.6).
    const Bytes proof =
        wallet_->sign("sanquan/wallet-key/v1" + std::string(1, '\0') + organisation);
    const Digest seed = hash(HashAlgorithm::kSha256, {proof});
    return SigningKey::from_seed(seed.view());
}

Result<const SigningKey*> KeyRing::wallet_key_of(const std::string& organisation) {
    auto found = wallet_keys_.find(organisation);
    if (found == wallet_keys_.end()) {
        auto key = derived(organisation);
        if (!key) {
            return key.error().code == Code::kNoSigningKey ? Result<const SigningKey*>(nullptr)
                                                           : tl::unexpected(key.error());
        }
        found = wallet_keys_.emplace(organisation, *std::move(key)).first;
    }
    return &found->second;
}

Status KeyRing::keep(const fs::path& file, const SigningKey& key) {
    std::error_code error;
    fs::create_directories(keys_dir_, error);
    if (error) {
        return fail(Code::kIo, "cannot create " + keys_dir_.string() + ": " + error.message());
    }
    // A new passphrase file would not open the keys that are here already.
    for (fs::directory_iterator other(keys_dir_, error), end; !error && other != end;
         other.increment(error)) {
        if (other->path().extension() != kSuffix ||
            !lacks_passphrase(other->path(), passphrase_file_)) {
            continue;
        }
        if (key.device()) {
            return save_key_address(file.string(), key);
        }
        SANQUAN_TRY_ASSIGN(const auto secret, obtain_passphrase(other->path(), passphrase_file_));
        return save_key(file.string(), key, secret);
    }
    return keep_key(file, key, passphrase_file_);
}

Result<const SigningKey*> KeyRing::create(const std::string& organisation, KeyAlgorithm algorithm) {
    return create(organisation, KeySource{algorithm});
}

Result<const SigningKey*> KeyRing::create(const std::string& organisation,
                                          const KeySource& source) {
    if (!is_file_name(organisation) || organisation == kWalletName) {
        return fail(Code::kBadText, "'" + organisation + "' cannot name a key file");
    }
    std::size_t last = kKeysPerOrganisationMax;
    std::error_code ignored;
    while (last > 0 && !fs::exists(file_of(organisation, last), ignored)) {
        --last;
    }
    const std::size_t number = last + 1;
    if (number > kKeysPerOrganisationMax) {
        return fail(Code::kTooLong, organisation + " has reached the highest key file number, 64");
    }
    SANQUAN_TRY_ASSIGN(const auto key, obtain_key(source, organisation));
    if (last > 0 && !source.address.empty()) {
        SANQUAN_TRY_ASSIGN(const auto held, keys_of(organisation));
        const auto same = std::ranges::find(held, key.id(), &SigningKey::id);
        if (same != held.end() && device_address(**same) == device_address(key)) {
            return *same;
        }
        if (same != held.end()) {
            return fail(Code::kIo,
                        "this key is here already, as a file or with another address; "
                        "move its file out of " +
                            keys_dir_.string() + " first");
        }
    }
    keys_.erase(organisation);
    SANQUAN_TRY(keep(file_of(organisation, number), key));
    SANQUAN_TRY_ASSIGN(const auto loaded, keys_of(organisation));
    return loaded.back();
}

Status KeyRing::create_wallet() {
    auto key = SigningKey::generate(KeyAlgorithm::kEd25519);
    const auto file = keys_dir_ / (std::string(kWalletName) + std::string(kSuffix));
    SANQUAN_TRY(keep(file, key));
    wallet_ = std::move(key);
    return {};
}

Result<std::vector<std::string>> KeyRing::organisations() const {
    std::vector<std::string> ids;
    std::error_code error;
    for (fs::directory_iterator entry(keys_dir_, error), end; !error && entry != end;
         entry.increment(error)) {
        const std::string name = entry->path().filename().string();
        if (name.size() <= kSuffix.size() || !name.ends_with(kSuffix)) {
            continue;
        }
        std::string id = name.substr(0, name.size() - kSuffix.size());
        const auto dot = id.rfind('.');
        if (dot != std::string::npos &&
            id.find_first_not_of("0123456789", dot + 1) == std::string::npos) {
            id.resize(dot);  // ID.2.pem: the first file may be gone
        }
        if (is_file_name(id) && id != kWalletName) {
            ids.push_back(id);
        }
    }
    if (error) {
        return fail(Code::kIo, "cannot list " + keys_dir_.string() + ": " + error.message());
    }
    std::sort(ids.begin(), ids.end());
    ids.erase(std::unique(ids.begin(), ids.end()), ids.end());
    return ids;
}

}  // namespace sanquan::client
