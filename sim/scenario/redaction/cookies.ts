/**
 * The cells of a matrix name an Erlang cookie by its position among those of the scenario, as `REDACTED-COOKIE-2`. That
 * says nothing about its value, and a rerun command can still refer to it.
 */
import { type Data, isDataMap, tryReadYaml } from '../text/document.ts';
import { DEFAULT_COOKIE } from '../values/default-cookie.ts';
import { isErlangCookie } from './passwords.ts';

type TextAtPath = readonly [path: string, yamlText: string];

interface CookieSource {
  readonly text: string;
  readonly overrides?: readonly TextAtPath[];
}

const PREFIX = 'REDACTED-COOKIE-';
const REFERENCE = new RegExp(String.raw`(["']?)${PREFIX}(\d+)\1`, 'g');

export function isSecretCookie(cookie: string): boolean {
  return cookie !== DEFAULT_COOKIE && !cookie.startsWith(PREFIX);
}

export function listCookieReferences(text: string): readonly string[] {
  return text.match(REFERENCE) ?? [];
}

export function concealCookie(cookie: string, source: CookieSource): string {
  const position = listCookies(source).indexOf(cookie) + 1;
  return position === 0 ? cookie : `${PREFIX}${position}`;
}

export function concealCellCookies<Cell extends Data>(cell: Cell, source: CookieSource): Cell {
  return mapCookies(cell, '', (cookie) => concealCookie(cookie, source)) as Cell;
}

/** Puts the cookies back into a text in YAML or JSON. */
export function restoreCookies(text: string, source: CookieSource): string {
  return text.replaceAll(REFERENCE, (reference, _quote, position: string) => {
    const cookie = listCookies(source)[Number(position) - 1];
    return cookie === undefined ? reference : JSON.stringify(cookie);
  });
}

function listCookies({ text, overrides = [] }: CookieSource): readonly string[] {
  // Axes come last, because a rerun narrows them, which must not renumber the other cookies.
  const rank = ([path]: TextAtPath): number => Number(path.startsWith('matrix'));
  const cookies = new Set<string>();
  for (const [path, yaml] of [['', text] as const, ...overrides.toSorted((a, b) => rank(a) - rank(b))])
    mapCookies(tryReadYaml(yaml), path, (cookie) => {
      cookies.add(cookie);
      return cookie;
    });
  return [...cookies].filter(isSecretCookie);
}

function mapCookies(data: Data, path: string, replace: (cookie: string) => string): Data {
  if (typeof data === 'string') return isErlangCookie(path) ? replace(data) : data;
  if (Array.isArray(data)) return data.map((each: Data) => mapCookies(each, path, replace));
  if (!isDataMap(data)) return data;
  return Object.fromEntries(
    Object.entries(data).map(([key, each]) => [key, mapCookies(each, `${path}.${key}`, replace)]),
  );
}
