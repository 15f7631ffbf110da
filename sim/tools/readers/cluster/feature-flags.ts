/**
 * What the files of a cluster say about its feature flags. A flag gets to a broker through variables, Erlang terms,
 * chart values, hooks and scripts, often by several steps, so the text is searched instead of any one format.
 */
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import {
  getFlagStability,
  KHEPRI,
  listFeatureFlags,
  supportsStore,
} from '../../../catalog/versions/feature-flags.ts';
import type { Version } from '../../../catalog/versions/versions.ts';
import type { TextFile } from '../kubernetes/manifests/cluster-files.ts';
import { blankComments } from '../comments.ts';

export interface FlagStatement {
  /** `only`: a node enables no other flags on its first boot. `unknown`: any flags may be enabled later. */
  readonly kind: 'enabled' | 'only' | 'unknown';
  readonly names: readonly string[];
  readonly location: FindingLocation;
}

const PROSE = /\.(?:md|txt)$/;
const KHEPRI_WORD = new RegExp(String.raw`\b${KHEPRI}\b`, 'g');
const FIRST_BOOT_LIST =
  /(?:\b(?:RABBITMQ_)?FEATURE_FLAGS|\bfeatureFlags|\bforced_feature_flags_on_init)["']?(?:,?\s+value)?[ \t]*[=:, ](?:[>|]-?|[\s"'[])*([a-z][\w.]*(?:'?,\s*'?[a-z][\w.]*)*)(?=["'\]}]|\s*$|\s+[-\\A-Z\]])/gm;
const LATER_FLAG =
  /\benable_feature_flag[\s"',]+(?:--[\w-]+[\s"',]+)*([\w.]*)|\bautoEnableAllFeatureFlags: *true/g;
/** How far the words around a flag's name are read. */
const CONTEXT_CHARACTERS = 600;

export function readFlagStatements({ file, text: written }: TextFile): readonly FlagStatement[] {
  if (!/khepri_db|feature_?flag/i.test(written)) return [];
  const text = blankComments(file, written);
  const state = (kind: FlagStatement['kind'], names: readonly string[], at: number): FlagStatement => ({
    kind,
    names,
    location: { file, line: text.slice(0, at).split('\n').length },
  });
  const khepri = [...text.matchAll(KHEPRI_WORD)]
    .filter(({ index }) => enablesKhepri(file, text, index))
    .map(({ index }) => state('enabled', [KHEPRI], index));
  if (PROSE.test(file)) return khepri;
  return [
    ...khepri,
    ...[...text.matchAll(FIRST_BOOT_LIST)].map(({ 1: names = '', index }) =>
      state('only', names.match(/[\w.]+/g)!, index),
    ),
    ...[...text.matchAll(LATER_FLAG)].map(({ 1: name = '', index }) =>
      name === '' || name === 'all' ? state('unknown', [], index) : state('enabled', [name], index),
    ),
  ];
}

/** Code and configuration name the flag in order to enable it, unless they rule it out or only ask for its state. */
function enablesKhepri(file: string, text: string, at: number): boolean {
  const before = text.slice(Math.max(0, at - CONTEXT_CHARACTERS), at);
  const after = text.slice(at + KHEPRI.length, at + CONTEXT_CHARACTERS);
  // Only the command that names the flag counts, not others on its line.
  const start = before.split(/\n|&&|;|\|/).at(-1)!;
  if (/\b(?:e?grep|awk|jq|select)\b|[=!]=|\bname="$/.test(start)) return false;
  if (/\b(?:echo|printf)\b/.test(start) && !/FEATURE_FLAGS|forced_feature/.test(start)) return false;
  // The answer of the management API or of list_feature_flags.
  const row = `${before.split(/[{}]/).at(-1)!}${after.split(/[{}]/)[0]!}`;
  const listed =
    /"state"\s*:\s*"(\w+)"/.exec(row) ?? /^[ \t│|]+(enabled|disabled)[ \t│|]*$/m.exec(after.split('\n')[0]!);
  if (listed !== null) return listed[1] === 'enabled';
  if (PROSE.test(file) || (file.endsWith('.json') && !/feature.?flag/i.test(before))) return false;
  const isRuledOut =
    /(?:^|[\s"',=])-$/.test(start) ||
    /\{\s*rel\s*,\s*\[[^\]]*\]\s*,\s*\[[^\]]*$/.test(before) ||
    /(?:disable|skip|exclude)\w*["']?\s*[:=][^:=]*$/i.test(before) ||
    /^["']?(?:\s*[:=]|,?\s+(?:state|enabled):)\s*["']?(?:false|no|off|disabled|absent)\b/.test(after);
  return !isRuledOut;
}

export function locateKhepri(statements: readonly FlagStatement[]): FindingLocation | null {
  return statements.find(({ kind, names }) => kind === 'enabled' && names[0] === KHEPRI)?.location ?? null;
}

/** The keys of a scenario that the statements call for. */
export function translateFlags(
  statements: readonly FlagStatement[],
  version: Version,
): { readonly metadata_store?: 'khepri'; readonly feature_flags?: readonly string[] } {
  if (locateKhepri(statements) !== null && supportsStore(version, 'khepri'))
    return { metadata_store: 'khepri' };
  const known = listFeatureFlags(version);
  // Applications have variables of the same name, for flags of their own.
  const isLimited = statements.some(
    ({ kind, names }) => kind === 'only' && known.some(({ name }) => names.includes(name)),
  );
  if (!isLimited || statements.some(({ kind }) => kind === 'unknown')) return {};
  const named = new Set(statements.flatMap(({ names }) => names).filter((name) => name !== KHEPRI));
  const enabled = known.filter(
    (flag) => named.has(flag.name) || getFlagStability(flag, version) === 'required',
  );
  return { feature_flags: enabled.map(({ name }) => name) };
}
