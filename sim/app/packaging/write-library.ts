/** Makes `dist/library`, which `import … from 'watership'` loads, with its types. */
import { copyFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { rolldown } from 'rolldown';
import { dts } from 'rolldown-plugin-dts';
import { compiled } from './bundling.ts';
import path from 'node:path';

const target = path.join(compiled, 'library');

/** The library only names the exports of the program, so that the package has one copy of the engine. */
export async function writeLibrary(): Promise<void> {
  // Old files of an earlier build would stay for ever.
  rmSync(target, { recursive: true, force: true });
  mkdirSync(target);
  const names = Object.keys(await import('../api/index.ts'));
  const lines = [
    "import { createRequire } from 'node:module';",
    "const library = createRequire(import.meta.url)('../program/library.cjs');",
    `export const { ${names.join(', ')} } = library;`,
  ];
  writeFileSync(path.join(target, 'index.js'), `${lines.join('\n')}\n`);
  await writeTypes();
  // The matchers import only Vitest and the `index.js` beside them.
  for (const file of ['vitest.js', 'vitest.d.ts'])
    copyFileSync(path.join(compiled, 'sim/app/api', file), path.join(target, file));
}

/** Writes the library's own types. Throws if they need another package, which users would not have installed. */
async function writeTypes(): Promise<void> {
  const bundle = await rolldown({
    input: path.join(compiled, 'sim/app/api/index.d.ts'),
    external: (id) => !/^[./]|^[a-z]:/i.test(id),
    plugins: [dts({ dtsInput: true })],
  });
  const { output } = await bundle.write({ dir: target, format: 'esm' });
  for (const file of output) {
    const [needed] = (file.type === 'chunk' && /^import .*$/m.exec(file.code)) || [];
    if (needed !== undefined) throw new Error(`the types of the library begin with ${needed}`);
  }
}
