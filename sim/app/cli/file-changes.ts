/** Reports changes of files, for `--watch`. */
import path from 'node:path';
import type { FSWatcher } from 'chokidar';
import { toExcerpt, toPrintable } from '../../text/printable.ts';
import { formatShortList } from '../../text/phrases.ts';
import type { Terminal } from './terminal.ts';

export interface ChangeSource {
  /** Watches these folders, and no others, once it resolves. `onChange` hears of each change before `next` does. */
  watch(folders: readonly string[], onChange?: (path: string) => void): Promise<void>;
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
  await source.watch(folders, (changed) => {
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

/** Reports changes of files on this machine, for `--watch`. Subfolders are only watched if the caller names them. */
export function watchFileChanges(terminal: Terminal): ChangeSource & { close(): Promise<void> } {
  const changes = new Changes((action) => {
    const timer = setTimeout(action, quietMs);
    return () => clearTimeout(timer);
  });
  let watcher: FSWatcher | undefined;
  return {
    watch: async (folders, onChange) => {
      const { watch } = await import('chokidar');
      const previous = watcher;
      const paths = folders.map((folder) => path.resolve(folder));
      const started = watch(paths, { depth: 0, ignoreInitial: true, ignorePermissionErrors: true })
        .on('all', (_, file) => {
          changes.add(file);
          onChange?.(file);
        })
        .on('error', (error) => terminal.err(`Changes may be missed: ${toPrintable(String(error))}\n`));
      watcher = started;
      // Only a new watcher says when it is ready. The previous one reports the changes until then.
      await new Promise<void>((resolve) => started.once('ready', resolve));
      await previous?.close();
    },
    next: () => changes.next(),
    close: async () => watcher?.close(),
  };
}
