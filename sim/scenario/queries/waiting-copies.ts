/** Predicts how many copies of messages pile up in queues whose consumers have left, or that never have one. */
import { SECOND_US } from '../../time.ts';
import {
  DEFAULT_VHOST,
  formatDisplayName,
  getVhost,
  toPlainName,
  toResourceName,
} from '../../world/records/resource-name.ts';
import { collectDeclarations } from '../declared.ts';
import type { Scenario } from '../model.ts';
import { findTemporaryQueues, listClientSpecs } from '../workload-clients.ts';
import { describeRole, isPublisher } from '../workload-roles.ts';
import { BindingGraph } from './binding-graph.ts';
import { computePlannedEndUs, findLastTurnUs, maySendFewerThanPlanned } from './planned-size.ts';
import { ScenarioQueueSettings } from './queue-settings.ts';
import { listTargetQueues } from './retired-clients.ts';

export interface WaitingCopies {
  readonly copies: number;
  readonly queues: number;
}

export const NO_COPIES: WaitingCopies = { copies: 0, queues: 0 };

const LIMITING_KEYS = ['max-length', 'max-length-bytes', 'message-ttl', 'expires'];

/** Counts nothing where the file does not show that the copies arrive and stay. */
export function countWaitingCopies(scenario: Scenario): WaitingCopies {
  if (!isPredictable(scenario)) return NO_COPIES;
  const graph = new BindingGraph(scenario);
  const leftUs = findAbandonedQueues(scenario);
  const endUs = computePlannedEndUs(scenario);
  const queues = new Set<string>();
  let copies = 0;
  for (const spec of scenario.workloads.flatMap(listClientSpecs)) {
    if (!isPublisher(spec) || spec.expirationUs !== null) continue;
    const { startUs, stopUs, ratePerSecond, messages, routingKeys, headers } = spec;
    const untilUs = Math.min(stopUs ?? endUs, messages === null ? Infinity : findLastTurnUs(spec));
    const countFrom = (fromUs: number): number => {
      if (ratePerSecond === null) return fromUs <= startUs ? (messages ?? 0) : 0;
      return (Math.max(0, untilUs - Math.max(startUs, fromUs)) * ratePerSecond) / SECOND_US;
    };
    const variants = routingKeys.length * Math.max(1, headers.length);
    for (const queue of listTargetQueues(spec, graph)) {
      const own = countFrom(leftUs.get(queue) ?? Infinity) / variants;
      if (own > 0) queues.add(queue);
      copies += own;
    }
  }
  return { copies: Math.round(copies), queues: queues.size };
}

/** False if an alarm, a command, a link between brokers or a plugin's exchange may keep messages out of a queue. */
function isPredictable(scenario: Scenario): boolean {
  const { topology, chaos } = scenario;
  return (
    !maySendFewerThanPlanned(scenario) &&
    topology.parameters.length === 0 &&
    !topology.exchanges.some(({ type }) => type.startsWith('x-')) &&
    !chaos.some(({ action }) => action.verb === 'amqp' || action.verb === 'rabbitmqctl')
  );
}

/** The queues that keep all their messages, each with the time at which its last consumer stops. */
function findAbandonedQueues(scenario: Scenario): ReadonlyMap<string, number> {
  const settings = new ScenarioQueueSettings(scenario);
  const temporary = findTemporaryQueues(scenario.workloads);
  const keepsAll = (name: string): boolean =>
    !temporary.has(toPlainName(name)) &&
    LIMITING_KEYS.every(
      (key) => settings.of(formatDisplayName(getVhost(name), toPlainName(name)), key).length === 0,
    );
  const leftUs = new Map(
    collectDeclarations(scenario)
      .queues.filter(({ name }) => keepsAll(name))
      .map(({ name }) => [name, 0]),
  );
  for (const spec of scenario.workloads.flatMap(listClientSpecs))
    for (const queue of describeRole(spec).consumes) {
      const name = toResourceName(spec.vhost ?? DEFAULT_VHOST, queue);
      const knownUs = leftUs.get(name);
      if (knownUs !== undefined) leftUs.set(name, Math.max(knownUs, spec.stopUs ?? Infinity));
    }
  return leftUs;
}
