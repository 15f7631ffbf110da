/** Writes a run or a cluster in the format of another tool. Output is streamed, so long runs need no more memory. */
import { listOutcomes, watchRun } from '../../adapters/events/watch-run.ts';
import { defineProbe, type ProbeContext } from '../../../runner/probe.ts';
import { exportMap } from '../../../commands/run/map/export-map.ts';
import { type FeatureOptions, runFeature } from '../../../runner/runner.ts';
import { measureAll } from '../../../runner/rounds.ts';
import { planFault } from '../../../commands/run/plan-fault.ts';
import { readScenario } from '../../../inputs/scenario-files.ts';
import type { SetOptions } from '../../../inputs/load-options.ts';
import { didYouMean } from '../../../scenario/text/suggest.ts';
import { UsageError } from '../../../inputs/usage-error.ts';
import { refuseDelayedMessages } from '../../../scenario/delayed-exchanges.ts';
import { requireAmqp091 } from '../../../scenario/protocol-support.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { exportClusterFiles } from './cluster-files.ts';
import { type Exporter, createNdjsonExporter, type Write } from './exporter.ts';
import { asEdn, asJson } from './jepsen-operation.ts';
import { JepsenHistory } from './jepsen.ts';
import { MermaidMessage } from './mermaid-message.ts';
import { drawMermaidTimeline } from './mermaid-text.ts';
import { PerfettoTrace } from './perfetto.ts';
import { formatSeriesCsv } from './series-csv.ts';
import { buildVegaLite } from './vega-lite.ts';
import { writeMessages } from './messages-csv.ts';

export const exportFormats = [
  'csv',
  'messages',
  'vega-lite',
  'perfetto',
  'ndjson',
  'jepsen',
  'jepsen-json',
  'mermaid',
  'openmetrics',
  'logs',
  'conf',
] as const;
export type ExportFormat = (typeof exportFormats)[number];

/** The smallest and the largest time between two scrapes. */
export const INTERVALS_MS = { least: 100, most: 3_600_000 };

export interface ExportRequest extends SetOptions {
  /** The name of a scenario file, or a loaded scenario. */
  readonly scenario: string | Scenario;
  readonly format: ExportFormat;
  readonly seed?: number | undefined;
  /** One fault that `survives` adds, such as `kill:rabbit1`. It replaces the steps. */
  readonly fault?: string | undefined;
  /** `mermaid`: draws only this message, such as `shop-17`. */
  readonly message?: string | undefined;
  /** `openmetrics`: the time between two scrapes; 15 s by default. */
  readonly intervalMs?: number;
  /** `openmetrics`: when the run begins, in milliseconds since 1970. By default the run ends now. */
  readonly startMs?: number | undefined;
  /** Called once for each file. The returned function gets its text piece by piece, and the result has no texts. */
  readonly open?: (file: ExportedFile) => (text: string) => void;
}

export interface ExportedFile {
  /** A relative path for `logs` and `conf`, which have several files; else empty. */
  readonly name: string;
  /** The node that writes this log; null for other formats. */
  readonly node: string | null;
}

export interface ExportResult {
  /** Empty if the request has `open`. */
  readonly files: readonly (ExportedFile & { readonly text: string })[];
  /** `openmetrics`: when the run begins; else null. */
  readonly startMs: number | null;
}

/** Throws UsageError. */
export function parseExportFormat(written: string): ExportFormat {
  const format = exportFormats.find((each) => each === written);
  if (format !== undefined) return format;
  const hint = didYouMean(written, exportFormats) ?? `available formats: ${exportFormats.join(', ')}`;
  throw new UsageError(`unknown format "${written}"`, hint);
}

/** Rejects with UsageError or ScenarioError if the request is wrong. */
export async function exportRun(request: ExportRequest, options?: FeatureOptions): Promise<ExportResult> {
  const { intervalMs = 15_000, message, fault } = request;
  const format = parseExportFormat(request.format);
  if (message !== undefined && format !== 'mermaid') throw new UsageError('--message needs --format mermaid');
  if (!(intervalMs >= INTERVALS_MS.least && intervalMs <= INTERVALS_MS.most))
    throw new UsageError(
      `intervalMs must be from ${INTERVALS_MS.least} to ${INTERVALS_MS.most}, not ${intervalMs}`,
    );
  const files: (ExportedFile & { text: string })[] = [];
  const collect = (file: ExportedFile): Write => {
    const entry = { ...file, text: '' };
    files.push(entry);
    return (text) => void (entry.text += text);
  };
  const { scenario: file, seed, set, allowUnmodelled, open = collect } = request;
  const isChart = format === 'vega-lite' && typeof file === 'string' && fault === undefined;
  const map = isChart ? await exportMap(file, { seed, set, allowUnmodelled }, options) : null;
  if (map !== null) {
    open(ONLY_FILE)(map);
    return { files, startMs: null };
  }
  const written = readScenario(
    request.scenario,
    request,
    'pick one matrix cell with --set, such as --set "matrix.KEY=[VALUE]"',
  );
  const scenario = fault === undefined ? written : planFault(written, fault).scenario;
  const input = {
    ...request,
    intervalMs,
    seed: seed ?? scenario.seed,
    open,
  };
  // The text streams through callbacks, so the run stays in this process.
  const [startMs = null] = await runFeature(() => measureAll(exportProbe, [{ scenario, input }]), {
    ...options,
    jobs: 1,
  });
  return { files, startMs };
}

type Export = ExportRequest & { readonly seed: number } & Required<
    Pick<ExportRequest, 'intervalMs' | 'open'>
  >;

const ONLY_FILE = { name: '', node: null };

const exportProbe = defineProbe<Export, number | null>('export', async (scenario, input, context) => {
  const { format, seed, open } = input;
  if (format === 'conf') {
    for (const { name, text } of exportClusterFiles(scenario)) open({ name, node: null })(text);
    return null;
  }
  if (format === 'messages') {
    const write = open(ONLY_FILE);
    await runInSlices(writeMessages(await listOutcomes(context, scenario, seed), write), context);
    return null;
  }
  if (format === 'openmetrics') {
    const { writeOpenMetrics } = await import('./open-metrics.ts');
    const times = {
      intervalUs: Math.round(input.intervalMs * 1_000),
      startMs: input.startMs ?? null,
      nowMs: Date.now(),
    };
    requireAmqp091(scenario, 'the export of metrics');
    refuseDelayedMessages(scenario, 'the export of metrics');
    return runInSlices(writeOpenMetrics(scenario, open(ONLY_FILE), { seed, ...times }), context);
  }
  if (format === 'logs') {
    const { writeLogs } = await import('./write-logs.ts');
    const logs = new Map(
      scenario.nodes.map(({ name: node }) => [node, open({ name: `rabbit@${node}.log`, node })]),
    );
    await runInSlices(
      writeLogs(scenario, (node, line) => logs.get(node)?.(`${line}\n`), seed),
      context,
    );
    return null;
  }
  const exporter = exporters[format](scenario, open(ONLY_FILE), input);
  const run = await watchRun(context, scenario, seed, (events) => exporter.listen?.(events));
  exporter.end?.(run);
  return null;
});

async function runInSlices<Result>(
  slices: Generator<void, Result>,
  { checkpoint }: ProbeContext,
): Promise<Result> {
  let slice = slices.next();
  for (; slice.done !== true; slice = slices.next()) await checkpoint();
  return slice.value;
}

type JournalFormat = Exclude<ExportFormat, 'messages' | 'openmetrics' | 'logs' | 'conf'>;

const exporters: Record<JournalFormat, (scenario: Scenario, write: Write, given: Export) => Exporter> = {
  csv: (_, write) => ({ end: (run) => write(formatSeriesCsv(run)) }),
  'vega-lite': (_, write) => ({ end: (run) => write(`${JSON.stringify(buildVegaLite(run), null, 1)}\n`) }),
  perfetto: (scenario, write, { seed }) => new PerfettoTrace(scenario, seed, write),
  ndjson: (_, write) => createNdjsonExporter(write),
  jepsen: (scenario, write) => new JepsenHistory(scenario, asEdn, write),
  'jepsen-json': (scenario, write) => new JepsenHistory(scenario, asJson, write),
  mermaid: ({ nodes, workloads }, write, { message }) =>
    message === undefined
      ? { end: ({ keyEvents }) => write(drawMermaidTimeline(nodes, keyEvents)) }
      : new MermaidMessage(message, workloads, write),
};
