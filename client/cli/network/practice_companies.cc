#include "client/cli/network/practice_companies.h"

#include <vector>

#include "client/cli/approve/application.h"
#include "client/support/aliases.h"

namespace sanquan::cli {
namespace {

Status run_in_practice(const Language& language, const Practice& practice,
                       std::vector<std::string> words) {
    words.insert(words.begin(),
                 {sibling_program("sanquan"), "--lang", language.chinese ? "zh" : "en", "--profile",
                  practice.directory.string()});
    SANQUAN_TRY(run_to_end(words));
    return {};
}

std::vector<std::string> joining_words(const std::string& alias, const std::string& file) {
    std::vector<std::string> words{"join", alias, "--out", file};
    if (alias == kPracticeSeller) {
        words.insert(words.end(), {"--name", "Lake Weather", "--name", "湖区气象"});
    } else if (alias == kPracticeBuyer) {
        words.insert(words.end(), {"--name", "Lake Ferry", "--name", "湖区轮渡"});
    }
    return words;
}

// A bureau's id does not follow from its alias, so that a later company can take both.
std::string bureau_id(const std::string& alias) { return id_for_alias("lake-" + alias); }

// Returns the application's file.
Result<std::string> apply_as_bureau(const Language& language, const Practice& practice,
                                    const std::string& alias) {
    const std::string id = bureau_id(alias);
    std::string file = (practice.directory / "practice" / (id + ".application.json")).string();
    const bool is_tourism = alias == kPracticeProvider;
    SANQUAN_TRY(write_alias(practice.directory / "client.toml", alias, id, id));
    SANQUAN_TRY(run_in_practice(language, practice,
                                {"join", alias, "--out", file, "--kind", "GOVERNMENT_BODY",
                                 "--name", is_tourism ? "Tourism Bureau" : "Transport Bureau",
                                 "--name", is_tourism ? "湖区文化和旅游局" : "湖区交通运输局"}));
    return file;
}

Status credit_practice_deposit(const Language& language, const Practice& practice,
                               const std::string& alias) {
    const Status credited = run_in_practice(
        language, practice,
        {"org", "issue-money", "--to", alias, "--money", std::string(kPracticeDeposit) + ":CNY",
         "--reference", "practice-" + id_for_alias(alias), "--wait", "sealed", "--as",
         "settlement-bank"});
    const bool was_credited =
        !credited && credited.error().context.find(text(Code::kReferenceUsed)) != std::string::npos;
    return was_credited ? Status() : credited;
}

}  // namespace

Status admit_practice_companies(const Language& language, std::set<std::string> aliases, bool funds,
                                Practice& practice) {
    std::erase_if(aliases,
                  [&](const std::string& alias) { return practice.companies.contains(alias); });
    if (aliases.empty()) {
        return {};
    }
    std::vector<std::string> files;
    for (const std::string& alias : aliases) {
        if (practice.bureaus.erase(alias) == 1) {
            SANQUAN_TRY(write_alias(practice.directory / "client.toml", alias, id_for_alias(alias),
                                    bureau_id(alias)));
            SANQUAN_TRY(save_practice(practice));
        }
        files.push_back((practice.directory / "practice" / (alias + ".application.json")).string());
        SANQUAN_TRY(run_in_practice(language, practice, joining_words(alias, files.back())));
    }
    if (practice.companies.empty()) {
        for (const std::string& alias : practice.bureaus) {
            SANQUAN_TRY_ASSIGN(files.emplace_back(), apply_as_bureau(language, practice, alias));
        }
    }
    for (const char* office : {"informatisation-authority", "data-exchange"}) {
        std::vector<std::string> words{"approve", "--as", office};
        words.insert(words.end(), files.begin(), files.end());
        SANQUAN_TRY(run_in_practice(language, practice, words));
    }
    for (const std::string& alias : aliases) {
        SANQUAN_TRY(funds ? credit_practice_deposit(language, practice, alias) : Status());
        practice.companies.insert(alias);
    }
    return save_practice(practice);
}

}  // namespace sanquan::cli
