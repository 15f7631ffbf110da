/** Sentences and data about the simulation of an incident. */
import { formatCounted, formatNumber, list } from '../../../text/phrases.ts';
import type { ComparableEvent } from '../replay/event-match.ts';
import type {
  ReplayedLosses,
  SimulatedExplanation,
  IncidentRemedy,
  IncidentReplay,
} from '../replay/replay.ts';

/** `A simulation of this possibility reproduces 22 of 23 logged events`, without a final full stop. */
export function describeLikeness({ events, uncompared, runs, best, losses }: IncidentReplay): string {
  if (losses === null)
    return `None of ${formatCounted(runs, 'simulated run')} reproduces the logged events, so the impact on messages is unknown`;
  if (events === 0) return 'The logs have no event against which to check a simulation of this possibility';
  const { same, onlyInRun } = best.likeness;
  const kind = uncompared === 0 ? 'logged event' : 'compared event';
  const isWhole = same.length >= events && uncompared === 0 && onlyInRun.length === 0;
  const share = `${isWhole ? 'all' : `${formatNumber(same.length)} of`} ${formatCounted(events, kind)}`;
  return [
    `A simulation of this possibility reproduces ${isWhole && events === 1 ? 'the only logged event' : share}`,
    onlyInRun.length > 0 && `, and has ${formatNumber(onlyInRun.length)} that the logs do not`,
    uncompared > 0 &&
      `. ${formatCounted(uncompared, 'more logged event')} ${uncompared === 1 ? 'was' : 'were'} not compared`,
  ]
    .filter(Boolean)
    .join('');
}

export const describeRemedy = ({ sentence, gain, losses }: IncidentRemedy): string =>
  `${sentence} ${gain === '' ? describeRemainingLoss(losses) : gain}`;

/** Whether it matters which explanation is right, and what would decide. */
export function describeInterpretations(readings: readonly SimulatedExplanation[]): readonly string[] {
  const same = readings.filter(({ isSame }) => isSame).map(({ text }) => text);
  return [
    ...(same.length > 0 ? [`The outcome is the same if ${same.join(', or if ')}.`] : []),
    ...readings
      .filter(({ isSame }) => !isSame)
      .map(({ text, decides, losses }) =>
        losses === null
          ? `The logs could also mean that ${text}, but no simulated run reproduces them in that case.`
          : `If ${text}, the simulation loses ${describeShare(losses)}. To find out, check ${decides}.`,
      ),
  ];
}

/** What the simulation says about confirmed messages and what that rests on, without a final full stop. */
export function describeLoss(losses: ReplayedLosses, hasTraffic: boolean): string {
  const { most, of, via, assumed } = losses;
  if (of === 0)
    return 'These logs name no queue, so no messages were simulated. Pass --definitions or --clients';
  if (!hasTraffic)
    return 'The logs do not show traffic, so the replay says nothing about messages. Pass --clients or --rate for an estimate';
  const result = `the replay loses ${describeShare(losses)}`;
  if (assumed === null) return `With your clients, ${result}`;
  const traffic = `${formatNumber(assumed.ratePerSecond)} messages/s to ${formatCounted(assumed.queues, 'queue')}`;
  const caveat = `The logs do not show traffic, so this assumes ${traffic}; pass --clients to use your own`;
  if (most === 0) return `With publishers on ${list(assumed.nodes)}, ${result}. ${caveat}`;
  const where =
    via.length < assumed.nodes.length ? ` if publishers were connected to ${via.join(' or ')}` : '';
  return `Confirmed messages may have been lost${where}: ${result}. ${caveat}`;
}

function describeShare(losses: ReplayedLosses): string {
  const all = `about ${formatCounted(losses.of, 'confirmed message')}`;
  return losses.most === 0 ? `none of ${all}` : `${formatRange(losses)} of ${all}`;
}

function formatRange({ least, most }: ReplayedLosses): string {
  if (least === most) return formatNumber(most);
  return `${least === 0 ? 'up' : formatNumber(least)} to ${formatNumber(most)}`;
}

function describeRemainingLoss(losses: ReplayedLosses): string {
  return `With that change, the simulation loses ${losses.most === 0 ? 'none' : formatRange(losses)}.`;
}

/** The replay as `--json` prints it. The keys of events only serve the comparison. */
export function toReplayJson(replay: IncidentReplay) {
  const stripKeys = (events: readonly ComparableEvent[]) =>
    events.map(({ key: _key, electionOf: _queue, isDecision: _decision, ...event }) => event);
  const { best, logged } = replay;
  return {
    ...replay,
    best: { ...best, simulated: stripKeys(best.simulated) },
    logged: stripKeys(logged),
  };
}
