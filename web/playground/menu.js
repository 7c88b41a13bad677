// The menu of templates, and of the drafts that a template or a link has replaced.
import {kFirstName, kFirstText} from './first.js';
import {withShortLines} from './layout.js';
import {byId, element} from './results.js';
import {replacedDrafts, storeReplaced} from './storage.js';

/** @typedef {import('./simulator.js').Draft} Draft */

/** The templates' titles, in the order of the menu. */
const kTitles = new Map([
  [kFirstName, 'A worker that charges twice'],
  ['stripe-webhook-postgres', 'Stripe webhooks with PostgreSQL'],
  ['redis-guard', 'A webhook with a Redis guard'],
  ['rabbitmq-postgres-card', 'RabbitMQ workers that charge cards'],
  ['sqs-workers', 'SQS workers with a slow call'],
  ['sqs-function-in-batches', 'Lambda with SQS batches'],
  ['sqs-lambda-powertools', 'Lambda with Powertools idempotency'],
  ['kafka-group', 'A Kafka consumer group'],
  ['kafka-outbox', 'Kafka with a transactional outbox'],
  ['kafka-transactions', 'Kafka transactions'],
  ['celery-redis', 'Celery on Redis with a long task'],
  ['jetstream-workers', 'NATS JetStream workers'],
  ['fan-out-to-two-services', 'Two services with one deduplication table'],
  ['command-and-reply', 'Two services with a command and a reply'],
  ['retry-topic', 'Kafka with a delayed retry topic'],
  ['wallet', 'A wallet with concurrent debits'],
  ['order-saga', 'An order saga with a reconciler'],
  ['renewal', 'A subscription renewal with a deadline'],
]);

/**
 * Removes the path of the schema, which is valid only in the repository. Joins the lines of each comment, because the editor
 * wraps them at its own width.
 * @param {string} text
 */
const forEditor = text => text.replace(/^ *"\$schema".*\n/m, '')
  .replace(/^ *\/\/ .*(\n *\/\/ .*)+/gm, comment => comment.replace(/\n *\/\//g, ''));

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

  /** @param {Record<string, Draft>} designs the templates of the command */
  addTemplates(designs) {
    /** @type {Record<string, Draft>} */
    const texts = {...designs, [kFirstName]: {text: kFirstText, variant: ''}};
    for (const name of new Set([...kTitles.keys(), ...Object.keys(texts)])) {
      if (!(name in texts)) continue;
      this.templates.set(name, {...texts[name], text: withShortLines(forEditor(texts[name].text))});
      byId('template').append(new Option(kTitles.get(name) ?? name, name));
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
