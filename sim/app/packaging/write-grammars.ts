/** Makes `dist/grammars`: tree-sitter's WebAssembly modules, compressed to a fifteenth. Returns their sources. */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants } from 'node:zlib';
import { GRAMMAR_FOLDER, WASM_MODULES } from '../../tools/readers/application/grammars.ts';
import { compiled, root } from './bundling.ts';

/** The highest quality takes twenty times as long, and saves a tenth. */
const QUALITY = 9;

export function writeGrammars(): Promise<readonly string[]> {
  const target = path.join(compiled, GRAMMAR_FOLDER);
  rmSync(target, { recursive: true, force: true });
  mkdirSync(target, { recursive: true });
  return Promise.all(
    Object.entries(WASM_MODULES).map(async ([name, module]) => {
      const source = `node_modules/${module}`;
      const params = { [constants.BROTLI_PARAM_QUALITY]: QUALITY };
      const packed = await promisify(brotliCompress)(readFileSync(path.join(root, source)), { params });
      writeFileSync(path.join(target, `${name}.wasm.br`), packed);
      return source;
    }),
  );
}
