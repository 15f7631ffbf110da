/**
 * Checks the memory and disk of every node once a second, and keeps what the result says about them. The checks write
 * no records unless an alarm changes, and the limit on events does not count them.
 */
import { Priority, type Simulation } from '../../../kernel/virtual-clock.ts';
import type { NodeResources, ResourceSeries } from '../../../world/records/resource-metrics.ts';
import { alarmCause, type Resource } from '../../../world/records/resources.ts';
import type { World, WorldNode } from '../world.ts';
import type { AlarmLog } from './alarm-log.ts';
import { summariseNodeResources } from './node-metrics.ts';
import { UsageRecorder } from './usage-recorder.ts';
import { SECOND_US } from '../../../time.ts';

/** Checks come just after the steps of fast-forward, and before it moves a backlog. */
const PHASE_US = SECOND_US / 4;

export class ResourceWatch {
  /** Number of simulation events that were checks. */
  events = 0;
  private readonly originUs: number;
  private readonly nodes: readonly WorldNode[];
  private readonly limits: readonly NodeResources['limits'][];
  private readonly recorders: readonly Readonly<Record<Resource, UsageRecorder>>[] | null;
  private closed: { metrics: Record<string, NodeResources>; series: ResourceSeries | undefined } | null =
    null;

  /** Time 0 of the scenario is now. */
  constructor(
    private readonly simulation: Simulation,
    world: World,
    private readonly alarms: AlarmLog,
    keepsSeries: boolean,
  ) {
    this.originUs = simulation.nowUs;
    const nodes = [...world.nodes.values()];
    this.nodes = nodes;
    this.limits = nodes.map(({ resources }) => resources.settings.sizes);
    const causeOn: AlarmLog['causeOn'] = (node) => world.nodes.get(node)!.resourceGuard.lastCause;
    alarms.causeOn = causeOn;
    for (const { resourceGuard } of nodes) resourceGuard.arm();
    simulation.journal.on(alarmCause, () => {
      for (const { resources } of nodes) resources.limitsCatchingUp = true;
    });
    this.recorders = keepsSeries ? nodes.map((node) => this.record(node)) : null;
    const checkAll = simulation.operation(() => {
      this.events += 1;
      if (this.closed !== null) return;
      for (const { resourceGuard } of nodes) resourceGuard.check();
      simulation.post(SECOND_US, Priority.world, checkAll, 0, 0);
    });
    simulation.post(PHASE_US, Priority.world, checkAll, 0, 0);
    const checkOne = simulation.operation((at) => {
      this.events += 1;
      if (this.closed === null) nodes[at]!.resourceGuard.check();
    });
    nodes.forEach(({ resources }, at) => {
      const checkNow = (): void => void simulation.post(0, Priority.world, checkOne, at, 0);
      resources.onSurge = checkNow;
    });
  }

  /** The metrics up to now, or up to `close`. */
  summarise(): Record<string, NodeResources> {
    const summariseNode = (node: WorldNode, at: number): NodeResources =>
      summariseNodeResources(node, this.limits[at]!, this.alarms.of(node.name), this.originUs);
    return (
      this.closed?.metrics ??
      Object.fromEntries(this.nodes.map((node, at) => [node.name, summariseNode(node, at)]))
    );
  }

  /** Undefined unless the series are kept. */
  series(): ResourceSeries | undefined {
    if (this.closed !== null) return this.closed.series;
    const { recorders, nowUs } = this;
    if (recorders === null) return undefined;
    return Object.fromEntries(
      recorders.map(({ memory, disk }, at) => [
        this.nodes[at]!.name,
        { memory: memory.series(nowUs), disk: disk.series(nowUs) },
      ]),
    );
  }

  /** Call when the workloads close: the final drain is not part of the scenario. */
  close(): void {
    for (const { resources, resourceGuard } of this.nodes) {
      resources.refresh();
      resourceGuard.disarm();
    }
    this.closed = { metrics: this.summarise(), series: this.series() };
  }

  private get nowUs(): number {
    return this.simulation.nowUs - this.originUs;
  }

  private record({ resources }: WorldNode): Readonly<Record<Resource, UsageRecorder>> {
    const memory = new UsageRecorder(resources.usage.memory);
    const disk = new UsageRecorder(resources.usage.disk);
    const note = (): void => {
      memory.note(this.nowUs);
      disk.note(this.nowUs);
    };
    resources.onSample = note;
    note();
    return { memory, disk };
  }
}
