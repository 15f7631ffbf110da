/**
 * Streams the texts inside a file: through gzip, tar and zip, recognised by their content. Nothing is written to disk.
 */
import { on } from 'node:events';
import { pipeline, Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import type { Entry, ZipFile } from 'yauzl';
import { UsageError } from '../../../inputs/usage-error.ts';
import { mayBeLog } from './log-files.ts';

type Chunks = AsyncIterable<Uint8Array>;

export interface Packed {
  /** Inside an archive: `bundle.tgz/mq1/rabbit.log`. */
  readonly name: string;
  readonly modifiedMs: number;
  readonly chunks: Chunks;
}

export interface UnpackOptions {
  /** The file on disk; null for standard input. A zip archive cannot be read without it. */
  readonly path: string | null;
  /** The most bytes that a compressed file may expand to. */
  readonly bytesMax?: number;
  readonly onRemark: (remark: string) => void;
}

const UNPACKED_BYTES_MAX = 4_000_000_000;
const membersMax = 100_000;
/** A bundle of bundles of rotated logs is gzip, tar, gzip, tar and gzip. */
const layersMax = 6;
const chunkBytes = 1_048_576;

const formats = [
  ['gzip', 0, '1f8b'],
  ['tar', 257, '7573746172'],
  ['zip', 0, '504b0304'],
  ['zstd', 0, '28b52ffd'],
  ['xz', 0, 'fd377a58'],
  ['bzip2', 0, '425a68'],
  ['7-Zip', 0, '377abcaf'],
] as const;
const headerBytes = 262;

/** Each text has to be consumed before the next one is requested. Throws UsageError. */
export function readTexts(file: Packed, options: UnpackOptions): AsyncIterable<Packed> {
  return new Unpacker(file.name, options).texts(file, 0);
}

class Unpacker {
  private members = 0;
  private unpackedBytes = 0;

  constructor(
    private readonly name: string,
    private readonly options: UnpackOptions,
  ) {}

  async *texts(packed: Packed, layer: number): AsyncIterable<Packed> {
    const { header, chunks } = await peek(packed.chunks);
    const file = { ...packed, chunks };
    const [format] =
      formats.find(([, at, mark]) => header.toString('hex', at, at + mark.length / 2) === mark) ?? [];
    const { path, onRemark } = this.options;
    if (format === undefined) yield file;
    else if (layer >= layersMax) onRemark(`Skipped ${file.name}: archives are nested too deeply`);
    else if (format === 'gzip') yield* this.texts({ ...file, chunks: this.gunzipped(file) }, layer + 1);
    else if (format === 'tar') yield* this.textsOfMembers(this.tarMembers(file), layer + 1);
    else if (format === 'zip' && layer === 0 && path !== null)
      yield* this.textsOfMembers(this.zipMembers(path), layer + 1);
    else if (layer > 0) onRemark(`Skipped ${file.name}: unpack this ${format} file first`);
    else if (format === 'zip')
      throw new UsageError('cannot read a zip archive from a pipe', 'pass the file by name');
    else
      throw new UsageError(
        `${file.name} is compressed with ${format}`,
        'unpack it first; gzip, tar and zip are read directly',
      );
  }

  private async *textsOfMembers(members: AsyncIterable<Packed>, layer: number): AsyncIterable<Packed> {
    for await (const member of members) yield* this.texts(member, layer);
  }

  private count(bytes: number, members = 0): void {
    const { bytesMax = UNPACKED_BYTES_MAX } = this.options;
    this.unpackedBytes += bytes;
    this.members += members;
    const hint = 'unpack it, and name the logs that cover the incident';
    if (this.unpackedBytes > bytesMax)
      throw new UsageError(`${this.name} expands to more than ${bytesMax / 1e9} GB`, hint);
    if (this.members > membersMax)
      throw new UsageError(`${this.name} contains more than 100,000 files`, hint);
  }

  private async *gunzipped({ name, chunks }: Packed): Chunks {
    let isEmpty = true;
    const gunzip = createGunzip({ chunkSize: chunkBytes / 16 });
    // A stream that fails drops what it has buffered, so the output is taken as it appears.
    const output = on(gunzip, 'data', { close: ['end'], highWaterMark: 16 });
    pipeline(Readable.from(chunks), gunzip, () => {});
    try {
      for await (const [chunk] of output as AsyncIterable<[Uint8Array]>) {
        isEmpty = false;
        this.count(chunk.length);
        yield chunk;
      }
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code?.startsWith('Z_') !== true) throw error;
      if (isEmpty) throw new UsageError(`cannot read ${name}: the gzip data is damaged`);
      this.options.onRemark(`Only part of ${name} was read: the file is truncated or damaged`);
    } finally {
      gunzip.destroy();
    }
  }

  private async *tarMembers({ name, modifiedMs, chunks }: Packed): AsyncIterable<Packed> {
    const { extract } = await import('tar-stream');
    const archive = extract();
    pipeline(Readable.from(chunks), archive, () => {});
    try {
      for await (const entry of archive) {
        const { name: inside, type, mtime } = entry.header;
        this.count(0, 1);
        if (type === 'file' && mayBeLog(inside))
          yield {
            name: `${name}/${inside.replace(/^\.?\//, '')}`,
            modifiedMs: mtime?.getTime() ?? modifiedMs,
            chunks: this.untilDamaged(entry as Chunks, name),
          };
        entry.resume();
      }
    } catch (error) {
      this.damaged(error, name);
    }
  }

  private async *zipMembers(path: string): AsyncIterable<Packed> {
    const { zip, entries } = await openZip(path);
    try {
      const wanted = entries.filter((entry) => mayBeLog(entry.fileName));
      // The sizes are known in advance, and the library verifies them.
      this.count(
        wanted.reduce((sum, entry) => sum + entry.uncompressedSize, 0),
        entries.length,
      );
      for (const entry of wanted) {
        const name = `${this.name}/${entry.fileName}`;
        const chunks = await new Promise<Readable | null>((resolve) => {
          zip.openReadStream(entry, (error, stream) => resolve(error === null ? stream : null));
        });
        if (chunks === null)
          this.options.onRemark(`Skipped ${name}: it is encrypted, or compressed in an unusual way`);
        else
          yield {
            name,
            modifiedMs: entry.getLastModDate().getTime(),
            chunks: this.untilDamaged(chunks, name),
          };
      }
    } finally {
      zip.close();
    }
  }

  private async *untilDamaged(chunks: Chunks, name: string): Chunks {
    try {
      yield* chunks;
    } catch (error) {
      this.damaged(error, name);
    }
  }

  private damaged(error: unknown, name: string): void {
    if (error instanceof UsageError) throw error;
    this.options.onRemark(`Only part of ${name} was read: the file is truncated or damaged`);
  }
}

async function openZip(path: string): Promise<{ readonly zip: ZipFile; readonly entries: readonly Entry[] }> {
  const { default: yauzl } = await import('yauzl');
  return new Promise((resolve, reject) => {
    const refuse = ({ message }: Error): void =>
      reject(new UsageError(`cannot read ${path}: the zip archive is damaged (${message})`));
    // Names are only labels here, so one that is absolute or contains `..` is safe. yauzl would refuse it.
    yauzl.open(path, { autoClose: false, decodeStrings: false }, (error, zip) => {
      if (error !== null) return refuse(error);
      const entries: Entry[] = [];
      zip.on('entry', (entry: Entry) =>
        entries.push(
          Object.assign(entry, {
            fileName: yauzl.getFileNameLowLevel(
              entry.generalPurposeBitFlag,
              entry.fileNameRaw,
              entry.extraFields,
              false,
            ),
          }),
        ),
      );
      zip.on('end', () => resolve({ zip, entries }));
      zip.on('error', (problem: Error) => {
        zip.close();
        refuse(problem);
      });
    });
  });
}

/** The first bytes of a stream, and the whole stream again. */
async function peek(source: Chunks): Promise<{ readonly header: Buffer; readonly chunks: Chunks }> {
  const iterator = source[Symbol.asyncIterator]();
  const first: Uint8Array[] = [];
  for (let bytes = 0; bytes < headerBytes;) {
    const next = await iterator.next();
    if (next.done === true) break;
    first.push(next.value);
    bytes += next.value.length;
  }
  const header = Buffer.concat(first);
  async function* chunks(): Chunks {
    yield header;
    yield* { [Symbol.asyncIterator]: () => iterator };
  }
  return { header, chunks: chunks() };
}
