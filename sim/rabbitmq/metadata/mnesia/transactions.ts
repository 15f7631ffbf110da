/**
 * Transactions from the view of their coordinator: it takes the locks on every running node, runs the body on the local
 * copy, and commits on every running node. Only then the caller goes on (CLU-8). The coordinator waits for a silent
 * peer until the peer is known to be down, and then goes on without it (CLU-9).
 */
import type { RandomStream } from '../../../kernel/random.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { WaitWatch } from '../../../world/records/measured-waits.ts';
import type { Transaction, TransactionOptions } from '../database.ts';
import { TransactionView, type TableWrite } from '../table-store.ts';
import type { Mnesia, MnesiaPid } from './mnesia.ts';

const { CLU_28 } = rulesByName;

/** The identity of a transaction is this object itself. */
export interface TransactionId {
  /** The time at which the first attempt began. */
  readonly beganUs: number;
}

interface Running {
  readonly id: TransactionId;
  readonly keys: readonly string[];
  /** See `TransactionOptions`. 0: the transaction takes all its locks at once. */
  readonly lockRounds: number;
  readonly body: (transaction: Transaction) => unknown;
  readonly done: (result: unknown) => void;
  /** Nodes whose lock is held, and the node that has been asked for the next lock. */
  readonly locked: Set<string>;
  asked: string | null;
  /** The number of the present lock round, and the nodes that have not yet answered in this round. */
  rounds: number;
  answering: Set<string> | null;
  attempts: number;
  /** Nodes that have not answered the commit; null before the commit. */
  committing: Set<string> | null;
  result: unknown;
}

export class Coordinator {
  private readonly running = new Map<object, Running>();

  /**
   * Measures the wait of the oldest transaction only. A new wait begins whenever a node answers it, or is known to be
   * down.
   */
  private readonly watch: WaitWatch;

  constructor(private readonly mnesia: Mnesia) {
    this.watch = mnesia.watchWaits(() => ({ kind: 'transaction', on: this.listAwaited() }));
  }

  private listAwaited(): readonly string[] {
    const [oldest] = this.running.values();
    const { committing, answering, asked } = oldest!;
    return [...(committing ?? answering ?? (asked === null ? [] : [asked]))];
  }

  private noteAnswer(transaction: object | null, node: string): void {
    const [oldest] = this.running.keys();
    if (oldest === undefined || (transaction ?? oldest) !== oldest) return;
    if (!this.listAwaited().includes(node)) return;
    this.watch.end();
    this.watch.begin();
  }

  private release(node: string, transaction: object): void {
    this.mnesia.tell(node, { type: 'release', transaction });
  }

  private lock(node: string, { id, lockRounds }: Running, keys: readonly string[]): void {
    const { mnesia } = this;
    mnesia.tell(node, { type: 'lock', transaction: id, keys, mayWait: lockRounds === 0, from: mnesia.pid });
  }

  start<R>(
    { locks, lockRounds = 0 }: TransactionOptions,
    beganUs: number,
    body: (transaction: Transaction) => R,
    done: (result: R) => void,
  ): void {
    const running: Running = {
      id: { beganUs },
      keys: locks,
      lockRounds,
      body,
      done: done as (result: unknown) => void,
      locked: new Set(),
      asked: null,
      rounds: 1,
      answering: null,
      attempts: 1,
      committing: null,
      result: undefined,
    };
    this.running.set(running.id, running);
    this.watch.begin();
    this.lockNext(running);
  }

  granted(transaction: object, node: string): void {
    const running = this.running.get(transaction);
    if (running === undefined) return this.release(node, transaction);
    this.noteAnswer(transaction, node);
    if (running.answering !== null) {
      running.answering.delete(node);
      return this.endRound(running);
    }
    running.locked.add(node);
    running.asked = null;
    this.lockNext(running);
  }

  /** Gives back all locks and starts again later, because an older transaction is in the way (CLU-28). */
  refused(transaction: object): void {
    const running = this.running.get(transaction);
    if (running === undefined) return;
    running.asked = null;
    this.releaseAll(running);
    const { vm } = this.mnesia;
    vm.markRule(CLU_28);
    const delayUs = restartDelayUs(vm.simulation.random.stream(`mnesia/${vm.node}`), running.attempts);
    const again: MnesiaMessage = { type: 'restart', restart: () => this.lockNext(running) };
    this.mnesia.startTimer(delayUs, again);
    running.attempts++;
  }

  private releaseAll(running: Running): void {
    for (const node of running.locked) this.release(node, running.id);
    running.locked.clear();
  }

  committed(transaction: object, node: string): void {
    const running = this.running.get(transaction);
    this.noteAnswer(transaction, node);
    if (running?.committing?.delete(node) === true) this.finishIfCommitted(running);
  }

  peerDown(node: string): void {
    this.noteAnswer(null, node);
    for (const running of [...this.running.values()]) {
      running.locked.delete(node);
      if (running.committing !== null) {
        if (running.committing.delete(node)) this.finishIfCommitted(running);
      } else if (running.asked === node) {
        running.asked = null;
        this.lockNext(running);
      } else if (running.answering?.delete(node) === true) this.endRound(running);
    }
  }

  /** Locks the next node in the order of names, until all current copies are locked. */
  private lockNext(running: Running): void {
    const next = this.firstUnlocked(running);
    if (next === undefined) {
      if (running.rounds < running.lockRounds) this.beginRound(running);
      else this.execute(running);
      return;
    }
    // A node that has just joined may come before a node that is already locked. Waiting for its lock now could take
    // for ever.
    if ([...running.locked].some((node) => node > next)) {
      this.releaseAll(running);
      return this.lockNext(running);
    }
    running.asked = next;
    this.lock(next, running, running.keys);
  }

  /** The running node with the smallest name whose lock the transaction does not hold. */
  private firstUnlocked({ locked }: Running): string | undefined {
    let first: string | undefined;
    for (const node of this.mnesia.runningNodes())
      if (!locked.has(node) && (first === undefined || node < first)) first = node;
    return first;
  }

  /** Begins the next lock round. The keys are already locked, so it only costs the way to all nodes and back. */
  private beginRound(running: Running): void {
    running.rounds++;
    running.answering = new Set(running.locked);
    for (const node of running.locked) this.lock(node, running, []);
  }

  private endRound(running: Running): void {
    if (running.answering!.size > 0) return;
    running.answering = null;
    this.lockNext(running);
  }

  private execute(running: Running): void {
    const { mnesia } = this;
    const self = mnesia.vm.node;
    const view = new TransactionView(mnesia.store);
    running.result = running.body(view);
    const writes = view.writes();
    const nodes = mnesia.runningNodes().filter((node) => node !== self);
    mnesia.store.apply(writes);
    if (writes.length === 0) {
      for (const node of nodes) this.release(node, running.id);
      return this.finish(running);
    }
    running.committing = new Set(nodes);
    const commit: MnesiaMessage = { type: 'commit', transaction: running.id, writes, from: mnesia.pid };
    for (const node of nodes) mnesia.tell(node, commit, 200 + 400 * writes.length);
    if (writes.some((write) => write.table.storage === 'disc')) {
      running.committing.add(self);
      mnesia.flush(() => this.committed(running.id, self));
    }
    this.finishIfCommitted(running);
  }

  private finishIfCommitted(running: Running): void {
    if (running.committing!.size === 0) this.finish(running);
  }

  private finish(running: Running): void {
    if (this.running.size === 1) this.watch.end();
    this.running.delete(running.id);
    this.release(this.mnesia.vm.node, running.id);
    running.done(running.result);
  }
}

/** Pause of a refused transaction: 2 to 10 ms, then up to 41, 85, 137 ms and so on (`mnesia_lib:random_time/2`). */
function restartDelayUs(random: RandomStream, attempt: number): number {
  const square = attempt * attempt;
  const mostMs = Math.trunc(500 * (1 - 50 / (square + 50)));
  return random.uniformUs((square + 1) * 1_000, (square + mostMs) * 1_000);
}

/** Messages between the Mnesias of two nodes. */
export type MnesiaMessage =
  | {
      readonly type: 'lock';
      readonly transaction: TransactionId;
      readonly keys: readonly string[];
      readonly mayWait: boolean;
      readonly from: MnesiaPid;
    }
  | { readonly type: 'refused'; readonly transaction: object }
  | { readonly type: 'restart'; readonly restart: () => void }
  | { readonly type: 'granted'; readonly transaction: object; readonly node: string }
  | {
      readonly type: 'commit';
      readonly transaction: object;
      readonly writes: readonly TableWrite[];
      readonly from: MnesiaPid;
    }
  | { readonly type: 'committed'; readonly transaction: object; readonly node: string }
  | { readonly type: 'release'; readonly transaction: object }
  /** `met`: nodes that exchange changes with the sender from now on. */
  | { readonly type: 'loaded'; readonly node: string; readonly met: readonly string[] };
