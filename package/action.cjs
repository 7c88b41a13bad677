// The GitHub action of action.yml: runs and searches scenarios, annotates the violated goals, and writes the job's summary.
const {mkdtempSync, readFileSync, rmSync, writeFileSync} = require('node:fs');
const {tmpdir} = require('node:os');
const {join} = require('node:path');
const {run} = require('./released.cjs');

const words = name => (process.env[`INPUT_${name}`] ?? '').split(/\r?\n/).map(word => word.trim()).filter(Boolean);
const summary = process.env.GITHUB_STEP_SUMMARY;

// Returns the exit status. `markdown` is the file for the summary, if there is one.
const check = (command, options, markdown) =>
  run([command, ...words(command === 'try' ? 'TRY' : 'FILES'), ...options, '--report', 'github=-', ...(markdown ? ['--report', `markdown=${markdown}`] : [])]);

// The order of `ackboard --help`, the most serious first. An unknown status comes before all of them.
const rank = status => [130, 141, 4, 2, 1, 5, 3, 0].indexOf(status);

function runAndSearch() {
  const baseline = words('SEARCH-BASELINE').flatMap(file => ['--baseline', file, '--fail-on', 'regression']);
  const commands = {run: [...words('OPTIONS'), '--search-follows'], search: [...words('SEARCH-OPTIONS'), ...baseline]};
  const folder = mkdtempSync(join(tmpdir(), 'ackboard-'));
  try {
    const results = Object.entries(commands).map(([command, options]) => {
      const markdown = join(folder, `${command}.md`);
      writeFileSync(markdown, '');
      const status = check(command, options, markdown);
      return {status, text: readFileSync(markdown, 'utf8') ||
                            `## ❌ Ackboard ERROR: \`ackboard ${command}\` exited with status ${status} and wrote no report; see the log\n`};
    });
    // The summary must not begin with a pass if the job fails.
    results.sort((one, other) => rank(one.status) - rank(other.status));
    if (summary) writeFileSync(summary, results.map(result => result.text).join('\n'));
    return results[0].status;
  } finally {
    rmSync(folder, {recursive: true, force: true});
  }
}

function refuse(message) {
  console.log(`::error title=ackboard::${message}`);
  return 2;
}

function main() {
  const search = words('SEARCH').join(' ').toLowerCase();
  if (words('TRY').length > 0) {
    if (words('TRY').length > 1 || !['', 'false'].includes(search))
      return refuse('The input "try" takes one settings file, and needs a step without "search".');
    return check('try', words('OPTIONS'), summary);
  }
  if (search === 'true' || search === '') return runAndSearch();
  if (search !== 'false') return refuse('The input "search" must be true or false.');
  return check('run', words('OPTIONS'), summary);
}

process.exitCode = main();
