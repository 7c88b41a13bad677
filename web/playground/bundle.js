// Writes the playground's page, scripts, styles, schema and license notices into a folder: node bundle.js FOLDER
import {copyFileSync, readFileSync, readdirSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {build} from 'esbuild';

const [outdir] = process.argv.slice(2);
const {metafile} = await build({
  entryPoints: [{in: 'main.js', out: 'playground'}, {in: 'style.css', out: 'playground'}, {in: 'worker.js', out: 'playground-worker'}],
  outdir, bundle: true, minify: true, format: 'esm', metafile: true,
});
const header = readFileSync('../page/site_header.html', 'utf8').replaceAll('{{root}}', '');
writeFileSync(join(outdir, 'playground.html'), readFileSync('index.html', 'utf8').replace('{{header}}', () => header));
copyFileSync('../../docs/scenario.schema.json', join(outdir, 'scenario.schema.json'));

const packages = new Set(Object.keys(metafile.inputs).flatMap(file => file.match(/^node_modules\/(?:@[^/]+\/)?[^/]+/) ?? []));
const notices = [...packages].sort().flatMap(folder => readdirSync(folder).filter(name => /^licen[sc]e/i.test(name))
  .map(name => `${folder.replace('node_modules/', '')}\n\n${readFileSync(join(folder, name), 'utf8')}`));
writeFileSync(join(outdir, 'playground-licenses.txt'), notices.join('\n\n'));
