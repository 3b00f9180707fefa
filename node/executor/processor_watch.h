// Measures what a block costs in processor time, for the metrics and for gathering.h.
#pragma once

#include <time.h>

#include <atomic>
#include <chrono>
#include <cstdint>

namespace sanquan::node {

// Microseconds that this thread has computed: what a block costs, whoever else uses the machine.
inline std::uint64_t processor_us() {
    timespec now{};
    ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    return static_cast<std::uint64_t>(now.tv_sec) * 1'000'000 +
           static_cast<std::uint64_t>(now.tv_nsec) / 1'000;
}

// Adds the processor time that a scope takes to a counter of microseconds.
class ProcessorWatch {
  public:
    explicit ProcessorWatch(std::atomic<std::uint64_t>& total) : total_(total) {}
    ~ProcessorWatch() { total_ += processor_us() - began_; }
    ProcessorWatch(const ProcessorWatch&) = delete;
    ProcessorWatch& operator=(const ProcessorWatch&) = delete;

    [[nodiscard]] std::chrono::microseconds computed() const {
        return std::chrono::microseconds(processor_us() - began_);
    }

  private:
    std::atomic<std::uint64_t>& total_;
    const std::uint64_t began_ = processor_us();
};

}  // namespace sanquan::node
