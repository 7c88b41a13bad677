// Reads the output of `ackboard run scenarios/mini-board.json --format json` from standard input, and fails unless it has
// the mini board's known results.
const assert = require('node:assert/strict');
const {text} = require('node:stream/consumers');

text(process.stdin).then(input => {
  const report = JSON.parse(input);
  const results = report.files[0].variants.map(({measures}) =>
    [measures.deliveries.value, measures.applied.value, measures.jobs_charged_twice.value]);
  assert.equal(report.status, 0);
  assert.deepEqual(results, [[13, 10, 1], [13, 10, 0]]);
});
