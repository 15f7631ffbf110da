/** The verdict on an upgrade: what happened in the trial of the recommended way, and why. */
import type { Answer } from '../../ledger/answer/answer.ts';
import { counted, secondsText } from '../../ledger/words/phrases.ts';
import { isInTheWay, obstacleSentence, type Obstacle } from './obstacle.ts';
import type { UpgradePlan } from './plan.ts';
import type { TriedWay } from './trial.ts';
import type { Way } from './ways.ts';

type Verdict = Pick<Answer, 'verdict' | 'gravity' | 'what_happened' | 'in_short' | 'lost' | 'twice' | 'why'>;

const noFigures = { lost: 0, twice: 0 };

/** `trial` is the trial of the recommended way; null if nothing was tried. */
export function verdictOf(plan: UpgradePlan, { how }: Way, trial: TriedWay | null): Verdict {
  const route = `${routeOf(plan)}, ${how}`;
  if (trial !== null && !trial.works) return failed(plan.to, route, trial);
  const first = plan.obstacles.filter(isInTheWay);
  if (first.length > 0) return changeFirst(plan, how, first, trial);
  if (trial === null) {
    const sentence = `No known obstacle stands in the way of ${routeOf(plan)}.`;
    return {
      verdict: 'Not tried',
      gravity: 'unsure',
      what_happened: sentence,
      in_short: sentence,
      ...noFigures,
      why: '',
    };
  }
  return {
    verdict: 'Works',
    gravity: 'good',
    what_happened: `The upgrade to ${plan.to} works ${how}. ${lossOf(trial)}`,
    in_short: `${route}. ${lossOf(trial)}`,
    ...noFigures,
    why: absencesOf(trial),
  };
}

function failed(to: string, route: string, trial: TriedWay): Verdict {
  const { failed_step: step, lost, why } = trial;
  if (step === null)
    return {
      verdict: 'Loses messages',
      gravity: 'bad',
      what_happened: `The upgrade to ${to} loses ${counted(lost, 'message')}.`,
      in_short: `${route}: ${lost} lost. No other way is better.`,
      lost,
      twice: 0,
      why,
    };
  const failure = failureOf(trial);
  return {
    verdict: 'Fails',
    gravity: 'bad',
    what_happened: `The upgrade to ${to} fails at step ${step}: ${failure}`,
    in_short: `${route}, at step ${step}: ${failure} No other way works.`,
    ...noFigures,
    why,
  };
}

function changeFirst(
  { from, to }: UpgradePlan,
  how: string,
  first: readonly Obstacle[],
  trial: TriedWay | null,
): Verdict {
  const [heaviest] = first;
  const result = trial === null ? '' : ` Then it works. ${lossOf(trial)}`;
  return {
    verdict: 'Change first',
    gravity: 'unsure',
    what_happened: `The upgrade to ${to} needs ${counted(first.length, 'change')} first.${result}`,
    in_short:
      trial === null
        ? `${counted(first.length, 'change')} before ${from} to ${to}.`
        : `Then ${from} to ${to} works, ${how}. ${lossOf(trial)}`,
    ...noFigures,
    why: obstacleSentence(heaviest!),
  };
}

/** The versions on the way: `3.13 to 4.2 to 4.3`. The versions of a long way are only counted. */
function routeOf({ from, to, series }: UpgradePlan): string {
  return series.length > 2 ? `${from} to ${to} in ${series.length} upgrades` : [from, ...series].join(' to ');
}

/** The messages that a way loses although it works. */
function lossOf({ lost, lost_with_clients: withClients }: TriedWay): string {
  if (lost === 0) return 'Nothing was lost.';
  const messages = `${counted(lost, 'message')} ${lost === 1 ? 'was' : 'were'} lost`;
  return lost === withClients
    ? `${messages}, because queues ended with their clients.`
    : `No confirmed message was lost, but ${lost} ${lost === 1 ? 'other' : 'others'}.`;
}

function absencesOf({ away }: TriedWay): string {
  const longest = Math.max(0, ...Object.values(away));
  return longest === 0 ? '' : `Each node was away for ${secondsText(longest)} at most.`;
}

function failureOf({ refused, headline }: TriedWay): string {
  const [node] = Object.keys(refused);
  return node === undefined ? headline.sentence : `${node} does not start.`;
}
