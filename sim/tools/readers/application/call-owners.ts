/** Finds the consumers to whose handlers a call may belong. */
import path from 'node:path';
import type { Codebase } from './codebase.ts';
import type { Construction } from './expressions.ts';
import { findGrammar } from './grammars.ts';
import type { SourceFile } from './source-file.ts';

/**
 * The files with consumers that may use a handler in a file without any: those that it imports or that import it,
 * or else the nearest ones in the tree of folders.
 */
export function findConsumingFiles(
  handler: SourceFile,
  consuming: readonly SourceFile[],
  codebase: Codebase,
): readonly SourceFile[] {
  const linked = consuming.filter(
    (other) => importsFile(other, handler.file, codebase) || importsFile(handler, other.file, codebase),
  );
  return linked.length > 0 ? linked : keepNearest(consuming, handler.file);
}

/** Of the consuming calls in its own file, those whose handler has the call. All of them, if that is not certain. */
export function findConsumingCalls(
  call: Construction,
  consuming: readonly Construction[],
  source: SourceFile,
): readonly Construction[] {
  const inline = consuming.filter(
    ({ offset, endOffset }) => offset < call.offset && call.endOffset < endOffset,
  );
  if (inline.length > 0) return inline;
  const name = source.findFunctionName(call);
  if (name === undefined) return consuming;
  const naming = consuming.filter(
    ({ offset, endOffset }) => countWord(source.text.slice(offset, endOffset), name) > 0,
  );
  // A function that is also used elsewhere may be called by another handler.
  const isOnlyHandler = naming.length > 0 && countWord(source.text, name) === naming.length + 1;
  return isOnlyHandler ? naming : consuming;
}

/** Imports are matched by name. Of several files with that name, the nearest is taken to be meant. */
function importsFile(user: SourceFile, file: string, codebase: Codebase): boolean {
  const name = nameModule(file);
  const grammar = findGrammar(file)!;
  const isNamed =
    user.imports.some((text) => countWord(text, name) > 0) ||
    // Within a package, these languages need no import.
    (grammar === 'go' && path.dirname(user.file) === path.dirname(file)) ||
    (/\.(?:java|cs)$/.test(file) && user.identifiers.has(name));
  if (!isNamed) return false;
  codebase.checkTime();
  const namesakes = codebase.files.filter(
    (each) => findGrammar(each.file) === grammar && nameModule(each.file) === name,
  );
  return keepNearest(namesakes, user.file).some((each) => each.file === file);
}

/** The name by which other code imports a file. */
function nameModule(file: string): string {
  const { name, ext, dir } = path.parse(file);
  return ext === '.go' || name === 'index' || name === '__init__' ? path.basename(dir) : name;
}

function keepNearest<Found extends { readonly file: string }>(
  candidates: readonly Found[],
  file: string,
): readonly Found[] {
  const listFolders = (each: string): readonly string[] => path.dirname(path.resolve(each)).split(path.sep);
  const own = listFolders(file);
  const depths = candidates.map((each) => {
    const other = listFolders(each.file);
    const parting = own.findIndex((folder, nth) => folder !== other[nth]);
    return parting === -1 ? own.length : parting;
  });
  const deepest = Math.max(...depths);
  return candidates.filter((_, nth) => depths[nth] === deepest);
}

function countWord(text: string, word: string): number {
  return text
    .split(word)
    .filter((after, nth, parts) => nth > 0 && !/[\w-]/.test(parts[nth - 1]!.slice(-1) + after.charAt(0)))
    .length;
}
