/**
 * Regular expressions of policies, matched against names as RabbitMQ does: Perl syntax, unanchored, case-sensitive.
 * Scenario files are untrusted and names are many, so this matcher works without backtracking. All states of the
 * pattern advance together. The time is bounded by pattern × name (× name again inside a lookaround) for every pattern.
 *
 * Not supported: back-references, lookbehind, Unicode properties, and possessive or atomic groups. Queue names do not
 * need them, and some of them cannot be matched within this time. Patterns that use them are refused with the position
 * of the problem.
 */
import { parsePattern, PatternError, type PatternNode } from './pattern-syntax.ts';

export { PatternError } from './pattern-syntax.ts';

/** A pattern without errors, ready to match names. */
export interface Pattern {
  readonly source: string;
  /** Returns whether the pattern matches anywhere in the name. */
  matches(name: string): boolean;
}

type PatternInstruction =
  | { readonly op: 'char'; readonly accepts: (code: number) => boolean }
  | { readonly op: 'fork'; readonly targets: readonly number[] }
  | { readonly op: 'assert'; readonly kind: 'start' | 'end' | 'boundary' | 'inside' }
  | { readonly op: 'look'; readonly program: readonly PatternInstruction[]; readonly negated: boolean }
  | { readonly op: 'match' };

/** The largest number of steps in a compiled pattern. Counted repetitions are written out and can make it long. */
const programLimit = 2_000;

/** Compiles a pattern. Throws PatternError with the offset of the error. */
export function compilePattern(source: string): Pattern {
  const program = compile(parsePattern(source));
  return { source, matches: (name) => runs(program, name, 0, true) };
}

/** Returns whether `source` matches anywhere in `name`. To match many names, compile the pattern once instead. */
export function matches(source: string, name: string): boolean {
  return compilePattern(source).matches(name);
}

function compile(node: PatternNode): readonly PatternInstruction[] {
  const program: PatternInstruction[] = [];
  const add = (instruction: PatternInstruction): number => {
    if (program.length >= programLimit) throw new PatternError('this pattern is too large', 0);
    return program.push(instruction) - 1;
  };
  const emit = (each: PatternNode): void => {
    switch (each.kind) {
      case 'chars':
        add({ op: 'char', accepts: each.accepts });
        break;
      case 'assert':
        add({ op: 'assert', kind: each.assertion });
        break;
      case 'look':
        add({ op: 'look', program: compile(each.inner), negated: each.negated });
        break;
      case 'sequence':
        each.items.forEach(emit);
        break;
      case 'choice': {
        const fork = add({ op: 'fork', targets: [] });
        const starts: number[] = [];
        const exits: number[] = [];
        for (const option of each.options) {
          starts.push(program.length);
          emit(option);
          exits.push(add({ op: 'fork', targets: [] }));
        }
        program[fork] = { op: 'fork', targets: starts };
        for (const exit of exits) program[exit] = { op: 'fork', targets: [program.length] };
        break;
      }
      case 'repeat': {
        for (let n = 0; n < each.least; n++) emit(each.inner);
        if (each.most === null) {
          const fork = add({ op: 'fork', targets: [] });
          emit(each.inner);
          add({ op: 'fork', targets: [fork] });
          program[fork] = { op: 'fork', targets: [fork + 1, program.length] };
        } else {
          const skips: number[] = [];
          for (let n = each.least; n < each.most; n++) {
            skips.push(add({ op: 'fork', targets: [] }));
            emit(each.inner);
          }
          for (const skip of skips) program[skip] = { op: 'fork', targets: [skip + 1, program.length] };
        }
        break;
      }
    }
  };
  emit(node);
  add({ op: 'match' });
  return program;
}

/** Runs all states of the pattern side by side from `from` on. `unanchored`: a match can also start later. */
function runs(
  program: readonly PatternInstruction[],
  name: string,
  from: number,
  unanchored: boolean,
): boolean {
  let current = new Set<number>();
  for (let at = from; at <= name.length; at++) {
    if (at === from || unanchored) current.add(0);
    if (closure(program, current, name, at)) return true;
    if (at === name.length || (current.size === 0 && !unanchored)) return false;
    const next = new Set<number>();
    const code = name.charCodeAt(at);
    for (const state of current) {
      const instruction = program[state];
      if (instruction?.op === 'char' && instruction.accepts(code)) next.add(state + 1);
    }
    current = next;
  }
  return false;
}

/** Adds all states that need no further character. Returns true if the end of the pattern is one of them. */
function closure(
  program: readonly PatternInstruction[],
  states: Set<number>,
  name: string,
  at: number,
): boolean {
  // The loop also visits states that are added to the Set while it runs, each state once.
  for (const state of states) {
    const instruction = program[state];
    if (!instruction || instruction.op === 'char') continue;
    if (instruction.op === 'match') return true;
    if (instruction.op === 'fork') for (const target of instruction.targets) states.add(target);
    if (instruction.op === 'assert' && holds(instruction.kind, name, at)) states.add(state + 1);
    if (instruction.op === 'look' && runs(instruction.program, name, at, false) !== instruction.negated)
      states.add(state + 1);
  }
  return false;
}

function holds(kind: 'start' | 'end' | 'boundary' | 'inside', name: string, at: number): boolean {
  if (kind === 'start') return at === 0;
  // Perl's $ also matches before a newline that ends the text.
  if (kind === 'end') return at === name.length || (at === name.length - 1 && name[at] === '\n');
  const word = (index: number): boolean => /^\w$/.test(name.charAt(index));
  return (word(at - 1) !== word(at)) === (kind === 'boundary');
}
