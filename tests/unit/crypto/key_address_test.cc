// Goal: a key opens by any address, and nothing that a device does wrong passes for a signature or shows a PIN.
// Method: shell scripts as signing programs, with answers that the test computes beforehand.
#include "ledger/crypto/key_address.h"

#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>
#include <utility>

#include "ledger/crypto/tls_key.h"
#include "tests/support/catch.h"

namespace sanquan {
namespace {

// A program that notes each request, answers a `sign` with the script `on_sign`, and any other with `on_open`.
class ScriptedDevice {
  public:
    ScriptedDevice() {
        REQUIRE(::mkdtemp(folder_.data()) != nullptr);
        write("pin", "4711-pin\n");
        write("program",
              "#!/bin/sh\ncd " + folder_ +
                  "\nwhile read -r word rest; do echo \"$word\" >> requests\n"
                  "if [ \"$word\" = sign ]; then . ./on_sign; else . ./on_open; fi; done\n");
        mend();
    }
    ScriptedDevice(const ScriptedDevice&) = delete;
    ScriptedDevice& operator=(const ScriptedDevice&) = delete;
    ~ScriptedDevice() { std::filesystem::remove_all(folder_); }

    void mend() const {
        write("on_open", "echo key ed25519 " + to_hex(key_.public_key().bytes));
        write("on_sign", "echo signature " + to_hex(signature()));
    }
    void write(const std::string& file, const std::string& content) const {
        std::ofstream(path(file)) << content;
        std::filesystem::permissions(path(file), std::filesystem::perms::owner_all);
    }
    [[nodiscard]] std::string path(const std::string& file) const { return folder_ + "/" + file; }
    [[nodiscard]] std::string address() const { return "program:" + path("program") + "?key=k"; }
    [[nodiscard]] Result<SigningKey> open() const { return open_key(address(), path("pin")); }
    [[nodiscard]] Bytes signature() const { return key_.sign("message"); }
    [[nodiscard]] std::string requests() const {
        std::ifstream file(path("requests"));
        return {std::istreambuf_iterator<char>(file), {}};
    }

  private:
    std::string folder_ =
        (std::filesystem::temp_directory_path() / "sanquan-device-XXXXXX").string();
    SigningKey key_ = SigningKey::generate();
};

TEST_CASE("a wrong address is refused without being repeated", "[key_address]") {
    for (const char* address :
         {"pkcs11:object=a?pin-value=4711", "pkcs11:object=a;PIN-VALUE=4711",
          "pkcs11:object=a?pin=4711", "pkcs11:object=a;pin=4711",
          "pkcs11:object=a?pin-\tvalue=4711", "pkcs11:object=a?pin-source=4711",
          "pkcs11:object=%4711%z", "pkcs11:object=a?module-path=4711.so",
          "pkcs11:?x-timeout-ms=4711s", "program:/bin/true?key=a&pin-value=4711",
          "program:4711?key=a", "program:/bin/true?key=4711%0a"}) {
        CAPTURE(address);
        const Status checked = check_key_address(address);
        REQUIRE_FALSE(checked);
        CHECK(checked.error().code == Code::kKeyAddressInvalid);
        CHECK(checked.error().context.find("4711") == std::string::npos);
    }
    CHECK(check_key_address(
        "pkcs11:token=My%20token;id=%01;type=private?module-name=m&pin-source=file:/p"));
}

TEST_CASE("a key's name joins an address", "[key_address]") {
    CHECK(with_key_name("pkcs11:", "a").value() == "pkcs11:object=a");
    CHECK(with_key_name("pkcs11:token=t?pin-source=/p", "a;b").value() ==
          "pkcs11:token=t;object=a%3bb?pin-source=/p");
    CHECK(with_key_name("pkcs11:object=x-;token=t", "a").value() == "pkcs11:object=x-a;token=t");
    CHECK(with_key_name("program:/p", "a").value() == "program:/p?key=a");
    CHECK(with_key_name("program:/p?pin-source=/q&key=/d/", "a").value() ==
          "program:/p?pin-source=/q&key=/d/a");
}

TEST_CASE("a program's failure is never a signature, and ends when the program is well",
          "[key_address]") {
    const ScriptedDevice device;
    const SigningKey key = device.open().value();
    const std::pair<std::string, Code> faults[] = {
        {"echo signature " + std::string(128, '1'), Code::kDeviceFailed},
        {"echo signature", Code::kDeviceFailed},
        {"echo hello", Code::kDeviceFailed},
        {"yes signature | tr -d '\\n'", Code::kDeviceFailed},
        {"echo failed with 4711-pin", Code::kDeviceFailed},
        {"echo locked", Code::kDeviceLocked},
        {"exit", Code::kDeviceAbsent}};
    for (const auto& [script, code] : faults) {
        CAPTURE(script);
        device.write("on_sign", script);
        const auto signature = key.try_sign("message");
        REQUIRE_FALSE(signature);
        CHECK(signature.error().code == code);
        CHECK(signature.error().context.find("4711-pin") == std::string::npos);
        device.mend();
        CHECK(key.try_sign("message").value() == device.signature());
    }
    CHECK(tls_key_of(key).error().code == Code::kDeviceUnsupported);
}

TEST_CASE("nobody waits for a silent program beyond the deadline", "[key_address]") {
    const ScriptedDevice device;
    device.write("on_open", ":");
    CHECK(open_key(device.address() + "&x-timeout-ms=50", device.path("pin")).error().code ==
          Code::kDeviceSlow);
}

TEST_CASE("a refused PIN is tried again only after its file was written", "[key_address]") {
    const ScriptedDevice device;
    device.write("on_open", "echo wrong-pin");
    CHECK(device.open().error().code == Code::kDeviceLocked);
    device.mend();
    CHECK(device.open().error().code == Code::kDeviceLocked);
    CHECK(device.requests() == "open\n");
    const std::string pin = device.path("pin");
    std::filesystem::last_write_time(
        pin, std::filesystem::last_write_time(pin) + std::chrono::seconds(1));
    CHECK(device.open());
}

TEST_CASE("an address file opens without its device, and accepts no other key", "[key_address]") {
    const ScriptedDevice device;
    const std::string file = device.path("key.pem");
    REQUIRE(save_key_address(
        file,
        create_device_key(device.address(), device.path("pin"), KeyAlgorithm::kEd25519).value()));
    const SigningKey key = open_key(file, device.path("pin")).value();
    CHECK(device.requests() == "create\n");
    device.write("on_open",
                 "echo key ed25519 " + to_hex(SigningKey::generate().public_key().bytes));
    CHECK(key.try_sign("message").error().code == Code::kDeviceKeyMissing);
    device.write("on_open", "echo exists");
    CHECK(create_device_key(device.address(), device.path("pin"), KeyAlgorithm::kEd25519)
              .error()
              .code == Code::kDeviceKeyExists);
}

}  // namespace
}  // namespace sanquan
