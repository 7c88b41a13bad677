# The compiler, libraries and tools for `./dev run`, `play`, `ackboard try` and `test`, without root. See docs/install.md.
# The upper limits are those of cmake/supported_versions.cmake. `sel(...)` needs micromamba or mamba.
name: ackboard
channels:
  - conda-forge
  - nodefaults
dependencies:
  # the simulator
  - bash
  - sel(linux): gxx >=16
  - sel(osx): cxx-compiler >=2
  - sel(linux): binutils
  - cmake >=4.4
  - ninja
  - cli11 >=2.5,<3
  - nlohmann_json >=3.12,<4
  - utfcpp
  - xxhash
  - yaml
  # the player
  - imgui >=1.92,<1.93
  - glfw >=3.4,<4
  - libboost-devel >=1.86,<2
  - libpng
  - zlib
  - gettext-tools
  - font-inter
  - font-ttf-dejavu
  - sel(linux): libgl-devel
  - sel(linux): libegl-devel
  - sel(linux): libopengl-devel
  # `try`
  - sel(linux): libbson
  - sel(linux): lz4-c
  - sel(linux): minizip
  - sel(linux): openssl
  - sel(linux): snappy
  - sel(linux): zstd
  - sel(linux): sqlite >=3.35
  # the tests
  - benchmark
  - catch2 >=3.7,<4
  - git
  - jsonschema
  - libxml2
  - nodejs >=26
  - parallel
  - pika
  - postgresql
  - python >=3.14  # conda-forge has no jsonschema for 3.15 yet
