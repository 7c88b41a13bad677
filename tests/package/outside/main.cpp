#include <ackboard/ackboard.hpp>
#include <iostream>
#include <iterator>

int main() {
  const std::string scenario(std::istreambuf_iterator<char>(std::cin), {});
  for (const auto& result : ackboard::api::run(scenario))
    std::cout << result.name << ": " << result.measures.at("deliveries") << " deliveries, "
              << result.measures.at("applied") << " applied, " << result.measures.at("duplicates")
              << " twice\n";
}
