/**
 * The real cluster as a target for steps of `chaos`. Faults of the network are rules of the packet filter. A kill is
 * SIGKILL: the kernel closes the VM's sockets, and peers and clients notice at once. A power cut first disconnects the
 * host from the switch, so that nobody is notified. A freeze is SIGSTOP. Commands of operators run RabbitMQ's own
 * tools, which need some time to start.
 *
 * All methods only start their work. Errors end the run. The ends of faults are not recorded.
 */
import type { ClientLoop } from '../adapters/clients/paced-loop.ts';
import type { CommandLine, TargetHost } from '../../scenario/chaos/target.ts';
import type { ExternalCluster } from '../adapters/clients/external-target.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { RealCluster } from './cluster.ts';
import { prepareImport } from './definitions.ts';
import { resetConnections } from './network.ts';
import { RealLinks } from './real-links.ts';

export class RealTarget implements ExternalCluster {
  readonly links: RealLinks;
  /** Durations of command line tools, in seconds. */
  readonly commandSeconds: number[] = [];
  /** Settles when the last action on a host is done, by host. Actions on one host happen one after the other. */
  private readonly underWay = new Map<string, Promise<void>>();

  constructor(
    private readonly cluster: RealCluster,
    scenario: Scenario,
    private readonly loop: ClientLoop,
  ) {
    this.links = new RealLinks(cluster, scenario, (work) => this.carryOut(work));
  }

  host(name: string): TargetHost {
    const signal = (signal: NodeJS.Signals): void =>
      this.inTurn(name, async () => this.cluster.host(name).signal(signal));
    return {
      kill: () => signal('SIGKILL'),
      powerOff: () => {
        const isOff = this.links.disconnect(name);
        this.inTurn(name, async () => {
          await isOff;
          this.cluster.host(name).signal('SIGKILL');
        });
      },
      freeze: () => signal('SIGSTOP'),
      unfreeze: () => signal('SIGCONT'),
      start: () => this.inTurn(name, () => this.start(name)),
    };
  }

  resetConnection(node: string, peer: string): void {
    this.carryOut(() => resetConnections(this.cluster.host(node).address, this.cluster.host(peer).address));
  }

  fillDisk(node: string, isFull: boolean): void {
    this.inTurn(node, async () => this.cluster.disks.get(node)?.fill(isFull));
  }

  shutDown(node: string, done: () => void): void {
    this.carryOut(async () => {
      await this.cluster.node(node).tool('rabbitmqctl', ['stop']);
      done();
    });
  }

  runCommand(
    { verb, words, on, imports }: CommandLine,
    done: (exitCode: number, output: string) => void,
  ): void {
    const beganMs = performance.now();
    this.carryOut(async () => {
      const node = this.cluster.node(on);
      const file = imports === undefined ? null : node.keep(prepareImport(imports.text));
      const typed = words.map((word) => (file !== null && word === imports?.name ? file : word));
      const { exit, stdout, stderr } = await node.tool(verb, typed);
      this.commandSeconds.push((performance.now() - beganMs) / 1_000);
      done(exit ?? -1, `${stdout}${stderr}`.trim().slice(0, 2_000));
    });
  }

  private async start(name: string): Promise<void> {
    await this.links.reconnect(name);
    const host = this.cluster.host(name);
    if (host.processId() === null) host.start();
  }

  /** On an idle host the work begins at once, so that a kill precedes a publish of the same instant, as simulated. */
  private inTurn(name: string, work: () => Promise<void>): void {
    const turn = (this.underWay.get(name)?.then(work) ?? work()).catch(this.loop.fail).finally(() => {
      if (this.underWay.get(name) === turn) this.underWay.delete(name);
    });
    this.underWay.set(name, turn);
  }

  private carryOut(work: () => Promise<void>): void {
    void work().catch(this.loop.fail);
  }
}
