/** Scores the answer of a planted case. Undoing the mistakes is a known fix, so no judge is needed. */
import type { RunAnswer } from '../../sim/analysis/result/answer.ts';
import { listWhyLines } from '../../sim/output/words/why-lines.ts';
import { compareDamage, computeRecoveredShare } from './damage-order.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { loadText } from '../../sim/scenario/load.ts';
import { parseOverride } from '../../sim/scenario/settings/overrides.ts';
import { findPurpose } from '../../sim/catalog/rules/setting-purposes.ts';
import type { PlantedCase } from './cases.ts';
import { measureDamage } from './damage.ts';

export interface PlantedScore {
  /** The advised fix as arguments of `--set`; empty if there is no tested one. */
  readonly set: readonly string[];
  /** The same with the values of intent that the answer leaves to the user. */
  readonly chosen: readonly string[];
  /** The fix changes a planted setting, or "Why" names one. */
  readonly isNamed: boolean;
  /** The share of the planted damage that a fresh run with the fix does not have. */
  readonly recovered: number;
  readonly isWorse: boolean;
  readonly isRight: boolean;
}

const RECOVERED_MIN = 0.75;

/** A delay, a TTL, routing or a limit is never patched, so an answer is right about one if it names it. */
export function scoreAnswer({ planted, scenario, run, sound }: PlantedCase, answer: RunAnswer): PlantedScore {
  const set = answer.do_this?.set ?? [];
  const chosen = answer.do_this?.choice?.set ?? set;
  const named = planted.filter(
    ({ path }) =>
      chosen.some((change) => isSameSetting(parseOverride(change)[0], path)) || isNamedInWhy(answer, path),
  );
  const isNamed = named.length > 0;
  if (chosen.length === 0)
    return { set, chosen, isNamed, recovered: 0, isWorse: false, isRight: named.some(isOfIntent) };
  const broken = measureDamage(run.result);
  const { file, text } = scenario.source;
  const measure = (changes: readonly string[]) => {
    const changed = loadText(file, text, { overrides: changes.map(parseOverride) })[0]!;
    const damage = measureDamage(simulate(changed).result);
    // Consumers that the advice leaves alone acknowledge early as before, however many more messages now reach them.
    const keepsConsumers = !changes.some((change) => /^workloads\.[^=]*\.consume\./.test(change));
    return keepsConsumers ? { ...damage, acknowledgedEarly: broken.acknowledgedEarly } : damage;
  };
  const fixed = measure(chosen);
  const recovered = computeRecoveredShare(broken, fixed, sound);
  const isWorse = [fixed, ...(set.length > 0 && chosen !== set ? [measure(set)] : [])].some(
    (damage) => compareDamage(damage, broken) > 0,
  );
  const isRight = isNamed && (recovered >= RECOVERED_MIN || named.some(isOfIntent)) && !isWorse;
  return { set, chosen, isNamed, recovered, isWorse, isRight };
}

function isOfIntent({ path }: PlantedCase['planted'][number]): boolean {
  return (findPurpose([path]) ?? 'room') !== 'room';
}

/** The printed text has to spell out the key, and the chain to mean this occurrence. Older releases have no chain. */
function isNamedInWhy({ why, chain }: RunAnswer, planted: string): boolean {
  const key = planted.split('.').at(-1)!;
  if (chain === undefined) return why.includes(key);
  const cited = chain.links.flatMap(({ settings }) => settings.flatMap(({ path }) => path ?? []));
  return (
    cited.some((path) => isSameSetting(path, planted)) &&
    listWhyLines(chain).some(({ text }) => text.includes(`${key}: `))
  );
}

/** A part of a planted map counts, and so does the other spelling of a queue's type. */
function isSameSetting(named: string, planted: string): boolean {
  return `${named.replace('.arguments.x-queue-type', '.type')}.`.startsWith(`${planted}.`);
}
