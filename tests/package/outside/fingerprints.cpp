// Prints the fingerprint of each variant of the given scenarios, as tests/data/fingerprints.txt has them.
#include <ackboard/ackboard.hpp>
#include <fstream>
#include <iomanip>
#include <iostream>
#include <iterator>

int main(int count, char** files) {
  for (int at = 1; at < count; ++at) {
    std::ifstream file(files[at]);
    const std::string scenario(std::istreambuf_iterator<char>(file), {});
    for (const auto& result : ackboard::api::run(scenario))
      std::cout << files[at] << ' ' << result.name << ' ' << std::hex << std::setfill('0') << std::setw(16)
                << result.fingerprint << '\n';
  }
}
