// The site's license notices. tests/package/notices_test.py checks the list of C++ libraries.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import {test} from 'node:test';
import {root, site} from './browser.mjs';

const read = (...path) => readFileSync(join(...path), 'utf8');

test('each library in the theme of the manual and in the playground has a notice', () => {
  const maps = execFileSync('dpkg-query', ['--listfiles', 'mkdocs-material'], {encoding: 'utf8', maxBuffer: 2 ** 24})
    .match(/^.*\/assets\/.*\.map$/gm);
  const theme = maps.flatMap(file => JSON.parse(read(file)).sources)
    .flatMap(source => source.match(/(?<=node_modules\/)(@[^/]+\/)?[^/]+/g) ?? []);
  assert.ok(theme.includes('lunr'));
  const playground = Object.keys(JSON.parse(read(root, 'web/playground/package.json')).dependencies);
  const notices = read(site, 'licenses.txt');
  assert.deepEqual([...new Set([...theme, ...playground])].filter(name => !notices.includes(`==== ${name} ====`)), []);
});

test('the page and the manual link to the notices', () => {
  assert.ok(read(site, 'index.html').includes('href="licenses.txt"'));
  assert.ok(read(site, 'manual/index.html').includes('href="../licenses.txt"'));
});
