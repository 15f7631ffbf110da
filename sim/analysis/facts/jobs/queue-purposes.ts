/** Reads from the scenario what each queue is for, such as delaying retries or catching unroutable messages. */
import { omitCluster } from '../../../world/records/queue-key.ts';
import { DEFAULT_VHOST, formatDisplayName } from '../../../world/records/resource-name.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { ScenarioQueueSettings } from '../../../scenario/queries/queue-settings.ts';
import { isSubscriber } from '../../../scenario/workload-roles.ts';

export type WorkScenario = Pick<Scenario, 'workloads'> & Partial<Scenario>;

export class QueuePurposes {
  private settings: ScenarioQueueSettings | undefined;
  private catchAllQueues: ReadonlySet<string> | undefined;

  /**
   * `delayQueues` are the delay queues that the brokers had at the end, including the ones that clients declare on
   * demand.
   */
  constructor(
    private readonly scenario: WorkScenario,
    private readonly delayQueues: ReadonlySet<string> = new Set(),
  ) {}

  /** True if the queue has both a TTL and a dead-letter exchange. */
  expiresOnward(queue: string): boolean {
    if (this.delayQueues.has(queue)) return true;
    return this.read(queue, 'dead-letter-exchange') !== undefined && this.hasTtl(queue);
  }

  /** What keeps a queue that is meant for retries of `home` from sending them back. Null for any other queue. */
  findRetryDefect(queue: string, home: string): 'TTL' | 'dead-letter exchange' | null {
    const isNamed = this.scenario.workloads
      .filter(isSubscriber)
      .some(
        ({ retry, vhost = DEFAULT_VHOST }) =>
          retry?.queue !== undefined && formatDisplayName(vhost, retry.queue) === omitCluster(queue),
      );
    // A policy for all queues also gives their dead-letter queue a route, but not one of its own.
    const hasOwnRoute =
      this.read(queue, 'dead-letter-exchange') !== undefined &&
      ['dead-letter-exchange', 'dead-letter-routing-key'].some(
        (key) => this.read(queue, key) !== this.read(home, key),
      );
    if (!isNamed && !hasOwnRoute) return null;
    return this.hasTtl(queue) ? 'dead-letter exchange' : 'TTL';
  }

  /** True if the queue is bound to an alternate exchange, so that it gets what no other queue wanted. */
  collectsUnroutable(queue: string): boolean {
    this.catchAllQueues ??= this.listCatchAllQueues();
    return this.catchAllQueues.has(omitCluster(queue));
  }

  private listCatchAllQueues(): ReadonlySet<string> {
    const { exchanges = [], policies = [], bindings = [] } = this.scenario.topology ?? {};
    const tables = [...exchanges.map((each) => each.arguments), ...policies.map((each) => each.definition)];
    const alternates = new Set(tables.map((table) => table['alternate-exchange']));
    const bound = bindings.filter(({ source }) => alternates.has(source));
    return new Set(bound.map(({ vhost, destination }) => formatDisplayName(vhost, destination)));
  }

  private hasTtl(queue: string): boolean {
    return (
      this.read(queue, 'message-ttl') !== undefined ||
      this.scenario.workloads.some((each) => 'expirationUs' in each && each.expirationUs !== null)
    );
  }

  private read(queue: string, key: string): unknown {
    if (this.scenario.topology === undefined) return undefined;
    this.settings ??= new ScenarioQueueSettings(this.scenario as Scenario);
    return (this.settings.of(queue, key)[0] ?? this.settings.of(omitCluster(queue), key)[0])?.value;
  }
}
