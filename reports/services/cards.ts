/** What a page says about each service, for both the drawing and the tree. */
import { toTimelineKind } from '../../sim/output/report-data/format/result-lanes.ts';
import { isAffected, type ServiceRow, wasHit } from '../../sim/analysis/result/service-tree.ts';
import {
  isServiceDamage,
  listGraphDamage,
  type OwnDamage,
  type ServiceDamage,
  type ServiceGraph,
  type ServiceNode,
  type ServiceOutcome,
  sumDamage,
} from '../../sim/analysis/result/services.ts';
import { formatCounted, formatNumber } from '../../sim/text/phrases.ts';
import {
  countHeavyRepeats,
  listOtherSources,
  listServiceRemarks,
  type ServiceRemark,
} from '../../sim/output/words/service-remarks.ts';
import type { TextTone } from '../../sim/output/document/document.ts';
import { chooseTimelineTone } from '../../sim/output/document/tone.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import type { ChartFilter } from '../outcomes/select.ts';
import { chooseTextColour, type ColourName } from '../page/palette.ts';

export interface CardLine {
  readonly text: string;
  readonly colour: ColourName;
  /** `major` and `minor` damage began here. A `detail` continues a major line. */
  readonly weight: 'major' | 'detail' | 'minor' | 'plain';
  /** What it counts, as indexes into `listGraphDamage`. */
  readonly entries: readonly number[];
}

export interface CardBox {
  readonly name: string;
  readonly filter: ChartFilter;
  readonly lines: readonly CardLine[];
}

export interface ServiceCard extends ServiceRow {
  readonly service: CardBox;
  /** Its queues. Absent for a publisher. */
  readonly inbox: CardBox | undefined;
  /** `hit` ones are those that the headline counts. */
  readonly impact: 'hit' | 'slight' | 'none';
  /** `240 of 360`. */
  readonly share: string;
  /** Its wait, if it was only delayed. A drawing has this in place of the share, so that damage stands out. */
  readonly delay: CardLine | undefined;
  /** Its subscribers, if none of them has a card. */
  readonly foldedSubscribers: number;
}

export const GRAPH_KEY = {
  own: '● began here',
  inherited: '↳ inherited',
  share: 'x of y: messages processed, of those due. Grey boxes are queues',
} as const;

/** Damage stays quiet beside this many times as much of the same outcome. */
const QUIET_RATIO = 20;
const NAMES_MAX = 2;
const SIGNS = { own: '● ', inherited: '↳ ', unknown: '? ', wait: '', lateness: '' } as const;

export function chooseOutcomeTone(outcome: ServiceOutcome): TextTone {
  if (outcome === 'queued' || outcome === 'intended') return 'muted';
  return outcome === 'diverted' ? 'unsure' : chooseTimelineTone(toTimelineKind(outcome));
}

export function chooseOutcomeColour(outcome: ServiceOutcome): ColourName {
  return chooseTextColour(chooseOutcomeTone(outcome));
}

export class CardWriter {
  private readonly indexes: ReadonlyMap<ServiceDamage, number>;
  private readonly largest = new Map<ServiceOutcome, number>();
  private readonly movesByTarget;
  private readonly edgesBySource;

  constructor(graph: ServiceGraph) {
    this.indexes = new Map(listGraphDamage(graph).map(({ damage }, nth) => [damage, nth]));
    for (const { outcome, count } of graph.nodes.flatMap(({ own }) => own))
      this.largest.set(outcome, Math.max(count, this.largest.get(outcome) ?? 0));
    const moves = graph.queues.flatMap((from) => from.moves_to.map((to) => ({ from, to })));
    this.movesByTarget = groupBy(moves, ({ to }) => to);
    const edges = graph.nodes.flatMap((to) => to.sources.map(({ name }) => ({ name, to })));
    this.edgesBySource = groupBy(edges, ({ name }) => name);
  }

  writeCards(rows: readonly ServiceRow[]): readonly ServiceCard[] {
    const drawn = new Set(rows.map(({ node }) => node));
    const parents = new Set(rows.map(({ parent }) => parent));
    return rows.map((row) => {
      const subscribers = new Set(this.edgesBySource.get(row.node.name)?.map(({ to }) => to));
      const goesOn = parents.has(row.node) || [...subscribers].some((node) => drawn.has(node));
      return { ...this.writeCard(row), foldedSubscribers: goesOn ? 0 : subscribers.size };
    });
  }

  private writeCard(row: ServiceRow): Omit<ServiceCard, 'foldedSubscribers'> {
    const { node } = row;
    const { name, workloads, due, processed } = node;
    const queues = [...new Set(node.sources.flatMap((source) => source.queues))];
    const isInQueue = ({ place }: OwnDamage): boolean => place === 'queue' && queues.length > 0;
    const ofQueue = listServiceRemarks({ ...node, own: node.own.filter(isInQueue) }).filter(
      ({ kind }) => kind === 'own',
    );
    const ofService = listServiceRemarks({ ...node, own: node.own.filter((each) => !isInQueue(each)) });
    const isOnlyDelayed =
      node.own.length + node.inherited.length === 0 &&
      node.wait?.instances === undefined &&
      ofService.every(({ kind }) => kind === 'wait' || kind === 'lateness');
    const remarks = this.writeLines(ofService, node, queues);
    const isFedByParent = node.sources.some((source) => source.name === row.parent?.name);
    const filter = { queue: '', client: workloads[0]! };
    const inbox = {
      name: queues.length === 1 ? queues[0]! : formatCounted(queues.length, 'queue'),
      filter: queues.length === 1 ? { queue: queues[0]!, client: '' } : filter,
      lines: [...this.noteFeeders(node, queues), ...this.writeLines(ofQueue, node, queues)],
    };
    const lines = [
      ...noteNames(isFedByParent ? 'also from' : 'from', listOtherSources(row), 'service'),
      ...listHarmless(node).map((damage) => this.writeCount(damage)),
      ...remarks.slice(Number(isOnlyDelayed)),
    ];
    return {
      ...row,
      service: { name, filter, lines },
      inbox: queues.length === 0 ? undefined : inbox,
      impact: rateProblem(node),
      delay: isOnlyDelayed ? remarks[0] : undefined,
      share: due === 0 ? 'no messages' : `${formatNumber(processed)} of ${formatNumber(due)}`,
    };
  }

  /** A quiet count of entries with one outcome. */
  writeCount(damage: readonly ServiceDamage[]): CardLine {
    const { outcome } = damage[0]!;
    return {
      text: `${formatNumber(sumDamage(damage))} ${nameServiceOutcome(outcome)}`,
      colour: chooseOutcomeColour(outcome),
      weight: 'plain',
      entries: damage.map((each) => this.indexes.get(each)!),
    };
  }

  /** The queues whose messages move to those of the service. It retries through those that it fills itself. */
  private noteFeeders({ name }: ServiceNode, queues: readonly string[]): readonly CardLine[] {
    const [retries, others]: [string[], string[]] = [[], []];
    for (const { from } of queues.flatMap((queue) => this.movesByTarget.get(queue) ?? [])) {
      const isRetry =
        from.publishers.includes(name) ||
        this.movesByTarget.get(from.name)?.some((move) => queues.includes(move.from.name));
      (isRetry ? retries : others).push(from.name);
    }
    return [...noteNames('via', others, 'queue'), ...noteNames('↻', retries, 'queue')];
  }

  /** Major damage comes last, where it closes the box. */
  private writeLines(
    remarks: readonly ServiceRemark[],
    node: ServiceNode,
    queues: readonly string[],
  ): readonly CardLine[] {
    return remarks
      .map((remark): readonly [CardLine, ...CardLine[]] => {
        const line = this.writeLine(remark);
        const notes = [...notePlaces(remark, queues), ...noteRepeats(remark, node)];
        if (line.weight !== 'major') return [line, ...notes];
        return [line, ...notes.map((note): CardLine => ({ ...note, weight: 'detail', colour: line.colour }))];
      })
      .toSorted(([a], [b]) => Number(a.weight === 'major') - Number(b.weight === 'major'))
      .flat();
  }

  private writeLine({ kind, shortText, isSubstantial, damage }: ServiceRemark): CardLine {
    const line = { text: SIGNS[kind] + shortText, entries: damage.map((each) => this.indexes.get(each)!) };
    if (kind !== 'own') {
      const colour = kind === 'wait' || kind === 'lateness' ? 'stalled' : 'ink';
      return { ...line, weight: 'plain', colour: isSubstantial ? colour : 'muted' };
    }
    const { outcome } = damage[0]!;
    const isMajor = isSubstantial && sumDamage(damage) * QUIET_RATIO > this.largest.get(outcome)!;
    return { ...line, weight: isMajor ? 'major' : 'minor', colour: chooseOutcomeColour(outcome) };
  }
}

export function nameServiceOutcome(outcome: ServiceOutcome): string {
  const names: Partial<Record<ServiceOutcome, string>> = {
    circling: 'retrying',
    queued: 'still queued',
    intended: 'dropped as intended',
  };
  return names[outcome] ?? outcome;
}

function rateProblem(node: ServiceNode): ServiceCard['impact'] {
  if (wasHit(node)) return 'hit';
  return isAffected(node) ? 'slight' : 'none';
}

/** The shortfall that is no damage, without which the figures of a card would not add up. */
function listHarmless({ own, inherited }: ServiceNode): readonly (readonly ServiceDamage[])[] {
  const harmless = [...own, ...inherited].filter((damage) => !isServiceDamage(damage));
  return [...groupBy(harmless, ({ outcome }) => outcome).values()];
}

/** Where the messages ended, unless the card shows that already. */
function notePlaces({ damage }: ServiceRemark, queues: readonly string[]): readonly CardLine[] {
  const places = damage.flatMap((each) => ('place' in each && each.place !== 'publish' && each.queue) || []);
  return queues.length === 1 && places.every((queue) => queue === queues[0])
    ? []
    : noteNames('in', places, 'queue');
}

function noteRepeats({ damage }: ServiceRemark, node: ServiceNode): readonly CardLine[] {
  const repeats = damage[0]?.outcome === 'duplicates' ? countHeavyRepeats(node, sumDamage(damage)) : null;
  return repeats === null ? [] : [writeNote(`${formatNumber(repeats)} repeats in all`)];
}

function noteNames(preposition: string, all: readonly string[], noun: string): readonly CardLine[] {
  const names = [...new Set(all)];
  const text = `${preposition} ${names.length > NAMES_MAX ? formatCounted(names.length, noun) : names.join(', ')}`;
  return names.length === 0 ? [] : [writeNote(text)];
}

function writeNote(text: string): CardLine {
  return { text, colour: 'muted', weight: 'plain', entries: [] };
}
