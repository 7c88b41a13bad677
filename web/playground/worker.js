// Runs engine.cpp off the main thread. Each message brings the compiled module, a call and a port for its result.

/** The port of the current call. @type {MessagePort | undefined} */
let caller;

/** @param {WebAssembly.Module} module */
async function instantiate(module) {
  const {default: make} = await import(new URL('playground-engine.js', import.meta.url).href);
  return make({
    /** The engine prints its progress as lines of JSON. @param {string} line */
    print: line => caller?.postMessage({progress: JSON.parse(line)}),
    /** @param {WebAssembly.Imports} imports @param {Function} done */
    instantiateWasm(imports, done) {
      done(new WebAssembly.Instance(module, imports), module);
    },
  });
}

/** @type {Promise<any> | undefined} */
let engine;

self.onmessage = async ({data: {module, parameters}, ports: [port]}) => {
  try {
    const {ccall} = await (engine ??= instantiate(module));
    caller = port;
    port.postMessage(JSON.parse(ccall('playground_call', 'string', ['string', 'string', 'string', 'number'], parameters)));
  } catch (error) {
    engine = undefined;  // its memory may be inconsistent
    port.postMessage({error: `The simulator stopped, perhaps because it ran out of memory (${error}).`});
  }
};
