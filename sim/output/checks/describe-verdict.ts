/** Words the verdict of a run: its checks, its other failures, its steps and its gaps. */
import type { Judgement } from '../../analysis/checks/expectations.ts';
import { formatMoment } from '../../text/phrases.ts';
import type { Failure } from '../../analysis/result/result.ts';
import { toLimitFailure } from '../words/early-end.ts';
import type { ChaosTime } from '../../scenario/chaos/row-model.ts';
import { formatFlowValue } from '../../scenario/text/flow-text.ts';
import type { RunProof } from '../../analysis/result/proof.ts';
import type { SetupCoverage } from '../../analysis/result/flows.ts';
import type { RunVerdict, OtherFailure } from '../../analysis/reach-verdict.ts';
import { describeJudgement } from './describe-check.ts';
import { describeGap } from './describe-gap.ts';
import { nameStep } from '../words/step-outcomes.ts';
import { SECOND_US } from '../../time.ts';

export interface DescribedVerdict extends Pick<RunVerdict, 'notes' | 'knownGaps'> {
  readonly judgement: Judgement;
  readonly moreFailures: readonly Failure[];
  readonly proof: RunProof;
  readonly coverage?: SetupCoverage;
}

export function describeVerdict({
  judgement,
  moreFailures,
  proof,
  notes,
  knownGaps,
  coverage,
}: RunVerdict): DescribedVerdict {
  return {
    judgement: describeJudgement(judgement),
    moreFailures: moreFailures.map(describeOtherFailure),
    proof: { ...proof, gaps: proof.gaps.map(describeGap) },
    notes,
    knownGaps,
    ...(coverage && { coverage: { ...coverage, gaps: coverage.gaps.map(describeGap) } }),
  };
}

function describeOtherFailure(failure: OtherFailure): Failure {
  switch (failure.kind) {
    case 'limit':
      return toLimitFailure(failure.brokenOff, failure.line);
    case 'never_started': {
      const { row } = failure;
      return {
        line: row.line,
        expected: `${describeTrigger(row.when)} to start the step "${nameStep(row)}"`,
        observed: 'never',
      };
    }
    case 'skipped': {
      const { row, needed, found, timeUs } = failure.step;
      return {
        line: row.line,
        expected: `${needed} for the ${row.action.verb} step`,
        observed: `${found} at ${formatMoment(timeUs / SECOND_US)}`,
        step_skipped: true,
      };
    }
  }
}

function describeTrigger(when: ChaosTime): string {
  return when.kind === 'at' ? 'the run' : formatFlowValue({ event: when.event.event, ...when.event.fields });
}
