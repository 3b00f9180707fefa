// What ids and codes mean on this ledger: currencies, sectors, regions, organisations and assets.
//
// Session::directory() owns the only one. It reads the profile's genesis first and asks a node once for anything else.
// Without an answer it shows the bare id. Every text that it returns for display is safe for a terminal.
#pragma once

#include <memory>
#include <string>

#include "client/support/session.h"
#include "ledger/base/amount.h"

namespace sanquan::api {
struct Tables;
}

namespace sanquan::wire {
class Genesis;
}

namespace sanquan::inline support {

struct TypedMoney {
    Amount amount;
    std::string currency;
};

class Directory {
  public:
    explicit Directory(Session& session);
    ~Directory();
    Directory(const Directory&) = delete;
    Directory& operator=(const Directory&) = delete;

    // Signs later requests with `key`, so that the titles of restricted assets appear. open_ledger calls it.
    void ask_with(const SigningKey* key);

    // Never asks a node from now on. Without a profile for `chain`, it uses the codes of `standard_lists`.
    void stay_offline(const ChainId& chain, const wire::Genesis& standard_lists);

    // Takes `names` and `currencies` from a table answer, which saves asking for each.
    void learn(const api::Tables& answer);

    // The currency's number of decimals; kBadAmount when it is unknown.
    Result<unsigned> exponent(const std::string& currency);

    // "CNY 5,000.00"; `minor_units` may have a sign.
    std::string money(const std::string& minor_units, const std::string& currency);
    // "Data Exchange (X-DATA-EXCHANGE)", in the reader's language; likewise the next three.
    std::string organisation(const std::string& id);
    std::string asset(const std::string& code);
    std::string sector(const std::string& code);
    std::string region(const std::string& code);

    // "125.00:CNY", "125.00 CNY" and "CNY 125.00" are yuan; "12500:CNY" is minor units. kBadAmount.
    Result<TypedMoney> parse_money(const std::string& text);
    // The code for a name in either language; a code stays as it is. kBadRequest names the candidates.
    Result<std::string> sector_code(const std::string& text);
    Result<std::string> region_code(const std::string& text);
    // As region_code, but any other text stays as it is, because a licence may name a place that is not listed.
    std::string place_code(const std::string& text);

  private:
    class Sources;
    Session& session_;
    std::unique_ptr<Sources> sources_;
};

}  // namespace sanquan::inline support
