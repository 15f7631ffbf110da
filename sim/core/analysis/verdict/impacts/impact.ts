/** One thing that went wrong in a run: what, to whom and why. */
import type { CitedHazard } from '../../../../model/catalog/rules/hazard-id.ts';
import type { DescribedCause } from '../../why/chain/cause-list.ts';
import type { Stall } from '../../result/result.ts';
import type { ScorecardColumn } from '../../result/scorecard-columns.ts';
import type { EffectMetrics } from '../../result/stated-effect.ts';
import type { JobGroup } from '../../result/work.ts';
import type { FoundStall } from '../../why/stalls/stalls.ts';
import type { ImpactedRow } from './impact-rows.ts';

/** One thing that went wrong in a run. Its source is `groups`, a `stall`, or neither. */
export interface Impact extends EffectMetrics {
  /** The column that measures it. Absent for what the scorecard leaves out, such as a backlog that drains late. */
  readonly column?: ScorecardColumn | undefined;
  /** `sentence` is one sentence. This is what follows it. */
  readonly detail?: string;
  readonly groups?: readonly JobGroup[];
  readonly stall?: Stall;
  /** The size of `count` within the whole run, from 0 to 1. The sentence may compare it with one publisher only. */
  readonly share?: number;
  /** The queue of a backlog that has drained by the end, but late. */
  readonly laggingQueue?: string;
  /** True if it needs no sentence, because that of another one says it, or because the scenario asks for it. */
  readonly isImplied?: boolean;
  /** Present if it has made a workload's `unprocessed`, `duplicates` or `outage` fail. */
  readonly failsWorkload?: true;

  readonly queues: readonly string[];
  /** The publishers of the messages, or the clients that waited. */
  readonly clients: readonly string[];
  /** Its entries in the run's list of causes. Empty if no record shows one, and for what a setting dropped. */
  readonly causes: readonly DescribedCause[];
  /** That of its first cause, or of the setting that dropped its messages; empty if the catalog has none. */
  readonly hazard: CitedHazard;
}

/** An impact whose stall is still linked to its records, and so cannot leave the process. */
export interface FoundImpact extends Impact {
  readonly stall?: FoundStall;
  /** With several subscribers: the row of the service graph that the sentence is about. */
  readonly row?: ImpactedRow;
  /** Present if the sentence counts several rows, of which `row` is the largest. */
  readonly sharingRows?: readonly ImpactedRow[];
}

/** An impact before its causes are known. Its queues and clients follow from its source, if it has one. */
export type ImpactDraft = Omit<FoundImpact, 'queues' | 'clients' | 'causes' | 'hazard'> &
  Partial<Pick<Impact, 'clients'>>;

export function formatImpact({ sentence, detail = '' }: Pick<Impact, 'sentence' | 'detail'>): string {
  return `${sentence} ${detail}`.trimEnd();
}

/** The causes of some impacts, each once, in their order. */
export function listCauses(impacts: readonly Impact[]): readonly DescribedCause[] {
  return [...new Set(impacts.flatMap(({ causes }) => causes))];
}
