/** The hash that identifies a run: its scenario, its seed and its journal. */
import type { Scenario } from '../scenario/model.ts';
import { isUnhashedDefault } from '../../model/catalog/versions/hashed-defaults.ts';
import { Digest } from '../../model/kernel/digest.ts';
import { restoreCookies } from '../scenario/redaction/cookies.ts';

const uncounted: ReadonlySet<string> = new Set([
  'statedRelease',
  'hasAddressV1',
  'source',
  'seed',
  'seeds',
  'isVersionAssumed',
  'settlesUntilQuiet',
  'strictness',
  'isDowngrade',
  'deletesLocalData',
  'assumed',
  'bootCaveats',
  'lacking',
  'warnings',
  'seedsNemesisByLine',
  'stopsAt',
]);

/** Fixed, so that a release that leaves a run alone also leaves its hash alone, and stored baselines still match. */
const HASH_FORMAT = '0.1.0';

/** Returns 32 hex digits, which are equal for equal input on every machine. */
export function computeTraceHash(scenario: Scenario, seed: number, journalHash: string): string {
  const digest = new Digest();
  const json = JSON.stringify(scenario, (key: string, value: unknown) =>
    uncounted.has(key) || isUnhashedDefault(key, value) ? undefined : value,
  );
  digest.text(restoreCookies(json, scenario.source));
  digest.text(String(seed));
  digest.text(HASH_FORMAT);
  digest.text(journalHash);
  return digest.hex();
}
