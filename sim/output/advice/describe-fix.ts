/** Words what the search for a fix has found, for `describeRun`. It makes no run. */
import type { SearchOutcome } from '../describe-run.ts';
import { listWaitCauses } from '../../analysis/result/wait-cause.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import type { FoundFix, FoundWorseRun } from '../../fixes/found-fix.ts';
import type { WorseRun } from '../../analysis/result/other-runs.ts';
import { createClaim } from '../../analysis/scorecard/claims.ts';
import { describeRunAdvice } from './describe-advice.ts';
import { describeStakes } from '../caveats/luck-caveats.ts';
import { fillInProblem } from '../single-run/fill-in-texts.ts';
import { findPublisherWords, storeVocabulary } from '../words/vocabulary.ts';
import { findWorseClaim } from '../scorecard/worse-claim.ts';
import { getNarration } from './trial-narration.ts';
import { nameCase } from './case-names.ts';

export function describeFix(fix: FoundFix): SearchOutcome {
  const { scenario, written, advice, recovery, variations, worse } = fix;
  const { run, record } = written;
  const { headline, at_stake: atStake } = run.result;
  const luck = { scenario, worst: headline.problem, waitCauses: listWaitCauses(run.result), atStake };
  const worseClaim = findWorseClaim(variations);
  const claims = [
    ...describeStakes(luck).map((text) => createClaim('could_lose', text, 'at_stake', [record])),
    ...(worseClaim === null ? [] : [worseClaim]),
  ];
  return {
    ...(fix.areVariationsRepeatable && variations.length > 1 && { variations }),
    ...(claims.length > 0 && { claims }),
    ...(worse && { worse_run: describeWorseRun(worse, run.result) }),
    ...((advice ?? recovery) && { do_this: describeRunAdvice(fix) }),
  };
}

function describeWorseRun(
  { subject, run, record, isLight, problems }: FoundWorseRun,
  own: AnalysedResult,
): WorseRun {
  return {
    fault: nameCase(subject),
    seed: record.seed,
    command: record.command,
    ...(isLight && { is_light: true }),
    ...storeVocabulary(findPublisherWords(own)),
    problems: problems.map((problem) => fillInProblem(getNarration(run).texts, problem)),
  };
}
