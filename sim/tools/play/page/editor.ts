/** Shows the scenario's text and reports what is typed. Undo is the page's own, so the editor keeps no history. */
import { autocompletion, type CompletionContext, type CompletionResult } from '@codemirror/autocomplete';
import { defaultKeymap, indentWithTab } from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import {
  bracketMatching,
  HighlightStyle,
  indentOnInput,
  syntaxHighlighting,
  syntaxTree,
} from '@codemirror/language';
import { type Diagnostic, lintGutter, lintKeymap, setDiagnostics } from '@codemirror/lint';
import { EditorState, Transaction } from '@codemirror/state';
import {
  drawSelection,
  EditorView,
  highlightActiveLine,
  hoverTooltip,
  keymap,
  lineNumbers,
  type Tooltip,
} from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { element } from '../../../../reports/script/dom.ts';
import type { Problem } from '../../../scenario/problem.ts';
import { explainKey, listKeysAt, listValuesAt } from '../../adapters/playground/key-help.ts';
import type { SyntaxNode } from '@lezer/common';

const look = EditorView.theme({
  '&': { fontSize: '13px', maxHeight: '34rem', backgroundColor: 'var(--surface)', color: 'var(--ink)' },
  '.cm-scroller': { fontFamily: 'ui-monospace,SFMono-Regular,Menlo,Consolas,"Liberation Mono",monospace' },
  '.cm-gutters': { backgroundColor: 'var(--surface)', color: 'var(--muted)', border: 'none' },
  '.cm-activeLine, .cm-activeLineGutter': { backgroundColor: 'var(--sunken)' },
  '.cm-cursor': { borderLeftColor: 'var(--ink)' },
  '&.cm-focused .cm-selectionBackground, .cm-selectionBackground': {
    backgroundColor: 'color-mix(in srgb, var(--accent) 25%, transparent) !important',
  },
  '.cm-tooltip': {
    backgroundColor: 'var(--surface)',
    color: 'var(--ink)',
    border: '1px solid var(--muted)',
    borderRadius: '4px',
    maxWidth: '36rem',
  },
  '.cm-tooltip-autocomplete ul li[aria-selected]': { backgroundColor: 'var(--accent)', color: 'var(--page)' },
});

const colours = HighlightStyle.define([
  { tag: [tags.propertyName, tags.definition(tags.propertyName)], fontWeight: '600' },
  { tag: tags.comment, color: 'var(--muted)', fontStyle: 'italic' },
  { tag: [tags.string, tags.content], color: 'var(--ink)' },
]);

interface EditorActions {
  readonly type: (text: string) => void;
  readonly undo: () => void;
  readonly redo: () => void;
}

export class Editor {
  private readonly view: EditorView;

  constructor(parent: HTMLElement, text: string, actions: EditorActions) {
    this.view = new EditorView({
      parent,
      state: EditorState.create({
        doc: text,
        extensions: [
          lineNumbers(),
          EditorView.lineWrapping,
          drawSelection(),
          indentOnInput(),
          bracketMatching(),
          highlightActiveLine(),
          yaml(),
          syntaxHighlighting(colours),
          autocompletion({ override: [complete] }),
          hoverTooltip(explain),
          lintGutter(),
          keymap.of([...defaultKeymap, ...lintKeymap, indentWithTab]),
          EditorView.domEventHandlers({
            // The browser's own menu, and the gestures of a phone.
            beforeinput: ({ inputType }) => {
              if (inputType === 'historyUndo') actions.undo();
              if (inputType === 'historyRedo') actions.redo();
              return inputType.startsWith('history');
            },
          }),
          EditorView.contentAttributes.of({
            'aria-label': 'Scenario YAML. Press Escape, then Tab, to leave the editor.',
            tabindex: '0',
          }),
          look,
        ],
      }),
      dispatchTransactions: (transactions, view) => {
        view.update(transactions);
        if (transactions.some((each) => each.docChanged && each.annotation(Transaction.remote) !== true))
          actions.type(view.state.doc.toString());
      },
    });
  }

  /** Replaces the part that differs. In an editor that has the focus, the cursor goes there, as after any undo. */
  show(text: string): void {
    const { view } = this;
    const old = view.state.doc.toString();
    if (old === text) return;
    const changes = diffTexts(old, text);
    view.dispatch({
      changes,
      annotations: Transaction.remote.of(true),
      ...(view.hasFocus && {
        selection: { anchor: changes.from + changes.insert.length },
        scrollIntoView: true,
      }),
    });
  }

  /** Marks the errors in the text. An empty list removes the marks. */
  showProblems(problems: readonly Problem[], file: string): void {
    const { doc } = this.view.state;
    const diagnostics = problems.map((problem): Diagnostic => {
      const { message, hint } = problem;
      const isHere = problem.file === file && problem.line <= doc.lines;
      const line = doc.line(isHere ? problem.line : 1);
      const from = Math.min(line.to, line.from + (isHere ? problem.column - 1 : 0));
      const word = /^[\w.-]+|^\S/.exec(line.text.slice(from - line.from))?.[0] ?? '';
      const text = hint === undefined ? message : `${message}\n${hint}`;
      return { from, to: from + word.length, severity: 'error', message: text };
    });
    this.view.dispatch(setDiagnostics(this.view.state, diagnostics));
  }

  /** Marks a line and scrolls the editor to it. The page does not scroll, so that the time axis stays in view. */
  reveal(line: number): void {
    const { doc } = this.view.state;
    const { from } = doc.line(Math.min(Math.max(1, line), doc.lines));
    this.view.dispatch({ selection: { anchor: from } });
    const { scrollDOM } = this.view;
    scrollDOM.scrollTop = this.view.lineBlockAt(from).top - scrollDOM.clientHeight / 2;
  }
}

function diffTexts(old: string, text: string): { from: number; to: number; insert: string } {
  let from = 0;
  while (from < old.length && old[from] === text[from]) from += 1;
  let tail = 0;
  while (
    tail < Math.min(old.length, text.length) - from &&
    old[old.length - 1 - tail] === text[text.length - 1 - tail]
  )
    tail += 1;
  return { from, to: old.length - tail, insert: text.slice(from, text.length - tail) };
}

function complete(context: CompletionContext): CompletionResult | null {
  const word = context.matchBefore(/[\w.-]*/);
  if (word === null || (word.from === word.to && !context.explicit)) return null;
  const node = findSyntaxNode(context.state, word.from, -1);
  const path = findPathAt(context.state, node);
  const line = context.state.doc.lineAt(word.from);
  const isValue = /:\s+$/.test(line.text.slice(0, word.from - line.from));
  if (isValue) {
    const values = listValuesAt(path);
    return values.length === 0 ? null : { from: word.from, options: values.map((label) => ({ label })) };
  }
  const last = path.at(-1);
  const within =
    node.name === 'Key' || findSyntaxNode(context.state, word.from, 1).name === 'Key'
      ? path.slice(0, -1)
      : path;
  const keys = listKeysAt(last === undefined ? [] : within);
  if (keys.length === 0) return null;
  return {
    from: word.from,
    options: keys.map(({ label, type, words }) => ({
      label,
      detail: type,
      info: words,
      apply: `${label}: `,
    })),
  };
}

function explain(view: EditorView, pos: number, side: -1 | 1): Tooltip | null {
  const node = findSyntaxNode(view.state, pos, side);
  const key = [node, node.parent].find((each) => each?.name === 'Key');
  const meaning = key && explainKey(findPathAt(view.state, key));
  if (!meaning) return null;
  const dom = element('div', { class: 'meaning' }, element('b', {}, meaning.label), ` ${meaning.words}`);
  if (meaning.type !== '') dom.append(element('small', {}, meaning.type));
  return { pos: key.from, end: key.to, create: () => ({ dom }) };
}

/** The keys that lead to a place; a list counts as its first element. */
function findPathAt(state: EditorState, at: SyntaxNode): readonly (string | number)[] {
  const path: (string | number)[] = [];
  for (let node: SyntaxNode | null = at; node !== null; node = node.parent) {
    if (node.name === 'Pair') {
      const key = node.getChild('Key');
      if (key !== null) path.unshift(readWord(state, key));
    }
    if (node.name === 'Item' || node.name === 'FlowSequence') path.unshift(0);
  }
  return path;
}

function readWord(state: EditorState, { from, to }: SyntaxNode): string {
  return state.sliceDoc(from, to).replaceAll(/^["']|["']$/g, '');
}

/** The node of the syntax tree at a place. The tree may not cover the whole text yet. */
function findSyntaxNode(state: EditorState, pos: number, side: -1 | 0 | 1): SyntaxNode {
  return syntaxTree(state).resolveInner(pos, side);
}
