/** Combines the two readings of the logs: the reconstructed incident, and the diagnoses. */
import type { Logs } from './logs/log-book.ts';
import type { Reconstruction, NoIncident } from './reconstruction.ts';
import type { Aliases } from './diagnoses/aliases.ts';
import type { Collector } from './diagnoses/collector.ts';
import { diagnose } from './diagnoses/diagnose.ts';
import { toDiagnosisJson, type Unrecognized, toUnrecognizedJson } from './diagnoses/diagnosis.ts';
import { rank, type Ranking } from './diagnoses/ranking.ts';
import type { TimeWindow } from './request/time-windows.ts';

export interface LogExamination extends Ranking {
  readonly reconstruction: Reconstruction | NoIncident;
  /** The release that wrote the logs, if it is older than any model. */
  readonly release: string | undefined;
  readonly unrecognized: readonly Unrecognized[];
  readonly coverage: LogCoverage;
}

/** How much the logs show. */
export interface LogCoverage {
  /** The nodes that a line, a prefix or a file names; at least 1. */
  readonly nodes: number;
  /** True if some lines name no node, so that there may be more. */
  readonly mayHaveMoreNodes: boolean;
  /** From the first line to the last; null without dates. */
  readonly durationMs: number | null;
  /** Entries that are understood, and those below the level of a warning that are not. */
  readonly understood: number;
  readonly unknown: number;
  /** The file and line of the first unknown entry; null without one. */
  readonly firstUnknown: string | null;
  /** False if the request chose a part of the logs. */
  readonly isWhole: boolean;
}

export interface LogsRead {
  /** With their real names, as the collector saw them. */
  readonly logs: Logs;
  readonly collector: Collector;
  /** The periods that the request can mean, the latest first. */
  readonly windows: readonly TimeWindow[];
}

export function examine(
  { logs, collector, windows }: LogsRead,
  reconstruction: Reconstruction | NoIncident,
  aliases: Aliases,
  release?: string,
): LogExamination {
  const { incident } = reconstruction;
  const isOfInterest = (window: TimeWindow): boolean =>
    incident === null
      ? diagnose(collector, logs, window, aliases).diagnoses.some(({ severity }) => severity !== 'info')
      : incident.fromMs <= window.toMs && incident.toMs >= window.fromMs;
  const window = (windows.length > 1 ? windows.find(isOfInterest) : undefined) ?? windows[0]!;
  const { diagnoses, unrecognized } = diagnose(collector, logs, window, aliases, release);
  const nodes = [...logs.nodes.values()];
  const named = Math.max(1, nodes.length - logs.unnamed.size);
  const meters = [...collector.sources.values()].map(({ routine }) => routine);
  const unread = [...collector.sources].find(([, { routine }]) => routine.unknown > 0);
  const firstMs = Math.min(...nodes.map((node) => node.firstMs));
  const lastMs = Math.max(...nodes.map((node) => node.lastMs));
  return {
    ...rank(diagnoses, incident === null ? null : reconstruction, Math.min(lastMs, window.toMs)),
    reconstruction,
    release,
    unrecognized,
    coverage: {
      nodes: named,
      mayHaveMoreNodes: nodes.length > named,
      durationMs: lastMs >= firstMs ? lastMs - firstMs : null,
      understood: meters.reduce((sum, { harmless }) => sum + harmless, 0),
      unknown: meters.reduce((sum, { unknown }) => sum + unknown, 0),
      firstUnknown: unread === undefined ? null : `${unread[0].file}:${unread[1].routine.firstUnknownLine}`,
      isWhole: window.fromMs === -Infinity && window.toMs === Infinity,
    },
  };
}

export function toExaminationJson({ diagnoses, unrecognized }: LogExamination) {
  return { diagnoses: diagnoses.map(toDiagnosisJson), unrecognized: unrecognized.map(toUnrecognizedJson) };
}
