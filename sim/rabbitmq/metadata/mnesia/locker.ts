/**
 * Mnesia's lock manager on one node. A lock covers a record, a whole table or all tables. Locks are granted in the
 * order of the requests, unless they conflict. Deadlocks cannot arise, because every transaction asks the nodes in the
 * order of their names and requests all its locks at once. So most requests simply wait. A request with a `refused`
 * callback is refused if an older transaction is in its way (CLU-28). Read locks are left out.
 */

/** The key that covers every table. */
export const EVERYTHING = '*';

const NONE: ReadonlySet<object> = new Set();

export interface LockRequest {
  readonly transaction: object;
  /** The node that runs the transaction. The locks are released when this node goes down. */
  readonly node: string;
  readonly keys: readonly string[];
  /** The time at which the transaction first began. A lower time means an older transaction. */
  readonly beganUs?: number;
  granted(): void;
  /** Called if an older transaction has one of the locks. Absent: the request waits. */
  readonly refused?: () => void;
}

/** A request in the lock manager, with the requests that it waits for. */
interface Standing {
  readonly request: LockRequest;
  readonly number: number;
  /** The keys above the keys of the request. */
  readonly above: readonly string[];
  /** Earlier conflicting requests that are not released. When the set is empty, the locks are granted. */
  readonly before: Set<Standing>;
  /** Later requests that wait for this one. */
  readonly behind: Set<Standing>;
  isHeld: boolean;
}

export class Locker {
  private readonly held = new Set<Standing>();
  private readonly waiting = new Set<Standing>();
  private readonly ofTransaction = new Map<object, Set<Standing>>();
  /** Requests by the keys that they name, and by the keys above these: a table knows the locks on its records. */
  private readonly exactly = new Map<string, Set<Standing>>();
  private readonly below = new Map<string, Set<Standing>>();
  private count = 0;

  request(request: LockRequest): void {
    const above = listParentKeys(request.keys);
    const before = this.conflictsWith(request.keys, above);
    if (request.refused !== undefined) {
      for (const { request: other } of before) {
        if (isOlder(request, other)) continue;
        return request.refused();
      }
    }
    const standing: Standing = {
      request,
      number: this.count,
      above,
      before,
      behind: new Set(),
      isHeld: false,
    };
    this.count += 1;
    for (const other of before) other.behind.add(standing);
    this.waiting.add(standing);
    addTo(this.ofTransaction, request.transaction, standing);
    for (const key of request.keys) addTo(this.exactly, key, standing);
    for (const key of above) addTo(this.below, key, standing);
    if (before.size === 0) this.grant([standing]);
  }

  /** Requests, granted or waiting, for one of the keys, for a key that covers it, or for a key below it. */
  private conflictsWith(keys: readonly string[], above: readonly string[]): Set<Standing> {
    const found = new Set<Standing>();
    const take = (standings: ReadonlySet<Standing> | undefined): void => {
      if (standings === undefined) return;
      for (const standing of standings) found.add(standing);
    };
    take(this.exactly.get(EVERYTHING));
    for (const key of keys) {
      if (key === EVERYTHING) {
        take(this.held);
        take(this.waiting);
      }
      take(this.exactly.get(key));
      take(this.below.get(key));
    }
    for (const key of above) take(this.exactly.get(key));
    return found;
  }

  release(transaction: object): void {
    this.drop([...(this.ofTransaction.get(transaction) ?? [])]);
  }

  /** Removes all requests of a node that is down, except those of the transactions in `keeping`. */
  releaseNode(node: string, keeping: ReadonlySet<object> = NONE): void {
    const isGone = ({ request }: Standing): boolean =>
      request.node === node && !keeping.has(request.transaction);
    this.drop([...this.held, ...this.waiting].filter(isGone));
  }

  /** Locks that the transactions of a node hold here. */
  heldFor(node: string): LockRequest[] {
    return [...this.held].map(({ request }) => request).filter((request) => request.node === node);
  }

  holds(transaction: object): boolean {
    return [...(this.ofTransaction.get(transaction) ?? [])].some(({ isHeld }) => isHeld);
  }

  private drop(gone: readonly Standing[]): void {
    for (const standing of gone) {
      const { request } = standing;
      this.held.delete(standing);
      this.waiting.delete(standing);
      removeFrom(this.ofTransaction, request.transaction, standing);
      for (const key of request.keys) removeFrom(this.exactly, key, standing);
      for (const key of standing.above) removeFrom(this.below, key, standing);
      for (const other of standing.before) other.behind.delete(standing);
    }
    const free = new Set<Standing>();
    for (const standing of gone) {
      for (const other of standing.behind) {
        other.before.delete(standing);
        if (other.before.size === 0 && this.waiting.has(other)) free.add(other);
      }
    }
    if (free.size > 0) this.grant([...free].toSorted((a, b) => a.number - b.number));
  }

  /** Grants the locks of all these requests before the first `granted` callback runs. */
  private grant(standings: readonly Standing[]): void {
    for (const standing of standings) {
      this.waiting.delete(standing);
      this.held.add(standing);
      standing.isHeld = true;
    }
    for (const { request } of standings) request.granted();
  }
}

function addTo<Key>(map: Map<Key, Set<Standing>>, key: Key, standing: Standing): void {
  const set = map.get(key);
  if (set === undefined) map.set(key, new Set([standing]));
  else set.add(standing);
}

function removeFrom<Key>(map: Map<Key, Set<Standing>>, key: Key, standing: Standing): void {
  const set = map.get(key);
  if (set?.has(standing) !== true) return;
  if (set.size === 1) map.delete(key);
  else set.delete(standing);
}

/** The keys above these keys: `rabbit_queue` for `rabbit_queue/orders`, the part before each slash. */
function listParentKeys(keys: readonly string[]): readonly string[] {
  const above: string[] = [];
  for (const key of keys)
    for (let at = key.indexOf('/'); at >= 0; at = key.indexOf('/', at + 1)) above.push(key.slice(0, at));
  return above;
}

/** True if request `a` is older than request `b`. If both began at the same time, the smaller node name is older. */
function isOlder(a: LockRequest, b: LockRequest): boolean {
  const aUs = a.beganUs ?? 0;
  const bUs = b.beganUs ?? 0;
  return aUs === bUs ? a.node < b.node : aUs < bUs;
}
