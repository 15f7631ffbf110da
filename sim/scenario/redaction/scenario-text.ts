/**
 * Replaces the secrets in a scenario's text by `REDACTED-1`, `REDACTED-2` and so on. The result runs as the original
 * does: equal secrets get equal placeholders, and every line keeps its number.
 */
import { type Alias, isAlias, isCollection, isMap, isScalar, isSeq, type Scalar } from 'yaml';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { hashKey } from '../../rabbitmq/broker/routing/jump-hash.ts';
import type { CellSource, Scenario } from '../model.ts';
import { ScenarioError } from '../problem.ts';
import {
  type DataMap,
  isMergePair,
  readDocument,
  readKeyText,
  readYaml,
  type SourceDocument,
  toData,
} from '../text/document.ts';
import {
  isErlangCookie,
  isSecretPath,
  locateItem,
  maskYamlFragment,
  mayHavePasswords,
  replacePasswords,
  type SecretTest,
} from './passwords.ts';
import { UNSET } from '../settings/setting.ts';
import { ANCHOR_HOLDER } from '../values/spellings.ts';
import { concealCellCookies, isSecretCookie } from './cookies.ts';
import { type HeaderSource, ReadHeaders } from './read-headers.ts';
import { rewriteYaml, type ScalarValue } from './rewrite-yaml.ts';
import { maskSecretBlocks } from './secret-blocks.ts';
import { findArgumentName, findHeaderName, isSecretEntry } from './table-entries.ts';
import { WITHHELD } from './values.ts';

interface ScenarioTexts extends HeaderSource {
  /** Earlier versions of the text, which the playground compares with it. */
  readonly written?: string;
  readonly stored?: string;
  readonly matrix?: object;
}

export function redactSource<Source extends ScenarioTexts>(source: Source): Source {
  const headers = new ReadHeaders(source);
  const redactor = new Redactor(headers.isSecret, headers.hashed);
  const redact = (text: string, path = ''): string => redactor.redactYaml(text, path);
  const { text, written, stored, matrix, overrides, files } = source;
  // Imported definitions have no passwords, but their bindings may have to match a secret header.
  const bindsSecret = [...headers.matched].some((name) => isSecretEntry(`arguments.${name}`));
  return {
    ...source,
    text: redact(text),
    ...(files &&
      bindsSecret && {
        files: Object.fromEntries(Object.entries(files).map(([name, json]) => [name, redact(json)])),
      }),
    ...(written !== undefined && { written: redact(written) }),
    ...(stored !== undefined && { stored: redact(stored) }),
    ...(overrides && { overrides: overrides.map(([path, value]) => [path, redact(value, path)]) }),
    ...(matrix && {
      matrix: readYaml('', redact(JSON.stringify(concealCellCookies(matrix as DataMap, source)), 'matrix')),
    }),
  };
}

/** The source of a scenario with its cell of the matrix, from which a page runs it again. */
export function redactCell({ source, matrix }: Scenario): CellSource {
  return redactSource({ ...source, matrix });
}

export function redactScenarioText(text: string): string {
  return redactSource({ text }).text;
}

/** True if redaction may have changed this text. The value of a hashed header becomes a number, without any mark. */
export function mayBeRedacted(text: string): boolean {
  const { hashed } = new ReadHeaders({ text });
  return (
    /REDACTED-\d/.test(text) ||
    text.includes(WITHHELD) ||
    [...hashed].some((name) => isSecretPath(`publish.headers.${name}`))
  );
}

/**
 * Redacts the values of `--set` and its variants among the words of a command line. Without the `source` to which they
 * apply, any header may be read.
 */
export function redactSetOptions(words: readonly string[], source?: HeaderSource): readonly string[] {
  const overrides = words.map((word, at) => {
    const [, path, value = ''] = /^([^=]+)=(.*)$/s.exec(word) ?? [];
    return path !== undefined && /^--set\b/.test(words[at - 1] ?? '') ? ([path, value] as const) : null;
  });
  const given = overrides.filter((each) => each !== null);
  const hasHeaders = source !== undefined && given.flat().some((each) => each.includes('headers'));
  const isSecret = hasHeaders ? new ReadHeaders({ ...source, overrides: given }).isSecret : isSecretPath;
  // The file may be a redacted one, whose placeholders the options have to match.
  const redactor = new Redactor((path, value) => isSecret(path, value) && !PLACEHOLDER.test(String(value)));
  return overrides.map((each, at) =>
    each ? `${each[0]}=${redactor.redactYaml(each[1], each[0])}` : words[at]!,
  );
}

const PLACEHOLDER = /^REDACTED-\d+$/;

/** Matches the texts that may have a secret without a telling word in its own key, or with escapes in that word. */
const MAY_HIDE_SECRETS = /headers|arg(?:ument)?s|ssl|tls|options|signing|\\/i;

/** Redacts the texts of one scenario, which share their placeholders. */
class Redactor {
  private readonly placeholders = new Map<string, string>();

  /** `hashed` names the headers by which a consistent hash exchange routes. */
  constructor(
    private readonly isSecret: SecretTest,
    private readonly hashed: ReadonlySet<string> = new Set(),
  ) {}

  /** `root` is the path of the text within a scenario. */
  redactYaml(text: string, root: string): string {
    if (text === UNSET || !(mayHavePasswords(root + text) || MAY_HIDE_SECRETS.test(root + text))) return text;
    const document = tryParse(text);
    if (document === undefined)
      return isSecretPath(root)
        ? this.substituteWord(text)
        : maskYamlFragment(maskSecretBlocks(text), this.substituteWord);
    const shownScalars = new Map<Scalar, ScalarValue>();
    const changes = new Map<number, ScalarValue>();
    for (const [node, path] of this.locateLeaves(document, root)) {
      const scalar = isAlias(node) ? node.resolve(document.yaml) : node;
      if (!isScalar(scalar) || !node.range) continue;
      const shown = this.redactScalar(scalar.value as ScalarValue, path);
      if (isScalar(node)) shownScalars.set(node, shown);
      // An alias is written out if only one of it and its anchor is a secret.
      if (shown !== (isAlias(node) ? shownScalars.get(scalar) : scalar.value))
        changes.set(node.range[0], shown);
    }
    if (changes.size === 0 && !text.includes('#')) return text;
    const masked = maskSecretBlocks(text, 'comments');
    return rewriteYaml(text, changes, ({ offset, source }) =>
      maskYamlFragment(masked.slice(offset, offset + source.length)),
    );
  }

  /** The scalars and their aliases in the order of the text. One that has several paths gets a secret one, if any. */
  private locateLeaves(document: SourceDocument, root: string): ReadonlyMap<Scalar | Alias, string> {
    const paths = new Map<Scalar | Alias, string>();
    const anchored = new Map<string, Scalar>();
    for (const [node, path] of listLeaves(document, document.yaml.contents, root)) {
      if (isScalar(node) && node.anchor !== undefined) anchored.set(node.anchor, node);
      const scalar = isAlias(node) ? anchored.get(node.source) : node;
      const isSecret = isErlangCookie(path) || this.isSecret(path, toTested(scalar?.value));
      if (isSecret || !paths.has(node)) paths.set(node, path);
      // A value that is only there for its anchor is a secret if it is used as one.
      if (isSecret && scalar && ANCHOR_HOLDER.test(paths.get(scalar)!.slice(1))) paths.set(scalar, path);
    }
    return paths;
  }

  private redactScalar(value: ScalarValue, path: string): ScalarValue {
    const text = String(value);
    if (value === null || typeof value === 'boolean' || text === WITHHELD) return value;
    if (isErlangCookie(path)) return isSecretCookie(text) ? this.substitute(text) : text;
    if (!this.isSecret(path, value))
      return typeof value === 'number'
        ? value
        : replacePasswords(text, this.substituteWord, this.substituteInUri);
    const entry = findHeaderName(path) ?? findArgumentName(path);
    if (entry === undefined) return this.substitute(text);
    // The exchange takes a number as the hash itself, so the message keeps its queue however the ring changes.
    if (this.hashed.has(entry)) return typeof value === 'number' ? value : hashKey(text);
    // A number in a binding does not match the same digits in quotes.
    return this.substitute(typeof value === 'number' ? `the number ${text}` : text);
  }

  /** A placeholder counts as a secret like any other, so that it never collides with a new one. */
  private substitute(secret: string): string {
    if (secret === '') return secret;
    return getOrInsert(this.placeholders, secret, () => `REDACTED-${this.placeholders.size + 1}`);
  }

  /** For a word of a command line or of unparsed YAML, whose quotes are not part of the secret. */
  private readonly substituteWord = (written: string): string =>
    this.substitute(written.replace(/^(["'])(.*)\1$/s, '$2')) || written;

  /** A URI that is invalid because of its password must stay invalid. */
  private readonly substituteInUri = (password: string): string =>
    /[@/?]/.test(password) ? `${this.substitute(password.replace(/@$/, ''))}@` : this.substitute(password);
}

function toTested(value: unknown): string | number {
  return typeof value === 'number' ? value : String(value);
}

/** Undefined if the text is not valid YAML. */
function tryParse(text: string): SourceDocument | undefined {
  try {
    const document = readDocument('', text);
    // This refuses aliases that contain themselves, or that multiply without bounds.
    if (text.includes('&')) toData(document);
    return document;
  } catch (error) {
    if (error instanceof ScenarioError) return undefined;
    throw error;
  }
}

/** Follows the aliases of maps and lists, so a leaf comes once for each place where it is used. */
function* listLeaves(
  document: SourceDocument,
  written: unknown,
  path: string,
): Generator<readonly [Scalar | Alias, string]> {
  const target = isAlias(written) ? written.resolve(document.yaml) : undefined;
  const node = isCollection(target) ? target : written;
  if (isScalar(node) || isAlias(node)) yield [node, path];
  else if (isSeq(node))
    for (const [at, item] of node.items.entries())
      yield* listLeaves(document, item, locateItem(path, node.items, at));
  else if (isMap(node))
    for (const pair of node.items)
      yield* listLeaves(
        document,
        pair.value,
        isMergePair(pair) ? path : `${path}.${readKeyText(pair) ?? ''}`,
      );
}
