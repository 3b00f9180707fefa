#include "client/support/repeated_command.h"

#include "client/support/shell_word.h"

namespace sanquan::inline support {

RepeatedOption::RepeatedOption(std::string_view flag, const std::string& value)
    : text(flag_with(flag, value)) {}

// Without this overload, a literal would count as a switch.
RepeatedOption::RepeatedOption(std::string_view flag, const char* value)
    : text(flag_with(flag, value)) {}

RepeatedOption::RepeatedOption(std::string_view flag, const std::vector<std::string>& values) {
    for (const std::string& value : values) {
        text += flag_with(flag, value);
    }
}

RepeatedOption::RepeatedOption(std::string_view flag, bool is_on)
    : text(is_on ? " --" + std::string(flag) : "") {}

std::string repeated_command(std::initializer_list<std::string_view> words,
                             const std::vector<RepeatedOption>& options,
                             const std::filesystem::path& profile) {
    std::string command = "sanquan" + flag_with("profile", profile == "." ? "" : profile.string());
    for (const std::string_view word : words) {
        command += word.empty() ? "" : ' ' + shell_word(word);
    }
    for (const RepeatedOption& option : options) {
        command += option.text;
    }
    return command;
}

}  // namespace sanquan::inline support
