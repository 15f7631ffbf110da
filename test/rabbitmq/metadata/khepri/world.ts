/** Members of a metadata store on simulated VMs, and a process on each that makes changes. */
import { NO_RECORD } from '../../../../sim/kernel/record-values.ts';
import { defineTable } from '../../../../sim/rabbitmq/metadata/database.ts';
import { Khepri } from '../../../../sim/rabbitmq/metadata/khepri/khepri.ts';
import { METADATA_GROUP } from '../../../../sim/rabbitmq/metadata/khepri/request.ts';
import { Disk } from '../../../../sim/world/erlang/disk.ts';
import type { Vm } from '../../../../sim/world/erlang/vm.ts';
import { addressMember, type LocalQuery } from '../../../../sim/world/raft/raft-messages.ts';
import { RaftSafety } from '../../../../sim/world/raft/raft-safety.ts';
import { Recorder, SECOND, TestWorld } from '../../../world/erlang/world.ts';

const facts = defineTable<string>('facts', 'ram');

export class KhepriNode {
  readonly name: string;
  private readonly world: TestWorld;
  private readonly safety: RaftSafety;
  private readonly members: readonly string[];
  private readonly disk: Disk;
  vm!: Vm;
  khepri!: Khepri;
  worker!: Recorder;

  constructor(world: TestWorld, safety: RaftSafety, name: string, members: readonly string[]) {
    this.world = world;
    this.safety = safety;
    this.name = name;
    this.members = members;
    this.disk = new Disk(world.simulation, () => 2_000);
  }

  /** Boots a VM with the content of the disk, and starts the member in it. */
  start(): void {
    this.vm = this.world.vm(this.name, { disk: this.disk, netTicktimeUs: 60 * SECOND });
    this.worker = new Recorder(this.vm, `worker${this.world.nowS}`);
    this.khepri = new Khepri(this.vm, this.safety, new Set(this.members));
    this.khepri.start({ group: METADATA_GROUP, cluster: 1, members: this.members, config: null });
  }

  /** Sends a request to the node's own member. */
  ask(type: LocalQuery['type']): void {
    this.worker.ask(
      addressMember(this.name, METADATA_GROUP),
      type === 'force_shrink' ? { type, because: NO_RECORD } : { type },
      { reply: () => {}, failed: () => {} },
    );
  }

  /** Writes a fact. The returned object has the outcome of the change and its time. */
  write(key: string, value: string, seen: () => void = () => {}): ChangeOutcome {
    const outcome: ChangeOutcome = { is: 'open', atS: this.world.nowS };
    const ended = (is: ChangeOutcome['is']): void => {
      outcome.is = is;
      outcome.atS = this.world.nowS;
    };
    this.khepri.transaction(
      this.worker,
      { locks: [], suspends: false },
      (transaction) => transaction.write(facts, key, value),
      () => {
        ended('made');
        seen();
      },
      () => ended('timed out'),
    );
    return outcome;
  }

  read(key: string): string | undefined {
    return this.khepri.read(facts, key);
  }
}

export interface ChangeOutcome {
  is: 'open' | 'made' | 'timed out';
  atS: number;
}

/** The time at which tests begin. The store has settled by then, and each node has looked for silent nodes. */
const START_S = 10;

/** A cluster of three nodes. The first node leads the store. */
export function cluster(names = ['a', 'b', 'c']): { world: TestWorld; nodes: KhepriNode[] } {
  const world = new TestWorld();
  const safety = new RaftSafety();
  safety.newCluster();
  const nodes = names.map((name) => new KhepriNode(world, safety, name, names));
  for (const node of nodes) node.start();
  world.runUntil(1);
  nodes[0]!.ask('trigger_election');
  world.runUntil(START_S);
  return { world, nodes };
}
