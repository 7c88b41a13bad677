// Keeps the draft across reloads. Each tab has its own, and a new tab starts with the one that was edited last.

/** @typedef {import('./simulator.js').Draft} Draft */

const kKey = 'ackboard:playground', kReplacedKey = kKey + ':replaced';
const kMostReplaced = 20, kMostReplacedCharacters = 1_500_000;  // leaves room for the draft in a quota of 5 MB

/** The text that this tab last read or stored. @type {string | undefined} */
let ownText;

/** @param {() => string | null} read @returns {Draft | undefined} */
function draftFrom(read) {
  try {
    const {text, variant} = JSON.parse(read() ?? '{}');
    return typeof text === 'string' && typeof variant === 'string' ? {text, variant} : undefined;
  } catch {
    return undefined;
  }
}

export function storedDraft() {
  const draft = draftFrom(() => sessionStorage.getItem(kKey) ?? localStorage.getItem(kKey));
  ownText = draft?.text;
  return draft;
}

/** Returns the draft that storeDraft() would replace, if another tab wrote it. */
export function draftOfOtherTab() {
  const draft = draftFrom(() => localStorage.getItem(kKey));
  return draft?.text === ownText ? undefined : draft;
}

/** Returns false if the browser's storage is disabled or full. @param {Draft} draft */
export function storeDraft(draft) {
  ownText = draft.text;
  try {
    for (const storage of [sessionStorage, localStorage]) storage.setItem(kKey, JSON.stringify(draft));
    return true;
  } catch {
    return false;
  }
}

/** Returns the drafts that a template or a link has replaced, oldest first. @returns {Draft[]} */
export function replacedDrafts() {
  try {
    return [...JSON.parse(localStorage.getItem(kReplacedKey) ?? '[]')].filter(each => typeof each?.text === 'string' && typeof each.variant === 'string');
  } catch {
    return [];
  }
}

/** Returns false if the browser's storage is disabled or full. @param {Draft} draft */
export function storeReplaced(draft) {
  const drafts = [...replacedDrafts().filter(each => each.text !== draft.text), draft].slice(-kMostReplaced);
  while (drafts.length > 1 && JSON.stringify(drafts).length > kMostReplacedCharacters) drafts.shift();
  try {
    localStorage.setItem(kReplacedKey, JSON.stringify(drafts));
    return true;
  } catch {
    return false;
  }
}
