// Lets a program ask for a passphrase that its user keeps away from the keys. Any thread.
//
// An answer that has opened a key is remembered until the process ends, and is never written down.
#pragma once

#include <filesystem>
#include <functional>

#include "ledger/base/result.h"
#include "ledger/crypto/secret.h"

namespace sanquan::client {

using PassphraseQuestion =
    std::function<Result<SecretBytes>(const std::filesystem::path& missing_file)>;

// For the whole process, which has one terminal. Without a question, a missing file is kIo.
void set_passphrase_question(PassphraseQuestion question);

// Whether `key_file` holds an encrypted key, and `passphrase_file` does not exist.
bool lacks_passphrase(const std::filesystem::path& key_file,
                      const std::filesystem::path& passphrase_file);

// The passphrase from its file, or otherwise an answer that opens `key_file`. It fails as load_key or the question does.
Result<SecretBytes> obtain_passphrase(const std::filesystem::path& key_file,
                                      const std::filesystem::path& passphrase_file);

}  // namespace sanquan::client
