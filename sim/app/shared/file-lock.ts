/** Lets processes take turns at reading and replacing a file. */
import { rmSync, writeFileSync } from 'node:fs';
import { deferSignals } from './defer-signals.ts';

const POLL_MS = 20;
/** A turn takes milliseconds, so a lock that stays this long was left by a killed process. */
const PATIENCE_MS = 30_000;

/** Returns false, without calling `work`, if the lock does not become free. */
export function workUnderLock(lock: string, work: () => void, patienceMs = PATIENCE_MS): boolean {
  return deferSignals(() => {
    for (let waitedMs = 0; !tryToCreate(lock); waitedMs += POLL_MS) {
      if (waitedMs >= patienceMs) return false;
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

function tryToCreate(lock: string): boolean {
  try {
    writeFileSync(lock, '', { flag: 'wx' });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
    throw error;
  }
}
