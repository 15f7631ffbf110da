/** Finds the logs among the files that a user names, and in folders and support bundles. */
import { readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { describeFileError } from '../../../scenario/files/ordinary-file.ts';
import { suggestPath } from '../../../scenario/files/near-path.ts';
import { UsageError } from '../../../inputs/usage-error.ts';

const logName =
  /\.(?:log|txt|json|out)(?:[.\d-][^/]*)?$|(?:^|\/)(?:messages|syslog|dmesg|journal[^/]*|(?:startup|shutdown)_(?:log|err))(?:[.\d-][^/]*)?$/i;
const archiveName = /\.(?:tar|tgz|tar\.gz|zip)$/i;
/** macOS adds these to archives. */
const metadata = /(?:^|\/)(?:__MACOSX\/|\._)/;

/** True if a file in a folder or an archive is worth reading, judging by its name. */
export const mayBeLog = (name: string): boolean =>
  (logName.test(name) || archiveName.test(name)) && !metadata.test(name);

const depthMax = 8;
const foldersMax = 2_000;

/** The files to read: those that are named, and the logs in folders that are named. Throws UsageError. */
export function findLogFiles(operands: readonly string[]): readonly string[] {
  return [...new Set(operands.flatMap(expandOperand))];
}

function expandOperand(operand: string): readonly string[] {
  if (operand === '-') return [operand];
  if (!examine(operand, () => statSync(operand)).isDirectory()) return [operand];
  const files = findLogsBelow(operand);
  if (files.length === 0) throw new UsageError(`${operand} contains no log file, such as rabbit@host.log`);
  return files;
}

/** The logs in the folder itself; failing that, those of an unpacked bundle below it. */
function findLogsBelow(top: string): readonly string[] {
  const found: string[] = [];
  const folders = [{ folder: top, depth: 0 }];
  for (const { folder, depth } of folders) {
    for (const entry of examine(folder, () => readdirSync(folder, { withFileTypes: true }))) {
      const file = path.join(folder, entry.name);
      if (!entry.isDirectory()) {
        if (mayBeLog(entry.name) && examine(file, () => statSync(file, { throwIfNoEntry: false }))?.isFile())
          found.push(file);
      } else if (depth < depthMax && !entry.name.startsWith('.'))
        folders.push({ folder: file, depth: depth + 1 });
    }
    if (depth === 0 && found.some((file) => /\.log\b/.test(path.basename(file)))) break;
    if (folders.length > foldersMax)
      throw new UsageError(
        `${top} has more than ${foldersMax} subfolders`,
        'name the folder that holds the logs',
      );
  }
  return found.toSorted();
}

/** A log that cannot be read may hold the cause, so it is not skipped. */
function examine<T>(file: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw new UsageError(`cannot read ${file}: ${describeFileError(error)}`, suggestPath(file));
  }
}
