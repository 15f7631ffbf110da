/**
 * Loads the tables when Mnesia starts (CLU-11, CLU-12, CLU-14). The tables come from a running peer if there is one.
 * Otherwise they come from the node's own disk, if no other node can have a newer copy. Otherwise Mnesia waits. All
 * tables are loaded at once here, while the real Mnesia decides for each table.
 */
import type { MonitorRef } from '../../../world/erlang/message.ts';
import { forcedBoot } from '../../../world/records/cluster.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { TableSnapshot } from '../table-store.ts';
import { EVERYTHING } from './locker.ts';
import type { Mnesia, MnesiaCall, MnesiaPid } from './mnesia.ts';

const { CLU_5, CLU_11, CLU_12, CLU_14 } = rulesByName;

/** The data that a Mnesia sends about itself on first contact. */
export interface Introduction {
  readonly pid: MnesiaPid;
  readonly loaded: boolean;
  /** True: this Mnesia went down last, so no other copy is newer. */
  readonly wasLast: boolean;
}

export interface PeerState extends Introduction {
  readonly monitor: MonitorRef;
  loaded: boolean;
}

/** The answer of a source: its tables, and the nodes that share its state, the source included. */
export interface LoadedTables {
  readonly tables: TableSnapshot;
  readonly running: readonly string[];
}

/** Tables that are loaded first: Mnesia loads in the reverse order of definition, and these are defined last. */
const LOADED_FIRST = new Set(['gm_group']);

/**
 * The share of cases in which all tables have been requested before the word of the other side arrives. This is a race
 * between a few messages. The value is fitted to 24 recorded autoheals with three nodes and follows from no rule: 12
 * ended with ring and record from the same side, the others with a queue without a living leader. That simulated runs
 * split in the same way is therefore no evidence for the model.
 */
const LAST_WORD_LATE_SHARE = 0.5;

/** Combines two copies: the tables that are loaded first come from `first`, all others from `others`. */
function mergeSnapshots(first: TableSnapshot, others: TableSnapshot): TableSnapshot {
  const mixed = (from: TableSnapshot['ram'], rest: TableSnapshot['ram']): TableSnapshot['ram'] =>
    new Map([...rest, ...[...from].filter(([name]) => LOADED_FIRST.has(name))]);
  return { disc: mixed(first.disc, others.disc), ram: mixed(first.ram, others.ram) };
}

export class Loading {
  private state: 'contacting' | 'waiting' | 'loading' | 'loaded' = 'contacting';
  /**
   * True if every other disc node went down before this node, according to the log at the start. Later events make no
   * copy newer: neither contact with a peer, nor the loss of a peer that had not loaded its tables (CLU-12).
   */
  readonly wasLast: boolean;
  private readonly triedAgain = new Set<string>();

  constructor(private readonly mnesia: Mnesia) {
    const others = this.otherDiscNodes();
    this.wasLast = others !== null && others.every((node) => mnesia.directory.downs.has(node));
  }

  get isOver(): boolean {
    return this.state === 'loaded';
  }

  /** The absent nodes whose tables may be newer: those that outlived this one, or else any that it has not met. */
  listAwaited(): readonly string[] {
    const { peers, directory } = this.mnesia;
    const absent = this.mnesia
      .schema()
      .flatMap(({ name, type }) =>
        type === 'disc' && name !== this.mnesia.vm.node && !peers.has(name) ? name : [],
      );
    const later = absent.filter((node) => !directory.downs.has(node));
    return later.length > 0 ? later : absent;
  }

  /** Called when every member has been asked once. From now on the tables may be loaded. */
  contacted(): void {
    const { vm, peers } = this.mnesia;
    if (peers.size === 0 && this.otherDiscNodes() === null) {
      vm.markRule(CLU_5);
      return this.mnesia.hooks.standsAlone();
    }
    this.state = 'waiting';
    this.consider();
  }

  /** Loads the tables if a current copy is known, otherwise waits. Called after every change that can matter. */
  consider(): void {
    if (this.state !== 'waiting') return;
    if (this.source() === undefined && !this.mayLoadOwnCopy()) return;
    this.state = 'loading';
    const lock = {};
    this.lockEverything(lock, new Set(), () => this.load(lock));
  }

  /** The first member in schema order that has loaded its tables. */
  private source(): PeerState | undefined {
    const { peers } = this.mnesia;
    const member = this.mnesia.schema().find(({ name }) => peers.get(name)?.loaded === true);
    return member && peers.get(member.name);
  }

  /**
   * True if the node may load the tables from its own disk, because no other node can have a newer copy. This is so in
   * three cases: every other disc node went down before this one; or all disc nodes are here, none of the others was
   * the last, and this node has the smallest name (CLU-12); or the operator forced the boot (CLU-14).
   */
  private mayLoadOwnCopy(): boolean {
    const { vm, peers, directory } = this.mnesia;
    if (directory.forceLoad) {
      vm.markRule(CLU_14);
      return true;
    }
    const others = this.otherDiscNodes();
    if (others === null) return false;
    vm.markRule(CLU_12);
    if (this.wasLast) return true;
    return others.every((node) => peers.get(node)?.wasLast === false && vm.node < node);
  }

  /** The other nodes with a copy on disc. Null: this node has no copy on disc itself. */
  private otherDiscNodes(): string[] | null {
    const { vm } = this.mnesia;
    const discNodes = this.mnesia.schema().filter((member) => member.type === 'disc');
    if (!discNodes.some((member) => member.name === vm.node)) return null;
    return discNodes.map((member) => member.name).filter((node) => node !== vm.node);
  }

  /** Locks all tables on all nodes, so that no transaction changes anything between the copy and the contact. */
  private lockEverything(lock: object, held: Set<string>, then: () => void): void {
    const { vm, peers, locker } = this.mnesia;
    const nodes = [vm.node, ...peers.keys()].toSorted();
    const next = nodes.find((node) => !held.has(node));
    if (next === undefined) return then();
    // A node that has just joined may come before a node that is already locked. Waiting for its lock now could take
    // for ever.
    if ([...held].some((node) => node > next)) {
      this.unlockEverything(lock);
      held.clear();
      return this.lockEverything(lock, held, then);
    }
    const resume = (): void => {
      held.add(next);
      this.lockEverything(lock, held, then);
    };
    if (next === vm.node)
      return locker.request({ transaction: lock, node: next, keys: [EVERYTHING], granted: resume });
    const request: MnesiaCall = { type: 'lock_everything', lock, node: vm.node };
    this.mnesia.ask(peers.get(next)!.pid, request, { reply: resume, failed: resume });
  }

  private load(lock: object): void {
    const source = this.source();
    if (source === undefined) {
      if (this.mayLoadOwnCopy()) {
        if (this.mnesia.directory.forceLoad && !this.wasLast) this.noteForce();
        this.finish(lock);
      } else {
        this.state = 'waiting';
        this.unlockEverything(lock);
      }
      return;
    }
    this.askForCopy(source, lock, (copy) => this.take(copy, lock));
  }

  private askForCopy({ pid }: PeerState, lock: object, reply: (copy: LoadedTables) => void): void {
    this.mnesia.ask(pid, { type: 'snapshot' }, { reply, failed: () => this.load(lock) });
  }

  /** Records a forced boot: this node's tables count, although another node may have newer ones. */
  private noteForce(): void {
    const { vm, directory } = this.mnesia;
    const { journal } = vm.simulation;
    vm.why.now.forcedBoot = journal.record(forcedBoot, { node: vm.node, because: directory.forcedBy });
  }

  /** Installs the tables of the source. A node that shares its state but was not reached is contacted once more. */
  private take(copy: LoadedTables, lock: object): void {
    const { vm, peers, store } = this.mnesia;
    const unknown = copy.running.filter(
      (node) => node !== vm.node && !peers.has(node) && !this.triedAgain.has(node),
    );
    if (unknown.length > 0) {
      for (const node of unknown) this.triedAgain.add(node);
      this.unlockEverything(lock);
      return this.mnesia.contact(unknown, () => this.contacted());
    }
    vm.markRule(CLU_11);
    const other = this.otherSide(copy.running);
    if (other === undefined) {
      store.install(copy.tables);
      return this.finish(lock);
    }
    this.askForCopy(other, lock, ({ tables }) => {
      store.install(mergeSnapshots(copy.tables, tables));
      this.finish(lock);
    });
  }

  /**
   * The second source, if there are two groups of nodes that do not share state. Both groups say that they have the
   * tables. Mnesia loads two tables at a time and begins with the group that it met first. The remaining tables come
   * from the group that it met last, if the word of that group has arrived by then.
   */
  private otherSide(running: readonly string[]): PeerState | undefined {
    const { peers } = this.mnesia;
    const strangers = this.mnesia.schema().filter(({ name }) => !running.includes(name));
    const last = strangers.findLast(({ name }) => peers.get(name)?.loaded === true);
    if (last === undefined || this.isLastWordLate()) return undefined;
    return peers.get(last.name);
  }

  private isLastWordLate(): boolean {
    const { vm } = this.mnesia;
    return vm.simulation.random.stream(`mnesia/other_side/${vm.node}`).chance(LAST_WORD_LATE_SHARE);
  }

  private finish(lock: object): void {
    const { vm, peers, directory } = this.mnesia;
    this.state = 'loaded';
    directory.forceLoad = false;
    const met = [...peers].filter(([, peer]) => peer.loaded).map(([node]) => node);
    for (const node of peers.keys()) this.mnesia.tell(node, { type: 'loaded', node: vm.node, met });
    this.unlockEverything(lock);
    this.mnesia.hooks.loaded();
  }

  private unlockEverything(lock: object): void {
    for (const node of this.mnesia.peers.keys())
      this.mnesia.tell(node, { type: 'release', transaction: lock });
    this.mnesia.locker.release(lock);
  }
}
