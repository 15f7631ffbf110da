/** Reports changes of files, for `--watch`. */
import path from 'node:path';
import { type FSWatcher, watch } from 'node:fs';
import { toExcerpt, toPrintable } from '../../core/analysis/words/printable.ts';
import { formatShortList } from '../../core/analysis/words/phrases.ts';
import type { Terminal } from './terminal.ts';

export interface ChangeSource {
  /** Watches these folders from now on, and no others. `onChange` hears of each change at once, before `next` does. */
  watch(folders: readonly string[], onChange?: (path: string) => void): void;
  /** Resolves with the absolute paths that changed since the last call; null: no more changes will come. */
  next(): Promise<readonly string[] | null>;
}

/** Does `work` while `folders` are watched. Null if a change of one of `inputs` cancelled it. */
export async function runUntilChanged<Result>(
  source: ChangeSource,
  { folders, inputs }: Readonly<Record<'folders' | 'inputs', readonly string[]>>,
  work: (signal: AbortSignal) => Promise<Result>,
): Promise<Result | null> {
  const controller = new AbortController();
  const paths = new Set(inputs.map((file) => path.resolve(file)));
  source.watch(folders, (changed) => {
    if (paths.has(changed)) controller.abort();
  });
  try {
    return await work(controller.signal);
  } catch (error) {
    if (controller.signal.aborted && error === controller.signal.reason) return null;
    throw error;
  }
}

const filesListed = 3;

export function announceWait(terminal: Terminal): void {
  terminal.err(terminal.paintErr('dim', 'Waiting for changes. Press Ctrl-C to quit.\n'));
}

export function announceChange(terminal: Terminal, files: readonly string[]): void {
  terminal.err(`\n${terminal.paintErr('bold', 'Changed')}  ${formatFileNames(files)}\n`);
}

function formatFileNames(files: readonly string[]): string {
  return toPrintable(
    formatShortList(
      files.map((file) => toExcerpt(file, 100)),
      filesListed,
    ),
  );
}

/** Calls `action` once after a moment of quiet. Returns the function that cancels this call. */
type Later = (action: () => void) => () => void;

/** Collects changes of files until it is quiet for a moment. A checkout makes hundreds. */
export class Changes {
  private readonly paths = new Set<string>();
  private cancel: () => void = () => undefined;
  private isQuiet = true;
  private waiting: ((paths: readonly string[]) => void) | null = null;

  constructor(private readonly later: Later) {}

  add(path: string): void {
    this.paths.add(path);
    this.isQuiet = false;
    this.cancel();
    this.cancel = this.later(() => {
      this.isQuiet = true;
      this.handOver();
    });
  }

  /** Resolves as soon as there are changes, with all since the last call. Only one call may wait. */
  next(): Promise<readonly string[]> {
    return new Promise((resolve) => {
      this.waiting = resolve;
      if (this.isQuiet) this.handOver();
    });
  }

  private handOver(): void {
    if (this.waiting === null || this.paths.size === 0) return;
    const resolve = this.waiting;
    this.waiting = null;
    const paths = [...this.paths];
    this.paths.clear();
    resolve(paths);
  }
}

/** Length of the moment of quiet. An editor can finish saving in this time, and users do not notice it. */
const quietMs = 100;

/** Reports changes of files on this machine, for `--watch`. */
export function watchFileChanges(): ChangeSource & { close(): void } {
  const changes = new Changes((action) => {
    const timer = setTimeout(action, quietMs);
    return () => clearTimeout(timer);
  });
  let listener: ((path: string) => void) | undefined;
  const watchFolders = createFolderWatcher((file) => {
    changes.add(file);
    listener?.(file);
  });
  return {
    watch: (folders, onChange) => {
      listener = onChange;
      watchFolders(folders);
    },
    next: () => changes.next(),
    close: () => watchFolders([]),
  };
}

/**
 * Watches folders for changes, with one watcher for each folder. Editors replace a file instead of writing into it, so
 * a watcher of the file itself would miss the second change. Node watches whole trees only on some systems. So callers
 * must name every folder, and name all of them again when there are new ones. `onChange` receives the absolute path.
 */
function createFolderWatcher(onChange: (file: string) => void): (folders: readonly string[]) => void {
  const watchers = new Map<string, FSWatcher>();
  const drop = (folder: string): void => {
    watchers.get(folder)?.close();
    watchers.delete(folder);
  };
  const begin = (folder: string): void => {
    try {
      const watcher = watch(folder, (_, file) => onChange(path.join(folder, file ?? '')));
      watchers.set(
        folder,
        watcher.on('error', () => drop(folder)),
      );
    } catch {
      // The folder was removed before it could be watched. The watcher of its parent folder reports this.
    }
  };
  return (folders) => {
    const wanted = new Set(folders.map((folder) => path.resolve(folder)));
    for (const folder of watchers.keys()) if (!wanted.has(folder)) drop(folder);
    for (const folder of wanted) if (!watchers.has(folder)) begin(folder);
  };
}
