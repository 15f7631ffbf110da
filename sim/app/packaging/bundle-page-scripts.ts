/**
 * A step of the build: bundles the modules under `reports/script/` into one file for each page's script, beside the
 * program that writes the pages. The step needs esbuild, so it runs only where the project is built. Every report
 * carries its script, so the script is minified. The page's policy names the hash of the script, which is written to a
 * second file.
 */
import { createHash } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

const TOP = fileURLToPath(
  new URL(import.meta.url.endsWith('.ts') ? '../../..' : '../../../..', import.meta.url),
);

const SCRIPTS = {
  page: 'reports/script/main.ts',
  play: 'reports/script/play.ts',
  gallery: 'reports/script/gallery.ts',
  'several-runs': 'reports/script/several-runs.ts',
  live: 'sim/tools/serve/page/main.ts',
};

/** Writes each script and its hash (base64), such as `page.js` and `page.sha256`. Throws the errors of esbuild. */
export async function bundlePageScript(): Promise<void> {
  for (const [name, source] of Object.entries(SCRIPTS)) await bundle(name, source);
}

async function bundle(name: string, source: string): Promise<void> {
  const { outputFiles } = await build({
    absWorkingDir: TOP,
    entryPoints: [source],
    bundle: true,
    write: false,
    format: 'iife',
    // The script is compiled for older browsers, so that it can tell their users that the browser is too old.
    target: 'es2020',
    charset: 'ascii',
    minify: true,
    legalComments: 'none',
  });
  const [made] = outputFiles;
  if (made === undefined) throw new Error('esbuild made no bundle');
  // The script stands inside an element of the page, so it must not contain the end of that element.
  if (/<\/script|<!--/i.test(made.text)) throw new Error('the page script would end its own element');
  const folder = join(TOP, 'dist/reports/script');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, `${name}.js`), made.text);
  writeFileSync(join(folder, `${name}.sha256`), createHash('sha256').update(made.text).digest('base64'));
}

if (process.argv[1] !== undefined && import.meta.filename === process.argv[1]) await bundlePageScript();
