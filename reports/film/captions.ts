/**
 * The captions below the film. A caption describes the picture in words that need no knowledge of the broker.
 */
import type { LinkCut, QueueLane, RunReport } from '../../sim/ledger/report-data/run-report.ts';
import type { NodeState } from '../../sim/ledger/result.ts';
import { formatCount } from '../page/format.ts';
import { type Box, haveSameQueue, partsAt } from './boxes.ts';
import type { Film, FilmNode } from './film.ts';
import { stateAt } from './node-words.ts';

type Drawn = Pick<Film, 'nodes' | 'links' | 'waits' | 'endUs'>;

interface Told {
  readonly atUs: number;
  readonly words: string;
  /** Of several events at one moment, the one with the highest weight is told. */
  readonly weight: number;
}

/** Events that are nearer than this share of the run are one caption. */
const TOGETHER = 1 / 400;

export function captionsOf(
  film: Drawn,
  report: RunReport,
  lanes: readonly QueueLane[],
  boxes: readonly Box[],
  splits: readonly LinkCut[],
): Film['captions'] {
  const losses = lossesTold(film);
  // While messages fall, nothing else is told.
  const isDuringFall = (us: number): boolean => losses.some(({ atUs, toUs }) => us >= atUs && us <= toUs);
  const others = [
    { atUs: 0, words: beginning(film, lanes, report), weight: 9 },
    ...ofNetwork(report, boxes, splits),
    ...film.nodes.flatMap((node, nth) => ofNode(node, film, lanes, boxes[nth]!, boxes)),
    ...ofFaults(report),
    ...ofWaits(film),
  ];
  const told = [...others.filter(({ atUs }) => !isDuringFall(atUs)), ...losses]
    .filter(({ atUs }) => atUs < film.endUs)
    .toSorted((a, b) => a.atUs - b.atUs || b.weight - a.weight);
  const captions: (Told & { readonly fromUs: number })[] = [];
  for (const each of told) {
    const before = captions.at(-1);
    const isNear = before !== undefined && each.atUs - before.fromUs < film.endUs * TOGETHER;
    if (!isNear || each.weight >= 8) captions.push({ ...each, fromUs: each.atUs });
    else if (each.weight > before.weight) captions[captions.length - 1] = { ...each, fromUs: before.fromUs };
  }
  return captions.map(({ fromUs, words }) => [fromUs, words]);
}

function beginning({ nodes }: Drawn, lanes: readonly QueueLane[], report: RunReport): string {
  const names = report.nodes.length;
  if (lanes.length === 0) return `${names} node${names === 1 ? '' : 's'}, without queues.`;
  const leaders = lanes.flatMap(({ queue, leaders: [first] }) =>
    first?.fromUs === 0 ? [`${first.node} leads ${queue}`] : [],
  );
  if (lanes.length === 2 && leaders.length === 2) return `${leaders.join(', and ')}.`;
  if (lanes.length > 1) return `${names} node${names === 1 ? ' has' : 's have'} ${lanes.length} queues.`;
  const leader = nodes.find(({ leads }) => leads[0]?.fromUs === 0);
  const copies = nodes.filter(({ roles }) => roles.some(([us, role]) => us < 1_000_000 && role === 'copy'));
  return leader === undefined
    ? `${lanes[0]!.queue} has no leader yet.`
    : `${leader.name} leads ${lanes[0]!.queue}.${copiesText(copies)}`;
}

/** The sentence about the boxes with copies, after a space; empty if there are none. */
function copiesText([first, ...others]: readonly FilmNode[]): string {
  if (first === undefined) return '';
  if (others.length > 0) return ' The others have copies.';
  return ` ${first.name} ${first.isGroup ? 'have copies' : 'has a copy'}.`;
}

function ofNetwork(
  { nodes, linkCuts, endUs }: RunReport,
  boxes: readonly Box[],
  splits: readonly LinkCut[],
): readonly Told[] {
  const times = [...new Set(linkCuts.flatMap(({ fromUs, toUs }) => [fromUs, toUs]))].toSorted(
    (a, b) => a - b,
  );
  const nameOf = (part: readonly string[]): string => {
    const box = boxes.find(
      (each) => each.nodes.length === part.length && each.nodes.every((node) => part.includes(node)),
    );
    return box?.name ?? (part.length <= 2 ? part.join(' and ') : `${part.length} nodes`);
  };
  return times.map((atUs) => {
    const parts = partsAt(nodes, linkCuts, atUs).toSorted((a, b) => a.length - b.length);
    const isCut = linkCuts.some(({ fromUs, toUs }) => fromUs <= atUs && atUs < toUs);
    const begins = linkCuts.filter(({ fromUs }) => fromUs === atUs);
    const weight = 6;
    const mended: readonly string[] = linkCuts.find(({ toUs }) => toUs === atUs)?.between ?? [];
    const isStillApart = splits.some(
      ({ between, fromUs, toUs }) =>
        fromUs <= atUs && atUs < toUs && between.every((node) => mended.includes(node)),
    );
    if (!isCut)
      return {
        atUs,
        words: splits.some(({ toUs }) => toUs >= endUs)
          ? 'The links work again, but the cluster stays split.'
          : 'The network is whole again.',
        weight,
      };
    if (begins.length === 0)
      return {
        atUs,
        words: isStillApart
          ? `The link between ${mended.join(' and ')} works again, but both take each other for gone.`
          : 'A link is back. Others are still cut.',
        weight,
      };
    if (parts.length === 1)
      return { atUs, words: `The link between ${begins[0]!.between.join(' and ')} is cut.`, weight };
    const [part] = parts;
    return {
      atUs,
      words: `The network breaks. ${nameOf(part!)} ${part!.length === 1 ? 'is' : 'are'} alone.`,
      weight,
    };
  });
}

/** Words for the state of a node, for one node and for several. */
const BEGINS: Readonly<Record<NodeState, Verb>> = {
  paused: ['pauses, and serves nobody', 'pause, and serve nobody'],
  stopped: ['stops', 'stop'],
  down: ['is down', 'are down'],
  frozen: ['stands still', 'stand still'],
  booting: ['starts again', 'start again'],
  running: ['is back', 'are back'],
};

/** A verb after one node, and after several. */
type Verb = readonly [one: string, many: string];

function ofNode(
  node: FilmNode,
  { nodes, endUs }: Drawn,
  lanes: readonly QueueLane[],
  box: Box,
  boxes: readonly Box[],
): readonly Told[] {
  const { name, isGroup, states, leads, roles } = node;
  const who = isGroup ? `The ${name}` : name;
  const verb = ([one, many]: Verb): string => (isGroup ? many : one);
  const own = lanes.filter(({ leaders }) => leaders.some((span) => box.nodes.includes(span.node)));
  const [only = lanes[0], ...more] = own;
  const what = more.length === 0 && only !== undefined ? only.queue : `${own.length} queues`;
  return [
    ...states.flatMap(([atUs, state], nth): readonly Told[] => {
      if (atUs === 0) return [];
      const words = `${who} ${verb(BEGINS[state])}.`;
      if (state === 'down') return [{ atUs, words, weight: 7 }];
      return [{ atUs, words, weight: nth === 0 ? 3 : 4 }];
    }),
    ...leads.flatMap(({ fromUs }): readonly Told[] => {
      if (fromUs < endUs / 500) return [];
      const rival = nodes.some(
        (other, nth) =>
          other !== node &&
          haveSameQueue(box, boxes[nth]!, lanes) &&
          other.leads.some((span) => span.fromUs < fromUs && fromUs < span.toUs),
      );
      const words = rival
        ? `${who} ${verb(['begins', 'begin'])} to lead, too. Both sides take messages, and confirm them.`
        : `${who} ${verb(['leads', 'lead'])} ${what} now.`;
      return [{ atUs: fromUs, words, weight: rival ? 8 : 5 }];
    }),
    ...roles.flatMap(([atUs, role]): readonly Told[] => {
      if (stateAt(node, atUs) !== 'running') return [];
      if (role === 'no_majority')
        return [
          { atUs, words: `Too few members of ${what} are left. ${who} may not go on alone.`, weight: 8 },
        ];
      return role === 'no_leader' ? [{ atUs, words: `${what} has no leader any more.`, weight: 8 }] : [];
    }),
  ];
}

/** The captions of losses. Losses of several nodes at the same time share one sentence. */
function lossesTold({ nodes }: Drawn): readonly (Told & { readonly toUs: number })[] {
  const falls: { atUs: number; toUs: number; parts: (readonly [messages: number, who: string])[] }[] = [];
  const losses = nodes.flatMap(({ name, isGroup, losses: own }) =>
    own.map((loss) => ({ ...loss, who: isGroup ? `the ${name}` : name })),
  );
  for (const { atUs, fallsUs, messages, who } of losses.toSorted((a, b) => a.atUs - b.atUs)) {
    const last = falls.at(-1);
    const toUs = atUs + fallsUs;
    if (last !== undefined && atUs <= last.toUs) {
      last.parts.push([messages, who]);
      last.toUs = Math.max(last.toUs, toUs);
    } else falls.push({ atUs, toUs, parts: [[messages, who]] });
  }
  return falls.map(({ atUs, toUs, parts }) => {
    const sum = parts.reduce((all, [messages]) => all + messages, 0);
    const are = sum === 1 ? 'is' : 'are';
    const what = `${formatCount(sum)} message${sum === 1 ? '' : 's'}`;
    const [[, only]] = parts as [readonly [number, string]];
    const each = parts.map(([messages, who]) => `${formatCount(messages)} that only ${who} had`);
    const words =
      parts.length === 1
        ? `${what} that only ${only} had ${are} lost.`
        : `${what} ${are} lost: ${each.slice(0, -1).join(', ')} and ${each.at(-1)}.`;
    return { atUs, toUs, words, weight: 10 };
  });
}

/** Faults that change neither links nor nodes, such as a full disk. Other captions tell the rest. */
function ofFaults({ faults }: RunReport): readonly Told[] {
  return faults.map(({ fromUs, now }) => ({ atUs: fromUs, words: `${now}.`, weight: 1 }));
}

/** Clients that wait, from the middle of their wait on. */
function ofWaits({ waits }: Drawn): readonly Told[] {
  return waits.map(({ fromUs, toUs, label }) => ({
    atUs: Math.round((fromUs + toUs) / 2),
    words: `${label}.`,
    weight: 2,
  }));
}
