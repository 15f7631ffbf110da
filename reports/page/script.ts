/**
 * The page's script and its data, as elements of the page. The script may run because the page's policy names its
 * hash. The data go into elements that browsers do not execute. Names in the data come from scenarios, so `<` is
 * written as an escape and no name can end the element.
 */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { type Html, toPrintableLabel, trusted } from './markup.ts';
import type { PageScript } from './page.ts';

/** The folder of the built scripts. The program searches it upwards, because this file is bundled. */
const FOLDER = 'dist/reports/script';

const loaded = new Map<string, PageScript>();

/** A script that the build has bundled: `page` for reports, `play` for a playground. Throws without a build. */
export function loadPageScript(
  name: 'page' | 'play' | 'gallery' | 'several-runs' | 'live' = 'page',
): PageScript {
  return loadCached(`${name}.js`, name, (bytes) => `<script>${bytes.toString()}</script>`);
}

/** The packed program of a playground. `startPlay` unpacks and starts it. */
export function loadPackedPlayPage(): PageScript {
  return loadCached(
    'play-page.zst',
    'play-page',
    (bytes) => `<script type="application/zstd" id="play-page">${bytes.toString('base64')}</script>`,
  );
}

function loadCached(file: string, name: string, toElement: (bytes: Buffer) => string): PageScript {
  const known = loaded.get(name);
  if (known !== undefined) return known;
  const folder = findScriptFolder();
  const bytes = readFileSync(path.join(folder, file));
  const hash = readFileSync(path.join(folder, `${name}.sha256`), 'latin1');
  const script = { element: trusted(toElement(bytes)), source: `'sha256-${hash}'` };
  loaded.set(name, script);
  return script;
}

function findScriptFolder(): string {
  let folder = import.meta.dirname;
  while (!existsSync(path.join(folder, FOLDER))) {
    const parent = path.dirname(folder);
    if (parent === folder) throw new Error(`${FOLDER} is missing above the program: it comes with the build`);
    folder = parent;
  }
  return path.join(folder, FOLDER);
}

export function renderJsonBlock(id: string, data: unknown): Html {
  const json = toPrintableLabel(shortenNumbers(JSON.stringify(data)))
    .replace(/</g, '\\u003c')
    .replace(/[^\x20-\x7e]/g, escapeCharacter);
  return trusted(`<script type="application/json" id="${id}">${json}</script>`);
}

const STRING_OR_ROUND_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|(?<![\d.])(\d*[1-9])(0{3,})(?![\d.e])/g;

/** Most times in microseconds end in many zeros, and `694e5` is JSON too. */
function shortenNumbers(json: string): string {
  return json.replace(STRING_OR_ROUND_NUMBER, (match, digits?: string, zeros = '') =>
    digits === undefined ? match : `${digits}e${String(zeros).length}`,
  );
}

/** A packed text, in an element with this id. `start-play.ts` unpacks it. */
export function renderPackedBlock(id: string, text: string): Html {
  const packed = gzipSync(text, { level: 9 }).toString('base64');
  return trusted(`<script type="application/gzip" id="${id}">${packed}</script>`);
}

export function renderBytesBlock(id: string, bytes: Uint8Array): Html {
  const text = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('base64');
  return trusted(`<script type="application/octet-stream" id="${id}">${text}</script>`);
}

function escapeCharacter(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}
