/** Mnesia on simulated VMs, for tests of the replicated metadata. */
import { defineTable, type Table, type Transaction } from '../../../../sim/rabbitmq/metadata/database.ts';
import { MembershipService } from '../../../../sim/rabbitmq/metadata/mnesia/membership.ts';
import { Mnesia } from '../../../../sim/rabbitmq/metadata/mnesia/mnesia.ts';
import {
  MnesiaDirectory,
  SCHEMA_KEY,
  schemaTable,
  type SchemaNode,
} from '../../../../sim/rabbitmq/metadata/mnesia/directory.ts';
import type { Vm } from '../../../../sim/world/erlang/vm.ts';
import { Recorder, TestWorld } from '../../../world/erlang/world.ts';

export const facts = defineTable<string>('facts', 'ram');
export const invariants = defineTable<string>('laws', 'disc');

export class MnesiaNode {
  readonly directory = new MnesiaDirectory();
  readonly world: TestWorld;
  readonly name: string;
  vm!: Vm;
  mnesia!: Mnesia;
  worker!: Recorder;
  private membership: MembershipService | undefined;
  loadedAtS: number | null = null;
  stoodAlone = false;
  readonly inconsistencies: string[] = [];

  /** `ramNodes` are the members that keep nothing on disk. */
  constructor(world: TestWorld, name: string, members: readonly string[], ramNodes: readonly string[] = []) {
    this.world = world;
    this.name = name;
    const schema = members.map((member): SchemaNode => {
      return { name: member, type: ramNodes.includes(member) ? 'ram' : 'disc' };
    });
    this.directory.discTables.set(schemaTable.name, new Map([[SCHEMA_KEY, schema]]));
  }

  /** Boots a VM, if there is none, and Mnesia in it. */
  start(): void {
    if (this.vm === undefined || !this.vm.isAlive) this.vm = this.world.vm(this.name);
    this.loadedAtS = null;
    this.worker = new Recorder(this.vm, `worker${this.world.nowS}`);
    this.mnesia = new Mnesia(this.vm, this.directory, {
      loaded: () => {
        this.loadedAtS = this.world.nowS;
        this.membership = new MembershipService(this.vm, this.mnesia);
      },
      standsAlone: () => {
        this.stoodAlone = true;
      },
      inconsistentDatabase: (peer) => this.inconsistencies.push(peer),
    });
    this.mnesia.start();
  }

  stop(): void {
    this.membership?.exit('shutdown');
    this.mnesia.exit('shutdown');
  }

  /** Writes a record. Returns a function that gives the time at which the transaction ended, or null before that. */
  write(of: Table<string>, key: string, value: string): () => number | null {
    return this.change([`${of.name}/${key}`], (transaction) => transaction.write(of, key, value));
  }

  /** Adds one to a number. Returns the same kind of function as `write`. */
  count(key = 'count'): () => number | null {
    return this.change([`facts/${key}`], (transaction) => {
      transaction.write(facts, key, String(Number(transaction.read(facts, key) ?? '0') + 1));
    });
  }

  change(locks: readonly string[], body: (transaction: Transaction) => void): () => number | null {
    let doneAtS: number | null = null;
    const options = { locks, suspends: false };
    this.mnesia.transaction(this.worker, options, body, () => (doneAtS = this.world.nowS));
    return () => doneAtS;
  }

  /** All records in this node's copy. */
  content(): string[] {
    return [facts, invariants].flatMap((of) =>
      [...this.mnesia.entries(of)].map(([key, value]) => `${of.name}/${key}=${value}`).toSorted(),
    );
  }
}

export function cluster(names = ['a', 'b', 'c'], start = true): { world: TestWorld; nodes: MnesiaNode[] } {
  const world = new TestWorld();
  const nodes = names.map((name) => new MnesiaNode(world, name, names));
  if (start) {
    for (const node of nodes) node.start();
    world.runUntil(2);
  }
  return { world, nodes };
}
