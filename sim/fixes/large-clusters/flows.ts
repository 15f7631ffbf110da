/**
 * Splits a scenario into flows: queues with the clients that use them, and with the queues that share their messages
 * through fan-out or dead-lettering. No message passes from one flow to another, except into a shared dead-letter
 * queue. Two flows with the same signature differ only in their names.
 */
import { getOrInsert, groupBy } from '../../kernel/get-or-insert.ts';
import type { FieldTable, Policy, Queue, Scenario, Workload } from '../../scenario/model.ts';
import { listDeclaredTargets, listClientSpecs } from '../../scenario/workload-clients.ts';
import { describeRole, isForwarder } from '../../scenario/workload-roles.ts';
import { compilePattern } from '../../rabbitmq/broker/amqp/pattern.ts';
import { DEFAULT_VHOST, toPlainName, toResourceName, getVhost } from '../../world/records/resource-name.ts';
import { Routes } from '../../scenario/predictions/routes.ts';

export interface QueueFlow {
  /** Names include the virtual host. In flows with the same signature, the nth queues and clients correspond. */
  readonly queues: readonly string[];
  readonly clients: readonly FlowClient[];
  /** Equal for flows that differ only in their names. Null for a flow that no other can stand for. */
  readonly signature: string | null;
}

/** A workload, or one client of a workload that uses `{n}`. */
export interface FlowClient {
  readonly workload: Workload;
  /** The value of `{n}`; 1 for other workloads. */
  readonly number: number;
}

/** A queue or a client. */
interface FlowPart {
  readonly subject: string | FlowClient;
  /** Everything that affects its behaviour, without names. */
  readonly traits: unknown[];
  /** For each way in which it uses queues, the queues that this reaches. */
  readonly uses: (readonly QueuePart[])[];
  isUnique: boolean;
  /** A part of the same flow, or null for the part that identifies the flow. */
  parent: FlowPart | null;
}

interface QueuePart extends FlowPart {
  readonly subject: string;
  /** The arguments of each of its declarations. */
  readonly tables: FieldTable[];
  readonly policies: readonly Policy[];
  /** The routing keys of the messages that reach it; null stands for any key. */
  readonly keys: Set<string | null>;
  readonly deadLetterSources: Set<QueuePart>;
}

/** A dead-letter queue with this many sources serves the whole cluster, and does not tie its sources together. */
const SHARED_FROM = 3;
const DEAD_LETTER_EXCHANGE = 'dead-letter-exchange';
const DEAD_LETTER_KEY = 'dead-letter-routing-key';

export function findFlows(scenario: Scenario): readonly QueueFlow[] {
  return new FlowGraph(scenario).flows();
}

/** A client with the `queues` that it names, and the `targets` that each of its routing keys reaches. */
export interface ClientRoutes extends FlowClient {
  readonly queues: readonly string[];
  readonly targets: readonly (readonly string[])[];
}

export interface ScenarioRoutes {
  readonly clients: readonly ClientRoutes[];
  /** Every queue, with the queues that each kind of its dead letters reaches. */
  readonly deadLetters: ReadonlyMap<string, ClientRoutes['targets']>;
}

export function findRoutes(scenario: Scenario): ScenarioRoutes {
  return new FlowGraph(scenario).listRoutes();
}

function nameUses({ uses }: FlowPart): ClientRoutes['targets'] {
  return uses.map((queues) => queues.map(({ subject }) => subject));
}

class FlowGraph {
  private readonly queues = new Map<string, QueuePart>();
  private readonly clients: FlowPart[] = [];
  private readonly routes: Routes;
  private readonly listPolicies: (resource: string) => readonly Policy[];
  private readonly listPermissions: (resource: string) => readonly unknown[];
  /** Routing keys that have reached a queue, and have not been followed through its dead-letter exchange yet. */
  private readonly arrivals: (readonly [QueuePart, string | null])[] = [];

  constructor(scenario: Scenario) {
    const { topology, workloads } = scenario;
    this.listPolicies = createMatcher([...topology.policies, ...(topology.operatorPolicies ?? [])]);
    this.listPermissions = createMatcher(
      topology.permissions.flatMap(({ vhost, configure, write, read }, nth) =>
        [configure, write, read].map((pattern, access) => ({ vhost, pattern, nth, access })),
      ),
    );
    for (const queue of topology.queues) this.declare(queue);
    const specs = workloads.flatMap((workload) =>
      listClientSpecs(workload).map((spec, nth) => ({
        spec,
        part: this.addClient({ workload, number: nth + 1 }, spec),
      })),
    );
    this.routes = new Routes(scenario, new Set(this.queues.keys()));
    for (const { exchange, queue } of this.routes.bindings) this.bind(exchange, this.queue(queue));
    for (const { spec, part } of specs) this.publish(part, spec);
    // The list grows while it is walked, until dead letters reach no further queue with a new key.
    for (const [queue, key] of this.arrivals) this.deadLetter(queue, key);
  }

  flows(): readonly QueueFlow[] {
    const parts = [...this.queues.values(), ...this.clients];
    const shared = new Set([...this.queues.values()].filter(isSharedDeadLetterQueue));
    for (const queue of shared) queue.isUnique = true;
    for (const part of parts)
      for (const used of part.uses.flat())
        if (typeof part.subject !== 'string' || !shared.has(used)) join(part, used);
    return [...groupBy(parts, findRoot).values()].map(buildFlow);
  }

  listRoutes(): ScenarioRoutes {
    const clients = this.clients.map((part) => {
      const [queues = [], ...targets] = nameUses(part);
      return { ...(part.subject as FlowClient), queues, targets };
    });
    return { clients, deadLetters: new Map([...this.queues].map(([name, part]) => [name, nameUses(part)])) };
  }

  private queue(name: string): QueuePart {
    return getOrInsert(this.queues, name, () => {
      const policies = this.listPolicies(name);
      return {
        subject: name,
        traits: [getVhost(name), policies.map((policy) => policy.name), this.listPermissions(name)],
        uses: [],
        // Each client that declares the empty name gets a queue that the broker names.
        isUnique: toPlainName(name) === '',
        parent: null,
        tables: [],
        policies,
        keys: new Set(),
        deadLetterSources: new Set(),
      };
    });
  }

  private declare(row: Queue): void {
    const queue = this.queue(toResourceName(row.vhost, row.name));
    queue.tables.push(row.arguments);
    queue.traits.push({ ...row, name: undefined, line: undefined });
  }

  private addClient(client: FlowClient, spec: Workload): FlowPart {
    const { vhost = DEFAULT_VHOST } = spec;
    const named = (name: string): QueuePart => this.queue(toResourceName(vhost, name));
    const others = 'otherQueues' in spec ? (spec.otherQueues ?? []) : [];
    const declaredQueues = 'queue' in spec ? [spec.queue, ...others].map(named) : [];
    if ('declare' in spec && spec.declare !== null)
      for (const queue of declaredQueues) queue.tables.push(spec.declare.arguments);
    for (const { name, declaration } of listDeclaredTargets(spec))
      named(name).tables.push(declaration.arguments);
    const { requestQueue, churnsQueues } = describeRole(spec);
    if (requestQueue !== null) this.arrive(declaredQueues[0]!, requestQueue);
    const part: FlowPart = {
      subject: client,
      // A numbered workload's name is a trait, so it matches no other: only its last clients can be left out.
      traits: [spec.numbered === true ? spec.name : '', omitNames(spec)],
      uses: [declaredQueues],
      isUnique: churnsQueues,
      parent: null,
    };
    this.clients.push(part);
    return part;
  }

  private bind(exchange: string, queue: QueuePart): void {
    queue.traits.push(this.describe(exchange));
    if (!this.routes.isOpaque(exchange)) return;
    queue.isUnique = true;
    this.arrive(queue, null);
  }

  private publish(client: FlowPart, spec: Workload): void {
    const { publishes } = describeRole(spec);
    if (publishes === null) return;
    const { exchange, routingKeys } = publishes;
    for (const key of routingKeys)
      this.send(client, toResourceName(spec.vhost ?? DEFAULT_VHOST, exchange), key);
  }

  /** Follows every matching policy, not only the one in force, because a fix may change the type of the queue. */
  private deadLetter(queue: QueuePart, key: string | null): void {
    const hasOwnKey = queue.tables.some((table) => `x-${DEAD_LETTER_KEY}` in table);
    const keys = [...collectTexts(queue, DEAD_LETTER_KEY), ...(hasOwnKey ? [] : [key])];
    for (const exchange of collectTexts(queue, DEAD_LETTER_EXCHANGE))
      for (const each of keys)
        for (const target of this.send(queue, toResourceName(getVhost(queue.subject), exchange), each))
          target.deadLetterSources.add(queue);
  }

  private send(sender: FlowPart, exchange: string, key: string | null): readonly QueuePart[] {
    const targets = this.routes.queuesFor(exchange, key).map((name) => this.queue(name));
    sender.traits.push(this.describe(exchange));
    sender.uses.push(targets);
    sender.isUnique ||= this.routes.isOpaque(exchange);
    for (const target of targets) this.arrive(target, key);
    return targets;
  }

  private arrive(queue: QueuePart, key: string | null): void {
    if (!queue.keys.has(key)) this.arrivals.push([queue, key]);
    queue.keys.add(key);
  }

  private describe(exchange: string): unknown {
    const policies = this.listPolicies(exchange).map(({ name }) => name);
    return [this.routes.describe(exchange), policies, this.listPermissions(exchange)];
  }
}

/** Returns a function that finds the rows whose pattern matches a queue or an exchange. */
function createMatcher<Row extends { readonly vhost: string; readonly pattern: string }>(
  rows: readonly Row[],
): (resource: string) => readonly Row[] {
  const patterns = rows.map(({ pattern }) => compilePattern(pattern));
  return (resource) =>
    rows.filter(
      ({ vhost }, nth) => vhost === getVhost(resource) && patterns[nth]!.matches(toPlainName(resource)),
    );
}

function collectSettings({ tables, policies }: QueuePart, key: string): readonly unknown[] {
  return [...tables.map((table) => table[`x-${key}`]), ...policies.map(({ definition }) => definition[key])];
}

function collectTexts(queue: QueuePart, key: string): readonly string[] {
  return [...new Set(collectSettings(queue, key).filter((value) => typeof value === 'string'))];
}

/** A queue with a length limit is not shared, because it fills up sooner the more sources it has. */
function isSharedDeadLetterQueue(queue: QueuePart): boolean {
  const limits = [...collectSettings(queue, 'max-length'), ...collectSettings(queue, 'max-length-bytes')];
  return queue.deadLetterSources.size >= SHARED_FROM && limits.every((limit) => limit === undefined);
}

/** The settings of a client without the fields that `uses` and the traits of queues stand for. */
function omitNames(spec: Workload): object {
  const unrouted = { exchange: undefined, routingKeys: undefined };
  return {
    ...spec,
    ...unrouted,
    name: undefined,
    line: undefined,
    queue: undefined,
    otherQueues: undefined,
    bind: 'bind' in spec && spec.bind?.length,
    publish: isForwarder(spec) && { ...spec.publish, ...unrouted },
  };
}

/** Equal for clients that differ only in names, placement and rate. */
export function describeClient({ workload }: FlowClient): string {
  return JSON.stringify({
    ...omitNames(workload),
    via: workload.via.length,
    vhost: '',
    user: '',
    ratePerSecond: 0,
  });
}

function findRoot(part: FlowPart): FlowPart {
  let root = part;
  while (root.parent !== null) root = root.parent;
  if (root !== part) part.parent = root;
  return root;
}

function join(a: FlowPart, b: FlowPart): void {
  const [root, other] = [findRoot(a), findRoot(b)];
  if (root !== other) other.parent = root;
}

function buildFlow(parts: readonly FlowPart[]): QueueFlow {
  const places = new Map(parts.map((part, nth) => [part, nth]));
  const described = parts.map(({ traits, uses }) => [
    traits,
    uses.map((queues) => queues.map((queue) => places.get(queue) ?? queue.subject)),
  ]);
  // The queues that dead letters reach are in `uses`, so only the presence of these arguments counts.
  const routed = new Set([`x-${DEAD_LETTER_EXCHANGE}`, `x-${DEAD_LETTER_KEY}`]);
  const subjects = parts.map(({ subject }) => subject);
  return {
    queues: subjects.filter((subject) => typeof subject === 'string'),
    clients: subjects.filter((subject) => typeof subject !== 'string'),
    signature: parts.some(({ isUnique }) => isUnique)
      ? null
      : JSON.stringify(described, (key, value: unknown) => routed.has(key) || value),
  };
}
