/** Independent: another subscriber never turns a red check green. */
import type { RunResult } from '../../../sim/analysis/result/result.ts';
import { addSubscriber } from '../incidents/add-subscriber.ts';
import type { AnswerLaw } from '../law.ts';

/** Another client shifts every race, so a check must turn green with each of these seeds. */
const SEEDS = 4;
const OUTAGE_LIMIT_SECONDS = 10;

/** True if the check fails. Another queue can change what a publisher is told, and so the name of a missed message. */
const CHECKS: Readonly<Record<string, (scorecard: RunResult['scorecard']) => boolean>> = {
  'no message is missed': ({ lost, dropped, unconfirmed, refused }) =>
    lost + dropped + unconfirmed + refused > 0,
  'stuck: 0': ({ stuck }) => stuck > 0,
  'duplicates: 0': ({ duplicates }) => duplicates > 0,
  'outage: "< 10s"': ({ outage }) => outage.end === 'never' || outage.seconds >= OUTAGE_LIMIT_SECONDS,
};

export const checkIndependent: AnswerLaw = (trial) => {
  // Autoheal keeps the side with more connections (PAR-20), so no client is independent of the others.
  if (trial.scenario.partitionHandling.kind === 'autoheal') return null;
  const edited = addSubscriber(trial.readData(), trial.scenario, 'onlooker');
  let turned = Object.entries(CHECKS).filter(([, fails]) => fails(trial.recording.run.result.scorecard));
  if (edited === null || turned.length === 0) return null;
  for (const seed of trial.listSeeds(SEEDS)) {
    const [alone, beside] = [trial.runWithout([], seed), trial.runEdited(edited, seed)];
    if (alone === null || beside === null) return null;
    turned = turned.filter(([, fails]) => fails(alone.scorecard) && !fails(beside.scorecard));
    if (turned.length === 0) break;
  }
  return turned.map(([check]) => ({
    kind: 'a subscriber hides another',
    claim: `${check} holds`,
    problem: 'it fails without that subscriber',
  }));
};
