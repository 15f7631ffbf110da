/** Finds scenario files. Links to folders are not followed, to avoid cycles. */
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { isFolder } from '../../inputs/text-file.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import { describeFileError } from '../../scenario/files/ordinary-file.ts';

const usualFolder = 'scenarios';

/** Returns the files in a stable order, each once. Throws UsageError if there are none, unless `mayBeNone`. */
export function findFiles(
  operands: readonly string[],
  { mayBeNone }: { readonly mayBeNone: boolean } = { mayBeNone: false },
): readonly string[] {
  const roots = operands.length === 0 ? [usualFolder] : operands;
  if (operands.length === 0 && !mayBeNone && !isFolder(usualFolder))
    throw new UsageError(
      `there is no ${usualFolder}/ folder here`,
      'specify files or folders: watership test DIR|FILE...',
    );
  const found = roots.flatMap((operand) => (isFolder(operand) ? findScenariosBelow(operand) : [operand]));
  if (found.length === 0 && !mayBeNone)
    throw new UsageError(`no scenarios (*.yaml, *.yml) found in ${roots.join(', ')}`);
  return [...new Set(found.map((file) => path.normalize(file).replaceAll(path.sep, '/')))];
}

/** The operands that are folders. */
function listRootFolders(operands: readonly string[]): readonly string[] {
  return (operands.length === 0 ? [usualFolder] : operands).filter(isFolder);
}

export function listFolders(operands: readonly string[]): readonly string[] {
  return listRootFolders(operands).flatMap(listFolderTree);
}

function findScenariosBelow(folder: string): readonly string[] {
  return readEntries(folder).flatMap((entry) => {
    const at = path.join(folder, entry.name);
    if (entry.isDirectory()) return findScenariosBelow(at);
    return /\.ya?ml$/i.test(entry.name) ? [at] : [];
  });
}

function listFolderTree(folder: string): readonly string[] {
  const below = readEntries(folder).filter((entry) => entry.isDirectory());
  return [folder, ...below.flatMap(({ name }) => listFolderTree(path.join(folder, name)))];
}

/** Returns the entries of a folder by name, without those that hold no scenarios. Throws UsageError. */
function readEntries(folder: string) {
  try {
    return readdirSync(folder, { withFileTypes: true })
      .filter(({ name }) => !name.startsWith('.') && name !== 'node_modules')
      .toSorted((a, b) => (a.name < b.name ? -1 : 1));
  } catch (error) {
    throw new UsageError(`${folder} cannot be read: ${describeFileError(error)}`);
  }
}
