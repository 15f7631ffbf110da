/**
 * Adds copies of the user's clients to a scenario. A stopped client cannot be resumed without changing the run so far,
 * so a copy of it, a probe, shows whether it would work after the recovery.
 */
import { SECOND_US } from '../../time.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import type { FieldTable, Scenario, Workload } from '../../scenario/model.ts';
import { findLastTurnUs } from '../../scenario/queries/planned-size.ts';
import { ReadHeaders } from '../../scenario/redaction/read-headers.ts';
import { maskSetting } from '../../scenario/redaction/passwords.ts';
import { toMap } from '../../scenario/text/document.ts';
import { formatTime } from '../../scenario/units.ts';
import { getWorkloadClients } from '../../scenario/workload-clients.ts';
import { isOriginator, isPublisher } from '../../scenario/workload-roles.ts';
import type { Change } from '../edits/change.ts';
import { type Draft, readRows, setKeys } from '../edits/draft.ts';
import { toWrittenForm } from '../edits/sites.ts';

const PROBE_MESSAGES = 3;

export class ClientCopies {
  /** The user's workloads. */
  readonly all: readonly Workload[];
  /** The workloads that still have work when the run ends. */
  readonly live: readonly Workload[];
  /** By probe name, the workload that it copies: a stopped client, or a publisher that lost a route. */
  readonly probed: ReadonlyMap<string, Workload>;
  private readonly written: ReadonlyMap<unknown, Draft>;
  private readonly headers: ReadHeaders;

  constructor(scenario: Scenario, { duration, work, clients = {} }: AnalysedResult) {
    const rows = readRows(toWrittenForm(scenario), 'workloads').map(toMap);
    this.written = new Map(rows.map((row) => [row['name'], row]));
    this.headers = new ReadHeaders(scenario.source);
    this.all = scenario.workloads;
    this.live = this.all.filter((workload) => findEndUs(workload) > duration * SECOND_US);
    const hasFailed = (workload: Workload): boolean =>
      getWorkloadClients(workload).some(({ name }) => clients[name] === 'not_recovered');
    const unrouted = work.groups.flatMap((group) => (group.had_route ? group.publishers : []));
    this.probed = new Map(
      this.all
        .filter((each) =>
          this.live.includes(each)
            ? isOriginator(each) && unrouted.includes(each.name)
            : isPublisher(each) || hasFailed(each),
        )
        .map((each) => [`${each.name}-probe`, each]),
    );
  }

  /** Adds a copy of a workload, without its `stop`. Its secrets are masked, because plans are printed. */
  copy({ name: original, kind }: Workload, name: string, settings: FieldTable): Change {
    const copySettings = setKeys(toMap(this.written.get(original)?.[kind]), { stop: undefined, ...settings });
    return {
      path: 'workloads.+',
      value: { name, [kind]: maskSetting(kind, copySettings, this.headers.isIdleSecret) },
    };
  }

  addProbes(atUs: number, probes = this.probed): readonly Change[] {
    return [...probes].map(([name, workload]) =>
      this.copy(workload, name, {
        start: formatTime(atUs),
        ...(isOriginator(workload) && { messages: PROBE_MESSAGES, rate: '1/s' }),
      }),
    );
  }
}

function findEndUs(workload: Workload): number {
  const isCounted = isOriginator(workload) && workload.messages !== null;
  return Math.min(workload.stopUs ?? Infinity, isCounted ? findLastTurnUs(workload) : Infinity);
}
