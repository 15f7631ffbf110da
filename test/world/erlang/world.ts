/** A few VMs on a network, for tests of the rooms that use Erlang processes. */
import { Disk } from '../../../sim/world/erlang/disk.ts';
import { ErlangProcess } from '../../../sim/world/erlang/erlang-process.ts';
import { defineName, type Message, type RegisteredName } from '../../../sim/world/erlang/message.ts';
import { Vm } from '../../../sim/world/erlang/vm.ts';
import { Scheduler } from '../../../sim/kernel/process-execution.ts';
import { Simulation } from '../../../sim/kernel/virtual-clock.ts';
import { Internet } from '../../../sim/world/network/dial.ts';
import { Network, PERFECT_LINK } from '../../../sim/world/network/network.ts';

export const SECOND = 1_000_000;
export const TICKTIME_US = 8 * SECOND;

export class TestWorld {
  readonly simulation: Simulation;
  readonly scheduler: Scheduler;
  readonly network: Network;
  readonly internet: Internet;
  private creations = 0;

  constructor(seed = 'test') {
    this.simulation = new Simulation({ seed });
    this.scheduler = new Scheduler(this.simulation);
    this.network = new Network(this.simulation, () => PERFECT_LINK);
    this.internet = new Internet(this.simulation, this.network);
  }

  vm(
    node: string,
    options: { cookie?: string; tickPhaseUs?: number; netTicktimeUs?: number; disk?: Disk } = {},
  ): Vm {
    this.creations++;
    return new Vm(this.scheduler, this.internet, {
      node,
      creation: this.creations,
      disk: options.disk ?? new Disk(this.simulation, () => 2_000),
      markRule: () => {},
      netTicktimeUs: options.netTicktimeUs ?? TICKTIME_US,
      cookie: options.cookie ?? 'cookie',
      tickPhaseUs: options.tickPhaseUs ?? 0,
    });
  }

  cut(a: string, b: string): void {
    this.network.link(a, b).cut();
    this.network.link(b, a).cut();
  }

  heal(a: string, b: string): void {
    this.network.link(a, b).heal();
    this.network.link(b, a).heal();
  }

  runUntil(seconds: number): void {
    this.simulation.run({ untilUs: Math.round(seconds * SECOND), maxEvents: 10_000_000 });
  }

  get nowS(): number {
    return this.simulation.nowUs / SECOND;
  }
}

/** A process that keeps all received messages, with their times. */
export class Recorder extends ErlangProcess<Message> {
  readonly received: { atS: number; message: Message }[] = [];

  constructor(vm: Vm, name = 'recorder') {
    super(vm, name);
    vm.register(name, this);
  }

  protected handleMessage(message: Message): void {
    this.received.push({ atS: this.nowUs / SECOND, message });
  }

  types(): string[] {
    return this.received.map(({ message }) => message.type);
  }

  tell({ node, name }: RegisteredName, message: Message): void {
    this.send({ node, name: defineName<Message>(name) }, message);
  }

  watch(to: { node: string; name: string }): void {
    this.monitor(to);
  }
}
