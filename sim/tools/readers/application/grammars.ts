/** Parses source code with tree-sitter. The parser and each grammar are loaded when they are first needed. */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import type * as TreeSitter from 'web-tree-sitter';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';

/** The WebAssembly modules in the packages of their makers. An installed copy has them compressed. */
export const WASM_MODULES = {
  runtime: 'web-tree-sitter/web-tree-sitter.wasm',
  typescript: 'tree-sitter-typescript/tree-sitter-typescript.wasm',
  tsx: 'tree-sitter-typescript/tree-sitter-tsx.wasm',
  python: 'tree-sitter-python/tree-sitter-python.wasm',
  java: 'tree-sitter-java/tree-sitter-java.wasm',
  csharp: 'tree-sitter-c-sharp/tree-sitter-c_sharp.wasm',
  go: 'tree-sitter-go/tree-sitter-go.wasm',
} as const;

/** The folder of the compressed modules, beside those of the program and the library. */
export const GRAMMAR_FOLDER = 'grammars';

export type Grammar = Exclude<keyof typeof WASM_MODULES, 'runtime'>;

const GRAMMARS: Readonly<Record<string, Grammar>> = {
  '.js': 'tsx',
  '.mjs': 'tsx',
  '.cjs': 'tsx',
  '.jsx': 'tsx',
  '.tsx': 'tsx',
  '.ts': 'typescript',
  '.mts': 'typescript',
  '.cts': 'typescript',
  '.py': 'python',
  '.java': 'java',
  '.cs': 'csharp',
  '.go': 'go',
};

export function findGrammar(file: string): Grammar | undefined {
  return GRAMMARS[path.extname(file)];
}

function readModule(name: keyof typeof WASM_MODULES): Uint8Array {
  const packed = path.join(import.meta.dirname, '..', GRAMMAR_FOLDER, `${name}.wasm.br`);
  return existsSync(packed)
    ? brotliDecompressSync(readFileSync(packed))
    : readFileSync(createRequire(import.meta.url).resolve(WASM_MODULES[name]));
}

let runtime: Promise<typeof TreeSitter> | undefined;
const parsers = new Map<Grammar, Promise<TreeSitter.Parser>>();

async function startRuntime(): Promise<typeof TreeSitter> {
  const treeSitter = await import('web-tree-sitter');
  await treeSitter.Parser.init({ wasmBinary: readModule('runtime') });
  return treeSitter;
}

async function createParser(grammar: Grammar): Promise<TreeSitter.Parser> {
  const treeSitter = await (runtime ??= startRuntime());
  return new treeSitter.Parser().setLanguage(await treeSitter.Language.load(readModule(grammar)));
}

/** The tree lives in WebAssembly memory, and is freed when `read` returns. */
export type Parse = <Result>(text: string, read: (root: TreeSitter.Node) => Result) => Result;

export async function loadGrammar(grammar: Grammar): Promise<Parse> {
  const parser = await getOrInsert(parsers, grammar, () => createParser(grammar));
  return (text, read) => {
    const tree = parser.parse(text)!;
    try {
      return read(tree.rootNode);
    } finally {
      tree.delete();
    }
  };
}
