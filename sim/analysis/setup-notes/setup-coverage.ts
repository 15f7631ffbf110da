/** Finds the nodes that no fault hit, the bindings that carried no message, and dead letters that were dropped. */
import type { PerformedChaos } from '../../scenario/run-ending.ts';
import {
  DEFAULT_VHOST,
  formatDisplayName,
  toDisplayName,
  toResourceName,
} from '../../world/records/resource-name.ts';
import type { Scenario } from '../../scenario/model.ts';
import { BindingGraph, type GraphBinding, type RoutedMessage } from '../../scenario/queries/binding-graph.ts';
import { isSubscriber } from '../../scenario/workload-roles.ts';
import type { LedgerMetrics } from '../causes/ledger.ts';
import type { CoverageGap, RunFlows, SetupCoverage } from '../result/flows.ts';
import type { History } from '../facts/cluster/history.ts';
import { listFaultEffects } from './fault-effects.ts';
import { listHitNodes } from '../../scenario/chaos/hit-nodes.ts';
import type { Note, NoteOf } from '../notes/note.ts';
import { disturbs } from './of-file.ts';
import { dropRepeats, followDeadLetters, groupByQueue, listPublishedMessages } from './dead-letters.ts';
import { hasHit } from '../../world/records/step-report.ts';
import { type FoundGap, makeGapStatement } from '../notes/found-gap.ts';

export interface MeasuredCoverage extends Omit<SetupCoverage, 'gaps'> {
  readonly gaps: readonly FoundGap<CoverageGap>[];
}

export function measureCoverage(
  scenario: Scenario,
  flows: RunFlows,
  { byQueue }: Pick<LedgerMetrics, 'byQueue'>,
  notes: readonly Note[],
  performedChaos: PerformedChaos,
  history: History,
): Omit<MeasuredCoverage, 'failovers'> {
  const graph = new BindingGraph(scenario);
  const messages = listPublishedMessages(scenario, flows);
  const arrivals = groupByQueue(graph, messages);
  // Shovels, federation links, steps and handler modules publish what the scenario does not show.
  const isFedOtherwise = ({ vhost, source }: GraphBinding): boolean =>
    graph
      .follow({ exchange: toResourceName(vhost, source), key: null })
      .queues.some(
        (queue) => !arrivals.has(queue) && (byQueue.get(toDisplayName(queue))?.published ?? 0) > 0,
      );
  const hasUnknownSources = hasUnknownPublishers(scenario);
  const idle = listUnusedBindings(scenario, graph, messages).filter(
    (binding) => !(hasUnknownSources && isFedOtherwise(binding)),
  );
  const gaps = [
    ...idle.map((binding) => toBindingGap(binding, graph, messages)),
    ...notes.filter((note) => note.kind === 'dead_letters_lead_nowhere').map(toDeadLetterGap),
  ];
  return {
    faultEffects: listFaultEffects(history, performedChaos, flows),
    sparedNodes: listSparedNodes(scenario, performedChaos),
    gaps,
  };
}

/** The bindings that none of these messages takes, and that are not reserved for failures. */
export function listUnusedBindings(
  scenario: Scenario,
  graph: BindingGraph,
  messages = listPublishedMessages(scenario),
): readonly GraphBinding[] {
  const deadLetters = followDeadLetters(scenario, graph, messages);
  const regular = new Set(messages.map(({ exchange }) => exchange));
  const reserved = [
    // On an exchange that also carries regular messages, only the key tells dead letters apart.
    ...deadLetters
      .flatMap(({ letters }) => letters)
      .map((letter) => (regular.has(letter.exchange) ? letter : { ...letter, key: null }))
      .filter(({ exchange, key }) => key !== null || !regular.has(exchange)),
    ...graph.listAlternateRoutes().map(([, exchange]) => ({ exchange, key: null })),
    ...listErrorCopies(scenario),
  ];
  const used = new Set(
    dropRepeats([...messages, ...reserved]).flatMap((each) => graph.follow(each).bindings),
  );
  return graph.bindings.filter((binding) => binding.isWritten && !used.has(binding));
}

/** As `accept.idle_binding` names it. */
export function nameBinding({ vhost, destination, routingKey }: GraphBinding): string {
  return `${formatDisplayName(vhost, destination)}:${routingKey}`;
}

function listErrorCopies({ workloads }: Scenario): readonly RoutedMessage[] {
  return workloads
    .filter(isSubscriber)
    .flatMap(({ vhost = DEFAULT_VHOST, errorTarget: target }) =>
      target ? { exchange: toResourceName(vhost, target.exchange), key: target.routingKey } : [],
    );
}

function hasUnknownPublishers({ topology, workloads, chaos }: Scenario): boolean {
  return (
    topology.parameters.length + (topology.shovels?.length ?? 0) > 0 ||
    chaos.some(({ action }) => action.verb === 'amqp') ||
    workloads.some((each) => isSubscriber(each) && each.handlerModule !== undefined)
  );
}

function toBindingGap(
  binding: GraphBinding,
  graph: BindingGraph,
  published: readonly RoutedMessage[],
): FoundGap<CoverageGap> {
  const { vhost, source, destination, line } = binding;
  // A key that reaches the queue through another binding is not what this one was meant for.
  const keys = published
    .filter(({ exchange }) => exchange === toResourceName(vhost, source))
    .filter((message) => !graph.follow(message).queues.includes(toResourceName(vhost, destination)))
    .map(({ key }) => key!);

  return {
    kind: 'idle_binding',
    subject: nameBinding(binding),
    line,
    statement: makeGapStatement('idleBinding', binding, keys),
  };
}

/** A run has this note only if messages did die. */
function toDeadLetterGap(note: NoteOf<'dead_letters_lead_nowhere'>): FoundGap<CoverageGap> {
  const { kind, queue, line } = note;
  return {
    kind: 'ineffective_setting',
    subject: `${kind}:${queue}`,
    line,
    statement: makeGapStatement('noted', note),
  };
}

function listSparedNodes({ nodes }: Scenario, { steps }: PerformedChaos): readonly string[] {
  const names = nodes.filter(({ running }) => running).map(({ name }) => name);
  const actions = steps
    .filter(({ row, report }) => disturbs(row) && hasHit(report))
    .map(({ action }) => action);
  const hit = actions.filter((action) => !('workloads' in action)).map(listHitNodes);
  // A step of Kubernetes, or one with a role, does not show its nodes.
  const isKnown = (hosts: readonly string[]): boolean => hosts.some((host) => names.includes(host));
  return hit.every(isKnown) ? names.filter((name) => !hit.flat().includes(name)) : [];
}
