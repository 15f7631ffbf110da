/**
 * Makes `dist/program`: the command line, its workers and the library. Compiling all the code would take a third of a
 * short run, so each dynamic import starts a chunk that Node reads only when it is needed.
 */
import { createHash } from 'node:crypto';
import { chmodSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { build, type Plugin } from 'rolldown';
import { compiled, listBundledFiles, root } from './bundling.ts';
import { makeExportsPlain } from './plain-exports.ts';
import { shareShapes } from './shared-shapes.ts';

const target = path.join(compiled, 'program');

/** Writes the program, and its hash for the cache of answers. Returns the bundled files. */
export async function writeProgram(): Promise<readonly string[]> {
  const keepNames = { function: true, class: true };
  const { output } = await build({
    cwd: root,
    input: {
      main: path.join(compiled, 'sim/app/cli/launch/main.js'),
      worker: path.join(compiled, 'sim/app/cli/launch/worker.js'),
      library: path.join(compiled, 'sim/app/api/index.js'),
      // Synchronous code loads these packages on demand, by the names of their files.
      'string-width': 'string-width',
      sucrase: 'sucrase/dist/esm/index.js',
    },
    platform: 'node',
    // Tree-sitter's loader of WebAssembly calls `eval`.
    checks: { eval: false },
    resolve: {
      alias: {
        // Vega's module for Node looks for a package that draws bitmaps. Charts are SVG and do not need it.
        'vega-canvas': path.join(root, 'node_modules/vega-canvas/build/vega-canvas.browser.js'),
        // The UMD build that Node would load requires its parts dynamically, which a bundle cannot follow.
        'jsonc-parser': path.join(root, 'node_modules/jsonc-parser/lib/esm/main.js'),
      },
    },
    plugins: [
      withNodeStreams,
      withoutInventedSeeds,
      withBuiltinsRequired,
      withPlainExports,
      withSharedShapes,
    ],
    transform: {
      // Class fields become assignments in the constructor, which saves a call for each new object.
      target: 'es2021',
      assumptions: { setPublicClassFields: true },
      // Yargs needs `import.meta.resolve` only for configuration files, which Watership does not use.
      define: { 'import.meta.resolve': 'undefined' },
    },
    optimization: { inlineConst: { mode: 'all', pass: 3 } },
    output: {
      dir: target,
      cleanDir: true,
      format: 'cjs',
      exports: 'named',
      entryFileNames: '[name].cjs',
      chunkFileNames: '[name]-[hash].cjs',
      // `require` loads a chunk without starting Node's loader of ES modules.
      dynamicImportInCjs: false,
      // V8 checks on each use of a top-level `const` or `class` that it is initialised.
      topLevelVar: true,
      comments: false,
      // Stack traces stay readable: functions keep their names, and Node prints a short line for an uncaught error.
      minify: {
        mangle: { toplevel: true, keepNames },
        compress: { keepNames, target: 'es2021' },
        codegen: { removeWhitespace: false, asciiOnly: true },
      },
    },
  });
  const chunks = output.filter((file) => file.type === 'chunk');
  const hash = createHash('sha256');
  for (const { code } of chunks) hash.update(code);
  writeFileSync(path.join(target, 'program.sha256'), hash.digest('hex'));
  chmodSync(path.join(target, 'main.cjs'), 0o755);
  return listBundledFiles(chunks);
}

const withPlainExports: Plugin = { name: 'with plain exports', renderChunk: makeExportsPlain };

const withSharedShapes: Plugin = {
  name: 'with shared shapes',
  generateBundle: (_, bundle) => {
    for (const file of Object.values(bundle)) if (file.type === 'chunk') file.code = shareShapes(file.code);
  },
};

/** `mqtt-packet` would bring a copy of Node's streams. */
const withNodeStreams: Plugin = {
  name: "with Node's streams",
  resolveId: { filter: { id: /^readable-stream$/ }, handler: () => ({ id: 'node:stream', external: true }) },
};

/** `seedrandom` needs `node:crypto` only to invent a seed. Every run names its seed, and the module takes 5 ms. */
const withoutInventedSeeds: Plugin = {
  name: 'without invented seeds',
  resolveId: {
    filter: { id: /^crypto$/ },
    handler: (_, importer = '') => (path.basename(importer) === 'seedrandom.js' ? '\0empty' : null),
  },
  load: { filter: { id: /^\0empty$/ }, handler: () => '' },
};

/** Node 21.7 to 22.2 lack `process.getBuiltinModule`. In a CommonJS bundle, `require` does the same. */
const withBuiltinsRequired: Plugin = {
  name: 'with built-in modules required',
  transform: {
    filter: { code: 'process.getBuiltinModule(' },
    handler: (code) => code.replaceAll(/(?<![\w.])process\.getBuiltinModule\(/g, 'require('),
  },
};
