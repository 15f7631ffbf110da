/**
 * The verdict of a run with the checks behind it. A command may judge a run again: under `accept: mnesia_split_brain`, a
 * run that has failed only on `ends: healthy` passes.
 */
import { decideVerdict } from '../result/check-verdict.ts';
import type { Failure, RunResult } from '../result/result.ts';
import type { Judgement } from './expectations.ts';

export interface StatedVerdict extends Pick<
  RunResult,
  'verdict' | 'failures' | 'failure_keys' | 'expectations'
> {
  readonly judgement: Judgement;
}

export interface KeyedFailure extends Failure {
  /** Equal for the same check in each run of a scenario. */
  readonly key: string;
}

export function listKeyedFailures({
  failures,
  failure_keys: keys,
}: Pick<RunResult, 'failures' | 'failure_keys'>): readonly KeyedFailure[] {
  return failures.map((failure, nth) => ({ ...failure, key: keys[nth]! }));
}

/** Also tells apart two lines of a file that demand the same, and the limits that can end a run. */
export function locateFailure({ line, key, limit }: KeyedFailure): string {
  return JSON.stringify([line, key, limit]);
}

/** The verdict without the checks that have these keys. It must not be `unknown`. */
export function excuseChecks(stated: StatedVerdict, excused: readonly string[]): StatedVerdict {
  const { judgement, failure_keys: keys } = stated;
  const isInForce = (key: string): boolean => !excused.includes(key);
  const failures = stated.failures.filter((_, nth) => isInForce(keys[nth]!));
  const broken = judgement.checked.filter(({ held }) => !held);
  return {
    ...stated,
    verdict: decideVerdict(failures),
    failures,
    failure_keys: keys.filter(isInForce),
    judgement: {
      ...judgement,
      checked: judgement.checked.filter(({ key }) => isInForce(key)),
      failures: judgement.failures.filter((_, nth) => isInForce(broken[nth]!.key)),
    },
  };
}

/** The verdict without the failures that are no expectations, such as a step that never started. */
export function keepFailedChecks(stated: StatedVerdict): StatedVerdict {
  const { checked, failures } = stated.judgement;
  return { ...stated, failures, failure_keys: checked.flatMap(({ held, key }) => (held ? [] : key)) };
}
