// Finds the keys or values that the scenario's JSON Schema allows at a place in a text, which may be unfinished.
import {getLocation, parse} from 'jsonc-parser';

/** @typedef {Record<string, any>} Schema */

/**
 * Returns the schema with all its references and alternatives. A conditional branch counts if the value's
 * discriminator, such as "kind", selects it.
 * @param {Schema} root @param {Schema | undefined} schema @param {any} value
 * @returns {Schema[]}
 */
function branches(root, schema, value) {
  if (typeof schema !== 'object') return [];
  const isSelected = Object.entries(schema.if?.properties ?? {})
    .every(([key, rule]) => value?.[key] !== undefined && new RegExp(rule.pattern ?? '').test(value[key]));
  const inner = [root.definitions[schema.$ref?.split('/').pop()], ...schema.allOf ?? [], ...schema.anyOf ?? [],
                 isSelected && schema.then, schema.else];
  return [schema, ...inner.flatMap(each => branches(root, each, value))];
}

/** @param {Schema} root @param {any} value @param {(string | number)[]} path */
function schemasAt(root, value, path) {
  let schemas = branches(root, root, value);
  for (const step of path) {
    value = value?.[step];
    schemas = schemas.flatMap(({items, properties, additionalProperties}) =>
      branches(root, typeof step === 'number' ? items : properties?.[step] ?? additionalProperties, value));
  }
  return schemas;
}

/** Returns the texts that stand under this key, alone or in a list, at any depth. @param {any} value @param {string} key @returns {string[]} */
function textsUnder(value, key) {
  if (typeof value !== 'object' || value === null) return [];
  const own = [value[key]].flat().filter(each => typeof each === 'string');
  return [...own, ...Object.values(value).flatMap(each => textsUnder(each, key))];
}

/** The scenario's own names that fit there: parts, topics, handlers or cases. @param {any} scenario @param {(string | number)[]} path */
function namesAt(scenario, path) {
  const board = scenario?.board ?? {}, parts = Object.keys(board);
  const handlers = parts.flatMap(name => Object.keys(board[name]?.handlers ?? {}));
  const key = String(path.filter(step => typeof step === 'string').at(-1));
  if (key === 'entities') return parts.filter(name => name !== path.at(-2) && typeof board[name]?.entities === 'number');
  if (key === 'jobs') return parts.filter(name => name !== path.at(-2) && board[name]?.kind === 'producer' && !parts.includes(board[name].jobs));
  if (key === 'topic') return [...handlers, ...textsUnder(board, 'topic')].filter(Boolean);
  if (key === 'if' || key === 'unless') return textsUnder(board, 'cases');
  if (key === 'handler') return path.includes('board') ? [] : handlers;
  // In a step, "from" is the guard of a status.
  return key === 'to' || key === 'part' || (key === 'from' && path.includes('links')) ? parts : [];
}

/**
 * `choices` maps each key or value to its description.
 * @param {Schema} root @param {string} text @param {number} offset
 */
export function choicesAt(root, text, offset) {
  const {path, isAtPropertyKey: isKey} = getLocation(text, offset);
  const scenario = parse(text);
  // A variant changes a part without repeating its kind, so the base board decides.
  if (path[0] === 'variants' && path[2] === 'board' && path.length === 5 && scenario?.board?.[path[3]]) path.splice(0, 2);
  /** @type {Map<unknown, string | undefined>} */
  const choices = new Map();
  const add = (/** @type {unknown} */ choice, /** @type {string | undefined} */ description = undefined) => {
    if (choice !== undefined && typeof choice !== 'object' && !choices.get(choice)) choices.set(choice, description);
  };
  for (const schema of schemasAt(root, scenario, isKey ? path.slice(0, -1) : path)) {
    if (isKey) {
      for (const [key, {description}] of Object.entries(schema.properties ?? {})) add(key, description);
    } else {
      add(schema.const, schema.description);
      for (const value of [schema.default, ...schema.type === 'boolean' ? [true, false] : schema.enum ?? schema.examples ?? []]) add(value);
    }
  }
  if (!isKey) namesAt(scenario, path).forEach(name => add(name));
  if (isKey && path.at(-2) === 'handlers') textsUnder(scenario?.board, 'topic').forEach(topic => add(topic));
  return {isKey, choices};
}
