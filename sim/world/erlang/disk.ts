/**
 * The disk of a machine, which survives its VM. Files are named JavaScript values that belong to their writer. A write
 * is complete when its flush is complete (`sync`). The death of the VM destroys unwritten data. Torn pages are left
 * out, and so is the page cache of the operating system: a writer that needs it keeps its own.
 */
import { Priority, type Simulation } from '../../kernel/virtual-clock.ts';
import { NO_RECORD, type RecordNumber } from '../../kernel/record-values.ts';
import { MEASURED_WAIT_MIN_US, slowSyncBegan } from '../records/measured-waits.ts';

/** A file whose bytes are in the node's account. Other files are small and not counted. */
export interface SizedFile {
  onRemoved(): void;
}

export class Disk {
  private readonly files = new Map<string, unknown>();
  /** The step of `chaos` that has slowed the disk down; `NO_RECORD` if there is none. */
  private slowedBy = NO_RECORD;

  constructor(
    private readonly simulation: Simulation,
    /** Draws the duration of the next fsync. A slow disk takes longer. */
    private drawFsyncUs: () => number,
    private readonly host = '',
  ) {}

  /** `because` is the step of `chaos` that makes the disk slower; `NO_RECORD` if it has no fault. */
  setSpeed(drawFsyncUs: () => number, because: RecordNumber): void {
    this.drawFsyncUs = drawFsyncUs;
    this.slowedBy = because;
  }

  /** Returns the duration of an fsync that begins now. */
  beginSync(): number {
    const durationUs = this.drawFsyncUs();
    if (durationUs >= MEASURED_WAIT_MIN_US)
      this.simulation.journal.announce(slowSyncBegan, {
        host: this.host,
        durationUs,
        because: this.slowedBy,
      });
    return durationUs;
  }

  read<T>(path: string): T | undefined {
    return this.files.get(path) as T | undefined;
  }

  write(path: string, value: unknown): void {
    const old = this.files.get(path);
    this.files.set(path, value);
    if (old !== value && isSized(old)) old.onRemoved();
  }

  remove(path: string): void {
    const file = this.files.get(path);
    this.files.delete(path);
    if (isSized(file)) file.onRemoved();
  }

  /** Names of all files that begin with `prefix`, in the order in which they were first written. */
  list(prefix: string): string[] {
    return [...this.files.keys()].filter((path) => path.startsWith(prefix));
  }

  /** Calls `done` when an fsync that begins now is over. The caller's VM may be dead by then: it must check. */
  sync(done: () => void): void {
    this.simulation.after(this.beginSync(), Priority.timer, done);
  }
}

function isSized(file: unknown): file is SizedFile {
  return typeof file === 'object' && file !== null && 'onRemoved' in file;
}
