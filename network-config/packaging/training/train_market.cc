// The load from which the compiler learns for the packages (cmake/SanquanProfile.cmake).
//
// INVARIANT: it takes the same branches on every run and machine; otherwise nobody could reproduce a package. So it starts no
// thread, reads no file, and prints no figure.
#include "network-config/packaging/training/market.h"

int main() {
    constexpr int kRounds = 8;
    sanquan::training::Market market(sanquan::kNewestRules);
    for (int round = 0; round < kRounds; ++round) {
        market.sell_all();
        market.license_all();
    }
    return 0;
}
