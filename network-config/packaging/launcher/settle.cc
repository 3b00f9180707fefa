// A small library that keeps the bundled libraries from reading another system's files at Debian's paths.
//
// The loader runs it before the program, while there is one thread. It leaves the environment as it was, for the program's children.

#include <dlfcn.h>
#include <iconv.h>
#include <openssl/crypto.h>
#include <unistd.h>

#include <cstdlib>
#include <optional>
#include <string>

namespace {

std::string folder_of(auto* function) {
    Dl_info library{};
    ::dladdr(reinterpret_cast<void*>(function), &library);
    const std::string path = library.dli_fname;
    return path.substr(0, path.rfind('/'));
}

void choose_converters() {
    const std::string libraries = folder_of(&choose_converters);
    const std::string bundled = libraries.substr(0, libraries.rfind('/')) + "/glibc/gconv";
    const std::string native = folder_of(&::iconv_open) + "/gconv";
    // The system's C library keeps its own converters, unless a minimal installation has left them out.
    if (native != bundled && ::access((native + "/GB18030.so").c_str(), R_OK) == 0) {
        return;
    }
    std::optional<std::string> before;
    if (const char* value = std::getenv("GCONV_PATH")) {
        before = value;
    }
    // glibc reads the variable once, at the first iconv_open. This converter is built in.
    ::setenv("GCONV_PATH", bundled.c_str(), 1);
    ::iconv_close(::iconv_open("UTF-8", "UCS-4"));
    if (before) {
        ::setenv("GCONV_PATH", before->c_str(), 1);
    } else {
        ::unsetenv("GCONV_PATH");
    }
}

[[gnu::constructor]] void settle() {
    choose_converters();
    // The system's openssl.cnf was written for another OpenSSL, and may name providers that ours cannot load.
    if (std::getenv("OPENSSL_CONF") == nullptr) {
        OPENSSL_init_crypto(OPENSSL_INIT_NO_LOAD_CONFIG, nullptr);
    }
}

}  // namespace
