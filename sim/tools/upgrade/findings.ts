/** The obstacles and the rehearsal of an upgrade as findings. */
import { type Finding, rankFindings } from '../../analysis/result/finding.ts';
import type { UpgradeAnswer } from './answer.ts';
import { isBlocker, toObstacleFinding } from '../rules/index.ts';
import { getHeading } from '../../output/words/create-answer.ts';

export function listUpgradeFindings(upgrade: UpgradeAnswer): readonly Finding[] {
  return rankFindings([
    ...toRehearsalFindings(upgrade),
    ...upgrade.plan.obstacles.map(toObstacleFinding),
    ...upgrade.skipped,
  ]);
}

function toRehearsalFindings({ answer, plan, trial, isComplete }: UpgradeAnswer): readonly Finding[] {
  // The findings about what is unknown stand in for a rehearsal that worked on guesses.
  if (trial === null || (trial.works && !isComplete && !plan.obstacles.some(isBlocker))) return [];
  const { works, how, causes } = trial;
  const advice = works ? null : answer.do_this;
  const condition = plan.obstacles.some(isBlocker) ? ', once the blockers are fixed' : '';
  return [
    {
      feature: 'upgrade',
      kind: 'rehearsal',
      status: works ? 'passed' : 'failed',
      severity: 'critical',
      message: works ? `The upgrade to ${plan.to} works ${how}${condition}.` : getHeading(answer),
      location: null,
      hazard: null,
      evidence: causes,
      fix: advice && { summary: advice.sentence, lines: advice.lines, tested: advice.gain !== '' },
    },
  ];
}
