// Keeps the draft across reloads. Each tab has its own, and a new tab starts with the one that was edited last.

/** @typedef {import('./simulator.js').Draft} Draft */

const kKey = 'ackboard:playground';

/** @returns {Draft | undefined} */
export function storedDraft() {
  try {
    const {text, variant} = JSON.parse(sessionStorage.getItem(kKey) ?? localStorage.getItem(kKey) ?? '{}');
    return typeof text === 'string' && typeof variant === 'string' ? {text, variant} : undefined;
  } catch {
    return undefined;
  }
}

/** Returns false if the browser's storage is disabled or full. @param {Draft} draft */
export function storeDraft(draft) {
  try {
    for (const storage of [sessionStorage, localStorage]) storage.setItem(kKey, JSON.stringify(draft));
    return true;
  } catch {
    return false;
  }
}
