// A step that later steps have made useless in its own run stays only if another run shows its gain.
import { expect, test } from 'vitest';
import type { FixStep } from '../../../sim/fixes/search/choose-steps.ts';
import type { FixCase } from '../../../sim/fixes/search/fix-case.ts';
import type { FixSearcher } from '../../../sim/fixes/search/searcher.ts';
import { omitIdle } from '../../../sim/fixes/search/weigh-steps.ts';
import type { Steps } from '../../../sim/fixes/trials/trials.ts';
import { createChange } from '../../output/document/create-steps.ts';
import { makeCaseSubject } from '../../../sim/fixes/trials/case-subject.ts';

const [own, shorter, longer] = ['own', 'shorter', 'longer'].map(
  (name) => ({ subject: makeCaseSubject('judged', name) }) as FixCase,
);
const step: FixStep = { moves: [], need: { kind: 'duplicates', each: own! } };
const limit = { kind: 'duplicates', isPresent: true, isTolerated: () => false } as const;

function* answer<Result>(result: Result): Steps<Result> {
  yield* [];
  return result;
}

test.each([
  ['another run', longer, [longer]],
  ['no run', undefined, []],
])('a step that gains in %s', (_, gaining, quoted) => {
  const gains = [createChange('duplicates', 'till', 6, 0)];
  const searcher = {
    own,
    gains: () => answer(false),
    isSafe: () => answer(true),
    compare: (_from: unknown, _to: unknown, each: FixCase) =>
      answer({ gains: each === gaining ? gains : [], costs: [] }),
  } as unknown as FixSearcher;
  const { value } = omitIdle(searcher, [step], [], [limit], [shorter!, longer!]).next();
  expect((value as readonly FixStep[]).map(({ need }) => need!.each)).toEqual(quoted);
});
