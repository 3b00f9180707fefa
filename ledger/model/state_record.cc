#include "ledger/model/state_record.h"

#include <algorithm>
#include <iterator>

#include "ledger/base/limits.h"
#include "ledger/codec/agreement.pb.h"
#include "ledger/codec/bank.pb.h"
#include "ledger/codec/calls.pb.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/delivery.pb.h"
#include "ledger/codec/edition.pb.h"
#include "ledger/codec/escrow.pb.h"
#include "ledger/codec/holding.pb.h"
#include "ledger/codec/hosting.pb.h"
#include "ledger/codec/invoice.pb.h"
#include "ledger/codec/sealed.pb.h"
#include "ledger/codec/split.pb.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_content.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_office.pb.h"
#include "ledger/codec/state_ownership.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/codec/state_payment.pb.h"
#include "ledger/codec/state_policy.pb.h"
#include "ledger/codec/state_right.pb.h"
#include "ledger/codec/state_stop.pb.h"
#include "ledger/codec/team.pb.h"

namespace sanquan {
namespace {

using google::protobuf::Message;

template <typename Record>
std::unique_ptr<Message> make() {
    return std::make_unique<Record>();
}

struct RecordType {
    std::string_view word;
    std::unique_ptr<Message> (*make)();
    RulesVersion since;
};

constexpr RecordType kTypes[] = {
#define SANQUAN_TABLE(Name, word, Record, since) {word, &make<wire::Record>, since},
#include "ledger/model/tables.def"
#undef SANQUAN_TABLE
};

const RecordType* record_type(ByteView key) {
    const auto word = key.substr(0, key.find('/'));
    const auto* type = std::find_if(std::begin(kTypes), std::end(kTypes),
                                    [&](const RecordType& one) { return one.word == word; });
    return type == std::end(kTypes) ? nullptr : type;
}

}  // namespace

bool has_table(RulesVersion rules, ByteView key) {
    const auto* type = record_type(key);
    return type != nullptr && type->since <= rules;
}

std::unique_ptr<Message> decode_record(ByteView key, ByteView value) {
    const auto* type = record_type(key);
    if (type == nullptr) {
        return nullptr;
    }
    auto record = type->make();
    const bool fits = decode_canonical(value, limits::kStateValueBytesMax, *record).has_value();
    return fits ? std::move(record) : nullptr;
}

}  // namespace sanquan
