/**
 * Gives queues the backlog with which the scenario starts them. Its messages count as published and confirmed at time
 * 0.
 */
import type { Journal } from '../../kernel/journal.ts';
import { Priority } from '../../kernel/virtual-clock.ts';
import { wait, type Task } from '../../kernel/task.ts';
import { getVersion } from '../../catalog/versions/versions.ts';
import type { Queue, Scenario, StartingBacklog } from '../../scenario/model.ts';
import { createProblem, ScenarioError } from '../../scenario/problem.ts';
import { isPublisher } from '../../scenario/workload-roles.ts';
import { Publisher } from '../../clients/publisher.ts';
import { BasicMessage } from '../../rabbitmq/broker/amqp/basic-message.ts';
import type { PolicyRecord } from '../../rabbitmq/broker/policies/policies.ts';
import { Backlog } from '../../rabbitmq/queues/shared/backlog.ts';
import { bulkConfirmed, bulkPublished, bulkRouted } from '../../world/records/bulk.ts';
import { confirmed, nacked } from '../../world/records/messages.ts';
import { toQueueKey } from '../../world/records/queue-key.ts';
import { toResourceName, formatDisplayName } from '../../world/records/resource-name.ts';
import { findLeaders } from './backlogs.ts';
import type { ClusterOptions, World } from './world.ts';

const MIRRORS_STARTED_US = 10_000_000;
/** The time after which a backlog is on disk, also past the page cache. */
const AT_REST_US = 40_000_000;

const PUBLISHED_SINGLY_MAX = 1_000_000;

/** A policy that keeps the queue unmirrored until it has its backlog; null if its mirrors start synchronised. */
export function findPolicyBeforeBacklog(
  { name, vhost, backlog }: Queue,
  { rabbitmq }: Scenario,
): PolicyRecord | null {
  if (backlog?.synchronised !== false || !getVersion(rabbitmq).mirrorsQueues) return null;
  return {
    name: `${name}-backlog`,
    vhost,
    pattern: `^${name.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`)}$`,
    definition: { 'ha-mode': 'exactly', 'ha-params': 1 },
    priority: Number.MAX_SAFE_INTEGER,
    applyTo: 'queues',
  };
}

export function* fillQueues(options: ClusterOptions, world: World): Task {
  const { scenario, simulation, backlogs } = options;
  const queues = scenario.topology.queues.filter(({ backlog }) => backlog !== undefined);
  if (queues.length === 0) return;
  // Mirrors start after the declaration has been answered.
  yield* wait((done) => simulation.after(MIRRORS_STARTED_US, Priority.world, done));
  const leaders = findLeaders(world);
  const hasPriorities = scenario.workloads.some((each) => isPublisher(each) && each.priorities.length > 0);
  const singly: Queue[] = [];
  for (const queue of queues) {
    const key = toQueueKey(queue.cluster ?? '', toResourceName(queue.vhost, queue.name));
    const [leader] = leaders.get(key) ?? [];
    if (leader === undefined || (hasPriorities && leader.type === 'quorum') || !leader.isPlain())
      singly.push(queue);
    else
      leader.put(recordBacklog(simulation.journal, key, queue, backlogs!.serials(queue.backlog!.messages)));
  }
  yield* wait((done) => simulation.after(AT_REST_US, Priority.world, done));
  // These come last, so that a message TTL starts shortly before time 0.
  for (const queue of singly) yield* wait((done) => publishSingly(options, queue, done));
  for (const queue of queues) {
    const policy = findPolicyBeforeBacklog(queue, scenario);
    if (policy !== null)
      yield* wait((done) =>
        world.nodes
          .get(queue.declareOn)!
          .commands()
          .clearPolicy(policy, () => done()),
      );
  }
}

/** The name under which the results list a backlog's messages. */
function nameBacklogPublisher({ cluster = '', vhost, name }: Queue): string {
  return `${toQueueKey(cluster, formatDisplayName(vhost, name))}-backlog`;
}

function recordBacklog(journal: Journal, key: string, queue: Queue, serial: number): Backlog {
  const { messages, bodyBytes } = queue.backlog!;
  const id = journal.intern(nameBacklogPublisher(queue));
  const message = { publisher: id, sequence: 1 };
  journal.record(bulkPublished, { workload: id, message, messages, elapsedUs: 0 });
  journal.record(bulkConfirmed, { message, messages, latencyUs: -1 });
  journal.record(bulkRouted, { message, messages, stride: 1, queue: journal.intern(key) });
  const backlog = new Backlog();
  const first = new BasicMessage(id, 1, '', queue.name, { persistent: true }, bodyBytes, serial);
  backlog.push({ first, count: messages, stride: 1 });
  return backlog;
}

/** For queues whose messages need the usual path. */
function publishSingly(options: ClusterOptions, queue: Queue, done: () => void): void {
  const { scenario, simulation, internet, markRule } = options;
  const { messages, bodyBytes }: StartingBacklog = queue.backlog!;
  if (messages > PUBLISHED_SINGLY_MAX) {
    const problem =
      'a stream, or a queue with a message TTL or priorities, can start with at most 1,000,000 messages';
    throw new ScenarioError([createProblem(scenario.source, queue.line, problem)]);
  }
  const name = nameBacklogPublisher(queue);
  const getCluster = (): string => queue.cluster ?? '';
  const publisher = new Publisher(
    {
      internet,
      markRule,
      findCluster: getCluster,
      answerTimeoutUs: getVersion(scenario.rabbitmq).answerTimeoutUs,
    },
    {
      name,
      workload: name,
      via: [queue.declareOn],
      vhost: queue.vhost,
      startUs: simulation.nowUs,
      stopUs: null,
      reconnectUs: null,
      heartbeatUs: 0,
    },
    {
      exchange: '',
      routingKeys: [queue.name],
      ratePerSecond: null,
      messages,
      confirms: true,
      persistent: true,
      mandatory: false,
      bodyBytes,
      headers: [],
      expirationUs: null,
      priorities: [],
      confirmTimeoutUs: null,
      republishUnconfirmed: false,
      maxInFlight: null,
    },
  );
  let unanswered = messages;
  for (const type of [confirmed, nacked])
    simulation.journal.on(type, ({ publisher: id }) => {
      if (id !== publisher.id) return;
      unanswered -= 1;
      if (unanswered > 0) return;
      simulation.after(0, Priority.world, () => {
        publisher.close();
        done();
      });
    });
}
