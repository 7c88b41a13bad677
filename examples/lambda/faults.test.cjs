// A trial as a Node test. Install the npm packages from `./dev package`, then run `node --test`.
const assert = require('node:assert');
const {spawnSync} = require('node:child_process');
const {test} = require('node:test');

test('each payment is charged once', () => {
  const trial = spawnSync(require.resolve('ackboard/ackboard.cjs'), ['try', 'trial.json'], {cwd: __dirname, encoding: 'utf8'});
  assert.strictEqual(trial.status, 0, trial.stdout + trial.stderr);
});
