/**
 * Metrics of applications that do more than publish and consume: the calls of RPC clients and their results,
 * declarations, the number of different traces that reached a workload, and the counts of returns in message headers.
 */
import type { Journal } from '../../../kernel/journal.ts';
import {
  callAnswered,
  callFailed,
  callMade,
  callTimedOut,
  declarationAnswered,
  lateReply,
  returnsCounted,
  traced,
} from '../../../world/records/applications.ts';
import { bulkTraced } from '../../../world/records/bulk.ts';
import type { ApplicationMetric } from '../../../scenario/results.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { GapSpan } from './gap-meter.ts';
import { LatencyHistogram } from './latency-histogram.ts';
import { StateTable, type PagePool, type Progression } from './state-table.ts';
import { LONG_WAIT_US } from './accounts.ts';
import { SECOND_US } from '../../../time.ts';

/** The calls of an RPC client that timed out. */
export interface UnansweredCalls {
  readonly calls: number;
  readonly timedOut: number;
  /** The first and the last timeout of each series. */
  readonly series: readonly { readonly firstUs: number; readonly lastUs: number }[];
}

interface DeclarerPace {
  readonly startUs: number;
  readonly endUs: number;
  readonly turnUs: number;
}

class ApplicationAccount {
  calls = 0;
  answered = 0;
  timedOut = 0;
  /** A series of timeouts ends once calls have been answered for a while. */
  readonly timeouts: { readonly firstUs: number; lastUs: number; answered: number }[] = [];
  failed = 0;
  late = 0;
  traces = 0;
  declarations = 0;
  longestDeclarationUs = 0;
  /** The long periods between two answers to declarations, each with the time of the request that ended it. */
  readonly declarationGaps: (GapSpan & { readonly askedUs: number })[] = [];
  lastDeclarationAtUs = 0;
  /** Highest counts of returns in message headers; -1 if no header had any. */
  returnsFailed = -1;
  returnsAcquired = -1;
  readonly latency = new LatencyHistogram();
  /** Messages that began a trace which reached this client, by publisher number. */
  readonly roots = new Map<number, StateTable>();
}

export class Applications {
  private readonly byName = new Map<number, ApplicationAccount>();

  constructor(
    private readonly journal: Journal,
    private readonly pool: PagePool,
  ) {
    const counted = [
      [callMade, 'calls'],
      [callFailed, 'failed'],
      [lateReply, 'late'],
    ] as const;
    for (const [type, metric] of counted)
      journal.on(type, ({ workload }) => {
        this.of(workload)[metric] += 1;
      });
    journal.on(callTimedOut, ({ timeUs, workload }) => {
      const application = this.of(workload);
      application.timedOut += 1;
      const { answered, timeouts } = application;
      const last = timeouts.at(-1);
      if (last && (last.answered === answered || timeUs - last.lastUs < LONG_WAIT_US))
        Object.assign(last, { lastUs: timeUs, answered });
      else timeouts.push({ firstUs: timeUs, lastUs: timeUs, answered });
    });
    journal.on(callAnswered, ({ workload, latencyUs }) => {
      const application = this.of(workload);
      application.answered += 1;
      application.latency.add(latencyUs);
    });
    journal.on(declarationAnswered, ({ timeUs, workload, latencyUs }) => {
      const application = this.of(workload);
      application.declarations += 1;
      application.longestDeclarationUs = Math.max(application.longestDeclarationUs, latencyUs);
      const fromUs = application.lastDeclarationAtUs;
      if (timeUs - fromUs >= LONG_WAIT_US)
        application.declarationGaps.push({ fromUs, askedUs: timeUs - latencyUs, untilUs: timeUs });
      application.lastDeclarationAtUs = timeUs;
    });
    journal.on(returnsCounted, ({ workload, failed, acquired }) => {
      const application = this.of(workload);
      application.returnsFailed = Math.max(application.returnsFailed, failed);
      application.returnsAcquired = Math.max(application.returnsAcquired, acquired);
    });
    journal.on(traced, ({ workload, publisher, sequence }) =>
      this.trace(this.of(workload), publisher, { sequence, messages: 1, stride: 1 }),
    );
    journal.on(bulkTraced, ({ workload, publisher, sequence, messages, stride }) =>
      this.trace(this.of(workload), publisher, { sequence, messages, stride }),
    );
  }

  /**
   * The long waits of a client for the answers to its declarations. It worked from `startUs` until `endUs`, with a turn
   * every `turnUs`. A request that is never answered leaves no record, so a wait begins with the next turn at the
   * latest.
   */
  listSlowDeclarations(name: string, { startUs, endUs, turnUs }: DeclarerPace): readonly GapSpan[] {
    const [own] = this.named([name]);
    const last = { fromUs: own?.lastDeclarationAtUs ?? 0, askedUs: endUs, untilUs: endUs };
    return [...(own?.declarationGaps ?? []), last]
      .map(({ fromUs, askedUs, untilUs }) => ({
        fromUs: Math.min(askedUs, fromUs === 0 ? startUs : fromUs + turnUs),
        untilUs,
      }))
      .filter(({ fromUs, untilUs }) => untilUs - fromUs >= LONG_WAIT_US);
  }

  /** The latencies of the answered calls, by the name of the RPC client. */
  get callLatencies(): ReadonlyMap<string, LatencyHistogram> {
    const callers = [...this.byName].filter(([, { calls }]) => calls > 0);
    return new Map(callers.map(([client, { latency }]) => [this.journal.text(client), latency]));
  }

  /** Sums up the RPC calls of these clients and their timeouts. Null if no call timed out. */
  unansweredCalls(names: readonly string[]): UnansweredCalls | null {
    const callers = this.named(names);
    if (callers.every(({ timedOut }) => timedOut === 0)) return null;
    return {
      calls: callers.reduce((sum, { calls }) => sum + calls, 0),
      timedOut: callers.reduce((sum, { timedOut }) => sum + timedOut, 0),
      series: callers.flatMap(({ timeouts }) => timeouts),
    };
  }

  /** The joint metrics of the clients with these names; null if no application record names any of them. */
  summarise(names: readonly string[]): Partial<Record<ApplicationMetric, number | null>> | null {
    const applications = this.named(names);
    const [first, ...others] = applications;
    if (first === undefined) return null;
    const sum = (metric: (application: ApplicationAccount) => number): number =>
      applications.reduce((total, application) => total + metric(application), 0);
    // Percentiles and trace counts of several clients cannot be added up. They are given for a single client only.
    const isOne = others.length === 0;
    const calls = sum((application) => application.calls);
    const seconds = (us: number | null): number | null => (us === null ? null : us / SECOND_US);
    return {
      ...(calls > 0 && {
        calls,
        calls_answered: sum((application) => application.answered),
        calls_timed_out: sum((application) => application.timedOut),
        calls_failed: sum((application) => application.failed),
        late_replies: sum((application) => application.late),
      }),
      ...(calls > 0 &&
        isOne && {
          call_latency_p50: seconds(first.latency.percentileUs(0.5)),
          call_latency_p99: seconds(first.latency.percentileUs(0.99)),
        }),
      ...(applications.some(({ declarations }) => declarations > 0) && {
        declarations: sum(({ declarations }) => declarations),
        longest_declaration: seconds(
          Math.max(...applications.map(({ longestDeclarationUs }) => longestDeclarationUs)),
        ),
      }),
      ...(first.traces > 0 && isOne && { traces: first.traces }),
      ...(applications.some(({ returnsAcquired }) => returnsAcquired >= 0) && {
        highest_delivery_count: Math.max(...applications.map(({ returnsFailed }) => returnsFailed)),
        highest_acquired_count: Math.max(...applications.map(({ returnsAcquired }) => returnsAcquired)),
      }),
    };
  }

  private named(names: readonly string[]): readonly ApplicationAccount[] {
    return [...this.byName].flatMap(([client, application]) =>
      names.includes(this.journal.text(client)) ? [application] : [],
    );
  }

  private trace(application: ApplicationAccount, publisher: number, roots: Progression): void {
    const seen = getOrInsert(application.roots, publisher, () => new StateTable(this.pool));
    application.traces += seen.addBits(roots, 1);
  }

  private of(client: number): ApplicationAccount {
    return getOrInsert(this.byName, client, () => new ApplicationAccount());
  }
}
