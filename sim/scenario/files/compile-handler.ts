/** Compiles a user's handler module to CommonJS. */
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import type * as Sucrase from 'sucrase';
import { ScenarioError } from '../problem.ts';

const NAMESPACE = /^\s*(?:export\s+)?((?:namespace|module)\s+[\w$.]+)\s*(?:\{|$)/;
const EXPORTED_VALUE = /\bexport\s+(?:async\s+)?(?:const|let|var|function|class|enum)\s+([\w$]+)/;

/** Removes the types, and converts the exports. Lines keep their numbers. */
export function compileHandler(file: string, text: string): string {
  const refuse = (line: number, column: number, message: string, hint?: string): never => {
    const excerpt = text.split('\n')[line - 1] ?? '';
    throw new ScenarioError([
      { kind: 'syntax', file, line, column, excerpt, message, ...(hint && { hint }) },
    ]);
  };
  const { transform } = loadSucrase();
  let code: string;
  try {
    ({ code } = transform(text, { transforms: ['typescript', 'imports'], disableESTransforms: true }));
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    const { loc } = error as { readonly loc?: { readonly line: number; readonly column: number } };
    return refuse(loc?.line ?? 1, loc?.column ?? 1, error.message.replace(/ \(\d+:\d+\)$/, ''));
  }
  // An import becomes a call of `require`. One that the source line has too can be part of a comment or a string.
  const written = text.split('\n');
  const countCalls = (line = ''): number => line.split('require(').length;
  const compiled = code.split('\n');
  const importing = compiled.findIndex((line, nth) => countCalls(line) > countCalls(written[nth]));
  if (importing !== -1)
    refuse(
      importing + 1,
      1,
      'a handler can only import types',
      'for a whole application, use watership drill',
    );
  // The compiler drops a namespace with all that it holds, which is only right for types.
  const isDropped = (pattern: RegExp, nth: number): boolean => {
    const name = pattern.exec(written[nth]!)?.[1];
    return name !== undefined && !compiled[nth]?.includes(name);
  };
  const namespace = written.findIndex((_, nth) => isDropped(NAMESPACE, nth));
  if (namespace !== -1 && written.some((_, nth) => nth >= namespace && isDropped(EXPORTED_VALUE, nth)))
    refuse(namespace + 1, 1, 'a namespace in a handler can only hold types', 'use an object for its values');
  return code;
}

/** Few scenarios have handlers, so the build puts the compiler in a file of its own next to the program. */
function loadSucrase(): typeof Sucrase {
  const bundled = path.join(import.meta.dirname, 'sucrase.cjs');
  return createRequire(import.meta.url)(existsSync(bundled) ? bundled : 'sucrase') as typeof Sucrase;
}
