// Module hooks with which Node imports the project's TypeScript itself. Node 20 cannot strip types.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pid } from 'node:process';
import { fileURLToPath } from 'node:url';
import { transform, version } from 'esbuild';

const root = new URL('../../', import.meta.url);
const cache = fileURLToPath(new URL('node_modules/.cache/native-sources', root));
/** @type {import('esbuild').TransformOptions} */
const options = {
  loader: 'ts',
  target: 'esnext',
  sourcemap: 'inline',
  sourcesContent: false,
  tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
};

/** @type {import('node:module').LoadHook} */
export async function load(url, context, nextLoad) {
  if (!url.startsWith(root.href) || !url.endsWith('.ts')) return nextLoad(url, context);
  return { format: 'module', source: await compile(fileURLToPath(url)), shortCircuit: true };
}

/** @param {string} sourcefile */
async function compile(sourcefile) {
  const source = readFileSync(sourcefile, 'utf8');
  const key = JSON.stringify([version, options, sourcefile, source]);
  const cached = path.join(cache, createHash('sha256').update(key).digest('hex'));
  if (existsSync(cached)) return readFileSync(cached, 'utf8');
  const { code } = await transform(source, { ...options, sourcefile });
  // Another worker must not read a half-written file.
  mkdirSync(cache, { recursive: true });
  writeFileSync(`${cached}.${pid}`, code);
  renameSync(`${cached}.${pid}`, cached);
  return code;
}
