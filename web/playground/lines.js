// How the editor shows lines: wrapped ones stay indented, and values that the selected variant replaces are dimmed.
import {StateEffect, StateField} from '@codemirror/state';
import {Decoration, EditorView} from '@codemirror/view';

const kDeepestHang = 24;  // characters

/** A wrapped comment continues under its text, and other lines two characters deeper. @param {string} line */
function hangOf(line) {
  const indent = line.length - line.trimStart().length;
  return Math.min(indent + (line.startsWith('//', indent) ? 3 : 2), kDeepestHang);
}

export const hangingIndent = EditorView.decorations.of(({state: {doc}, viewport}) => {
  const marks = [];
  for (let number = doc.lineAt(viewport.from).number; number <= doc.lineAt(viewport.to).number; ++number) {
    const {from, text} = doc.line(number);
    marks.push(Decoration.line({attributes: {style: `--hang: ${hangOf(text)}ch`}}).range(from));
  }
  return Decoration.set(marks);
});

/** Returns where the member ends whose name starts at `from`. The text is valid. @param {string} text @param {number} from */
function memberEnd(text, from) {
  const tokens = /"(?:\\.|[^"\\])*"|\/\/.*|\/\*[^]*?\*\/|[[\]{},]/g;
  tokens.lastIndex = from;
  for (let depth = 0, token; (token = tokens.exec(text));) {
    if (depth === 0 && ',]}'.includes(token[0])) return token.index;
    if ('[{'.includes(token[0])) ++depth;
    if (']}'.includes(token[0])) --depth;
  }
  return text.length;
}

/** @type {import('@codemirror/state').StateEffectType<import('@codemirror/view').DecorationSet>} */
const setDimmed = StateEffect.define();
const kDimmed = Decoration.mark({class: 'overridden', attributes: {title: 'The selected variant replaces this value.'}});

export const dimming = StateField.define({
  create: () => Decoration.none,
  update: (marks, {effects, changes}) => effects.find(effect => effect.is(setDimmed))?.value ?? marks.map(changes),
  provide: field => EditorView.decorations.from(field),
});

/** @param {EditorView} view @param {number[]} starts the offsets of the members' names */
export function dimValues(view, starts) {
  const text = view.state.doc.toString();
  view.dispatch({effects: setDimmed.of(Decoration.set(starts.map(from => kDimmed.range(from, memberEnd(text, from))), true))});
}
