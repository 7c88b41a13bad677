// The menu of templates, and of the drafts that a template or a link has replaced.
import {byId, element} from './results.js';
import {replacedDrafts, storeReplaced} from './storage.js';

/** @typedef {import('./simulator.js').Draft} Draft */

export class Menu {
  /** @type {Map<string, Draft>} */
  templates = new Map();
  /** @type {Draft[]} */
  #drafts = [];
  #group = element('optgroup', {label: 'Your earlier drafts'});

  /** @param {(draft: Draft) => void} onChoice */
  constructor(onChoice) {
    for (const draft of replacedDrafts()) this.#list(draft);
    byId('template').onchange = () => {
      const {value} = byId('template');
      if (value) onChoice(this.templates.get(value) ?? this.#drafts[Number(value)]);
    };
  }

  /** @param {Record<string, string>} texts */
  addTemplates(texts) {
    for (const [name, text] of Object.entries(texts)) {
      // The path of the schema is valid only in the repository.
      this.templates.set(name, {text: text.replace(/^ *"\$schema".*\n/m, ''), variant: ''});
      byId('template').append(new Option(name, name));
    }
  }

  /** Keeps a draft unless it is empty or a template. Returns a notice for the user. @param {Draft} draft */
  keep(draft) {
    if (!draft.text.trim() || [...this.templates.values()].some(each => each.text === draft.text)) return '';
    this.#list(draft);
    return `Your earlier draft is in the template menu${storeReplaced(draft) ? '' : ' until you leave this page'}.`;
  }

  /** @param {Draft} draft */
  #list(draft) {
    if (this.#drafts.some(each => each.text === draft.text)) return;
    const number = this.#drafts.push(draft), name = draft.text.match(/"name"\s*:\s*"([^"]{1,60})/)?.[1] ?? 'unnamed';
    this.#group.prepend(new Option(`Draft ${number}: ${name}`, String(number - 1)));
    if (number === 1) byId('template').firstElementChild?.after(this.#group);
  }
}
