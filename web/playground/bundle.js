// Writes the playground's page, scripts, styles and schema into a folder: node bundle.js FOLDER
import {readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {build} from 'esbuild';

const [outdir] = process.argv.slice(2);
await build({
  entryPoints: [{in: 'main.js', out: 'playground'}, {in: 'style.css', out: 'playground'}, {in: 'worker.js', out: 'playground-worker'}],
  outdir, bundle: true, minify: true, format: 'esm',
});
const header = readFileSync('../page/site_header.html', 'utf8').replaceAll('{{root}}', '');
writeFileSync(join(outdir, 'playground.html'), readFileSync('index.html', 'utf8').replace('{{header}}', () => header));
const schema = JSON.parse(readFileSync('../../docs/scenario.schema.json', 'utf8'));
writeFileSync(join(outdir, 'scenario.schema.json'), JSON.stringify(schema));
