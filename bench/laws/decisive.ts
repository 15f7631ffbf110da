/**
 * Decisive: giving a setting that "Why" blames its safe value reduces that damage, unless "Why" also names a cause that
 * suffices alone.
 */
import type { RunAnswer } from '../../sim/analysis/result/answer.ts';
import type { ChainSetting } from '../../sim/analysis/result/chain.ts';
import {
  measureProblem,
  needsAttention,
  type ProblemCause,
  type RunProblem,
} from '../../sim/analysis/result/problems.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { listShownLinks } from '../../sim/analysis/causes/chain/shorten.ts';
import type { Change } from '../../sim/fixes/edits/change.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { isSubscriber } from '../../sim/scenario/workload-roles.ts';
import type { Violation } from '../checker/violation.ts';
import type { AnswerLaw } from './law.ts';
import type { AnswerTrial } from './trial.ts';
import { listShownSettings } from '../../sim/analysis/diagnosis/shown-settings.ts';

/** The share of the explained damage that has to go. */
const SHRINKAGE_MIN = 0.1;

type SafeValue = string | number | boolean;

/** Timers are missing, because no length of theirs is safe. The law Parts halves them instead. */
const SAFE_VALUES: Readonly<Partial<Record<string, SafeValue>>> = {
  ack: 'manual',
  confirms: true,
  durable: true,
  mandatory: true,
  persistent: true,
  republish_nacked: true,
  republish_unconfirmed: true,
  resubscribe: true,
  track_offset: true,
  'ha-sync-mode': 'automatic',
};

/** The event that a missing safeguard allows. */
const EVENTS_OF_FACTORS: Readonly<Partial<Record<string, string>>> = {
  no_dead_letter_exchange: 'copy_ended',
};

/** What "Why" says about some of a problem's damage. */
interface BlamedDamage {
  readonly problem: RunProblem;
  readonly cause: ProblemCause | undefined;
  /** The kinds of the events that it names. */
  readonly kinds: readonly string[];
  readonly settings: readonly ChainSetting[];
}

/** The changes that make one setting safe. */
type SafeSetting = readonly (Change & { readonly value: SafeValue })[];

export const checkDecisive: AnswerLaw = (trial) => {
  const reruns = new Map<string, RunResult | null>();
  const rerun = (changes: SafeSetting): RunResult | null => {
    const key = JSON.stringify(changes);
    if (!reruns.has(key)) reruns.set(key, trial.runChanged(changes));
    return reruns.get(key)!;
  };
  const outcomes = listBlamedDamage(trial.recording.run.result.answer).flatMap((damage) =>
    trySettings(trial, damage, rerun),
  );
  if (outcomes.length === 0) return null;
  const violations = outcomes.flatMap((outcome) => outcome ?? []);
  trial.tallies.push({
    name: 'blamed settings that decided their damage',
    trials: outcomes.length,
    failures: violations.length,
  });
  return violations;
};

function listBlamedDamage({ problems, chain, lead }: RunAnswer): readonly BlamedDamage[] {
  return problems.filter(needsAttention).flatMap((problem) => {
    const ofCauses = problem.causes
      .filter((cause) => !cause.in_chain)
      .map((cause) => ({
        problem,
        cause,
        kinds: [cause.kind],
        settings: [...cause.settings, ...(cause.decided_by?.settings ?? [])],
      }));
    if (chain === undefined || problem.key !== lead?.problem) return ofCauses;
    const links = listShownLinks(chain);
    const ofChain = {
      problem,
      cause: problem.causes.find((cause) => cause.in_chain),
      kinds: [...links, ...(chain.factors ?? [])].map(({ kind }) => EVENTS_OF_FACTORS[kind] ?? kind),
      settings: [
        ...links.flatMap((link) => listShownSettings(link, chain.links)),
        ...(chain.factors ?? []).flatMap(({ settings }) => settings),
      ],
    };
    return [ofChain, ...ofCauses];
  });
}

/** One outcome for each setting that could be tried: a violation, or null. */
function trySettings(
  trial: AnswerTrial,
  damage: BlamedDamage,
  rerun: (changes: SafeSetting) => RunResult | null,
): readonly (Violation | null)[] {
  const { problem, cause, kinds } = damage;
  const settings = listSafeSettings(trial.scenario, damage);
  const find = (result: RunResult | null): RunProblem | undefined =>
    result?.answer.problems.find(({ key }) => key === problem.key);
  const shrinks = (after: RunProblem | undefined): boolean =>
    after === undefined ||
    (after.end !== 'never' &&
      measureProblem(problem) - after.size >= SHRINKAGE_MIN * (cause?.count ?? problem.size));
  return settings.flatMap((changes) => {
    const result = rerun(changes);
    if (result === null) return [];
    const after = find(result);
    if (shrinks(after)) return [null];
    const heir = after!.causes[0]?.kind ?? '';
    const hasOtherCause =
      (heir !== cause?.kind && (kinds.includes(heir) || problem.causes.some(({ kind }) => kind === heir))) ||
      find(trial.result)?.causes.some(({ kind, second_cause: second }) => kind === cause?.kind && second) ||
      (settings.length > 1 && rerun(settings.flat()) !== null && shrinks(find(rerun(settings.flat()))));
    if (hasOtherCause) return [null];
    const { path, value } = changes[0]!;
    return {
      kind: `idle setting: ${path.split('.').at(-1)}`,
      claim: `${problem.key} is ${problem.size} (${cause?.kind}) because of ${path}`,
      problem: `with ${JSON.stringify(value)}, it is ${after!.size} (${heir})`,
    };
  });
}

function listSafeSettings(scenario: Scenario, damage: BlamedDamage): readonly SafeSetting[] {
  const cited = damage.settings.flatMap(({ key, path, value }): SafeSetting[] => {
    const safe = findSafeValue(key.split('.').at(-1)!, value, damage.problem);
    return path === null || safe === undefined || String(safe) === value ? [] : [[{ path, value: safe }]];
  });
  const all = [...cited, ...listUncited(scenario, damage)].filter(({ length }) => length > 0);
  return [...new Map(all.map((changes) => [changes[0]!.path, changes])).values()];
}

function findSafeValue(key: string, value: string, { kind }: RunProblem): SafeValue | undefined {
  if (key === 'reconnect') return value === 'never' ? '1s' : undefined;
  // A low prefetch limits duplicates, but slows a consumer down.
  if (key === 'prefetch') return kind === 'duplicates' ? 1 : undefined;
  return SAFE_VALUES[key];
}

/** The settings that the sentence of an event names in words. */
function listUncited({ workloads }: Scenario, { kinds, cause }: BlamedDamage): readonly SafeSetting[] {
  const autoAcking = workloads
    .filter(isSubscriber)
    .filter(({ ack, queue }) => ack === 'auto' && cause?.queues?.includes(queue))
    .map(({ name, kind }) => ({ path: `workloads.${name}.${kind}.ack`, value: 'manual' }));
  return [
    kinds.includes('found_auto_acked') ? autoAcking : [],
    kinds.includes('found_pods_never_created')
      ? [{ path: 'nodes.podManagementPolicy', value: 'Parallel' }]
      : [],
  ];
}
