/** The command `watership find`, and `watership merge` for the shards of a search. */
import path from 'node:path';
import type { BrokenRun, FeatureOptions } from '../../../runner/runner.ts';
import { describeInterruptedSearch, describeSearch } from '../../../commands/find/document.ts';
import { find, findInShard, type InternalFindResult, runSearch } from '../../../commands/find/find.ts';
import type { FindingFile } from '../../../commands/find/search.ts';
import type { SearchFinding } from '../../../commands/find/search-findings.ts';
import type { SearchHooks, SearchRequest } from '../../../commands/find/search-plan.ts';
import { toPrintable } from '../../../text/printable.ts';
import { reportBrokenExperiments } from '../broken-runs.ts';
import { callFeature } from '../call-feature.ts';
import type { CommandContext, ParsedArguments } from '../command.ts';
import { ExitCode, Interrupted, UsageError } from '../../shared/errors.ts';
import { readTextOption } from '../options.ts';
import { checkResultFile, writeWhole } from '../../shared/output-file.ts';
import { type OutputOptions, readOutputOptions, present } from '../presenter.ts';
import { printOut } from '../print-blocks.ts';
import type { Terminal } from '../terminal.ts';
import { parseShard } from '../shard-option.ts';

import { readSearchSettings } from './find-request.ts';
import { buildHead, joinParts, keepIn, keepsUngroupedSearch, restorePlan } from './kept-search.ts';
import { formatCounted } from '../../../text/phrases.ts';

type NoteListener = (note: string) => void;

interface FindOutput extends OutputOptions {
  /** The folder for the scenarios of findings. */
  readonly out: string | null;
  /** The files that no scenario may replace. */
  readonly inputs: readonly string[];
}

interface Drafts {
  /** The scenarios of the findings before they are minimised. */
  readonly draftFiles: (() => readonly FindingFile[]) | undefined;
}

/** `readRequest` decides what the operands can name. By default, the only operand is a scenario file. */
export async function findCommand(
  given: ParsedArguments,
  context: CommandContext,
  readRequest = (onNote: NoteListener): SearchRequest => ({
    cluster: given.operands[0]!,
    ...readSearchSettings(given.options),
    onNote,
  }),
): Promise<ExitCode> {
  const { terminal } = context;
  const keep = readTextOption(given.options, 'keep');
  const shard = parseShard(readTextOption(given.options, 'shard'));
  if (shard !== null && keep === null)
    throw new UsageError('--shard requires --keep to save its results', 'for example --keep part-1.ndjson');
  const request = readRequest((note) => terminal.err(`${toPrintable(note)}\n`));
  const output = readOutput(given);
  const resumesUngrouped = keep !== null && keepsUngroupedSearch(keep);
  const memoryOf: SearchHooks['memoryOf'] =
    keep === null ? undefined : (plan) => keepIn(keep, buildHead(plan), shard);
  if (shard !== null && keep !== null) {
    const { findings, brokenRuns } = await callSearch(
      (hooks, run) => findInShard({ ...request, hooks: { ...hooks, resumesUngrouped } }, run),
      memoryOf,
      output,
      context,
    );
    terminal.err(
      `shard ${shard.index} of ${shard.of} finished with ${formatCounted(findings, 'weakness', 'weaknesses')}; results are in ${toPrintable(keep)}\n`,
    );
    return brokenRuns.length > 0 ? ExitCode.defect : ExitCode.held;
  }
  const result = await callSearch(
    (hooks, run) => find({ ...request, hooks: { ...hooks, resumesUngrouped } }, run),
    memoryOf,
    output,
    context,
  );
  return presentFindings(result, output, terminal);
}

export async function mergeFind(given: ParsedArguments, context: CommandContext): Promise<ExitCode> {
  const output = readOutput(given);
  const { head, memory } = joinParts(given.operands);
  const plan = restorePlan(head, given.operands[0] ?? '');
  const result = await callSearch(
    (hooks, run) => runSearch(plan, hooks, run),
    () => memory,
    output,
    context,
  );
  return presentFindings(result, output, context.terminal);
}

function readOutput({ operands, options }: ParsedArguments): FindOutput {
  const output = readOutputOptions(options);
  checkResultFile(output.report, operands);
  return { ...output, out: readTextOption(options, 'out'), inputs: operands };
}

/** Reports broken experiments, and prints and saves the findings so far if the user interrupts the search. */
async function callSearch<Result extends { readonly brokenRuns: readonly BrokenRun[] }>(
  search: (hooks: SearchHooks, options: FeatureOptions) => Promise<Result>,
  memoryOf: SearchHooks['memoryOf'],
  output: FindOutput,
  context: CommandContext,
): Promise<Result & Drafts> {
  const { terminal } = context;
  let known: (() => readonly SearchFinding[]) | undefined;
  let draftFiles: Drafts['draftFiles'];
  const hooks: SearchHooks = { memoryOf, onFindings: (...latest) => void ([known, draftFiles] = latest) };
  try {
    const result = await callFeature((run) => search(hooks, run), output, context);
    reportBrokenExperiments(result.brokenRuns, output.out ?? '.', context);
    return { ...result, draftFiles };
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error;
    const files = writeFiles(() => draftFiles?.() ?? [], output);
    const found = output.json ? [] : (known?.() ?? []);
    if (found.length > 0) printOut(terminal, describeInterruptedSearch(found, files));
    throw error;
  }
}

/** Returns their paths. */
function writeFiles(listFiles: () => readonly FindingFile[], { out, inputs }: FindOutput): readonly string[] {
  if (out === null) return [];
  return listFiles().map(
    ({ name, text }) => writeWhole(path.join(out, `${name}.yaml`), 'editable', text, inputs).path,
  );
}

async function presentFindings(
  result: InternalFindResult & Drafts,
  output: FindOutput,
  terminal: Terminal,
): Promise<ExitCode> {
  const { answer, data, internal } = result;
  const { found } = internal;
  const { name } = internal.plan;
  const { report } = output;
  const listFiles = (): readonly FindingFile[] => {
    const drafts = found.unfinished.includes('files') ? result.draftFiles?.() : undefined;
    return found.findings.flatMap(({ file }, nth) => file ?? drafts?.[nth] ?? []);
  };
  const files = writeFiles(listFiles, { ...output, inputs: [name] });
  await present(
    {
      data,
      document: describeSearch(result, { files, report }),
      sheet: { about: name, answer },
      draw: async () => (await import('../../../commands/find/figures.ts')).drawSearch(result),
      inputs: [name],
    },
    output,
    terminal,
  );
  if (found.findings.length > 0) return ExitCode.failed;
  return result.passed ? ExitCode.held : ExitCode.defect;
}
