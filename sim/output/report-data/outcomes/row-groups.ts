/** Sorts the rows of the table of outcomes into the groups from which a page counts, and words their causes. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { TracedJob } from '../../../analysis/facts/jobs/job-state.ts';
import type { RowFate, OutcomeTable } from '../../../analysis/facts/jobs/outcome-table.ts';
import type { JobReason } from '../../../analysis/result/work.ts';
import type { ExplainedRange } from '../../../analysis/causes/messages/explained-table.ts';
import type { RowGroup, TimelineCause } from '../format/run-report.ts';
import type { Cause } from '../../../analysis/causes/messages/cause.ts';
import { describeReason } from '../../clauses/describe-reason.ts';

type GroupFilters = RowGroup['furtherUnder'];

export class RowGroups {
  readonly causes: TimelineCause[] = [];
  readonly all: (Omit<RowGroup, 'messages' | 'redeliveries'> & { messages: number; redeliveries: number })[] =
    [];
  private readonly causeIndexes = new Map<string, number>();
  private readonly sentences = new Map<Cause, string>();
  private readonly groupIndexes = new Map<string, number>();
  /** Most ranges repeat the fate and the cause of an earlier one. */
  private readonly known = new WeakMap<RowFate, { readonly cause: unknown; readonly index: number }>();
  private readonly sharedFilters = new WeakMap<object, ReadonlyMap<TracedJob, GroupFilters>>();

  constructor(
    private readonly table: OutcomeTable,
    private readonly cite: (rule: string) => string,
  ) {}

  /** Returns the index of the range's group. */
  add(explained: ExplainedRange): number {
    const { range, fate, cause } = explained;
    let known = this.known.get(fate);
    if (known === undefined || known.cause !== cause)
      this.known.set(fate, (known = { cause, index: this.internGroup(explained) }));
    const group = this.all[known.index]!;
    group.messages += range.messages;
    group.redeliveries += range.messages * range.redeliveries;
    return known.index;
  }

  internCause(cause: Cause | Partial<TimelineCause>): number {
    const { hazard = '', rule = '', ofAnyQueue } = cause;
    const sentence =
      'source' in cause
        ? getOrInsert(this.sentences, cause, () => describeReason(cause))
        : (cause.sentence ?? '');
    return getOrInsert(
      this.causeIndexes,
      `${rule} ${sentence}`,
      () => this.causes.push({ sentence, hazard, rule: this.cite(rule), ofAnyQueue }) - 1,
    );
  }

  private internGroup({ range, fate, cause }: ExplainedRange): number {
    const { publisher, confirmed, queue, consumers } = range;
    const { outcome, job } = fate;
    const group = {
      kind: outcome === 'duplicates' ? 'duplicated' : outcome,
      publisher,
      confirmed,
      queue,
      consumers,
      homes: job ? this.table.listHomes(job) : [],
      clients: job ? listClients(job) : [],
      furtherUnder: this.findSharedFilters(fate),
      cause: this.internCause(cause ?? describeJobReason(fate, queue)),
    } as const;
    return getOrInsert(
      this.groupIndexes,
      JSON.stringify([group, range.redeliveries > 0]),
      () => this.all.push({ ...group, messages: 0, redeliveries: 0 }) - 1,
    );
  }

  private findSharedFilters({ isFurther, peers, job }: RowFate): GroupFilters {
    if (!isFurther) return [];
    if (!this.sharedFilters.has(peers!))
      this.sharedFilters.set(peers!, listSharedFilters(peers!, this.table));
    return this.sharedFilters.get(peers!)!.get(job!)!;
  }
}

function listClients({ consumers, reader }: TracedJob): readonly string[] {
  return reader === undefined ? consumers : [...new Set([reader, ...consumers])];
}

/** For each job, the filters that also select an earlier one. */
function listSharedFilters(
  jobs: readonly TracedJob[],
  table: OutcomeTable,
): ReadonlyMap<TracedJob, GroupFilters> {
  const seen = new Set<string>();
  return new Map(
    jobs.map((job) => {
      const filters = [...new Set(['', job.queue, ...table.listHomes(job)])].flatMap((queue) =>
        ['', ...listClients(job)].map((client) => [queue, client] as const),
      );
      const shared = filters.filter((filter) => seen.has(filter.join('\n')));
      for (const filter of filters) seen.add(filter.join('\n'));
      return [job, shared];
    }),
  );
}

export function describeJobReason(
  { outcome, group }: Pick<RowFate, 'outcome' | 'group'>,
  queue: string,
): Partial<TimelineCause> {
  if (outcome === 'processed once' || outcome === 'queued' || outcome === 'intended' || outcome === 'surplus')
    return {};
  if (outcome === 'stuck')
    return { sentence: 'The messages were still waiting at the end, with no sign of catching up' };
  const reason = group?.reason ?? 'unroutable';
  const [sentence = '', hazard = ''] =
    REASONS[outcome === 'lost' && reason === 'unroutable' ? 'missed' : reason] ?? [];
  return { sentence: sentence.replace('{queue}', () => queue), hazard, ofAnyQueue: reason };
}

/** The cause of jobs for which the ledger of messages has none. */
const REASONS: Partial<Record<JobReason | 'missed', readonly [sentence: string, hazard?: string]>> = {
  lost: ['A failure destroyed the messages before they were processed'],
  lost_in_buffer: ["The messages were in their publisher's memory when its process ended"],
  missed: ['The broker had no route to their queue when the messages arrived', 'HAZ-1'],
  unroutable: ['The broker discarded messages that matched no binding', 'HAZ-1'],
  dead_letter_unroutable: ['Queue "{queue}" dead-lettered messages to no queue'],
  dead_letter_cycle: ['Queue "{queue}" dropped messages to break a dead-letter cycle'],
  misrouted: ['Messages left "{queue}" for a queue that serves other consumers'],
  expired: ['Queue "{queue}" dropped messages that had expired', 'HAZ-26'],
  dropped_by_limit: ['Queue "{queue}" dropped messages to stay within its length limit', 'HAZ-26'],
  dropped_by_delivery_limit: [
    'Queue "{queue}" dropped messages that had reached the delivery limit',
    'HAZ-28',
  ],
  rejected: ['Queue "{queue}" dropped messages that a consumer had rejected without requeueing', 'HAZ-68'],
  purged: ['Queue "{queue}" dropped messages when it was purged or deleted', 'HAZ-29'],
  discarded: ['A consumer of "{queue}" acknowledged messages without processing them'],
  skipped: ['A consumer of "{queue}" continued after these messages'],
  no_consumer: ['Nobody consumes queue "{queue}"'],
  set_aside: ['The messages were moved to "{queue}", which nobody consumes'],
  circling: ['Every attempt to process the messages has failed. They are drawn at the time of their publish'],
  unsent: ['The publisher could not send the messages when they were due'],
  blocked: ['An alarm kept the broker from reading the messages'],
  nacked: ['The broker refused the messages'],
  returned: ['The broker returned the messages as unroutable'],
  unconfirmed: ['The broker never confirmed the messages'],
  timed_out: ['The calls got no reply in time. They are drawn at the time of their request'],
  call_failed: ["The calls failed with the caller's connection"],
  processed: ['A consumer succeeded with the messages more than once'],
};
