#include "client/lib/passphrase.h"

#include <fstream>
#include <map>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>

#include "ledger/crypto/key_store.h"

namespace sanquan::client {
namespace {

struct AskedPassphrases {
    std::mutex mutex;
    PassphraseQuestion question;
    std::map<std::filesystem::path, SecretBytes> answers;
};

AskedPassphrases& asked_passphrases() {
    static AskedPassphrases asked;
    return asked;
}

}  // namespace

void set_passphrase_question(PassphraseQuestion question) {
    const std::scoped_lock lock(asked_passphrases().mutex);
    asked_passphrases().question = std::move(question);
}

bool lacks_passphrase(const std::filesystem::path& key_file,
                      const std::filesystem::path& passphrase_file) {
    if (std::error_code error; std::filesystem::exists(passphrase_file, error) || error) {
        return false;
    }
    constexpr std::string_view kEncryptedMark = "-----BEGIN ENCRYPTED";
    std::string start(kEncryptedMark.size(), '\0');
    std::ifstream(key_file).read(start.data(), static_cast<std::streamsize>(start.size()));
    return start == kEncryptedMark;
}

Result<SecretBytes> obtain_passphrase(const std::filesystem::path& key_file,
                                      const std::filesystem::path& passphrase_file) {
    AskedPassphrases& asked = asked_passphrases();
    const std::scoped_lock lock(asked.mutex);
    if (!asked.question || !lacks_passphrase(key_file, passphrase_file)) {
        return load_passphrase(passphrase_file.string());
    }
    if (!asked.answers.contains(passphrase_file)) {
        SANQUAN_TRY_ASSIGN(auto answer, asked.question(passphrase_file));
        SANQUAN_TRY(load_key(key_file.string(), answer));
        asked.answers.emplace(passphrase_file, std::move(answer));
    }
    return SecretBytes(asked.answers.at(passphrase_file).view());
}

}  // namespace sanquan::client
