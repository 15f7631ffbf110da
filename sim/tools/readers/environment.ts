/**
 * Environment variables, as `.env` files, Compose files, manifests and code give and use them. The environment of this
 * process is never consulted.
 */
import type { TextFile } from './kubernetes/manifests/cluster-files.ts';
import type { Variable } from './kubernetes/manifests/variables.ts';

export type VariableLookup = (name: string) => string | undefined;

const reference = /\$\$|\$([A-Za-z_]\w*)|\$\{(\w+)(?:(:?[-?+])((?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*))?\}/g;

/** Applies values and defaults. A variable with neither stays as `${NAME}`. */
export function interpolateText(text: string, lookup: VariableLookup): string {
  return text.replaceAll(
    reference,
    (whole, bare?: string, braced?: string, operator = '', word: string = '') => {
      if (whole === '$$') return '$';
      const name = bare ?? braced!;
      const value = lookup(name);
      const isSet = value !== undefined && (value !== '' || !String(operator).startsWith(':'));
      if (String(operator).endsWith('+')) return isSet ? interpolateText(word, lookup) : '';
      if (isSet) return value;
      return String(operator).endsWith('-') ? interpolateText(word, lookup) : `\${${name}}`;
    },
  );
}

/** Null if a variable in the text has no value. */
export function keepIfResolved(text: string): string | null {
  return text.includes('${') ? null : text;
}

/** A name, and a value in double quotes, in single quotes or up to the end of the line. */
const assignment =
  /^[ \t]*(?:export[ \t]+)?([\w.-]+)[ \t]*[=:][ \t]*(?:"((?:[^"\\]|\\[^])*)"|'([^']*)'|(.*))/gm;

/** Reads a `.env` file by Compose's rules, which differ from those of Node.js and of dotenv. */
export function parseEnvFile(
  file: string,
  text: string,
  outer: VariableLookup = () => undefined,
): ReadonlyMap<string, Variable> {
  const variables = new Map<string, Variable>();
  let line = 1;
  let offset = 0;
  for (const { index, 1: name, 2: quoted, 3: verbatim, 4: bare = '' } of text.matchAll(assignment)) {
    line += text.slice(offset, index).split('\n').length - 1;
    offset = index;
    const written = quoted?.replaceAll(/\\(["\\])/g, '$1') ?? bare.replace(/(?:^|\s)#.*/, '').trim();
    const value =
      verbatim ??
      keepIfResolved(interpolateText(written, (other) => variables.get(other)?.value ?? outer(other)));
    variables.set(name!, { value, place: { file, line, column: 1, excerpt: '' } });
  }
  return variables;
}

const ENV_FILE = /\.env(?:\.\w+)?$/;
const EXAMPLE = /\.env\.(?:example|sample|dist|template)$/;
const OTHER_ENVIRONMENT = /\.env\.(?:test|dev|ci)\w*$/;

/** Every value that these files give to a variable. Examples count if there is no other. */
export function listVariableValues(files: readonly TextFile[], name: string): readonly string[] {
  const entry = new RegExp(
    `^[ \\t]*(?:- (?:name: )?|export )?["']?${name}["']?(?: *[=:]|\\s+value:) *["']?([^\\s"']+)`,
    'gm',
  );
  const used = files.filter(({ file }) => !OTHER_ENVIRONMENT.test(file));
  const listIn = (own: readonly TextFile[]): readonly string[] => {
    const lookup: VariableLookup = (other) =>
      own
        .filter(({ file }) => ENV_FILE.test(file))
        .flatMap(({ file, text }) => parseEnvFile(file, text).get(other)?.value ?? [])[0];
    return own.flatMap(({ text }) =>
      [...text.matchAll(entry)].map(([, value]) => interpolateText(value!, lookup)),
    );
  };
  const values = listIn(used.filter(({ file }) => !EXAMPLE.test(file)));
  return values.length > 0 ? values : listIn(used);
}

/** Code that reads a variable. */
export interface VariableUse {
  readonly name: string;
  /** What it takes if the variable is not set. */
  readonly fallback: string | undefined;
}

const QUOTED = String.raw`["']([^"'\n]*)["']`;
const ACCESSOR = String.raw`(?:\w+\.)*\w*env\w*(?:\(\))?(?:\.(?:get|str)\w*)?`;
const OPERANDS = String.raw`[[(]\s*["'](\w+)["']\s*(?:,\s*(?:default\s*=\s*)?${QUOTED}[\s,]*)?[\])]`;
const USE = new RegExp(
  String.raw`^(?:process\.env\.(\w+)|${ACCESSOR}${OPERANDS})(?:\s*(?:\|\||\?\?|or)\s*${QUOTED})?$`,
  'i',
);
/** A longer expression does more than that, and would make the pattern slow. */
const USE_CHARACTERS_MAX = 300;

/** Recognises `os.getenv("A", "b")`, `process.env.A ?? "b"` and their like in other languages. */
export function parseVariableUse(code: string): VariableUse | undefined {
  const match = code.length > USE_CHARACTERS_MAX ? null : USE.exec(code);
  if (match === null) return undefined;
  const [, member, operand, ownDefault, alternative] = match;
  return { name: member ?? operand!, fallback: ownDefault ?? alternative };
}

/** The first of `scopes` that sets the variable decides. Undefined if its files disagree, or leave the value open. */
export function resolveVariable(
  { name, fallback }: VariableUse,
  scopes: readonly (readonly TextFile[])[],
): string | undefined {
  const given = scopes.map((files) => listVariableValues(files, name)).find((values) => values.length > 0);
  const [value, another] = new Set(given ?? [fallback]);
  return value && another === undefined && !/[${]/.test(value) ? value : undefined;
}
