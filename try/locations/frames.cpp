#include "try/locations/frames.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>

#include "io/text/spelling.hpp"
#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial {
namespace {

// "shop" for "node_modules/shop/worker.js". It is empty outside of node_modules.
std::string package_of(const std::string& path) {
  constexpr std::string_view kFolder = "node_modules/";
  const std::size_t at = path.rfind(kFolder);
  if (at == path.npos) return "";
  const std::string rest = path.substr(at + kFolder.size());
  return rest.substr(0, rest.find('/', rest.starts_with('@') ? rest.find('/') + 1 : 0));
}

// "shop" for "site-packages/shop/tasks.py". It is empty for other files.
std::string python_package_of(const CodeLine& frame) {
  constexpr std::string_view kFolder = "-packages/";
  const std::size_t at = frame.file.rfind(kFolder), start = at + kFolder.size();
  if (at == std::string::npos || !frame.file.ends_with(".py") || !is_library_frame(frame)) return "";
  return frame.file.substr(start, frame.file.find('/', start) - start);
}

bool is_sql_step(MomentKind kind) {
  return named_form_of(kind) == MomentKind::queried || kind == MomentKind::committing;
}

// Requests are related if they have one subject: a table, or else the whole request. BEGIN has none.
std::string subject_of_step(MomentKind kind, const std::string& request) {
  if (!is_sql_step(kind)) return request;
  const std::string name = statement_name(request);
  return name.find(' ') == name.npos ? "" : name.substr(name.rfind(' ') + 1);
}

// Whether the code has the word, in the singular or the plural, as a whole part of an identifier.
bool has_word_of_table(const std::string& code, const std::string& word) {
  const std::string lower = lower_case(code), stem = word.substr(0, word.find_last_not_of("iesy") + 1);
  const auto is_border = [&](std::size_t at) {
    const auto is_letter = [&](std::size_t each) {
      return each < code.size() && lower[each] >= 'a' && lower[each] <= 'z';
    };
    return !is_letter(at) || !is_letter(at - 1) || (code[at] != lower[at] && code[at - 1] == lower[at - 1]);
  };
  for (std::size_t start = lower.find(stem); start < code.size(); start = lower.find(stem, start + 1)) {
    const std::size_t last = std::min(code.size(), lower.find_first_not_of("iesy", start + stem.size()));
    for (std::size_t end = start + stem.size(); end <= last; ++end) {
      if (end > start && is_border(start) && is_border(end)) return true;
    }
  }
  return word.empty();
}

// A comment may mention any table. A marker counts only outside quotes, and after a space or at the start.
std::string without_comments(const std::string& code) {
  std::vector<std::string> lines;
  boost::split(lines, code, boost::is_any_of("\n"));
  for (std::string& line : lines) {
    boost::trim_left(line);
    if (line.starts_with("* ") || line.starts_with("*/")) line.clear();
    char quote = 0;
    for (std::size_t at = 0; at < line.size(); ++at) {
      const std::string_view rest = std::string_view(line).substr(at);
      if (quote != 0) {
        if (rest.front() == quote && line[at - 1] != '\\') quote = 0;
      } else if (rest.front() == '"' || rest.front() == '\'' || rest.front() == '`') {
        quote = rest.front();
      } else if ((at == 0 || line[at - 1] == ' ') &&
                 (rest.starts_with('#') || rest.starts_with("//") || rest.starts_with("/*"))) {
        line.resize(at);
      }
    }
  }
  return boost::join(lines, "\n");
}

// "MemberPaymentEvent.add(" names members_payment_events. A prefix such as Django's application may be
// missing.
bool names_table(const std::string& source, const std::string& table) {
  const std::string code = without_comments(source);
  std::vector<std::string> words;
  boost::split(words, table, boost::is_any_of("_"));
  return !table.empty() &&
         std::all_of(words.begin() + (words.size() > 1 ? 1 : 0), words.end(),
                     [&](const std::string& word) { return has_word_of_table(code, word); });
}

class FrameChooser {
 public:
  FrameChooser(const std::vector<LocatedRun>& runs, const SourceReader& source_at, std::string package)
      : source_at_(source_at), package_(std::move(package)) {
    for (const LocatedRun& run : runs) {
      for (const StoryLine& line : run.story) {
        if (line.moment && !line.request.empty()) count(line.moment->kind, line);
        if (line.moment && line.moment->kind == MomentKind::mailing)
          mailers_.insert(line.location.begin(), line.location.end());
      }
    }
    python_package_ = package_with_tables();
  }

  CodeLocation choose(MomentKind kind, const StoryLine& line) {
    constexpr std::size_t kMostShown = 6;
    const std::string subject = subject_of_step(kind, line.request), table = is_sql_step(kind) ? subject : "";
    CodeLocation frames = line.location;
    // An application that is installed as a package sends its calls itself. Its SQL comes from a line that
    // names the table.
    if (table.empty() && !package_.empty() && std::ranges::all_of(frames, is_library_frame)) {
      const auto inside =
          std::ranges::find(frames, package_, [](const CodeLine& each) { return package_of(each.file); });
      if (inside != frames.end())
        return {inside, inside + std::min(frames.end() - inside, std::ptrdiff_t{kMostShown})};
    }
    const auto is_foreign = [this](const CodeLine& each) {
      return python_package_of(each) != python_package_;
    };
    const bool is_installed = !python_package_.empty() && std::ranges::all_of(frames, is_library_frame) &&
                              !std::ranges::all_of(frames, is_foreign);
    std::erase_if(frames, [&](const CodeLine& each) {
      return is_installed ? is_foreign(each) : is_library_frame(each);
    });
    const std::optional<CodeLine> own = own_frame(frames, table),
                                  inner = is_installed ? std::nullopt
                                                       : library_frame(line.location, subject, table, own);
    if (inner) frames = line.location;
    frames.erase(frames.begin(), std::find(frames.begin(), frames.end(), inner ? inner : own));
    frames.resize(std::min(frames.size(), kMostShown));
    return frames;
  }

 private:
  struct Use {
    std::set<std::string> subjects;
    std::set<std::string> named_subjects;  // of the requests that name a payment
    std::set<std::pair<MomentKind, std::string>> steps;
  };

  void count(MomentKind kind, const StoryLine& line) {
    const std::string subject = kind == MomentKind::committing ? "" : subject_of_step(kind, line.request);
    for (const CodeLine& frame : line.location) {
      uses_[frame].steps.emplace(kind, line.request);
      if (subject.empty()) continue;
      uses_[frame].subjects.insert(subject);
      if (!is_unnamed_step(kind)) uses_[frame].named_subjects.insert(subject);
      subjects_.insert(subject);
    }
  }

  // Django begins a table's name with that of its package, whose words together count as one prefix.
  [[nodiscard]] bool names_table_at(const CodeLine& frame, const std::string& table) const {
    const std::string package = python_package_of(frame);
    const bool has_prefix = !package.empty() && table.starts_with(package + "_");
    return names_table(source_at_(frame), has_prefix ? table.substr(package.rfind('_') + 1) : table);
  }

  // A command such as gunicorn does not show which installed package is the application. Its lines name the
  // tables that they use, which those of an ORM do only by chance.
  [[nodiscard]] std::string package_with_tables() const {
    std::map<std::string, std::set<std::string>> tables;
    for (const auto& [frame, use] : uses_) {
      const std::string package = python_package_of(frame);
      if (!package.empty() && use.subjects.size() == 1 && is_sql_step(use.steps.begin()->first) &&
          names_table_at(frame, *use.subjects.begin()))
        tables[package].insert(*use.subjects.begin());
    }
    const auto size = [](const auto& each) { return each.second.size(); };
    const auto most = std::ranges::max_element(tables, {}, size);
    return most != tables.end() && std::ranges::count(tables, size(*most), size) == 1 ? most->first : "";
  }

  // A line with more subjects or steps than its caller is a wrapper such as query(sql). If the runs had only
  // one insert, an ORM's code for inserts is not shared either, but it does not name the table. A promise
  // library such as Bluebird can give the stack of a payment to a background query, which names no payment.
  std::optional<CodeLine> own_frame(const CodeLocation& frames, const std::string& table) {
    if (frames.empty()) return std::nullopt;
    return *std::ranges::min_element(frames, {}, [&](const CodeLine& frame) {
      const Use& use = uses_[frame];
      const bool is_specific = (use.subjects.size() == 1 || use.named_subjects == std::set{table}) &&
                               !mailers_.contains(frame) && names_table_at(frame, table);
      return std::tuple(is_specific ? 1 : use.subjects.size(), !is_specific, use.subjects.size(),
                        use.steps.size());
    });
  }

  // A library has the handler if the user's own line leads to unrelated requests too. Of equal frames the
  // outermost wins, because the inner ones are those of an ORM or a driver.
  std::optional<CodeLine> library_frame(CodeLocation frames, const std::string& subject,
                                        const std::string& table, const std::optional<CodeLine>& own) {
    const std::size_t of_own = own ? uses_[*own].subjects.size() : subjects_.size() + 1;
    std::erase_if(frames, [&](const CodeLine& frame) {
      const std::set<std::string>& subjects = uses_[frame].subjects;
      if (!is_library_frame(frame) || !subjects.contains(subject) || subjects.size() >= of_own) return true;
      return (subjects.size() > 1 || of_own < subjects_.size()) && !names_table_at(frame, table);
    });
    if (frames.empty()) return std::nullopt;
    std::ranges::reverse(frames);
    return *std::ranges::min_element(frames, {}, [&](const CodeLine& frame) {
      const Use& use = uses_[frame];
      return std::tuple(use.subjects.size(), !names_table_at(frame, table), use.steps.size());
    });
  }

  const SourceReader& source_at_;
  std::string package_;  // of the command's script
  std::string python_package_;
  std::map<CodeLine, Use> uses_;
  std::set<std::string> subjects_;
  std::set<CodeLine> mailers_;  // the lines that lead to a mail, and so do more than send one statement
};

}  // namespace

bool is_library_frame(const CodeLine& frame) {
  return std::ranges::any_of(
      std::array{"/node_modules/", "/site-packages/", "/dist-packages/"},
      [&](const char* folder) { return ("/" + frame.file).find(folder) != std::string::npos; });
}

void choose_frames(std::vector<LocatedRun>& runs, const SourceReader& source_at,
                   const std::vector<std::string>& command) {
  std::string package;
  for (const std::string& word : command) {
    if (!package_of(word).empty()) package = package_of(word);
  }
  FrameChooser chooser(runs, source_at, package);
  for (LocatedRun& run : runs) {
    for (StoryLine& line : run.story) {
      if (line.moment && !line.location.empty()) line.location = chooser.choose(line.moment->kind, line);
    }
  }
}

}  // namespace ackboard::trial
