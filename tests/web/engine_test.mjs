// The engine as pages and node get it: the same runs as those of the command.
//
//   node --test tests/web/engine_test.mjs        after ./dev web --build
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {copyFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {after, before, test} from 'node:test';
import {open, program, root, serve, site, visit} from './browser.mjs';
const {load, loadRunner, AckboardError} = await import(join(site, 'ackboard.js'));

const read = name => readFileSync(join(root, name), 'utf8');
const scenarios = ['levels/data', 'scenarios', 'scenarios/designs', 'scenarios/incidents'].flatMap(folder =>
  readdirSync(join(root, folder)).filter(name => name.endsWith('.json') && name !== 'census.json').map(name => join(folder, name)));
const command = (...words) => {
  try { return execFileSync(program, words, {cwd: root, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore']}); } catch (missed) { return missed.stdout; }
};
const native = file => JSON.parse(command('run', file, '--format', 'json')).files[0];
const fingerprints = report => Object.fromEntries(report.variants.map(each => [each.name, each.fingerprint]));

let server, browser;
before(async () => {
  server = await serve({site, root});
  browser = await open();
});
after(async () => {
  await browser?.close();
  server?.close();
});

test('every scenario and every level has the fingerprints of the command, in node and in a browser', async () => {
  assert.ok(scenarios.length > 30);
  const ackboard = await load();
  const wanted = Object.fromEntries(scenarios.map(file => [file, fingerprints(native(file))]));
  assert.ok(Object.values(wanted).flatMap(Object.values).every(print => /^[0-9a-f]{16,}$/.test(print)));
  for (const file of scenarios) assert.deepEqual(fingerprints(ackboard.run(read(file))), wanted[file], file);
  await visit(browser, `${server.address}/site/play.html`, {}, async page => {
    const found = await page.evaluate(async files => {
      const {loadInWorker} = await import('./ackboard.js');
      const engine = loadInWorker({seconds: 60});
      const all = {};
      for (const file of files) {
        const report = await engine.run(await (await fetch('/root/' + file)).text());
        all[file] = Object.fromEntries(report.variants.map(each => [each.name, each.fingerprint]));
      }
      return all;
    }, scenarios);
    assert.deepEqual(found, wanted);
  });
});

test('a report is that of the command', async () => {
  const file = 'scenarios/mini-board.json';
  const {file: _, ...wanted} = native(file);
  const {file: __, ...found} = (await loadRunner()).run(read(file));
  assert.deepEqual(found, wanted);
});

test('it searches, explains, and judges levels', async () => {
  const ackboard = await load();
  const found = ackboard.search(read('scenarios/mini-board.json'), {variants: ['id-check'], faults: 1});
  assert.ok(JSON.stringify(found).includes('id-check'));
  assert.ok(JSON.stringify(ackboard.explain(read('scenarios/mini-board.json'), {variants: ['every-delivery'], job: 4})).length > 100);
  assert.ok(ackboard.levels().length >= 20);
});

test('a code is judged without saying of which level it is', async () => {
  const board = command('levels', 'show', 'charged-once', '--scenario');
  const code = execFileSync(program, ['levels', 'code', '--level', 'charged-once', '-'], {input: board, encoding: 'utf8'}).trim();
  const ackboard = await load();
  assert.deepEqual(ackboard.judgeCode(code), ackboard.judge(board, 'charged-once'));
});

test('a wrong option ends that call alone', async () => {
  const ackboard = await loadRunner();
  assert.throws(() => ackboard.run(read('scenarios/mini-board.json'), {seed: 5n}), TypeError);
  assert.equal(ackboard.run(read('scenarios/mini-board.json')).status, 0);
});

test('all that is wrong with a scenario is thrown, with its places', async () => {
  const ackboard = await loadRunner();
  const bad = read('scenarios/mini-board.json').replace('"payment_provider"', '"payment_provder"');
  assert.throws(() => ackboard.run(bad), fault =>
    fault instanceof AckboardError && fault.errors[0].line > 0 && fault.errors[0].nearest === 'payment_provider');
  assert.throws(() => ackboard.run(bad, {varants: []}), /variants/);
});

test('a scenario that never ends cannot hang a page', () => visit(browser, `${server.address}/site/play.html`, {}, async page => {
  const said = await page.evaluate(async () => {
    const {loadInWorker} = await import('./ackboard.js');
    const engine = loadInWorker({seconds: 1});
    const scenario = await (await fetch('/root/scenarios/mini-board.json')).text();
    return engine.run(scenario, {seeds: 1_000_000}).then(() => 'it ended', fault => fault.message);
  });
  assert.match(said, /longer than 1 s/);
}));

test('the page of docs/web.md shows how the lease decides', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'ackboard-board-'));
  writeFileSync(join(folder, 'index.html'), read('docs/web.md').match(/```html\n([^]*?)```/)[1]);
  for (const name of ['ackboard.js', 'runner.js', 'runner.wasm']) copyFileSync(join(site, name), join(folder, name));
  const own = await serve({board: folder});
  await visit(browser, `${own.address}/board/index.html`, {}, async page => {
    await page.getByText('2 s: 40 charges too many').waitFor();
    await page.locator('#lease').fill('5');
    await page.getByText('5 s: 0 charges too many').waitFor();
  });
  own.close();
  rmSync(folder, {recursive: true});
});

test('it grades codes and answers of retired levels', async () => {
  const ackboard = await load();
  const graded = ackboard.judge(read('tests/compat/403294a/in/old-answer.json'), 'delivered-twice');
  assert.deepEqual([graded.retired, graded.stars], [true, {goals: true, faults: true, par: true}]);
  assert.deepEqual(ackboard.judgeCode(graded.code), graded);
  assert.equal(ackboard.level('the-other-order').par.monthly_cost, 12);
});
