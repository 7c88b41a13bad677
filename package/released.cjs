#!/usr/bin/env node
// Runs the released package of the version that this checkout has: `released.cjs run scenarios`. For the GitHub action
// and the hooks of pre-commit, which need nothing else. ACKBOARD_PACKAGE: other packages, such as files, one per line.
const {spawnSync} = require('node:child_process');
const {existsSync, readFileSync} = require('node:fs');
const {join} = require('node:path');
const {owns_npm_names} = require('./address.json');

const version = () => /project\(Ackboard VERSION ([\d.]+)/.exec(readFileSync(join(__dirname, '../CMakeLists.txt'), 'utf8'))[1];

// Returns the status of the command.
exports.run = words => {
  const packages = (process.env.ACKBOARD_PACKAGE || `ackboard@${version()}`).split('\n').filter(Boolean).map(each => `--package=${each}`);
  const on_windows = process.platform === 'win32';  // where npx is a script, and only a shell runs those
  const quoted = on_windows ? words.map(word => `"${word}"`) : words;
  // Anybody could publish under a name that the project does not own, so npx may then run only what the user has installed.
  const may_install = owns_npm_names === true || Boolean(process.env.ACKBOARD_PACKAGE);
  if (!may_install && !existsSync('node_modules/ackboard'))
    console.error('ackboard: there is no release on npm. Install the files from `./dev package`, or name them in ACKBOARD_PACKAGE.');
  const {status, error} = spawnSync('npx', [`--yes=${may_install}`, ...packages, '--', 'ackboard', ...quoted], {stdio: 'inherit', shell: on_windows});
  if (error) console.error(`ackboard: npx could not be started: ${error.message}`);
  return status ?? 4;
};

if (require.main === module) process.exitCode = exports.run(process.argv.slice(2));
