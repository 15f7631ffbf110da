/**
 * Unpacks the program and the data of the playground, and starts it. The page's policy names the hash of this program,
 * and allows no other program.
 */
import { decompress as decompressZstd } from 'fzstd';
import { getById, element } from './dom.ts';

/** True if the browser has all features that the scripts need. The newest of them came in the first half of 2023. */
export function isModern(): boolean {
  return typeof DecompressionStream !== 'undefined' && 'toSorted' in Array.prototype;
}

export function sayTooOld(): void {
  const words =
    'This browser is too old for the interactive parts of this page, which need one from 2023 or later. The rest is still readable.';
  document.querySelector('main')?.prepend(element('p', { role: 'alert' }, words));
}

/** In a worker, the same program answers questions about runs. */
export function unpackProgram(): string {
  return new TextDecoder().decode(decompressZstd(readBytesBlock('play-page')));
}

export function startPlay(): void {
  if (!isModern()) return sayTooOld();
  const script = document.createElement('script');
  script.textContent = unpackProgram();
  document.body.append(script);
}

/**
 * The data that the page carries for the playground: what it opens, and the scenarios to choose from. The latter are
 * empty in a report, and in a page for one scenario.
 */
export async function readPlaygroundData(): Promise<{
  readonly opened: unknown;
  readonly scenarios: unknown;
}> {
  const opened = JSON.parse(getById('experiment').textContent) as object;
  const [outcome, scenarios] = await Promise.all([readPacked('first-outcome'), readPacked('scenarios')]);
  return { opened: { ...opened, ...outcome }, scenarios: scenarios ?? [] };
}

async function readPacked(id: string): Promise<object | null> {
  return document.getElementById(id) && ((await decompress(id).json()) as object);
}

export function decompress(id: string): Response {
  const packed = new Blob([readBytesBlock(id)]);
  return new Response(packed.stream().pipeThrough(new DecompressionStream('gzip')));
}

/** The bytes of the element with this id, whose text is base64. */
export function readBytesBlock(id: string): Uint8Array<ArrayBuffer> {
  const text = atob(getById(id).textContent);
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at += 1) bytes[at] = text.charCodeAt(at);
  return bytes;
}
