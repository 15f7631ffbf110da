/** Problems of a scenario file with their positions. They are thrown together, to be corrected at once. */
import { maskSecretBlocks } from './redaction/secret-blocks.ts';
import { maskExcerpt } from './redaction/passwords.ts';

/** A position in a source text. Line and column count from 1; columns are UTF-16 units. `excerpt` is the whole line. */
export interface Place {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly excerpt: string;
}

/** One mistake in a file, at its place. */
export interface Problem extends Place {
  /**
   * Kind of the problem. `syntax`: the text is not YAML, or uses YAML features that scenarios do not need. `invalid`:
   * the file breaks the rules of the scenario language. `unmodelled`: RabbitMQ knows this part, but the engine does not
   * model it yet.
   */
  readonly kind: 'syntax' | 'invalid' | 'unmodelled';
  readonly message: string;
  /** Suggestion for the user, such as a similar word: a sentence without a full stop, or the lines of a list. */
  readonly hint?: string;
  /** The fault, for code that decides by faults. Absent for faults by which no code decides. */
  readonly fault?: ProblemDetail;
}

export type ProblemDetail =
  /** `path` leads to the key in the scenario. */
  | { readonly kind: 'missing_key'; readonly path: readonly (string | number)[] }
  /** For a setting of RabbitMQ, `meant` is a known one with a similar name. */
  | {
      readonly kind: 'unknown_key';
      readonly path: readonly (string | number)[];
      readonly meant?: string | undefined;
    }
  | { readonly kind: 'invalid_json' }
  /** RabbitMQ would not import the definitions with this value. */
  | { readonly kind: 'refused_value' }
  /** The file is a string or a list. */
  | { readonly kind: 'no_map' }
  /** No list has the name of this object. */
  | { readonly kind: 'unknown_name' }
  /**
   * RabbitMQ knows the setting, the simulator does not. `ofAny` is the message without the name of the setting.
   * `isNewer`: only a later version than the scenario's is known to have it.
   */
  | { readonly kind: 'unmodelled_setting'; readonly ofAny: string; readonly isNewer: boolean };

/** Maximum number of problems that are shown. */
export const problemLimit = 20;

/** Error for a scenario that cannot run. `problems` is never empty and is in file order. */
export class ScenarioError extends Error {
  constructor(
    readonly problems: readonly Problem[],
    message = problems.map(formatProblemLine).join('\n'),
  ) {
    super(message);
    this.name = 'ScenarioError';
  }
}

const quotableTexts = new WeakMap<object, string>();

/**
 * The text from which excerpts are taken. Headers are masked first, because a line alone does not show that it is one.
 */
export function toQuotableText(source: { readonly text: string }): string {
  const text = quotableTexts.get(source) ?? maskSecretBlocks(source.text);
  quotableTexts.set(source, text);
  return text;
}

/** An `invalid` problem for a whole line, which counts from 1. */
export function createProblem(
  source: { readonly file: string; readonly text: string },
  line: number,
  message: string,
): Problem {
  const excerpt = toQuotableText(source).split('\n')[line - 1] ?? '';
  return { kind: 'invalid', file: source.file, line, column: excerpt.search(/\S|$/) + 1, excerpt, message };
}

function formatProblemLine({ file, line, column, message, hint }: Problem): string {
  return `${file}:${line}:${column}: ${message}${hint === undefined ? '' : `: ${hint}`}`;
}

/** Sorts problems by position, with those of an imported file last, and removes duplicates. */
export function sortProblems(problems: readonly Problem[], imported?: string): readonly Problem[] {
  const seen = new Set<string>();
  const distinct = problems.filter((each) => {
    const key = `${each.file}:${each.line}:${each.column}:${each.message}`;
    return seen.has(key) ? false : seen.add(key);
  });
  const rank = (each: Problem): number => (each.file === imported ? 1 : 0);
  return distinct.toSorted((a, b) => rank(a) - rank(b) || a.line - b.line || a.column - b.column);
}

const reset = '\u001b[0m';
const bold = '\u001b[1m';
const red = '\u001b[31m';
const yellow = '\u001b[33m';
const dim = '\u001b[2m';

/** Maximum width of an excerpt. Longer lines are truncated around the caret. */
const excerptWidth = 100;

/** Text for the terminal: each problem with its place, a caret and a hint, without control characters. */
export function printScenarioError(error: ScenarioError, options: { readonly colour: boolean }): string {
  return printPlaces(error.problems, red, options);
}

/** A warning: the scenario runs, but a part of it is probably a mistake. */
export type Warning = Omit<Problem, 'kind' | 'fault'> & {
  /** The position in `chaos`, from 0, of the step that it is about. */
  readonly step?: number;
  /** The message without its consequence. */
  readonly title?: string;
  /** The setting is unknown, but a plugin may define it. */
  readonly isForPlugin?: boolean;
  /** RabbitMQ does not start with this setting. */
  readonly preventsBoot?: boolean;
  /** The field is unknown, but a later release of the operator may define it. */
  readonly isForLaterOperator?: true;

  /** Present for an expectation that holds in any run, and so fails the check. */
  readonly cannotFail?: true;
  /** RabbitMQ refuses this part of the imported definitions, so a strict check fails. */
  readonly isRefused?: true;
};

/** Text of warnings like `printScenarioError`, in the colour of warnings. */
export function printWarnings(warnings: readonly Warning[], options: { readonly colour: boolean }): string {
  return printPlaces(
    warnings.map((each) => ({ ...each, message: `warning: ${each.message}` })),
    yellow,
    options,
  );
}

function printPlaces(
  places: readonly Warning[],
  tone: string,
  options: { readonly colour: boolean },
): string {
  const paint = (code: string, text: string): string => (options.colour ? `${code}${text}${reset}` : text);
  let out = '';
  for (const each of places) {
    const { text, caret } = clipExcerpt(each);
    const margin = ' '.repeat(String(each.line).length);
    out += `${paint(bold, `${toPrintable(each.file)}:${each.line}:${each.column}`)}: ${paint(tone, toPrintable(each.message))}\n`;
    if (text !== '') {
      out += `${paint(dim, `${each.line} |`)} ${text}\n`;
      out += `${paint(dim, `${margin} |`)} ${' '.repeat(caret)}${paint(tone, '^')}\n`;
    }
    for (const line of each.hint?.split('\n') ?? []) out += `${margin}   ${toPrintable(line)}\n`;
  }
  return out;
}

function clipExcerpt(place: Place): { readonly text: string; readonly caret: number } {
  const line = toPrintable(maskExcerpt(place.excerpt));
  const at = place.column - 1;
  if (line.length <= excerptWidth) return { text: line, caret: at };
  const from = Math.max(0, Math.min(at - excerptWidth / 2, line.length - excerptWidth));
  const head = from > 0 ? '…' : '';
  const tail = from + excerptWidth < line.length ? '…' : '';
  return { text: head + line.slice(from, from + excerptWidth) + tail, caret: head.length + at - from };
}

/** Replaces each control character by one space, so that columns stay correct. */
function toPrintable(text: string): string {
  // oxlint-disable-next-line no-control-regex -- control characters are what it looks for
  return text.replaceAll(/[\u0000-\u001f\u007f-\u009f\u2028\u2029\u202a-\u202e\u2066-\u2069]/g, ' ');
}
