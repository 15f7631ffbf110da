/** The folder in which Watership keeps what it can compute again. */
import { mkdirSync, statSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';

type Environment = Readonly<Record<string, string | undefined>>;

/** Null if `WATERSHIP_CACHE` is `off`, or if the environment names no place for caches. */
export function findCacheFolder(environment: Environment, platform: string): string | null {
  const { WATERSHIP_CACHE: own = '', XDG_CACHE_HOME: shared, HOME: home, LOCALAPPDATA: local } = environment;
  if (own !== '') return own === 'off' ? null : path.resolve(own);
  const ofHome = home && path.join(home, platform === 'darwin' ? 'Library/Caches' : '.cache');
  const base = [shared, platform === 'win32' ? local : ofHome].find((each) => each && path.isAbsolute(each));
  return base === undefined ? null : path.join(base, 'watership');
}

/** Creates a part of the cache if it is missing. Null if that fails, or if another user could read or change it. */
export function openCachePart(
  part: 'answers' | 'code',
  root = findCacheFolder(process.env, process.platform),
): string | null {
  if (root === null) return null;
  const folder = path.join(root, part);
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    const { uid, mode } = statSync(folder);
    // Windows has no such modes, and keeps LOCALAPPDATA private.
    return process.getuid === undefined || (uid === process.getuid() && (mode & 0o077) === 0) ? folder : null;
  } catch {
    return null;
  }
}
