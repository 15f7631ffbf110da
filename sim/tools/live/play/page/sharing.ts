/**
 * The state of the page as a few hundred characters after the `#` of its address, and the command for the same run in a
 * terminal.
 */
import { parsePlace, readChartsPlace } from '../../../../core/public/browser.ts';
import { formatReplayCommand } from '../../../../core/public/wording.ts';
import type { PlayExperiment } from '../../../../core/public/playground.ts';

const MARK = 'play=';

/** The range of the run that the charts show. */
export interface VisibleRange {
  readonly fromUs: number;
  readonly toUs: number;
}

/** `stretch` is null if the charts show the whole run. */
export async function encodeFragment(
  experiment: PlayExperiment,
  range: VisibleRange | null,
): Promise<string> {
  const text = new Blob([JSON.stringify(experiment)]).stream();
  const packed = await new Response(text.pipeThrough(new CompressionStream('deflate-raw'))).arrayBuffer();
  const characters = Array.from(new Uint8Array(packed), (byte) => String.fromCharCode(byte)).join('');
  const zoom = range === null ? '' : `&from=${range.fromUs / 1_000_000}&to=${range.toUs / 1_000_000}`;
  return `${MARK}${btoa(characters).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')}${zoom}`;
}

/** The range in an address; null if the address has none. */
export function readTimeRange(fragment: string): VisibleRange | null {
  return readChartsPlace(parsePlace(fragment)).zoom;
}

/** The experiment in an address. Null if the address has none, or was cut short. */
export async function decodeExperiment(fragment: string): Promise<PlayExperiment | null> {
  if (!fragment.startsWith(MARK)) return null;
  try {
    const [code = ''] = fragment.slice(MARK.length).split('&');
    const characters = atob(code.replaceAll('-', '+').replaceAll('_', '/'));
    const packed = new Blob([Uint8Array.from(characters, (character) => character.charCodeAt(0))]).stream();
    const text = await new Response(packed.pipeThrough(new DecompressionStream('deflate-raw'))).text();
    const { file, text: scenario, seed, ...more } = JSON.parse(text) as PlayExperiment;
    if (typeof file !== 'string' || typeof scenario !== 'string') return null;
    return { ...more, file, text: scenario, seed: Number.isSafeInteger(seed) ? seed : null };
  } catch {
    return null;
  }
}

/** A changed scenario needs another file: its own `name`, or the old file name with a mark. */
export function chooseFileName({ file, text, written = text, stored = written }: PlayExperiment): string {
  if (text === stored) return file;
  const old = (file.split(/[/\\]/).at(-1) ?? '').replace(/\.ya?ml$/, '');
  const name = readName(text);
  const isRenamed = name !== '' && name !== readName(stored) && name !== old;
  return `${isRenamed ? name : `${old}-changed`}.yaml`;
}

/** The scenario's `name`, without characters that a file name cannot have. */
function readName(text: string): string {
  const [, name = ''] = /^name:[ \t]*["']?([^"'#\n]*)/m.exec(text) ?? [];
  return name
    .trim()
    .replaceAll(/[^\p{L}\p{N}._-]+/gu, '-')
    .replace(/^[.-]+/, '')
    .slice(0, 60);
}

/** The command that yields the same run, once the scenario is in `file`. */
export function formatCommand(
  { file, matrix = {}, allowUnmodelled = false }: PlayExperiment,
  seed: number,
): string {
  return formatReplayCommand({ file, seed, matrix, overrides: [], allowUnmodelled });
}
