/** Starts a command so that it can be stopped together with every process that it has started. */
import { type ChildProcess, spawnSync } from 'node:child_process';
import process from 'node:process';

/** The spawn option for a process group of its own. On Windows it would open a console window instead. */
export const OWN_GROUP = { detached: process.platform !== 'win32' } as const;

export function signalTree(
  { pid, exitCode, signalCode }: Pick<ChildProcess, 'pid' | 'exitCode' | 'signalCode'>,
  signal: 'SIGTERM' | 'SIGKILL',
  platform = process.platform,
): void {
  if (pid === undefined) return;
  if (platform === 'win32') {
    // Windows has no process groups, and soon reuses the id of a process that has exited.
    if (exitCode === null && signalCode === null)
      spawnSync('taskkill', ['/PID', String(pid), '/T', '/F'], { stdio: 'ignore', windowsHide: true });
    return;
  }
  try {
    process.kill(-pid, signal);
  } catch {
    // The group has ended already.
  }
}
