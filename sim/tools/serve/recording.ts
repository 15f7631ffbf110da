/**
 * A recording of a live run: the inputs from outside and their moments. `replay.ts` makes the same run again from a
 * recording. The recording keeps only the parts of the input that the cluster uses: the length of a body instead of the
 * body, and whether a password was right instead of the password.
 *
 * The file is gzipped JSON lines: the beginning of the run, a line for each input, then the end.
 */
import { createWriteStream, readdirSync, rmSync, statSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { pipeline } from 'node:stream/promises';
import { createGzip, gunzipSync, type Gzip } from 'node:zlib';
import { maskUrlPasswords } from '../../scenario/redaction/secret-mask.ts';
import { migrateExperiment } from '../adapters/playground/migrate-experiment.ts';
import type { PlayExperiment } from '../adapters/playground/experiment.ts';
import { redactSource } from '../../scenario/redaction/scenario-text.ts';
import { readNamedBytes } from '../../scenario/files/named-file.ts';
import type { Override } from '../../scenario/settings/overrides.ts';
import type { Scenario } from '../../scenario/model.ts';
import { parseLogin, type Login } from './gateway/handshake.ts';
import { ensureUserFolder } from './live/running.ts';
import type { LiveInput } from './live-input.ts';
import { redactPacket, restorePacket } from './mqtt/client-packets.ts';
import { FRAME_OVERHEAD_BYTES, FrameType, type Frame, encodeMethodFrame } from './protocol/frames.ts';
import { readMethod } from './protocol/methods.ts';

interface Beginning {
  readonly version: string;
  readonly experiment: PlayExperiment;
  readonly overrides: readonly Override[];
  readonly seed: number;
  readonly speed: number;
  readonly servesMqtt?: true;
  readonly seedsNemesisByLine?: true;
}

interface StoredBeginning extends Omit<Beginning, 'seedsNemesisByLine'> {
  readonly seedsNemesisByOrder?: true;
}

/** Up to 2.2.0, the line of a `nemesis` step seeded its faults. A replay has to draw the same ones. */
function migrateBeginning({ seedsNemesisByOrder, ...stored }: StoredBeginning): Beginning {
  const beginning = { ...stored, experiment: migrateExperiment(stored.experiment, stored.overrides) };
  return seedsNemesisByOrder ? beginning : { ...beginning, seedsNemesisByLine: true };
}

export function describeBeginning(
  { source, matrix: cell, servesMqtt }: Scenario,
  run: Pick<Beginning, 'version' | 'seed' | 'speed'>,
): StoredBeginning {
  const {
    file,
    text,
    files,
    matrix,
    overrides = [],
    allowUnmodelled,
  } = redactSource({ ...source, matrix: cell });
  const experiment = {
    file,
    text,
    matrix,
    seed: run.seed,
    ...(files && { files }),
    ...(allowUnmodelled && { allowUnmodelled }),
  };
  return { ...run, experiment, overrides, seedsNemesisByOrder: true, ...(servesMqtt && { servesMqtt }) };
}

/** An input and its moment: the number of events executed, and the time. A null input is the end. */
export type RecordedInput = readonly [events: number, timeUs: number, input: LiveInput | null];

/** A frame: `[type, channel, payload in Base64 or its length, error of an invalid frame]`. */
type WrittenFrame = readonly [number, number, string | number, string | null];

/** The age at which temporary recordings are removed: a week. */
const RECORDING_AGE_MS = 604_800_000;

let temporaryFiles = 0;

/** Removes old recordings, and certificates of clusters that were killed. */
function removeOldFiles(folder: string): void {
  for (const name of readdirSync(folder)) {
    const file = path.join(folder, name);
    const { mtimeMs = Infinity } = statSync(file, { throwIfNoEntry: false }) ?? {};
    if (/\.(?:run|pem)$/.test(name) && Date.now() - mtimeMs > RECORDING_AGE_MS) rmSync(file, { force: true });
  }
}

/** A new file for a recording, in the user's folder for temporary files. */
export function createTemporaryRecording(): string {
  const folder = ensureUserFolder();
  removeOldFiles(folder);
  temporaryFiles += 1;
  return path.join(folder, `${process.pid}-${temporaryFiles}.run`);
}

const discarded: string[] = [];

/** Keeps a temporary recording only as long as the process, because reports replay it after the run. */
export function discardAtExit(file: string): void {
  if (discarded.length === 0)
    process.once('exit', () => {
      for (const each of discarded) rmSync(each, { force: true });
    });
  discarded.push(file);
}

/** The largest recording that is read from a pipe. */
const RECORDING_BYTES_MAX = 1_000_000_000;

const FASTEST = 1;
const BUFFER_CHARACTERS = 65_536;
/** The ids of `connection.start-ok`, `secure-ok` and `update-secret`. */
const METHODS_WITH_SECRETS: ReadonlySet<number> = new Set([0x000a_000b, 0x000a_0015, 0x000a_0046]);

export class SessionRecording {
  accepts: (login: Login) => boolean = () => true;
  private readonly gzip: Gzip;
  private readonly stored: Promise<void>;
  private buffer: string;

  constructor(
    readonly file: string,
    beginning: StoredBeginning,
  ) {
    this.gzip = createGzip({ level: FASTEST });
    // Only the user may read the file, since it has data of applications.
    this.stored = pipeline(this.gzip, createWriteStream(file, { mode: 0o600 }));
    // A full disk does not end the session. `close` reports it.
    this.stored.catch(() => undefined);
    this.buffer = `${JSON.stringify(beginning)}\n`;
  }

  /** Records an input with its moment, which is given by the time and by the number of events before it. */
  note(events: number, timeUs: number, input: LiveInput): void {
    this.write([events, timeUs, this.redact(input)]);
  }

  private redact(input: LiveInput): unknown {
    if (input.kind === 'frames')
      return { ...input, frames: input.frames.map((frame) => this.written(frame)) };
    if (input.kind !== 'packets') return redactLinkPasswords(input);
    return { ...input, packets: input.packets.map((packet) => redactPacket(packet, this.accepts)) };
  }

  end(events: number, timeUs: number): void {
    this.write([events, timeUs, null]);
  }

  /** Ends the recording. Resolves when everything is on the disk, and rejects if it could not be written. */
  async close(): Promise<void> {
    this.gzip.end(this.buffer);
    this.buffer = '';
    await this.stored;
  }

  private write(line: readonly unknown[]): void {
    this.buffer += `${JSON.stringify(line)}\n`;
    if (this.buffer.length < BUFFER_CHARACTERS) return;
    this.gzip.write(this.buffer);
    this.buffer = '';
  }

  private written(frame: Frame): WrittenFrame {
    const { type, channel, payload, why = null } = frame;
    if (type === FrameType.body) return [type, channel, payload.length, why];
    const isLogin =
      type === FrameType.method && payload.length > 4 && METHODS_WITH_SECRETS.has(payload.readUInt32BE(0));
    const shown = isLogin ? this.redactPassword(payload) : payload;
    return [type, channel, shown.toString('base64'), why];
  }

  /**
   * The login method without the password: an empty text replaces a right password, and `wrong` replaces a wrong one.
   */
  private redactPassword(payload: Buffer): Buffer {
    try {
      const method = readMethod(payload);
      const extractPayload = (frame: Buffer): Buffer => frame.subarray(FRAME_OVERHEAD_BYTES - 1, -1);
      if (method.type === 'connection.update-secret')
        return extractPayload(encodeMethodFrame(0, method.type, { ...method, newSecret: '' }));
      if (method.type !== 'connection.start-ok')
        return extractPayload(encodeMethodFrame(0, 'connection.secure-ok', { response: '' }));
      const clientProperties = Object.fromEntries(
        Object.entries(method.clientProperties).map(([key, value]) => [
          key,
          typeof value === 'string' ? maskUrlPasswords(value) : value,
        ]),
      );
      const login = parseLogin(method.mechanism, method.response);
      const credentials =
        login === null
          ? { response: '' }
          : {
              mechanism: 'PLAIN',
              response: `\u0000${login.user}\u0000${this.accepts(login) ? '' : 'wrong'}`,
            };
      return extractPayload(
        encodeMethodFrame(0, method.type, { ...method, clientProperties, ...credentials }),
      );
    } catch {
      // The cluster refuses a method that cannot be read, so its bytes are not needed.
      return payload.subarray(0, 4);
    }
  }
}

/** Shovels and federation upstreams have passwords in their URIs. The simulated links do not check them. */
function redactLinkPasswords(input: LiveInput): unknown {
  const masked = (json: string): unknown =>
    JSON.parse(json, (key, value: unknown) => (key.endsWith('uri') ? maskUris(value) : value));
  if (input.kind === 'import') return { ...input, text: JSON.stringify(masked(input.text)) };
  return input.kind === 'question' && input.question === 'setParameter'
    ? masked(JSON.stringify(input))
    : input;
}

function maskUris(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(maskUris);
  return typeof value === 'string' ? maskUrlPasswords(value).replace(/([?&]password=)[^&]*/, '$1***') : value;
}

/** Checks a login from a recording: a right password was replaced by an empty text. */
export function acceptsRecorded({ password }: Login): boolean {
  return password === '';
}

/** Thrown if a file is not a recording, or is incomplete. */
export class RecordingError extends Error {}

/** Reads a recording. Throws RecordingError. */
export function readRecording(file: string): {
  readonly beginning: Beginning;
  readonly inputs: Iterable<RecordedInput>;
} {
  let lines: Iterator<string>;
  try {
    lines = readLines(gunzipSync(readNamedBytes(file, RECORDING_BYTES_MAX)));
  } catch (error) {
    throw new RecordingError(`${file} cannot be read as a recording: ${(error as Error).message}`);
  }
  const beginning = parseLine(file, lines.next().value) as StoredBeginning | null;
  if (beginning === null || typeof beginning !== 'object' || !('experiment' in beginning))
    throw new RecordingError(`${file} is not a recording made by watership serve`);
  return { beginning: migrateBeginning(beginning), inputs: readInputs(file, lines) };
}

function* readInputs(file: string, lines: Iterator<string>): Iterable<RecordedInput> {
  for (let line = lines.next(); line.done !== true; line = lines.next()) {
    const [events, timeUs, input] = parseLine(file, line.value) as RecordedInput;
    yield [events, timeUs, input && restoreInput(input)];
  }
}

function restoreInput(input: LiveInput): LiveInput {
  if (input.kind === 'frames') return { ...input, frames: input.frames.map(decodeFrame) };
  return input.kind === 'packets' ? { ...input, packets: input.packets.map(restorePacket) } : input;
}

function decodeFrame(written: unknown): Frame {
  const [type, channel, payload, why] = written as WrittenFrame;
  return {
    type,
    channel,
    payload: typeof payload === 'number' ? Buffer.alloc(payload) : Buffer.from(payload, 'base64'),
    ...(why !== null && { why }),
  };
}

function parseLine(file: string, line: string | undefined): unknown {
  try {
    return JSON.parse(line ?? '');
  } catch {
    throw new RecordingError(`${file} is an incomplete recording`);
  }
}

/** The lines of the file, one at a time, since the whole text may be longer than a string can be. */
function* readLines(bytes: Buffer): Generator<string, undefined> {
  let from = 0;
  for (let to = bytes.indexOf(10); to >= 0; to = bytes.indexOf(10, from)) {
    yield bytes.toString('utf8', from, to);
    from = to + 1;
  }
  return undefined;
}
