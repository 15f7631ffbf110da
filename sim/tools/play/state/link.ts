/** The state of the playground after the `#` of its address. */
import * as z from 'zod';
import { findCellIndex, writeCell } from '../../adapters/playground/plain-scenario.ts';
import { migrateExperiment } from '../../adapters/playground/migrate-experiment.ts';
import type { PlayExperiment } from '../../adapters/playground/experiment.ts';
import { redactSource } from '../../../scenario/redaction/scenario-text.ts';
import { openExperiment, type PlayState } from './state.ts';

const MARK = 'play=';
/** Stands before the packed state. The dot cannot occur in Base64. */
const FORMAT = 'v3.';

const seedSchema = z.int().nullable();
const indexSchema = z.int().min(0);
const stateSchema: z.ZodType<PlayState> = z.object({
  origin: z.object({
    file: z.string(),
    text: z.string(),
    files: z.record(z.string(), z.string()).optional(),
    allowUnmodelled: z.boolean().optional(),
    cell: indexSchema,
    seed: seedSchema,
    isAsStored: z.boolean(),
  }),
  cell: indexSchema,
  written: z.string(),
  text: z.string(),
  wasExpectValid: z.boolean().optional(),
  seed: seedSchema,
  selected: indexSchema.nullable(),
  zoom: z.string().nullable(),
});

/** `fragment` is the part of an address after `#`. */
export function isPlayLink(fragment: string): boolean {
  return fragment.startsWith(MARK);
}

/** The link has no passwords. Its compression has a checksum, so any damage to it shows. */
export async function encodeLink(state: PlayState): Promise<string> {
  const { text, written, stored, files } = redactSource({
    text: state.text,
    written: state.written,
    stored: state.origin.text,
    files: state.origin.files,
  });
  const json = JSON.stringify({ ...state, text, written, origin: { ...state.origin, text: stored, files } });
  const stream = new Blob([json]).stream().pipeThrough(new CompressionStream('deflate'));
  const packed = new Uint8Array(await new Response(stream).arrayBuffer());
  const characters = Array.from(packed, (byte) => String.fromCharCode(byte)).join('');
  return MARK + FORMAT + btoa(characters).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** The state in a link of this or an earlier release. Null if the link is incomplete or damaged. */
export async function decodeLink(fragment: string): Promise<PlayState | null> {
  const code = fragment.slice(MARK.length);
  try {
    const state = code.startsWith(FORMAT)
      ? await unpack(code.slice(FORMAT.length), 'deflate')
      : await migrate(code);
    return stateSchema.parse(state, { jitless: true });
  } catch {
    return null;
  }
}

/**
 * Reads a link of a release before 3.0: an experiment without a checksum, and then the zoom after `&`. Its texts
 * still have their matrix, and it names the cell by its values.
 */
async function migrate(link: string): Promise<PlayState> {
  const [code = '', ...zoom] = link.split('&');
  const edited = migrateExperiment((await unpack(code, 'deflate-raw')) as PlayExperiment);
  const opened = openExperiment({ ...edited, text: edited.written ?? edited.text, seed: null });
  return {
    ...opened,
    text: writeCell(edited, findCellIndex(edited)).replaceAll(/\r\n?/g, '\n'),
    seed: edited.seed ?? null,
    zoom: zoom.length === 0 ? null : zoom.join('&'),
  };
}

async function unpack(code: string, format: 'deflate' | 'deflate-raw'): Promise<unknown> {
  const characters = atob(code.replaceAll('-', '+').replaceAll('_', '/'));
  const packed = new Blob([Uint8Array.from(characters, (character) => character.charCodeAt(0))]).stream();
  return JSON.parse(await new Response(packed.pipeThrough(new DecompressionStream(format))).text());
}
