/** Bundles the program of the playground into one file. The policy of the page names the hash of the program. */
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Zstd } from '@hpcc-js/wasm-zstd';
import { rolldown } from 'rolldown';
import { listBundledFiles, root } from './bundling.ts';

const ZSTD_LEVEL = 19;

/** Writes the packed program as `play-page.zst`, and `play-page.sha256`. Returns the names of the bundled files. */
export async function bundlePlayPage(): Promise<readonly string[]> {
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { version: string };
  // The names that Rolldown's minifier chooses compress better than esbuild's: the page is 4% smaller.
  const build = await rolldown({
    cwd: root,
    input: 'sim/tools/play/page/main.ts',
    platform: 'browser',
    transform: { target: 'es2022', define: { WATERSHIP_VERSION: JSON.stringify(version) } },
  });
  const { output } = await build.generate({ format: 'iife', minify: true, comments: false });
  await build.close();
  const [bundle] = output;
  // Rolldown only warns of a module of Node.js, and the page then fails as it loads.
  if (bundle.imports.length > 0) throw new Error(`the playground imports ${bundle.imports.join(', ')}`);
  const folder = join(root, 'dist/reports/script');
  mkdirSync(folder, { recursive: true });
  const program = Buffer.from(bundle.code);
  // Node.js 20 has no Zstandard of its own.
  const packed = (await Zstd.load()).compress(program, ZSTD_LEVEL);
  writeFileSync(join(folder, 'play-page.zst'), packed);
  writeFileSync(join(folder, 'play-page.sha256'), createHash('sha256').update(program).digest('base64'));
  return listBundledFiles([bundle]);
}
