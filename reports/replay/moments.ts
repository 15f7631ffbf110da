/** Chooses the moments of the still pictures, and the pace of the replay. */
import { capitalise } from '../../sim/text/phrases.ts';
import type { Replay, ReplayLoss, ReplayPart, ReplayStill, ReplaySpan } from './replay.ts';
import { covers, findLongest } from './periods.ts';

type MomentInput = Omit<Replay, 'captions' | 'stills' | 'worstUs' | 'parts'>;

/**
 * The stills, and the moment with which the page begins: the largest loss, or else the longest wait, or else the fault.
 * `areRivals` says whether two nodes of the replay can lead the same queue.
 */
export function chooseStills(
  replay: MomentInput,
  faults: readonly ReplaySpan[],
  waitSpans: readonly ReplaySpan[],
  areRivals: (a: number, b: number) => boolean,
): Pick<Replay, 'stills' | 'worstUs'> {
  const { nodes, links, endUs, clients } = replay;
  const cuts = links.flatMap((link) => link.cuts);
  const changes = nodes.flatMap(({ states }) => states.filter(([us]) => us > 0));
  const leads = nodes.flatMap((node) => node.leads.filter(({ fromUs }) => fromUs > endUs / 500));
  const beginsUs = Math.min(
    ...[...cuts, ...faults].map(({ fromUs }) => fromUs),
    ...changes.map(([us]) => us),
    ...leads.map(({ fromUs }) => fromUs),
  );
  const last = findLastingProblemStill(replay, faults, waitSpans);
  const wait =
    findLongest(replay.waits) ?? findLongest(waitSpans) ?? findLongest(clients.flatMap(({ waits }) => waits));
  const problemUs = Math.max(0, ...clients.map(({ impacts: problems }) => problems.at(-1)?.[0] ?? 0));
  if (beginsUs === Infinity) {
    const atUs =
      last?.atUs ??
      (wait === undefined ? Math.min(endUs, problemUs || Math.round(endUs / 2)) : pickLateMoment(wait));
    return { stills: [{ atUs, name: 'During the run' }], worstUs: atUs };
  }
  const firstUs = Math.min(beginsUs, wait?.fromUs ?? Infinity, last?.atUs ?? Infinity);
  const before = { atUs: Math.max(0, Math.round(firstUs - endUs / 100)), name: 'Before' };
  const lastUs = Math.max(
    beginsUs,
    problemUs,
    wait?.toUs ?? 0,
    ...cuts.map(({ toUs }) => toUs),
    ...changes.map(([us]) => us),
    ...leads.map(({ fromUs }) => fromUs),
  );
  const after = last ?? { atUs: Math.min(endUs, Math.round(lastUs + endUs / 50)), name: 'After' };
  const fault = chooseMiddleStill(replay, { fromUs: beginsUs, toUs: after.atUs }, areRivals);
  const showsFault = last !== null || wait === undefined || (fault !== null && covers(wait, fault.atUs));
  const middle = showsFault ? fault : { atUs: pickLateMoment(wait), name: 'During' };
  return {
    stills: middle === null ? [before, after] : [before, middle, after],
    worstUs: (last ?? middle ?? after).atUs,
  };
}

function pickLateMoment({ fromUs, toUs }: ReplaySpan): number {
  return Math.floor(fromUs + (toUs - fromUs) * 0.9);
}

/** The still of a loss, or else of a wait that lasts to the end; null if there is neither. */
function findLastingProblemStill(
  { nodes, endUs }: MomentInput,
  faults: readonly ReplaySpan[],
  waitSpans: readonly ReplaySpan[],
): ReplayStill | null {
  const losses = nodes.flatMap((node) => node.losses);
  const [worst] = losses.toSorted((a, b) => b.messages - a.messages);
  if (worst !== undefined) return { atUs: computeFallenUs(worst, losses), name: 'After' };
  const lasting = waitSpans.find(({ toUs }) => toUs >= endUs);
  if (lasting === undefined) return null;
  // While a fault is in effect, the picture also shows the cause of the wait.
  const during = faults
    .map(({ fromUs, toUs }) => ({ fromUs: Math.max(fromUs, lasting.fromUs), toUs: Math.min(toUs, endUs) }))
    .filter(({ fromUs, toUs }) => fromUs < toUs);
  const { fromUs, toUs } = findLongest(during) ?? { fromUs: lasting.fromUs, toUs: endUs };
  return { atUs: Math.floor((fromUs + toUs) / 2), name: 'During' };
}

/** The moment at which the messages of this loss, and of those during its fall, are all on the ground. */
function computeFallenUs(worst: ReplayLoss, losses: readonly ReplayLoss[]): number {
  const endUs = worst.atUs + worst.fallsUs;
  const during = losses.filter(({ atUs }) => atUs >= worst.atUs && atUs <= endUs);
  return Math.max(...during.map(({ atUs, fallsUs }) => atUs + fallsUs));
}

/** The picture between before and after: two leaders, a cut, or a node that is gone. */
function chooseMiddleStill(
  { nodes, links, endUs }: MomentInput,
  { fromUs: beginsUs, toUs: afterUs }: ReplaySpan,
  areRivals: (a: number, b: number) => boolean,
): ReplayStill | null {
  const spans = nodes.flatMap(({ leads }, node) => leads.map((span) => ({ ...span, node })));
  const shared = spans.flatMap((a) =>
    spans
      .filter((b) => b.node > a.node && b.fromUs < a.toUs && a.fromUs < b.toUs && areRivals(a.node, b.node))
      .map((b) => ({ fromUs: Math.max(a.fromUs, b.fromUs), toUs: Math.min(a.toUs, b.toUs) })),
  );
  const inside = (us: number): boolean => us > beginsUs && us < afterUs - endUs / 100;
  const at = ({ fromUs, toUs }: { fromUs: number; toUs: number }): number =>
    Math.round(fromUs + (toUs - fromUs) * 0.85);
  const cuts = links.flatMap((link) => link.cuts);
  // The picture of a split shows it while no link is back.
  const whole = cuts.reduce((least, { toUs }) => Math.min(least, toUs), Infinity);
  const split = shared
    .filter((span) => cuts.some((cut) => cut.fromUs < span.toUs && span.fromUs < cut.toUs))
    .map(({ fromUs, toUs }) => ({ fromUs, toUs: whole > fromUs ? Math.min(toUs, whole) : toUs }))
    .toSorted((a, b) => b.toUs - b.fromUs - (a.toUs - a.fromUs))
    .map(at)
    .find(inside);
  if (split !== undefined) return { atUs: split, name: 'Partition' };
  const cut = cuts.find((span) => inside(at(span)));
  if (cut !== undefined) return { atUs: at(cut), name: 'Partition' };
  for (const { states } of nodes) {
    for (const [nth, [us, state]] of states.entries()) {
      const toUs = Math.min(states[nth + 1]?.[0] ?? endUs, afterUs);
      const middleUs = Math.round((us + toUs) / 2);
      if (us > 0 && state !== 'running' && inside(middleUs))
        return { atUs: middleUs, name: capitalise(state) };
    }
  }
  return null;
}

const REPLAY_SECONDS_MAX = 16;

/** The replay runs from just before the first picture to the last one, and takes its time where captions change. */
export function planParts(
  replay: MomentInput,
  captions: Replay['captions'],
  stills: readonly ReplayStill[],
): readonly ReplayPart[] {
  const { endUs, nodes } = replay;
  const fromUs = stills[0]!.atUs;
  const toUs = stills.at(-1)!.atUs;
  if (stills.length === 1) return [{ fromUs: 0, toUs: endUs, seconds: 6 }];
  const falls = nodes.flatMap(({ losses }) =>
    losses.flatMap((loss) => [loss.atUs, loss.atUs + loss.fallsUs]),
  );
  const times = [...captions.map(([us]) => us), ...falls].filter((us) => us > fromUs && us < toUs);
  const ends = [...new Set([fromUs, ...times, toUs])].toSorted((a, b) => a - b);
  const parts = ends.slice(1).map((end, nth) => {
    const begin = ends[nth]!;
    const isFall = nodes.some(({ losses }) =>
      losses.some((loss) => loss.atUs <= begin && end <= loss.atUs + loss.fallsUs),
    );
    const share = (end - begin) / (toUs - fromUs);
    return { fromUs: begin, toUs: end, seconds: isFall ? 2.4 : 0.7 + 4 * share };
  });
  const all = parts.reduce((sum, { seconds }) => sum + seconds, 0);
  const pace = Math.min(1, REPLAY_SECONDS_MAX / all);
  return parts.map((part) => ({ ...part, seconds: Math.round(part.seconds * pace * 100) / 100 }));
}
