/** Notes that need no run. The command `check` shows them as warnings. */
import { createHostClusterLookup, type Declarations, collectDeclarations } from '../../scenario/declared.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import type { ChaosRow, Scenario } from '../../scenario/model.ts';
import { findTopLevelLine } from '../../scenario/queries/row-place.ts';
import { intendsLoss } from '../facts/jobs/job-ledger.ts';
import type { NoteOf, NoteOfFile } from '../notes/note.ts';
import { listEffectNotes } from './no-effect.ts';
import { listPolicyNotes, listStepPolicyNotes } from './policies.ts';
import { DEFAULT_VHOST, toPlainName, toResourceName } from '../../world/records/resource-name.ts';
import type { Workload } from '../../scenario/workload-model.ts';
import { findDeadEnd, hasOtherWays } from '../../scenario/queries/routing.ts';
import { findMisspelling } from '../../scenario/text/suggest.ts';
import { listClientSpecs } from '../../scenario/workload-clients.ts';
import { chooseMetadataStore } from '../../scenario/predictions/metadata-store.ts';
import {
  computeLongestWorkUs,
  describeRole,
  isFinalConsumer,
  isOriginator,
  isPublisher,
} from '../../scenario/workload-roles.ts';
import { onStore, getVersion } from '../../catalog/versions/versions.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { BindingGraph } from '../../scenario/queries/binding-graph.ts';

export function listFileNotes(scenario: Scenario): readonly NoteOfFile[] {
  const declared = collectDeclarations(scenario);
  return [
    ...listVersionNotes(scenario),
    ...listRoutingKeyNotes(scenario, declared),
    ...listPolicyNotes(scenario, declared),
    ...listStepPolicyNotes(scenario, declared),
    ...listExpiryNotes(scenario),
    ...loadNotesOfFile(scenario),
    ...listEffectNotes(scenario, declared),
  ];
}

/** The first routing key that matches no binding, although the scenario does not say that nobody has to listen. */
export function findUnboundKey(
  scenario: Scenario,
): NoteOf<'key_leads_nowhere'> | UnboundAlternate | undefined {
  const note = listRoutingKeyNotes(scenario, collectDeclarations(scenario))
    .filter((each) => each.kind === 'key_leads_nowhere')
    .find(({ exchange }) => exchange !== '' && !intendsLoss(scenario, exchange, 'unroutable'));
  return note ?? findUnboundAlternate(scenario);
}

export interface UnboundAlternate {
  readonly kind: 'unbound_alternate';
  readonly exchange: string;
  readonly key: string;
  readonly alternate: string;
  readonly type: string | undefined;
  readonly isMissing: boolean;
}

/** An alternate exchange routes by the original key, so only a fanout catches every message. */
function findUnboundAlternate(scenario: Scenario): UnboundAlternate | undefined {
  const graph = new BindingGraph(scenario);
  const alternates = new Map(graph.listAlternateRoutes());
  for (const spec of scenario.workloads.flatMap(listClientSpecs)) {
    const { publishes } = describeRole(spec);
    if (publishes === null || intendsLoss(scenario, publishes.exchange, 'unroutable')) continue;
    const exchange = toResourceName(spec.vhost ?? DEFAULT_VHOST, publishes.exchange);
    const alternate = alternates.get(exchange);
    const key = publishes.routingKeys.find(
      (each) => graph.follow({ exchange, key: each, headers: null }).bindings.length === 0,
    );
    if (alternate === undefined || key === undefined) continue;
    const type = collectDeclarations(scenario).exchanges.find(({ name }) => name === alternate)?.type;
    const isMissing = graph.findMissingRoute({ exchange: alternate, key }) === 'no_exchange';
    return {
      kind: 'unbound_alternate',
      exchange: publishes.exchange,
      key,
      alternate: toPlainName(alternate),
      type,
      isMissing,
    };
  }
  return undefined;
}

export function disturbs({ action }: ChaosRow): boolean {
  if (action.verb === 'rabbitmqctl') return getVerb(action).purpose(action) === 'fault';
  return getVerb(action).kind !== 'harmless';
}

/**
 * The note on a load that ends too early, as far as the scenario file alone makes it certain: the last message is
 * published and consumed before the first fault.
 */
function loadNotesOfFile(scenario: Scenario): readonly NoteOf<'load_over'>[] {
  const faults = scenario.chaos.filter(disturbs);
  const times = faults.map(({ when }) => (when.kind === 'at' ? when.atUs : 0));
  const faultUs = Math.min(...times);
  const first = faults[times.indexOf(faultUs)];
  const loads = scenario.workloads.map(estimateLoad).filter((load) => load !== null);
  // A scenario about a hazard is left out, because its author knows what the fault should show.
  if (first === undefined || loads.length === 0 || scenario.expect?.hazard !== undefined) return [];
  const loadUntilUs = Math.max(...loads.map(({ untilUs }) => untilUs));
  const messages = loads.reduce((sum, load) => sum + load.messages, 0);
  if (computeConsumedByUs(scenario, loadUntilUs, messages) >= faultUs) return [];
  return [{ kind: 'load_over', line: first.line, loadUntilUs, faultUs }];
}

interface PublishLoad {
  readonly untilUs: number;
  readonly messages: number;
}

/** The load of a workload; null if the workload publishes no messages of its own. */
function estimateLoad(workload: Workload): PublishLoad | null {
  if (!isOriginator(workload)) return null;
  const { ratePerSecond, messages, startUs, stopUs, count } = workload;
  if (ratePerSecond === null) return { untilUs: Infinity, messages: Infinity };
  const notifiedUs = stopUs ?? Infinity;
  const doneUs = messages === null ? Infinity : startUs + (messages / ratePerSecond) * 1_000_000;
  const untilUs = Math.min(notifiedUs, doneUs);
  return { untilUs, messages: ((untilUs - startUs) / 1_000_000) * ratePerSecond * count };
}

/** The latest time at which consumers have emptied every queue; Infinity if some queue is not emptied. */
function computeConsumedByUs(scenario: Scenario, loadUntilUs: number, messages: number): number {
  const consumers = scenario.workloads.filter(isFinalConsumer);
  const isLasting = consumers.every(({ ack, stopUs }) => ack !== 'never' && stopUs === null);
  const served = new Set(consumers.flatMap(({ queue, otherQueues = [] }) => [queue, ...otherQueues]));
  const isServed = collectDeclarations(scenario).queues.every(({ name }) => served.has(toPlainName(name)));
  if (!isLasting || !isServed || !Number.isFinite(messages)) return Infinity;
  const fromUs = Math.max(loadUntilUs, ...consumers.map(({ startUs }) => startUs));
  return fromUs + messages * Math.max(0, ...consumers.map(computeLongestWorkUs));
}

/** Notes on publishers whose routing keys lead to no queue. */
function listRoutingKeyNotes(scenario: Scenario, declared: Declarations): readonly NoteOfFile[] {
  const clusterAt = createHostClusterLookup(scenario);
  const mayLeadOn = hasOtherWays(scenario);
  return scenario.workloads.flatMap((workload) => {
    const notes = listClientSpecs(workload).flatMap((spec): readonly NoteOfFile[] => {
      const { publishes } = describeRole(spec);
      if (publishes === null) return [];
      const { exchange, routingKeys } = publishes;
      if (exchange !== '' && mayLeadOn) return [];
      const { name, line, vhost = DEFAULT_VHOST, via } = spec;
      const cluster = clusterAt(via[0]!.name);
      const keys = [...new Set(routingKeys)];
      return keys.flatMap((key) => {
        const end = findDeadEnd(declared, cluster, toResourceName(vhost, exchange), key);
        if (end === null) return [];
        const { otherKeys } = end;
        const meant = findMisspelling(key, otherKeys) ?? null;
        const isBound = otherKeys.length > 0;
        // If the exchange has no binding, no key leads anywhere. One note says so.
        if (exchange !== '' && !isBound && key !== keys[0]) return [];
        const publisher = {
          line,
          workload: name,
          publisher: isPublisher(spec) ? ('publish' as const) : ('service' as const),
        };
        return [{ kind: 'key_leads_nowhere', ...publisher, exchange, key, meant, isBound }];
      });
    });
    // Clients that differ only in their numbers share the note of the first one.
    return workload.numbered === true ? notes.slice(0, 1) : notes;
  });
}

/** Notes on files that were written for another version. */
function listVersionNotes(scenario: Scenario): readonly NoteOfFile[] {
  const { rabbitmq } = scenario;
  if (rabbitmq === undefined) return [];
  const version = onStore(getVersion(rabbitmq), chooseMetadataStore(scenario));
  const model = version.name;
  return [
    ...(model === rabbitmq
      ? []
      : [{ kind: 'near_version', line: findLine(scenario, 'rabbitmq'), asked: rabbitmq, model } as const]),
    ...(version.mirrorsQueues ? [] : noteMirrorsWithoutEffect(scenario)),
    ...(version.ignoresPartitions ? notePartitionsWithoutEffect(scenario) : []),
  ];
}

/** Notes on policies that ask for mirrors. Since 4.0 such a policy stays in the cluster and has no effect. */
function noteMirrorsWithoutEffect({ topology }: Scenario): readonly NoteOfFile[] {
  return topology.policies.flatMap(({ name, definition, line }): readonly NoteOfFile[] => {
    const keys = Object.keys(definition).filter((key) => key.startsWith('ha-'));
    return keys.length === 0 ? [] : [{ kind: 'policy_without_effect', line, policy: name, keys }];
  });
}

/** A note on a partition strategy without effect on Khepri. One that pauses may still withhold confirms (K-30). */
function notePartitionsWithoutEffect(scenario: Scenario): readonly NoteOfFile[] {
  const key = 'cluster_partition_handling';
  // The cluster operator and the chart set a strategy that nobody has written.
  const isOfBuilder = (scenario.statefulSet?.builtBy ?? null) !== null && !hasKey(scenario, key);
  if (scenario.partitionHandling.kind === 'ignore' || isOfBuilder) return [];
  const { name: model, guardsConfirms } = getVersion(scenario.rabbitmq);
  if (guardsConfirms && scenario.partitionHandling.kind !== 'autoheal') return [];
  return [{ kind: 'setting_without_effect', line: findLine(scenario, key), key, model }];
}

function hasKey({ source }: Scenario, key: string): boolean {
  return findTopLevelLine(source, key) !== undefined;
}

/** The line of a key at the top level of the file; line 1 if the key is not there. */
function findLine({ source }: Scenario, key: string): number {
  return findTopLevelLine(source, key) ?? 1;
}

/** A queue gives up expired messages only at its head. This matters only if no consumer empties the queue. */
function listExpiryNotes({ workloads, topology }: Scenario): readonly NoteOf<'expires_late'>[] {
  const consumed = new Set(
    workloads.flatMap((each) =>
      'queue' in each ? [each.queue, ...('otherQueues' in each ? (each.otherQueues ?? []) : [])] : [],
    ),
  );
  const lives = new Map<string, { queue: string; line: number; workload: string; lifeUs: number }[]>();
  for (const each of workloads) {
    if (!isPublisher(each) || each.expirationUs === null) continue;
    const { exchange, vhost = DEFAULT_VHOST, line, name, expirationUs } = each;
    for (const key of new Set(each.routingKeys)) {
      const bound = topology.bindings.filter(
        (binding) => binding.source === exchange && binding.vhost === vhost && binding.routingKey === key,
      );
      for (const queue of exchange === '' ? [key] : bound.map(({ destination }) => destination))
        if (!consumed.has(queue))
          getOrInsert(lives, `${vhost} ${queue}`, () => []).push({
            queue,
            line,
            workload: name,
            lifeUs: expirationUs,
          });
    }
  }
  return [...lives.values()].flatMap((own) => {
    const [shortest, ...others] = own.toSorted((a, b) => a.lifeUs - b.lifeUs);
    const longest = others.at(-1);
    if (shortest === undefined || longest === undefined || longest.lifeUs === shortest.lifeUs) return [];
    const { workload: behind, lifeUs: behindUs } = longest;
    return [{ kind: 'expires_late', ...shortest, behind, behindUs }];
  });
}
