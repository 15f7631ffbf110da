/**
 * Faults and steps of `chaos` that only a node has, on a simulated node. `RabbitNode` has the faults of its host, such
 * as `kill`.
 */
import type { QueueRecord } from '../../rabbitmq/broker/queue-record.ts';
import { TaskProcess } from '../../world/erlang/task-process.ts';
import { listKnownQueues } from '../../rabbitmq/node/queue-info.ts';
import type { RabbitNode } from '../../rabbitmq/node/rabbit-node.ts';
import { getMirrors } from '../../rabbitmq/queues/classic/mirror-lists.ts';
import { toGroupName } from '../../rabbitmq/queues/quorum/queue-group.ts';
import { Member } from '../../world/raft/member.ts';
import { operator } from '../../world/records/cluster.ts';
import { toDisplayName } from '../../world/records/resource-name.ts';
import type { SimulatedTargetNode } from '../../scenario/chaos/target.ts';
import type { Duration } from '../../scenario/model.ts';
import { getVersion } from '../../catalog/versions/versions.ts';
import { NO_RECORD } from '../../kernel/record-values.ts';
import type { StepReport } from '../../world/records/step-report.ts';
import { toBootReport } from '../../scenario/chaos/reports.ts';

export class NodeFaults implements SimulatedTargetNode {
  constructor(
    private readonly rabbit: RabbitNode,
    /** Returns a function that draws durations of fsyncs, in µs. `null` stands for the disk's usual duration. */
    private readonly drawFsync: (fsync: Duration | null) => () => number,
  ) {}

  get isDown(): boolean {
    return this.rabbit.vm === null;
  }

  startAs(minor: string, done: (report: StepReport) => void): void {
    const { journal, simulation, name } = this.rabbit;
    const { because } = simulation;
    const version = getVersion(minor);
    this.rabbit.start((error) => {
      const output =
        error === null ? `started as RabbitMQ ${version.release.rabbitmq}` : `BOOT FAILED\n${error}`;
      const fields = { command: `start as ${version.name}`, on: name, exit: error === null ? 0 : 1, output };
      journal.record(operator, fields);
      const report = toBootReport(name, error);
      const events = [{ event: 'operator', fields } as const];
      simulation.runCausedBy(because, () => done({ ...report, events }));
    }, version);
  }

  shutDown(done: () => void): void {
    const { simulation } = this.rabbit;
    const { because } = simulation;
    if (this.isDown) done();
    else this.rabbit.stop(simulation.continued(done), because);
  }

  resetConnection(peer: string): boolean {
    const { vm } = this.rabbit;
    if (vm === null) return false;
    const wasConnected = vm.netKernel.isConnected(peer);
    vm.netKernel.disconnect(peer, 'connection_closed');
    // Shovels and federation links are connections, too.
    return vm.machine.resetConnectionsTo(peer, vm.simulation.because) || wasConnected;
  }

  crashQueue(queue: string): boolean {
    const { vm } = this.rabbit;
    const processes = this.queuesCalled(queue).flatMap((record) => {
      const member = record.quorum === undefined ? undefined : vm?.whereis(toGroupName(record.name));
      if (member !== undefined) return [member];
      return [record.pid, ...getMirrors(record).slavePids].flatMap((pid) =>
        pid !== null && vm?.isProcessAlive(pid) === true ? [pid.process] : [],
      );
    });
    for (const process of processes) process.crash();
    return processes.length > 0;
  }

  stopMember(queue: string): boolean {
    const members = this.queuesCalled(queue)
      .map((record) => record.quorum && this.rabbit.vm?.whereis(toGroupName(record.name)))
      .filter((process) => process instanceof Member);
    for (const member of members) member.shutdownFor(this.rabbit.simulation.because);
    return members.length > 0;
  }

  /**
   * Starts the stopped members of quorum queues on this node from their disk, if `queue` has one among them. Queues
   * that this node still leads by the metadata are left out. On a node that is down nothing happens: members start with
   * their node.
   */
  startMember(queue: string): void {
    const { vm, application } = this.rabbit;
    if (application === null || vm === null) return;
    if (!this.queuesCalled(queue).some(({ name }) => vm.whereis(toGroupName(name)) === undefined)) return;
    const { context } = application;
    const steps = new TaskProcess(vm, 'ra:restart_server');
    context.queueTypes.get('quorum')?.revive?.(context, steps, () => steps.finish());
  }

  suspendProcess(name: string): boolean {
    const process = this.rabbit.vm?.whereis(name);
    process?.suspendBy(this);
    return process !== undefined;
  }

  resumeProcess(name: string): void {
    this.rabbit.vm?.whereis(name)?.resumeBy(this);
  }

  fillMemory(full: boolean): void {
    this.rabbit.resources.fillMemory(full, this.rabbit.simulation.because);
  }

  fillDisk(full: boolean): void {
    this.rabbit.resources.fillDisk(full, this.rabbit.simulation.because);
  }

  setFsync(fsync: Duration | null): void {
    this.rabbit.disk.setSpeed(
      this.drawFsync(fsync),
      fsync === null ? NO_RECORD : this.rabbit.simulation.because,
    );
  }

  wipeDisk(): void {
    this.rabbit.loseDisk();
  }

  /** Queues that this node knows under this name in results. */
  private queuesCalled(shown: string): readonly QueueRecord[] {
    const { application } = this.rabbit;
    if (application?.isUp !== true) return [];
    return listKnownQueues(application.context).flatMap(({ record }) =>
      toDisplayName(record.name) === shown ? [record] : [],
    );
  }
}
