// Finds the certificate authorities that this system trusts, for every TLS client that is given none. Any thread.
//
// The bundled OpenSSL and libcurl know only Debian's places for them.
#pragma once

#include <unistd.h>

#include <cstdlib>
#include <initializer_list>

namespace sanquan::inline support {

// The file with the system's authorities, or null if the libraries' defaults apply.
inline const char* system_authorities_file() {
    if (::access("/usr/lib/ssl/certs/ca-certificates.crt", R_OK) == 0) {
        return nullptr;
    }
    for (const char* file : std::initializer_list<const char*>{
             std::getenv("SSL_CERT_FILE"),
             "/etc/pki/tls/certs/ca-bundle.crt",                   // Red Hat, openEuler, Kylin
             "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",  // Fedora
             "/etc/ssl/ca-bundle.pem",                             // SUSE
             "/etc/ssl/certs/ca-certificates.crt"}) {              // Alpine, Arch
        if (file != nullptr && ::access(file, R_OK) == 0) {
            return file;
        }
    }
    return nullptr;
}

}  // namespace sanquan::inline support
