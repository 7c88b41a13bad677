// Prints the seconds that the playground's engine takes to run a scenario and search its single faults, without loading.
//
//   node playground.mjs SITE FILE [VARIANT]
import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import {pathToFileURL} from 'node:url';

const [site, file, wanted = ''] = process.argv.slice(2);
// Node would take a .js file outside a package for CommonJS.
const script = join(site, 'playground-engine.js');
const source = readFileSync(script, 'utf8').replaceAll('import.meta.url', JSON.stringify(pathToFileURL(script)));
const {default: make} = await import('data:text/javascript,' + encodeURIComponent(source));
const {ccall} = await make({wasmBinary: readFileSync(join(site, 'playground-engine.wasm')), print() {}});
const text = readFileSync(file, 'utf8');
const call = (name, variant) =>
  JSON.parse(ccall('playground_call', 'string', ['string', 'string', 'string', 'number'], [name, text, variant, 1]));

// The processor time of this thread alone, because others compile in the background.
const threadSeconds = () => parseInt(readFileSync('/proc/thread-self/schedstat', 'utf8')) / 1e9;

const start = threadSeconds();
const {variant} = call('run', wanted);
const {outcome} = call('search', variant);
console.log(JSON.stringify({variant, outcome, seconds: threadSeconds() - start}));
