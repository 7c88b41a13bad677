#include "try/process/view/path_translation.hpp"

#include "tests/support/catch.hpp"

namespace ackboard::trial::path_translation_test {

std::string translated(const std::string& text) {
  return with_prefixed_paths(text, {"/app", "/my data"}, "/copy");
}

TEST_CASE("each absolute path into the project leads into its copy") {
  CHECK(translated("/app") == "/copy/app");
  CHECK(translated("/bin:/app/bin:/app") == "/bin:/copy/app/bin:/copy/app");
  CHECK(translated("cd '/my data' && run --db=/app/a.db >/app/log") ==
        "cd '/copy/my data' && run --db=/copy/app/a.db >/copy/app/log");
  CHECK(translated("sqlite:////app/a.db file:///app/a.db") ==
        "sqlite:////copy/app/a.db file:///copy/app/a.db");
  CHECK(translated("#!/app/.venv/bin/python") == "#!/copy/app/.venv/bin/python");
}

TEST_CASE("a text that only resembles the project's path stays as it is") {
  for (const char* const text : {"/apple", "/app.old/a", "./app", "/srv/app", "https://example.com/app",
                                 "http://app/orders", "/copy/app/a.db", ""})
    CHECK(translated(text) == text);
}

}  // namespace ackboard::trial::path_translation_test
