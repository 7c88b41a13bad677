// Copies that share their elements behave as copies that do not.
#include "sim/shared_list.hpp"

#include "io/document/patch.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/node_text.hpp"

namespace ackboard::shared_list_test {

TEST_CASE("a list that is changed leaves its copies as they were") {
  SharedList<int> list{1, 2, 3};
  SharedList<int> copy = list;
  CHECK(copy.shares_with(list));
  copy.push_back(4);
  copy.own()[0] = 7;
  CHECK(!copy.shares_with(list));
  CHECK(list == SharedList<int>{1, 2, 3});
  CHECK(copy == SharedList<int>{7, 2, 3, 4});
}

TEST_CASE("an empty list has no elements, and is as good as one that was emptied") {
  SharedList<int> list;
  CHECK(list.empty());
  CHECK(list.begin() == list.end());
  SharedList<int> emptied{1};
  emptied.own().clear();
  CHECK(list == emptied);
  list.push_back(1);
  CHECK(list.back() == 1);
}

TEST_CASE("a patch copies the way to what it changes, and nothing else") {
  const Node base = value_from_text(R"({"a": {"x": [1, 2], "y": [3]}, "b": [4]})");
  const Node changed = merge_patch(base, value_from_text(R"({"a": {"y": 5}})"));
  CHECK(node_text(base) == node_text(value_from_text(R"({"a": {"x": [1, 2], "y": [3]}, "b": [4]})")));
  CHECK(node_text(changed) == node_text(value_from_text(R"({"a": {"x": [1, 2], "y": 5}, "b": [4]})")));
  CHECK(changed.find("b")->items.shares_with(base.find("b")->items));
  CHECK(changed.find("a")->find("x")->items.shares_with(base.find("a")->find("x")->items));
  CHECK(merge_patch(base, value_from_text("{}")).members.shares_with(base.members));
}

}  // namespace ackboard::shared_list_test
