/**
 * Every file that a command writes for the user goes through here. It appears whole or not at all, and never costs the
 * user a file: inputs are refused, and any other work of theirs is refused or backed up. Its path comes from the
 * command line, never from a scenario. `-`, `/dev/stdout` and named pipes are written directly.
 */
import {
  appendFileSync,
  closeSync,
  constants,
  copyFileSync,
  existsSync,
  fstatSync,
  lstatSync,
  mkdirSync,
  openSync,
  readSync,
  realpathSync,
  type Stats,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { listFilesRead } from '../../scenario/files/files-read.ts';
import { deferSignals } from './defer-signals.ts';
import { ExitCode } from './errors.ts';
import { classifyFile, isPreservedIn } from './existing-file.ts';
import { appendChecksum } from './checksum.ts';
import { toPrintable } from '../../text/printable.ts';
import { workUnderLock } from './file-lock.ts';

export class OutputError extends Error {
  constructor(message: string) {
    super(message);
    this.name = 'OutputError';
  }
}

/** Buffer size in characters. Few large writes are three times faster than one write per line. */
const bufferCharacters = 65_536;

const STDIN = 0;
const STDOUT = 1;
const STDERR = 2;

/** The files that this process is writing now. */
const beingWritten = new Map<string, OutputSink>();
let isStdoutFile = false;
let printNotice = (text: string): void => void process.stderr.write(text);

/** Sets where backups are announced. */
export function sendNoticesTo(print: (text: string) => void): void {
  printNotice = print;
}

/** True if a file of this command is written to stdout. Then texts for people go to stderr. */
export function isStdoutTaken(): boolean {
  return isStdoutFile;
}

/** The place to which an output is written. */
interface OutputSink {
  write(bytes: Uint8Array): void;
  /** Ends the output, which is whole. */
  commit(): void;
  /** Removes an output that is not whole, as far as possible. */
  discard(): void;
}

/**
 * - `result`: a report, trace, patch or the like. It is refused in place of a scenario or a configuration file.
 * - `editable`: a scenario or a configuration file, which users go on to edit.
 * - `update`: the new version of a file that the command reads and validates, such as a baseline.
 */
type OutputKind = 'result' | 'editable' | 'update';

interface OutputFileOptions {
  /** Permissions; by default those of the file that is replaced. */
  readonly mode?: number;
  /** True if it may repeat a secret of the inputs. It is then private, unless everyone can read all of them. */
  readonly quotesInputs?: boolean;
}

export class OutputFile {
  readonly path: string;
  /** True for standard output, a pipe or a device. */
  readonly isStream: boolean;
  private readonly name: string;
  private readonly target: OutputSink;
  private buffer = '';

  /**
   * Checks before a long run that the file can be written. Files that the command has read are protected without being
   * listed; `inputs` names those that it has yet to read, so that the refusal comes early. Throws OutputError.
   */
  constructor(
    wanted: string,
    private readonly kind: OutputKind,
    inputs: readonly string[] = [],
    options: OutputFileOptions = {},
  ) {
    this.path = wanted;
    const stream = findStream(wanted);
    this.isStream = stream !== null;
    this.name = stream === null ? resolveTarget(wanted) : `stream ${stream}`;
    this.refuseInputs(inputs);
    if (kind === 'result') checkResultFile(wanted);
    if (beingWritten.has(this.name))
      throw new OutputError(`${wanted} would be written twice: give each output its own file`);
    this.target = attempt(wanted, () =>
      stream === null
        ? new ReplacedFile(this.name, options, (successor) => this.keepOldContent(successor))
        : new Stream(stream),
    );
    beingWritten.set(this.name, this.target);
  }

  write(text: string): void {
    this.buffer += text;
    if (this.buffer.length >= bufferCharacters) this.flush();
  }

  writeBytes(bytes: Uint8Array): void {
    this.flush();
    attempt(this.path, () => this.target.write(bytes));
  }

  commit(): void {
    // The command may have read the file since it was opened.
    this.refuseInputs([]);
    this.flush();
    attempt(this.path, () => this.target.commit());
    this.letGo();
  }

  /** Commits the text of `merge`, which may read the file: no other update comes between the two. */
  update(merge: () => string): void {
    const replace = (): void => {
      this.write(merge());
      this.commit();
    };
    if (this.isStream) return replace();
    const lock = path.join(path.dirname(this.name), `.${path.basename(this.name)}.lock`);
    try {
      if (workUnderLock(lock, replace)) return;
    } catch (error) {
      throw isDiskFull(error) ? toOutputError(this.path, error) : error;
    }
    throw new OutputError(`${this.path} is locked: unless another update is running, delete ${lock}`);
  }

  /** Removes an uncommitted file. Does nothing to a committed one. */
  discard(): void {
    if (beingWritten.get(this.name) === this.target) this.target.discard();
    this.letGo();
  }

  private refuseInputs(inputs: readonly string[]): void {
    if (!this.isStream)
      refuseInput(this.path, this.kind === 'update' ? inputs : [...inputs, ...listFilesRead()]);
  }

  /** Decided at the last moment, because the user may have saved the file during the run. */
  private keepOldContent(successor: string): void {
    const { name } = this;
    if (this.kind === 'update' || classifyFile(name).isDisposable || isPreservedIn(name, successor)) return;
    const notice = `${this.path} may contain your work: its previous content was saved as ${backUp(this.path)}`;
    printNotice(`${toPrintable(notice)}\n`);
  }

  private letGo(): void {
    if (beingWritten.get(this.name) === this.target) beingWritten.delete(this.name);
  }

  private flush(): void {
    const bytes = Buffer.from(this.buffer, 'utf8');
    this.buffer = '';
    attempt(this.path, () => this.target.write(bytes));
  }
}

/** Refuses a result's file before the work, for a command that only opens it afterwards. Throws OutputError. */
export function checkResultFile(file: string | null, inputs: readonly string[] = []): void {
  if (file === null || findStream(file) !== null) return;
  refuseInput(file, inputs);
  const { kind } = attempt(file, () => classifyFile(file));
  if (kind === 'scenario' || kind === 'configuration')
    throw new OutputError(
      `${file} is a ${kind} file and will not be overwritten: give the output its own file name`,
    );
}

/** Returns the name of the backup. Earlier backups are never replaced. */
function backUp(file: string): string {
  for (let nth = 1; ; nth++) {
    const name = nth === 1 ? `${file}.bak` : `${file}.${nth}.bak`;
    const there = lstatSync(name, { throwIfNoEntry: false });
    if (there === undefined) copyFileSync(file, name, constants.COPYFILE_EXCL);
    if (there === undefined || (there.isFile() && isPreservedIn(file, name))) return name;
  }
}

const copyBytes = 1_048_576;

/**
 * An ordinary file. Until the commit its bytes are in memory or, if there are many, in a file without a name. So no
 * partial file is left, however the process ends.
 */
class ReplacedFile implements OutputSink {
  private readonly temporary: string;
  /** Descriptor of the unlinked file with all bytes before `last`. */
  private spool: number | undefined;
  private last: Uint8Array = new Uint8Array();

  constructor(
    private readonly file: string,
    private readonly options: OutputFileOptions,
    private readonly beforeReplacing: (successor: string) => void,
  ) {
    const { dir, base } = path.parse(file);
    this.temporary = path.join(dir, `.${base}.${process.pid}.part`);
    mkdirSync(dir, { recursive: true });
    closeSync(this.openUnlinked());
  }

  write(bytes: Uint8Array): void {
    if (bytes.length === 0) return;
    if (this.last.length > 0) writeFileSync((this.spool ??= this.openUnlinked()), this.last);
    this.last = bytes;
  }

  commit(): void {
    try {
      if (this.spool === undefined) this.replace();
      else deferSignals(() => this.replace());
    } finally {
      this.discard();
    }
  }

  discard(): void {
    if (this.spool !== undefined) closeSync(this.spool);
    this.spool = undefined;
    rmSync(this.temporary, { force: true });
  }

  private replace(): void {
    const descriptor = openSync(this.temporary, 'w', this.chooseMode());
    try {
      if (this.spool !== undefined) copy(this.spool, descriptor);
      writeFileSync(descriptor, this.last);
    } finally {
      closeSync(descriptor);
    }
    this.beforeReplacing(this.temporary);
    renameSync(this.temporary, this.file);
  }

  /** A private file stays private. The inputs are examined last, when the command has read them all. */
  private chooseMode(): number {
    const { mode = statSync(this.file, { throwIfNoEntry: false })?.mode ?? 0o666, quotesInputs } =
      this.options;
    return mode & (quotesInputs === true && !listFilesRead().every(isPublic) ? 0o700 : 0o777);
  }

  private openUnlinked(): number {
    const name = `${this.temporary}.spool`;
    const descriptor = openSync(name, 'w+', 0o600);
    rmSync(name);
    return descriptor;
  }
}

/** True if every user may read the file. Access for a group does not count, because a copy may get another group. */
function isPublic(file: string): boolean {
  const stats = file === '-' ? undefined : statSync(file, { throwIfNoEntry: false });
  if (stats === undefined || (stats.mode & constants.S_IROTH) === 0) return false;
  return isOpenToAll(path.dirname(resolveRealPath(file)));
}

/** True if every user may enter the folder, and all folders above it. */
function isOpenToAll(folder: string): boolean {
  const { mode = 0 } = statSync(folder, { throwIfNoEntry: false }) ?? {};
  const parent = path.dirname(folder);
  return (mode & constants.S_IXOTH) !== 0 && (parent === folder || isOpenToAll(parent));
}

function copy(from: number, to: number): void {
  const chunk = Buffer.allocUnsafe(copyBytes);
  for (let at = 0; ;) {
    const length = readSync(from, chunk, 0, chunk.length, at);
    if (length === 0) return;
    writeFileSync(to, chunk.subarray(0, length));
    at += length;
  }
}

const NAP_MS = 5;

/** Standard output, a pipe or a device. Nobody can take back what was written. */
class Stream implements OutputSink {
  private readonly descriptor: number;

  constructor(stream: number | string) {
    if (stream === STDOUT) isStdoutFile = true;
    this.descriptor = typeof stream === 'number' ? stream : openSync(stream, 'w');
  }

  write(bytes: Uint8Array): void {
    for (let written = 0; written < bytes.length;) {
      try {
        written += writeSync(this.descriptor, bytes, written);
      } catch (error) {
        const { code } = error as NodeJS.ErrnoException;
        // The reader has gone, as in `watership … | head`.
        if (code === 'EPIPE') process.exit(ExitCode.unread);
        if (code !== 'EAGAIN') throw error;
        // The reader is slower than this program. Node.js has no synchronous wait for it.
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, NAP_MS);
      }
    }
  }

  commit(): void {
    if (this.descriptor > STDERR) closeSync(this.descriptor);
  }

  discard(): void {
    this.commit();
  }
}

/** Opens a file, unless it is null. Throws OutputError. */
export type OpenOutput = (
  file: string | null,
  kind: OutputKind,
  inputs?: readonly string[],
  options?: OutputFileOptions,
) => OutputFile | null;

/** Removes the files that `work` opens and does not commit. */
export async function guardOutputs<T>(work: (open: OpenOutput) => Promise<T>): Promise<T> {
  const opened: OutputFile[] = [];
  try {
    return await work((file, kind, inputs, options) => {
      if (file === null) return null;
      const output = new OutputFile(file, kind, inputs, options);
      opened.push(output);
      return output;
    });
  } finally {
    for (const output of opened) output.discard();
  }
}

/** Writes a whole file at once. An editable one gets a checksum. Throws OutputError. */
export function writeWhole(
  file: string,
  kind: OutputKind,
  text: string,
  inputs: readonly string[] = [],
): OutputFile {
  const output = new OutputFile(file, kind, inputs);
  try {
    output.write(kind === 'editable' ? appendChecksum(text) : text);
    output.commit();
  } finally {
    output.discard();
  }
  return output;
}

/** A file that grows with each write and is useful even if the command is interrupted. Throws OutputError. */
export class AppendedFile {
  constructor(private readonly file: string) {
    if (findStream(file) === null) refuseInput(file, listFilesRead());
  }

  append(text: string): void {
    attempt(this.file, () => appendFileSync(this.file, text));
  }

  truncate(bytes: number): void {
    attempt(this.file, () => truncateSync(this.file, bytes));
  }
}

/** Returns the first of `STEM.EXTENSION`, `STEM-2.EXTENSION`, ... that does not exist. */
export function findUnusedName(stem: string, extension: string): string {
  for (let nth = 1; ; nth++) {
    const file = `${stem}${nth === 1 ? '' : `-${nth}`}.${extension}`;
    if (!existsSync(file)) return file;
  }
}

/** True if nothing is lost by replacing the file: it is missing, or as Watership wrote it and not being read. */
export function isDisposable(file: string): boolean {
  return attempt(file, () => classifyFile(file)).isDisposable && !isInput(file, listFilesRead());
}

/** True if `wanted` is one of `inputs`, under whatever name. */
function isInput(wanted: string, inputs: readonly string[]): boolean {
  const name = resolveRealPath(wanted);
  const identity = identifyFile(name);
  return inputs.some((input) =>
    identity === null ? resolveRealPath(input) === name : identifyFile(input) === identity,
  );
}

function refuseInput(wanted: string, inputs: readonly string[]): void {
  if (isInput(wanted, inputs))
    throw new OutputError(`${wanted} is an input of this command and will not be overwritten`);
}

/** Equal for all names of a file: links, and spellings on a file system that ignores case. Null: no such file. */
function identifyFile(file: string): string | null {
  try {
    const { dev, ino } = file === '-' ? fstatSync(STDIN, { bigint: true }) : statSync(file, { bigint: true });
    // Some network drives have no inode numbers.
    return ino === 0n ? resolveRealPath(file) : `${dev}:${ino}`;
  } catch {
    return null;
  }
}

/** The open descriptor, or the path of a pipe or device, that `wanted` names. Null: an ordinary file. */
function findStream(wanted: string): number | string | null {
  if (wanted === '-' || wanted === '/dev/stdout') return STDOUT;
  if (wanted === '/dev/stderr') return STDERR;
  const [, descriptor] = /^\/(?:dev|proc\/self)\/fd\/(\d+)$/.exec(wanted) ?? [];
  if (descriptor !== undefined) return Number(descriptor);
  const stats: Stats | undefined = attempt(wanted, () => statSync(wanted, { throwIfNoEntry: false }));
  return stats === undefined || stats.isFile() || stats.isDirectory() ? null : wanted;
}

/** Returns the path of the file to write, with links resolved. A device must not be replaced by a file. */
function resolveTarget(wanted: string): string {
  const absolute = path.resolve(wanted);
  if (/[/\\]$/.test(wanted)) throw new OutputError(`${wanted} is a folder: specify a file name`);
  // `/dev/stdout` can lead to a file that another program is writing now.
  if (/^\/(?:dev|proc)\//.test(absolute)) throw new OutputError(`${wanted} is not a regular file`);
  const there = attempt(wanted, () => lstatSync(absolute, { throwIfNoEntry: false }));
  if (there === undefined) return resolveRealPath(absolute);
  const target = attempt(wanted, () => realpathSync(absolute));
  const stats = attempt(wanted, () => lstatSync(target));
  if (stats.isDirectory()) throw new OutputError(`${wanted} is a folder: specify a file name`);
  if (!stats.isFile()) throw new OutputError(`${wanted} is not a regular file`);
  return target;
}

/** Resolves the links in a path. The file itself does not have to exist. */
function resolveRealPath(file: string): string {
  const absolute = path.resolve(file);
  try {
    return realpathSync(absolute);
  } catch {
    const { dir, base } = path.parse(absolute);
    return base === '' ? absolute : path.join(resolveRealPath(dir), base);
  }
}

export function attempt<T>(wanted: string, action: () => T): T {
  try {
    return action();
  } catch (error) {
    throw toOutputError(wanted, error);
  }
}

export function toOutputError(wanted: string, error: unknown): OutputError {
  return new OutputError(
    `${wanted} cannot be written: ${error instanceof Error ? error.message : String(error)}`,
  );
}

/** True for the error of a system call that has found no space, or has exceeded the user's quota. */
export function isDiskFull(error: unknown): error is NodeJS.ErrnoException {
  if (!(error instanceof Error)) return false;
  const { code, syscall } = error as NodeJS.ErrnoException;
  // Linux also reports ENOSPC when it has run out of file watchers.
  return (code === 'ENOSPC' && syscall !== 'watch') || code === 'EDQUOT';
}
