// The page around the player: its address is the command line, the browser's store keeps progress and settings, and
// pointer, touch and keys go to player.cpp.
import make from './player.js';

const canvas = document.getElementById('canvas');
const wait = document.getElementById('wait');
const asked = new URLSearchParams(location.search);
const typing = document.getElementById('typing');
const playerUrl = location.origin + location.pathname;
const kLargestScenario = 1 << 20;  // bytes of one that a link names
// Text goes to the program on its stack. The program refuses any link of this length as too large.
const kLongestText = 100_000;
if (asked.get('embed') === '1') document.body.classList.add('embedded');

// Decodes a file as io/text/encoding.hpp does. Throws an error with the position of the first wrong byte.
function decodeFile(buffer, name) {
  const mark = new Uint8Array(buffer.slice(0, 2)).join();
  const encoding = mark === '255,254' ? 'utf-16le' : mark === '254,255' ? 'utf-16be' : 'utf-8';
  const text = new TextDecoder(encoding).decode(buffer);
  let wrong = text.indexOf('\0');
  try { new TextDecoder(encoding, {fatal: true}).decode(buffer); } catch { wrong = text.search(/\0|\uFFFD/); }
  if (wrong < 0) return text;
  const lines = text.slice(0, wrong).split('\n');
  const place = `at line ${lines.length}, column ${[...lines.pop()].length + 1}`;
  throw new Error(encoding === 'utf-8' || text[wrong] === '\0'
    ? `${name} is not UTF-8 ${place}. Convert it: iconv -f ENCODING -t UTF-8`
    : `${name} has only half a UTF-16 character ${place}. Restore the file, or save it again.`);
}

// ---- what is kept ----------------------------------------------------------------------------------------------------

const files = new Map();  // that the address named
const kept = {
  get(name) {
    if (files.has(name)) return files.get(name);
    try { return localStorage.getItem('ackboard:' + name); } catch { return null; }
  },
  put(name, text) {
    try { localStorage.setItem('ackboard:' + name, text); return ''; } catch {
      return 'This browser keeps nothing for this page, so your stars are gone when you close it.';
    }
  },
};

// ---- the address -----------------------------------------------------------------------------------------------------

// Only of this site: a link must not make somebody's browser ask elsewhere.
async function fetched(address) {
  const from = new URL(address, location.href);
  if (from.origin !== location.origin) throw new Error('A scenario must come from this site.');
  const answer = await fetch(from);
  if (!answer.ok) throw new Error(`There is no scenario at ${from.pathname}.`);
  const text = decodeFile(await answer.arrayBuffer(), from.pathname);
  if (text.length > kLargestScenario) throw new Error('That scenario is larger than 1 MB.');
  const name = decodeURIComponent(from.pathname.split('/').pop()) || 'scenario.json';
  files.set(name, text);
  return name;
}

// What follows the # of the address. One that somebody mistyped is taken as it stands.
function fragment() {
  const text = location.hash.slice(1, kLongestText);
  try { return decodeURIComponent(text); } catch { return text; }
}

// Returns the options of the command line as "name=value".
async function words() {
  const all = [];
  const code = fragment();
  if (asked.has('scenario')) all.push('what=' + await fetched(asked.get('scenario')));
  else if (code || asked.has('level')) all.push('what=' + (code ? '#' + code : asked.get('level')));
  for (const name of ['at', 'variant', 'theme', 'view', 'scale'])
    if (asked.has(name)) all.push(`${name}=${asked.get(name)}`);
  return all.map(word => word.slice(0, kLongestText).replaceAll('\n', ' '));
}

// `rest` is a query, a fragment or empty. The options that style the page stay.
function setAddress(rest) {
  const address = new URL(playerUrl + rest);
  for (const name of ['embed', 'theme', 'scale'])
    if (asked.has(name)) address.searchParams.set(name, asked.get(name));
  try { history.replaceState(null, '', address); } catch { /* Safari limits the rate of changes. */ }
}

// ---- screen readers --------------------------------------------------------------------------------------------------

function describe(lines, focus, notice, hint) {
  document.getElementById('screen').replaceChildren(...lines.split('\n').map(line =>
    Object.assign(document.createElement('p'), {textContent: line})));
  // A live region is read aloud whenever it is written.
  for (const [id, text] of Object.entries({focus, notice, hint})) {
    const element = document.getElementById(id);
    if (element.textContent !== text) element.textContent = text;
  }
}

// ---- what the program asks of the page -------------------------------------------------------------------------------

let program = null;
let module = null;  // compiled once, for the player and its searches
const searches = new Map();  // by who asked

const page = {
  keep: (name, text) => kept.put(name, text),
  kept: name => kept.get(name),
  forget: name => localStorage.removeItem('ackboard:' + name),
  setAddress,
  describe,
  async copy(text) {
    try { await navigator.clipboard.writeText(text); } catch {
      if (!text.startsWith(playerUrl)) return program.ccall('ackboard_text_not_copied', null, ['string'], [text.slice(0, 200)]);
      setAddress(text.slice(playerUrl.length));
      program._ackboard_link_not_copied();
    }
  },
  paste: () => navigator.clipboard?.readText?.().then(pasted, () => {}),
  cursor(name) { if (canvas.style.cursor !== name) canvas.style.cursor = name; },
  setTheme(name) { if (document.body.dataset.theme !== name) document.body.dataset.theme = name; },
  async bringCatalog(code) {
    const answer = await fetch(new URL(`${code}.mo`, import.meta.url));
    if (!answer.ok) return;  // English it is
    const bytes = new Uint8Array(await answer.arrayBuffer());
    program.ccall('ackboard_language', null, ['string', 'array', 'number'], [code, bytes, bytes.length]);
  },
  leave() { if (history.length > 1) history.back(); else location.href = './'; },
  openFile() {
    const input = document.getElementById('file');
    input.value = '';
    input.onchange = () => input.files[0] && openFile(input.files[0]);
    input.click();
  },
  saveFile(name, text) {
    const link = document.createElement('a');
    link.href = URL.createObjectURL(new Blob([text], {type: 'application/json'}));
    link.download = name;
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
  },
  search(who, request) {
    const worker = new Worker(new URL('search-worker.js', import.meta.url), {type: 'module'});
    const search = {worker, said: ''};
    worker.onmessage = ({data}) => { search.said = data; program._ackboard_wake(); };
    worker.onerror = fault => console.error('The search: ' + fault.message);
    worker.postMessage({module, request});
    searches.set(who, search);
  },
  searched(who) {
    const search = searches.get(who);
    const said = search?.said ?? '';
    if (search) search.said = '';
    if (said && !said.startsWith('{"judged"')) page.cancelSearch(who);
    return said;
  },
  cancelSearch(who) {
    searches.get(who)?.worker.terminate();
    searches.delete(who);
  },
};

function pasted(text) {
  program.ccall('ackboard_pasted', null, ['string'], [text.slice(0, kLongestText)]);
}

async function openFile(file) {
  try {
    if (file.size > kLargestScenario) throw new Error('That scenario is larger than 1 MB.');
    program.ccall('ackboard_open', null, ['string', 'string'], [decodeFile(await file.arrayBuffer(), file.name), file.name]);
  } catch (error) {
    program.ccall('ackboard_tell', null, ['string'], [error.message]);
  }
}

// ---- pointer and touch -----------------------------------------------------------------------------------------------

const ratio = () => window.devicePixelRatio || 1;
const fingers = new Map();  // by pointer

function place(event) {
  const box = canvas.getBoundingClientRect();
  return [Math.round((event.clientX - box.left) * ratio()), Math.round((event.clientY - box.top) * ratio())];
}

// One finger is the mouse, two are the wheel.
function listenToPointers() {
  const lift = event => {
    const was = fingers.size;
    if (event.pointerType === 'touch') fingers.delete(event.pointerId);
    if (was > 1) return;
    program._ackboard_button(event.button === 2 ? 1 : event.button === 1 ? 2 : 0, 0);
    if (event.pointerType === 'touch') program._ackboard_pointer(-1, -1);  // no finger hovers
  };
  canvas.addEventListener('pointerdown', event => {
    event.preventDefault();
    canvas.focus({preventScroll: true});
    canvas.setPointerCapture(event.pointerId);
    if (event.pointerType === 'touch') fingers.set(event.pointerId, place(event));
    if (fingers.size === 2) return program._ackboard_button(0, 0);
    if (fingers.size > 2) return;
    program._ackboard_pointer(...place(event));
    program._ackboard_button(event.button === 2 ? 1 : event.button === 1 ? 2 : 0, 1);
  });
  canvas.addEventListener('pointermove', event => {
    const now = place(event);
    if (fingers.size === 2 && fingers.has(event.pointerId)) {
      const before = fingers.get(event.pointerId);
      const notch = 40 * ratio();
      program._ackboard_wheel((now[0] - before[0]) / notch, (now[1] - before[1]) / notch);
    }
    if (fingers.has(event.pointerId)) fingers.set(event.pointerId, now);
    if (fingers.size < 2) program._ackboard_pointer(...now);
  });
  canvas.addEventListener('pointerup', lift);
  canvas.addEventListener('pointercancel', lift);
  canvas.addEventListener('pointerleave', event => fingers.size === 0 && event.buttons === 0 && program._ackboard_pointer(-1, -1));
  canvas.addEventListener('contextmenu', event => event.preventDefault());
  canvas.addEventListener('wheel', event => {
    event.preventDefault();
    const notch = event.deltaMode === 1 ? 3 : event.deltaMode === 2 ? 1 : 100;
    program._ackboard_wheel(-event.deltaX / notch, -event.deltaY / notch);
  }, {passive: false});
}

// ---- keys ------------------------------------------------------------------------------------------------------------

// Their numbers in gui/views/keys.hpp. Letters, digits and signs are known by what they write, as people find them.
const kNamedKeys = {Escape: 256, Enter: 257, Tab: 258, Backspace: 259, Insert: 260, Delete: 261, ArrowRight: 262, ArrowLeft: 263,
                    ArrowDown: 264, ArrowUp: 265, PageUp: 266, PageDown: 267, Home: 268, End: 269, F1: 290, F6: 295};

function keyOf(event) {
  if (kNamedKeys[event.key]) return kNamedKeys[event.key];
  if (event.key === '?') return 47;
  if (event.key === '+') return 61;
  const sign = event.key.toUpperCase();
  return sign.length === 1 && sign >= ' ' && sign <= ']' ? sign.charCodeAt(0) : 0;
}

function listenToKeys() {
  const hand = (event, down) => {
    // The player learns the modifiers with each key, so the release of a modifier is sent as that of an idle key.
    const key = !down && /^(Control|Meta|Shift|Alt)$/.test(event.key) ? kNamedKeys.Insert : keyOf(event);
    const control = event.ctrlKey || event.metaKey;
    const writes = program._ackboard_takes_text() === 1;
    if (event.key === 'Tab' && !writes) return;  // leaves the board for the rest of the page
    if (control && key === 86 && !writes) return;  // Ctrl+V arrives as the event "paste"
    if (key) program._ackboard_key(key, down, event.repeat ? 1 : 0, (control ? 1 : 0) | (event.shiftKey ? 2 : 0) | (event.altKey ? 4 : 0));
    if (down && event.key.length === 1 && !control) program._ackboard_character(event.key.codePointAt(0));
    // The browser keeps its own: reload, new tab, copy and paste, the developer's tools.
    if (key && (!control || /^[asozyhqSOZY]$|^Arrow|^Backspace$/.test(event.key))) event.preventDefault();
  };
  canvas.addEventListener('keydown', event => hand(event, 1));
  canvas.addEventListener('keyup', event => hand(event, 0));
  typing.addEventListener('keydown', event => hand(event, 1));
  typing.addEventListener('keyup', event => hand(event, 0));
  window.addEventListener('paste', event => pasted(event.clipboardData.getData('text/plain')));
}

// A phone shows its keyboard only for an element that takes text, and reports most keys only as changes of its value. So
// a hidden field has the focus while the player takes text after a touch. Its filler gives Backspace something to delete.
const kFiller = ' '.repeat(64);
let typed = kFiller;
let wasTouched = false;

function followTextField() {
  const wanted = wasTouched && program._ackboard_takes_text() === 1;
  if (wanted && document.activeElement === canvas) {
    typing.value = typed = kFiller;
    typing.focus({preventScroll: true});
    typing.setSelectionRange(typed.length, typed.length);
  } else if (!wanted && document.activeElement === typing) {
    canvas.focus({preventScroll: true});
  }
}

function listenToScreenKeyboard() {
  canvas.addEventListener('pointerdown', event => { wasTouched = event.pointerType === 'touch'; });
  canvas.addEventListener('pointerup', followTextField);  // iOS opens its keyboard only during a gesture
  typing.addEventListener('input', event => {
    const before = [...typed], now = [...typing.value];
    typed = typing.value;
    if (event.inputType === 'insertFromPaste') return;  // the player has it from the event "paste"
    let same = 0;
    while (same < before.length && before[same] === now[same]) ++same;
    for (let at = same; at < before.length; ++at)
      for (const down of [1, 0]) program._ackboard_key(kNamedKeys.Backspace, down, 0, 0);
    for (const character of now.slice(same)) program._ackboard_character(character.codePointAt(0));
  });
}

// ---- the bar ---------------------------------------------------------------------------------------------------------

function listenToBar() {
  document.getElementById('playground').onclick = () => {
    const code = program.ccall('ackboard_board_code', 'string', [], []);
    if (!code) return program._ackboard_share();  // which says that the board is too large for a link
    location.href = 'playground.html#' + code;
  };
  document.getElementById('share').onclick = () => {
    program._ackboard_share();
    canvas.focus();
  };
  const whole = document.getElementById('whole');
  if (!document.fullscreenEnabled) whole.hidden = true;
  whole.onclick = () => document.fullscreenElement ? document.exitFullscreen() : canvas.requestFullscreen().then(() => canvas.focus());
}

// ---- start -----------------------------------------------------------------------------------------------------------

async function compile() {
  const address = new URL('player.wasm', import.meta.url);
  try { return await WebAssembly.compileStreaming(fetch(address)); } catch {
    return WebAssembly.compile(await (await fetch(address)).arrayBuffer());  // a server that does not know its type
  }
}

async function start() {
  let line = [];
  let fault = '';
  [module] = await Promise.all([compile(), words().then(all => { line = all; }, reason => { fault = reason.message; })]);
  program = await make({
    page,
    instantiateWasm(imports, done) {
      WebAssembly.instantiate(module, imports).then(instance => done(instance, module));
    },
  });
  const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
  const canDraw = program.ccall('ackboard_start', 'number', ['string', 'string', 'string', 'number', 'string', 'boolean'],
                                 ['#canvas', line.join('\n'), navigator.language.replace('-', '_'), ratio(), playerUrl, reducedMotion.matches]);
  if (!canDraw) {
    wait.innerHTML = '<p>The player draws with WebGL 2, which this browser has not, or has switched off.<br><a href="./">The page</a> can be read without it.</p>';
    return;
  }
  if (fault) program.ccall('ackboard_tell', null, ['string'], [fault]);
  reducedMotion.onchange = () => program._ackboard_reduce_motion(reducedMotion.matches ? 1 : 0);
  listenToPointers();
  listenToKeys();
  listenToScreenKeyboard();
  listenToBar();
  canvas.addEventListener('dragover', event => event.preventDefault());
  canvas.addEventListener('drop', event => { event.preventDefault(); if (event.dataTransfer.files[0]) openFile(event.dataTransfer.files[0]); });
  window.addEventListener('pagehide', () => program._ackboard_leave());
  // A phone may discard a hidden tab without the event "pagehide".
  document.addEventListener('visibilitychange', () => document.hidden && program._ackboard_leave());
  window.addEventListener('hashchange', () => fragment() && pasted(fragment()));
  let isTyping = 0;
  const frame = now => {
    const box = canvas.getBoundingClientRect();
    const width = Math.max(1, Math.round(box.width * ratio()));
    const height = Math.max(1, Math.round(box.height * ratio()));
    if (canvas.width !== width || canvas.height !== height) [canvas.width, canvas.height] = [width, height];
    if (program._ackboard_frame(width, height, ratio(), now)) document.body.classList.add('ready');
    if (isTyping !== program._ackboard_takes_text()) {
      isTyping = program._ackboard_takes_text();
      followTextField();
    }
    requestAnimationFrame(frame);
  };
  requestAnimationFrame(frame);
  canvas.focus();
}

start().catch(fault => {
  console.error(fault);
  wait.textContent = 'The player could not be loaded. ' + fault.message;
});
window.ackboardPlayer = () => program;  // for tests
