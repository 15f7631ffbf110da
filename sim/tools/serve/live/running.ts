/** The list of served clusters, for `watership break`: a file for each, which only its user can read. */
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { runAtExit } from '../at-exit.ts';

export interface RunningCluster {
  readonly pid: number;
  readonly name: string;
  /** The AMQP port of the first node. */
  readonly port: number;
  readonly url: string;
}

/** The environment variable with the address of the page, for programs that `serve` starts. */
export const CONTROL_VARIABLE = 'WATERSHIP_CONTROL';

/** The folder for temporary files of this user, which nobody else can read. */
export function ensureUserFolder(): string {
  // Windows has no user IDs, but a temporary folder for each user.
  const folder = path.join(tmpdir(), `watership-${process.getuid?.() ?? -1}`);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  return folder;
}

/** Adds a cluster to the list. Returns a function that removes it. */
export function register(cluster: Omit<RunningCluster, 'pid'>): () => void {
  const file = path.join(ensureUserFolder(), `serve-${process.pid}.json`);
  writeFileSync(file, JSON.stringify({ pid: process.pid, ...cluster }), { mode: 0o600 });
  const remove = (): void => rmSync(file, { force: true });
  const release = runAtExit(remove);
  return () => {
    remove();
    release();
  };
}

/** The clusters in the list whose process is still running. */
export function listRunningClusters(): readonly RunningCluster[] {
  const folder = ensureUserFolder();
  const files = readdirSync(folder).filter((file) => /^serve-\d+\.json$/.test(file));
  return files.flatMap((name) => {
    const file = path.join(folder, name);
    try {
      const cluster = JSON.parse(readFileSync(file, 'utf8')) as RunningCluster;
      process.kill(cluster.pid, 0);
      return [cluster];
    } catch {
      rmSync(file, { force: true });
      return [];
    }
  });
}
