// Goal: a client.toml is refused with its place, or read as it will be written again; never a crash. Method: any text.
#include "client/lib/profile.h"
#include "tests/fuzz/fuzz.h"

int fuzz_profile(const std::uint8_t* data, std::size_t size) {
    using namespace sanquan::client;
    const auto profile = parse_profile(sanquan::fuzz::input(data, size), "client.toml");
    if (!profile) {
        REQUIRE_THAT(profile.error().context.starts_with("client.toml"));
        return 0;
    }
    const auto again = parse_profile(profile_toml(*profile), "client.toml");
    REQUIRE_THAT(again.has_value());
    REQUIRE_THAT(profile_toml(*again) == profile_toml(*profile));
    return 0;
}
