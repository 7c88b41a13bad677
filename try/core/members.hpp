// Lists the members of a plain struct, for code that must not miss a new one.
#pragma once

#include <boost/preprocessor/repetition/enum_params.hpp>
#include <boost/preprocessor/repetition/repeat_from_to.hpp>
#include <tuple>
#include <utility>

namespace ackboard::trial {

#define ACKBOARD_MEMBER_LIMIT 64

template <std::size_t>
struct AnyMember {
  template <class T>
  operator T&() const&&;
};

template <class T, std::size_t... Index>
constexpr bool takes_initializers(std::index_sequence<Index...> /*count*/) {
  return requires { T{AnyMember<Index>{}...}; };
}

// A base class counts as one member.
template <class T, std::size_t Count = ACKBOARD_MEMBER_LIMIT>
constexpr std::size_t member_count() {
  if constexpr (takes_initializers<T>(std::make_index_sequence<Count>())) {
    return Count;
  } else {
    return member_count<T, Count - 1>();
  }
}

#define ACKBOARD_TIE_MEMBERS(z, count, unused)                             \
  template <class T>                                                       \
  auto tie_members(T& value, std::integral_constant<std::size_t, count>) { \
    auto& [BOOST_PP_ENUM_PARAMS_Z(z, count, member)] = value;              \
    return std::tie(BOOST_PP_ENUM_PARAMS_Z(z, count, member));             \
  }
BOOST_PP_REPEAT_FROM_TO(1, ACKBOARD_MEMBER_LIMIT, ACKBOARD_TIE_MEMBERS, ~)
#undef ACKBOARD_TIE_MEMBERS
#undef ACKBOARD_MEMBER_LIMIT

// Returns a tuple of references.
template <class T>
auto members_of(T& value) {
  return tie_members(value, std::integral_constant<std::size_t, member_count<std::remove_const_t<T>>()>());
}

}  // namespace ackboard::trial
