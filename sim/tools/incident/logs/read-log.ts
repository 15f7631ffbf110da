/** Reads a log file, a support bundle or standard input line by line, so that memory stays flat. */
import { statSync } from 'node:fs';
import type { Readable } from 'node:stream';
import { describeFileError } from '../../../scenario/files/ordinary-file.ts';
import { openNamedFile } from '../../../scenario/files/named-file.ts';
import { UsageError } from '../../../inputs/usage-error.ts';
import type { LogBook } from './log-book.ts';
import { readLines } from './text-lines.ts';
import { type Packed, readTexts } from './unpack.ts';

/** Reads a file into the book; `-` is `input`. Throws UsageError if it cannot be read. */
export async function readLog(file: string, book: LogBook, input?: Readable): Promise<void> {
  const path = file === '-' ? null : file;
  const name = path ?? 'standard input';
  const chunks = openNamedFile(file, input);
  try {
    const modifiedMs = statSync(path ?? '/dev/stdin', { throwIfNoEntry: false })?.mtimeMs ?? 0;
    let texts = 0;
    for await (const text of readTexts(
      { name, modifiedMs, chunks },
      { path, onRemark: (remark) => book.remark(remark) },
    )) {
      texts += 1;
      await readText(text, book);
    }
    if (texts === 0) book.noLog(name, false);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw code === undefined ? error : new UsageError(`cannot read ${name}: ${describeFileError(error)}`);
  } finally {
    if (path !== null) chunks.destroy();
  }
}

async function readText({ name, modifiedMs, chunks }: Packed, book: LogBook): Promise<void> {
  const reader = book.file(name, modifiedMs);
  let isEmpty = true;
  for await (const lines of readLines(chunks)) {
    isEmpty &&= lines.every((line) => line.trim() === '');
    for (const line of lines) reader.add(line);
  }
  reader.end();
  // Up to 3.10 every node has this file, and it is usually empty.
  const isUsuallyEmpty = isEmpty && name.endsWith('_upgrade.log');
  if (!book.isLog(name) && !isUsuallyEmpty) book.noLog(name, isEmpty);
}
