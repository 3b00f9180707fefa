// Builds the command that repeats a user's options, for advice that the user pastes into a shell. Pure.
#pragma once

#include <filesystem>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace sanquan::inline support {

// An empty value and a switch that is off are left out. A list repeats its flag for each value.
struct RepeatedOption {
    RepeatedOption(std::string_view flag, const std::string& value);
    RepeatedOption(std::string_view flag, const char* value);
    RepeatedOption(std::string_view flag, const std::vector<std::string>& values);
    RepeatedOption(std::string_view flag, bool is_on);

    std::string text;
};

// "sanquan [--profile PROFILE] WORDS OPTIONS", quoted for a shell. It leaves out empty words and the default profile.
std::string repeated_command(std::initializer_list<std::string_view> words,
                             const std::vector<RepeatedOption>& options,
                             const std::filesystem::path& profile = {});

}  // namespace sanquan::inline support
