/**
 * The state of the page as a few hundred characters after the `#` of its address, and the command for the same run in a
 * terminal.
 */
import { formatReplayCommand } from '../../../../core/public/wording.ts';
import type { PlayExperiment } from '../../../../core/public/playground.ts';
import { migrateExperiment, redactSource } from '../../../../core/public/playground.ts';

const MARK = 'play=';

/** `zoom` is the range of the charts as `PlayedCharts` saves it; null if they show the whole run. */
export async function encodeFragment(experiment: PlayExperiment, zoom: string | null): Promise<string> {
  const text = new Blob([JSON.stringify(redactSource(experiment))]).stream();
  const packed = await new Response(text.pipeThrough(new CompressionStream('deflate-raw'))).arrayBuffer();
  const characters = Array.from(new Uint8Array(packed), (byte) => String.fromCharCode(byte)).join('');
  const code = btoa(characters).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  return `${MARK}${code}${zoom === null ? '' : `&${zoom}`}`;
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
    return migrateExperiment({
      ...more,
      file,
      text: scenario,
      seed: Number.isSafeInteger(seed) ? seed : null,
    });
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
