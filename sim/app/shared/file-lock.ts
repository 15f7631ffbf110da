/** Lets processes take turns at reading and replacing a file. */
import { readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import process from 'node:process';
import { deferSignals } from './defer-signals.ts';

const POLL_MS = 20;
/** A turn takes milliseconds, so a lock that stays this long was left by a killed process. */
const PATIENCE_MS = 30_000;
/** A holder that seems dead may not have written its name yet, or may run in another container of this host. */
const GRACE_MS = 2_000;

/** Returns false, without calling `work`, if a running process keeps the lock. */
export function workUnderLock(lock: string, work: () => void, patienceMs = PATIENCE_MS): boolean {
  return deferSignals(() => {
    let seen = { stamp: '', sinceMs: 0 };
    for (let waitedMs = 0; !tryToCreate(lock); waitedMs += POLL_MS) {
      const { stamp, holder } = inspectLock(lock);
      if (stamp !== seen.stamp) seen = { stamp, sinceMs: waitedMs };
      if (waitedMs - seen.sinceMs >= Math.min(patienceMs, holder === 'dead' ? GRACE_MS : Infinity)) {
        const remove = (): void => {
          if (inspectLock(lock).stamp === stamp) rmSync(lock, { force: true });
        };
        // Under a lock of its own, so that a second waiter does not remove the lock that the first has just taken.
        if (holder === 'running' || stamp === '' || !workUnderLock(`${lock}.lock`, remove, patienceMs))
          return false;
      }
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, POLL_MS);
    }
    try {
      work();
      return true;
    } finally {
      rmSync(lock, { force: true });
    }
  });
}

/** `stamp` differs for each turn, and is empty if the lock is gone or unreadable. */
function inspectLock(lock: string): {
  readonly stamp: string;
  readonly holder: 'running' | 'dead' | 'unknown';
} {
  try {
    const { ino, mtimeMs } = statSync(lock);
    const text = readFileSync(lock, 'utf8');
    const stamp = `${ino} ${mtimeMs} ${text}`;
    const [, pid, host] = /^(\d+)@(.*)/.exec(text) ?? [];
    if (pid !== undefined && host !== hostname()) return { stamp, holder: 'unknown' };
    return { stamp, holder: pid !== undefined && isRunning(Number(pid)) ? 'running' : 'dead' };
  } catch {
    return { stamp: '', holder: 'unknown' };
  }
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

function tryToCreate(lock: string): boolean {
  try {
    writeFileSync(lock, `${process.pid}@${hostname()}`, { flag: 'wx' });
    return true;
  } catch (error) {
    const { code, syscall } = error as NodeJS.ErrnoException;
    if (code === 'EEXIST') return false;
    // A full disk still has room for an empty file.
    if (syscall !== 'open') rmSync(lock, { force: true });
    throw error;
  }
}
