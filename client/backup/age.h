// Encrypts and decrypts single files with the program `age`, which is looked for in PATH.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "client/support/language.h"
#include "client/support/open_file.h"

namespace sanquan::backup {

// Public keys. The private key of any one of them, which age calls an identity, decrypts.
using Recipients = std::vector<std::string>;

// In a profile, or for the services in /etc/sanquan.
constexpr const char* kRecipientsFile = "backup-recipients";

// Each of `given` is a public key, or a file with one on each line. kBadRequest unless age runs and accepts them all, kIo.
Result<Recipients> load_recipients(const Language& language, const std::vector<std::string>& given);

// Both write the new file `to`. kIo.
Status encrypt_file(const Recipients& recipients, const OpenFile& from,
                    const std::filesystem::path& to);
Status decrypt_file(ByteView identity, const std::filesystem::path& from,
                    const std::filesystem::path& to);

// kIo unless the identity decrypts the file.
Status check_identity(ByteView identity, const std::filesystem::path& file);

}  // namespace sanquan::backup
