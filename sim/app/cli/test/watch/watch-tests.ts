/** Performs `watership test`. With `--watch`, each change reruns the affected scenarios. */
import path from 'node:path';
import { listIncludedFiles } from '../../../../inputs/included-files.ts';
import type { CommandContext, ParsedArguments } from '../../command.ts';
import { ExitCode } from '../../../shared/errors.ts';
import { findFiles, listFolders } from '../../../../commands/test/find-files.ts';
import { testFiles } from '../test-files.ts';
import { type TestCommandRequest, readTestRequest } from '../test-request.ts';
import {
  type ChangeSource,
  watchFileChanges,
  announceWait,
  announceChange,
  runUntilChanged,
} from '../../file-changes.ts';

export async function runTestCommand(given: ParsedArguments, context: CommandContext): Promise<ExitCode> {
  const request = readTestRequest(given, context.terminal);
  if (given.options.watch !== true) return testFiles(findFiles(request.operands), request, context);
  const changes = watchFileChanges(context.terminal);
  try {
    return await watchTests(request, context, changes);
  } finally {
    await changes.close();
  }
}

/** Returns the exit code of the last tests. Throws the same errors as `testFiles`. */
export async function watchTests(
  request: TestCommandRequest,
  context: CommandContext,
  source: ChangeSource,
): Promise<ExitCode> {
  const { terminal } = context;
  let files = findFiles(request.operands);
  let cancelled: readonly string[] = [];
  const run = async (some: readonly string[], own: TestCommandRequest): Promise<ExitCode> => {
    const folders = listFoldersToWatch(request.operands, files);
    const inputs = some.flatMap((file) => [file, ...listIncludedFiles(file)]);
    const ended = await runUntilChanged(source, { folders, inputs }, (signal) =>
      testFiles(some, own, { ...context, signal }),
    );
    cancelled = ended === null ? some : [];
    if (ended !== null) announceWait(terminal);
    return ended ?? ExitCode.failed;
  };
  let code = await run(files, request);
  for (;;) {
    const changed = await source.next();
    if (changed === null) return code;
    const known = new Set(files);
    // New folders are watched before their files are listed, so that no change is missed.
    await source.watch(listFoldersToWatch(request.operands, files));
    files = findFiles(request.operands, { mayBeNone: true });
    await source.watch(listFoldersToWatch(request.operands, files));
    const affected = listAffectedFiles(changed, files, known);
    const due = new Set([...affected, ...cancelled]);
    const next = files.filter((file) => due.has(file));
    if (next.length === 0) continue;
    if (affected.length > 0) announceChange(terminal, affected);
    code = await run(next, { ...request, isPart: true });
  }
}

/** Returns the files that changed, that are new, or that read a file that changed. */
function listAffectedFiles(
  changed: readonly string[],
  files: readonly string[],
  known: ReadonlySet<string>,
): readonly string[] {
  const paths = new Set(changed);
  return files.filter(
    (file) =>
      !known.has(file) ||
      paths.has(path.resolve(file)) ||
      listIncludedFiles(file).some((included) => paths.has(path.resolve(included))),
  );
}

function listFoldersToWatch(operands: readonly string[], files: readonly string[]): readonly string[] {
  const folders = new Set(listFolders(operands));
  for (const file of files) {
    folders.add(path.dirname(file));
    for (const included of listIncludedFiles(file)) folders.add(path.dirname(included));
  }
  return [...folders];
}
