// A search of the player, in a thread of its own: the player's program once more, without a canvas.
import make from './player.js';

let told = 0;
onmessage = async ({data: {module, request}}) => {
  try {
    const program = await make({
      instantiateWasm(imports, done) {
        WebAssembly.instantiate(module, imports).then(instance => done(instance, module));
      },
      judged(judged, all, stage) {
        if (judged > 0 && performance.now() - told < 100) return;
        told = performance.now();
        postMessage(JSON.stringify({judged, all, stage}));
      },
    });
    postMessage(program.ccall('ackboard_search', 'string', ['string'], [request]));
  } catch (fault) {
    postMessage(JSON.stringify({fault: String(fault)}));
  }
};
