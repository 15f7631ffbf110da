/** What each kind of check demands, on one line and in the terms of the scenario. */
import { isKnownGap, type KnownGapName, type ProofGapKind } from '../../scenario/results.ts';
import type { FlowPattern, Bound } from '../../scenario/expect-model.ts';
import { formatConfiguredBytes } from '../words/bytes.ts';
import { quote } from '../../text/phrases.ts';
import type { CheckedMoment, DemandSubjects } from '../../analysis/checks/judged-check.ts';
import { SECOND_US } from '../../time.ts';
import { createDescriber } from '../words/statement-texts.ts';
import { KNOWN_GAP_TOPICS } from '../caveats/known-gaps.ts';

function formatBounds(bounds: readonly Bound[], unit: string): string {
  return bounds.map(({ comparison, than }) => `${comparison} ${Number(than)}${unit}`).join(' and ');
}

function formatPattern({ exchange, key }: FlowPattern): string {
  if (exchange === null) return quote(key);
  return `${quote(key)} from ${exchange === '' ? 'the default exchange' : `exchange ${quote(exchange)}`}`;
}

/** What a run with each gap lacks. */
const GAP_DEMANDS: Readonly<Record<Exclude<ProofGapKind, KnownGapName>, string>> = {
  nothing_published: 'published messages',
  nothing_consumed: 'processed messages',
  idle_consumer: 'messages for this consumer',
  idle_fault: 'an effect of this step on the traffic',
  idle_policy: 'a queue for this policy',
  refused_definition: 'an import that RabbitMQ accepts',
  idle_expectation: 'a run that could fail this expectation',
  unsettled: 'a run that has settled',
  no_version: 'a release of RabbitMQ',
};

const RELATIONS = { members: 'members of', running: 'running for', partitions: 'partitions of' };

/** As a scenario writes a list. */
export function formatNodes(names: readonly string[]): string {
  return `[${names.join(', ')}]`;
}

function formatCheckedMoment({ timeUs, seenBy = null }: CheckedMoment): string {
  const view = seenBy === null ? '' : `, seen by ${seenBy}`;
  if (timeUs === null) return `at the end${view}`;
  return timeUs === 'before_drain' ? `before the drain${view}` : `at ${timeUs / SECOND_US} s${view}`;
}

function formatLimit(measure: string, bounds: readonly Bound[]): string {
  return `${measure} ${formatBounds(bounds, measure === 'outage' ? ' s' : '')}`;
}

function formatQueueField(field: DemandSubjects['queueField'][2]): string {
  if (field.kind === 'count') return field.text;
  return `${field.field} = ${field.kind === 'value' ? field.anyOf.join(' or ') : formatNodes(field.nodes)}`;
}

export const describeDemand = createDescriber<DemandSubjects>({
  column: formatLimit,
  ending: (anyOf) => `ends ${anyOf.join(' or ')}`,
  metricOf: (name, written) => `${name}: ${written}`,
  service: (workload, measure, bounds) => `${workload}: ${formatLimit(measure, bounds)}`,
  receives: (consumer, pattern) =>
    `${quote(consumer)} receives ${pattern === null ? 'nothing else' : formatPattern(pattern)}`,
  guarantee: (name) => `guarantee: ${name}`,
  hazardShows: (name) => `${name} shows`,
  hazardAbsent: (id) => `${id} does not show`,
  anyOf: (blocks) => `any of ${blocks} outcomes`,
  noGap: (kind) => (isKnownGap(kind) ? `a model of ${KNOWN_GAP_TOPICS[kind]}` : GAP_DEMANDS[kind]),
  noOtherDamage: () => 'no other damage',
  withinMemory: (node, limitBytes) =>
    `${node} within its memory limit of ${formatConfiguredBytes(limitBytes)}`,

  observed: (moment) => `${formatCheckedMoment(moment)}: observed`,
  state: (moment, name, anyOf) => `${formatCheckedMoment(moment)}: ${name} ${anyOf.join(' or ')}`,
  noPartitions: (moment) => `${formatCheckedMoment(moment)}: no partitions`,
  peers: (moment, relation, node, peers) =>
    `${formatCheckedMoment(moment)}: ${RELATIONS[relation]} ${node} = ${formatNodes(peers)}`,
  queueExists: (moment, queue, exists) =>
    `${formatCheckedMoment(moment)}: ${queue} ${exists ? 'exists' : 'absent'}`,
  queueField: (moment, queue, field) => `${formatCheckedMoment(moment)}: ${queue} ${formatQueueField(field)}`,

  blockReached: (index) => `outcome ${index + 1} of any_of is reached by some seed`,
  sometimes: () => 'sometimes: some seed satisfies this block',
  hazardSometimes: (name) => `sometimes: ${name} shows in some seed`,
});
