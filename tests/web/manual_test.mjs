// The manual in a browser. docs/site/build.py checks the links between its pages.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {after, before, test} from 'node:test';
import {open, program, root, serve, site, visit} from './browser.mjs';

const manual = join(site, 'manual');
let server, browser;

before(async () => {
  server = await serve({site});
  browser = await open();
});
after(async () => {
  await browser.close();
  server.close();
});

test('the search of the manual leads to a section, on a phone too', () =>
  visit(browser, `${server.address}/site/manual/`, {viewport: {width: 390, height: 844}}, async (page, context, said) => {
    await page.getByRole('searchbox').fill('event_key_jmespath');
    await page.keyboard.press('Enter');
    await page.getByRole('main').getByRole('link', {name: 'Powertools', exact: true}).click();
    await page.waitForURL(/guide-sqs\.html#powertools$/);
    assert.equal(await page.locator('html').evaluate(html => html.scrollWidth), 390);
    said.splice(0, said.length, ...said.filter(line => !line.includes('Lunr')));  // MkDocs logs its progress
  }));

test('each link out of the manual leads to a page of the site, and each scenario in one is valid', () => {
  const html = readdirSync(manual).filter(name => name.endsWith('.html')).map(name => readFileSync(join(manual, name))).join('');
  const found = pattern => new Set([...html.matchAll(pattern)].map(match => match[1]));
  const scenarios = found(/href="\.\.\/playground\.html#scenario=([^"]*)"/g);
  assert.ok(scenarios.size > 20);
  for (const scenario of scenarios) execFileSync(program, ['check', '-'], {input: decodeURIComponent(scenario), stdio: 'pipe'});
  for (const name of found(/href="\.\.\/([^"#]*)/g)) assert.ok(existsSync(join(site, name)), name);
});

test('the link check of the manual finds missing files, missing anchors and other hosts', () => {
  const folder = mkdtempSync(join(tmpdir(), 'ackboard-'));
  writeFileSync(join(folder, 'a.html'), '<a id="x" href="#x"><a href="#y"><a href="b.html"><img src="//host.invalid/c.png">');
  const script = 'import build, sys; print(*build.broken_links(build.Path(sys.argv[1])), sep="\\n")';
  const lines = execFileSync('python3', ['-B', '-c', script, folder], {cwd: join(root, 'docs/site'), encoding: 'utf8'});
  rmSync(folder, {recursive: true});
  assert.deepEqual(lines.match(/\S+$/gm), ['#y', 'b.html', '//host.invalid/c.png']);
});
