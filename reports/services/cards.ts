/** What a page says about each service, for both the drawing and the tree. */
import { toTimelineKind } from '../../sim/core/analysis/answer/index.ts';
import { isAffected, type ServiceRow } from '../../sim/core/analysis/result/service-tree.ts';
import {
  isServiceDamage,
  listGraphDamage,
  type OwnDamage,
  type ServiceDamage,
  type ServiceGraph,
  type ServiceNode,
  type ServiceOutcome,
  sumDamage,
} from '../../sim/core/analysis/result/services.ts';
import { formatCounted, formatNumber } from '../../sim/core/analysis/words/phrases.ts';
import {
  listOtherSources,
  listServiceRemarks,
  type ServiceRemark,
} from '../../sim/core/analysis/words/service-remarks.ts';
import { chooseTimelineTone } from '../../sim/core/document/tone.ts';
import { groupBy } from '../../sim/model/kernel/get-or-insert.ts';
import type { ChartFilter } from '../outcomes/select.ts';
import { chooseTextColour, type ColourName } from '../page/palette.ts';

export interface CardLine {
  readonly text: string;
  readonly colour: ColourName;
  /** `major` and `minor` damage began here. */
  readonly weight: 'major' | 'minor' | 'plain';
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
  readonly isAffected: boolean;
  /** `240 of 360`. */
  readonly share: string;
}

export const GRAPH_KEY = {
  own: '● began here',
  inherited: '↳ inherited',
  share: 'service: messages done, of those due',
} as const;

/** Damage stays quiet beside this many times as much of the same outcome. */
const QUIET_RATIO = 20;
const NAMES_MAX = 2;
const SIGNS = { own: '● ', inherited: '↳ ', unknown: '? ', wait: '', lateness: '' } as const;

export function chooseOutcomeColour(outcome: ServiceOutcome): ColourName {
  if (outcome === 'queued' || outcome === 'intended') return 'muted';
  return outcome === 'diverted' ? 'unsure' : chooseTextColour(chooseTimelineTone(toTimelineKind(outcome)));
}

export class CardWriter {
  private readonly indexes: ReadonlyMap<ServiceDamage, number>;
  private readonly largest = new Map<ServiceOutcome, number>();
  private readonly movesByTarget;

  constructor(graph: ServiceGraph) {
    this.indexes = new Map(listGraphDamage(graph).map(({ damage }, nth) => [damage, nth]));
    for (const { outcome, count } of graph.nodes.flatMap(({ own }) => own))
      this.largest.set(outcome, Math.max(count, this.largest.get(outcome) ?? 0));
    const moves = graph.queues.flatMap(({ name, moves_to: targets }) => targets.map((to) => ({ name, to })));
    this.movesByTarget = groupBy(moves, ({ to }) => to);
  }

  write(row: ServiceRow): ServiceCard {
    const { node } = row;
    const { name, workloads, due, processed } = node;
    const queues = [...new Set(node.sources.flatMap((source) => source.queues))];
    const isInQueue = ({ place }: OwnDamage): boolean => place === 'queue' && queues.length > 0;
    const ofQueue = listServiceRemarks({ ...node, own: node.own.filter(isInQueue) }).filter(
      ({ kind }) => kind === 'own',
    );
    const ofService = listServiceRemarks({ ...node, own: node.own.filter((each) => !isInQueue(each)) });
    const feeders = queues.flatMap((queue) => this.movesByTarget.get(queue) ?? []).map((move) => move.name);
    const isFedByParent = node.sources.some((source) => source.name === row.parent?.name);
    const filter = { queue: '', client: workloads[0]! };
    const inbox = {
      name: queues.length === 1 ? queues[0]! : formatCounted(queues.length, 'queue'),
      filter: queues.length === 1 ? { queue: queues[0]!, client: '' } : filter,
      lines: [...noteNames('via', feeders, 'queue'), ...this.writeLines(ofQueue, queues)],
    };
    const lines = [
      ...noteNames(isFedByParent ? 'also from' : 'from', listOtherSources(row), 'service'),
      ...listHarmless(node).map((damage) => this.writeCount(damage)),
      ...this.writeLines(ofService, queues),
    ];
    return {
      ...row,
      service: { name, filter, lines },
      inbox: queues.length === 0 ? undefined : inbox,
      isAffected: isAffected(node),
      share: due === 0 ? 'no messages' : `${formatNumber(processed)} of ${formatNumber(due)}`,
    };
  }

  writeInherited(node: ServiceNode): readonly CardLine[] {
    return this.writeLines(
      listServiceRemarks(node).filter(({ kind }) => kind === 'inherited'),
      [],
    );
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

  /** Major damage comes last, where it closes the box. */
  private writeLines(remarks: readonly ServiceRemark[], queues: readonly string[]): readonly CardLine[] {
    return remarks
      .map((remark) => [this.writeLine(remark), ...notePlaces(remark, queues)] as const)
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

function noteNames(preposition: string, all: readonly string[], noun: string): readonly CardLine[] {
  const names = [...new Set(all)];
  const text = `${preposition} ${names.length > NAMES_MAX ? formatCounted(names.length, noun) : names.join(', ')}`;
  return names.length === 0 ? [] : [{ text, colour: 'muted', weight: 'plain', entries: [] }];
}
