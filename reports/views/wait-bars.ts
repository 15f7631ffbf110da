/** The bars of the row of waits: those of clients, and the disruptions of queues and nodes. */
import {
  type WaitCause,
  type PeriodInSeconds,
  isDisruption,
  listWaitCauses,
  listWaitingWorkloads,
  getPeriod,
} from '../../sim/analysis/result/wait-cause.ts';
import { findLongestWait } from '../../sim/analysis/result/waits.ts';
import { formatWaitCauseKind } from '../../sim/output/words/outcome-words.ts';
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { LONG_DELAY_US } from '../../sim/analysis/result/ordering.ts';
import {
  formatCounted,
  listFew,
  quoteFew,
  formatMoment,
  formatSeconds,
  formatSubject,
} from '../../sim/text/phrases.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import type { TimeRange } from '../outcomes/time-range.ts';
import { toSeconds } from '../page/format.ts';
import type { ChartedWait } from './chart-data.ts';

/** Waits of one kind that begin and end within this share of the run are one bar. */
const TOGETHER = 1 / 50;
const CAUSES_MAX = 2;

export function chartWaits({
  clientLanes,
  result,
  drainFromUs,
  endUs: lastUs,
}: RunReport): readonly ChartedWait[] {
  const endUs = drainFromUs ?? lastUs;
  const toSpan = ({ from, until }: PeriodInSeconds): TimeRange => ({
    fromUs: Math.round(from * 1_000_000),
    toUs: until === null ? endUs : Math.round(until * 1_000_000),
  });
  const waits = clientLanes.flatMap(({ name, kind: noun, waits: own }) =>
    own.map((wait) => ({ ...wait, name, noun })),
  );
  const groups: (typeof waits)[] = [];
  for (const alike of groupBy(waits, ({ kind, noun }) => `${kind} ${noun}`).values()) {
    const first = groups.length;
    for (const wait of alike) {
      const isTogether = ([other]: typeof waits): boolean =>
        other!.name !== wait.name &&
        Math.max(Math.abs(other!.fromUs - wait.fromUs), Math.abs(other!.toUs - wait.toUs)) <=
          endUs * TOGETHER;
      const group = groups.slice(first).find(isTogether);
      if (group === undefined) groups.push([wait]);
      else group.push(wait);
    }
  }
  const longest = findLongestWait(result, 'confirm');
  /** True if the wait ends only because its client stops. */
  const isCutShort = (clients: readonly string[], toUs: number): boolean =>
    longest?.end === 'cut_short' &&
    clients.includes(longest.clients[0]!) &&
    toUs < endUs &&
    longest.untilUs === toUs;
  const waitsOf = groupBy(waits, ({ name }) => name);
  const waitCausesOf = groupBy(
    listWaitCauses(result).flatMap((waitCause) =>
      listWaitingWorkloads(waitCause).map((name) => ({ name, waitCause })),
    ),
    ({ name }) => name,
  );
  /** A wait cause explains the longest wait of each of its clients. Their other waits may have other causes. */
  const findWaitCause = (wait: (typeof waits)[number]): WaitCause | undefined =>
    waitCausesOf.get(wait.name)?.find(({ waitCause }) => {
      const span = toSpan(getPeriod(waitCause));
      const measureUs = ({ fromUs, toUs }: TimeRange): number =>
        Math.min(toUs, span.toUs) - Math.max(fromUs, span.fromUs);
      return (
        measureUs(wait) > 0 && waitsOf.get(wait.name)!.every((other) => measureUs(other) <= measureUs(wait))
      );
    })?.waitCause;
  const ofClients = groups.map((group): ChartedWait => {
    const { kind, noun } = group[0]!;
    const clients = [...new Set(group.map(({ name }) => name))];
    const fromUs = Math.min(...group.map((wait) => wait.fromUs));
    const toUs = Math.max(...group.map((wait) => wait.toUs));
    const found = group.flatMap((wait) => {
      const waitCause = findWaitCause(wait);
      if (waitCause === undefined) return [];
      const { from: began } = getPeriod(waitCause);
      const beganUs = Math.min(began, waitCause.fault?.time ?? 0) * 1_000_000;
      const since = beganUs - wait.fromUs >= LONG_DELAY_US ? `From ${formatMoment(began)}: ` : '';
      return {
        waitCause,
        cause: waitCause.cause && since + (waitCause.client_causes?.[wait.name] ?? waitCause.cause),
      };
    });
    const causes = [...new Set(found.map(({ cause }) => cause))].filter(Boolean);
    const isPartial = group.some((wait) => wait.isPartial === true);
    const who = `${isPartial ? 'some instances of ' : ''}${quoteFew(clients, `${noun}s`)}`;
    const subject = isPartial
      ? `Some clients of ${quoteFew(clients, 'workloads')} were`
      : `${formatSubject(noun, clients)} ${clients.length === 1 ? 'was' : 'were'}`;
    // As in the headline, a length is that of one wait, and not the time from the first wait to the last.
    const lengths = group.map((wait) => toSeconds(wait.toUs - wait.fromUs));
    const length = formatSeconds(Math.max(...lengths));
    const bound = lengths.every((each) => formatSeconds(each) === length) ? '' : 'up to ';
    const isOpen = toUs >= endUs;
    const duration = isOpen
      ? 'to the end'
      : `for ${isCutShort(clients, toUs) ? 'at least ' : bound}${length}`;
    const from = formatMoment(toSeconds(fromUs));
    return {
      fromUs,
      toUs,
      labels: [
        `${who} ${kind} ${duration}`,
        `${who} ${kind}`,
        `${formatCounted(clients.length, noun)} ${kind}`,
        kind,
      ],
      sentence: isOpen
        ? `${subject} ${kind} from ${from} to the end of the run.`
        : `${subject} ${kind} ${duration}, from ${from} to ${formatMoment(toSeconds(toUs))}.`,
      cause: causes.slice(0, CAUSES_MAX).join('. '),
      queues: found[0]?.waitCause.queues ?? [],
      clients,
      isWait: true,
    };
  });
  // A wait cause that only says that clients waited would repeat their bars. A partition is in the lanes of the nodes.
  const others = listWaitCauses(result)
    .filter(({ kind }) => kind !== 'partitioned')
    .filter(
      (waitCause) =>
        isDisruption(waitCause) || !listWaitingWorkloads(waitCause).some((name) => waitsOf.has(name)),
    )
    .map((waitCause): ChartedWait => {
      const { kind, sentence, cause, queues, nodes } = waitCause;
      const clients = listWaitingWorkloads(waitCause);
      const word = formatWaitCauseKind(kind);
      const who = quoteFew(queues, 'queues') || quoteFew(clients, 'clients') || listFew(nodes, 'nodes');
      return {
        ...toSpan(getPeriod(waitCause)),
        labels: [...(who === '' ? [] : [`${word}: ${who}`]), word],
        sentence,
        cause,
        queues,
        clients,
      };
    });
  return [...others, ...ofClients];
}
