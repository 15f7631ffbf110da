/** Chooses the waits that are worth explaining: the longest of each workload, if it is long enough. */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import type { Workload } from '../../../scenario/model.ts';
import { measureOverlapUs } from '../../facts/cluster/spans.ts';
import { LONG_WAIT_US } from '../../facts/messages/accounts.ts';
import { computeSlackUs, listClientNames } from '../../facts/messages/availability.ts';
import type { ClientWait } from '../../result/wait.ts';
import { pickLongest } from '../../result/waits.ts';

/** A wait with what its wait cause says about the workload. */
export interface StatedWait extends ClientWait {
  /** The wait itself, as the run lists it. */
  readonly measured: ClientWait;
  readonly awaited: 'confirm' | 'delivery' | 'publish' | 'declaration';
  readonly workload: Workload;
  /** For a delivery: all workloads that compete for the queue. */
  readonly consumers?: readonly Workload[];
  /** For a publisher, this is the first queue to which its messages came. */
  readonly queue: string | undefined;
  /** `planned` is the number of messages that the workload should have sent, `unsent` how many of them it did not. */
  readonly unsent: number;
  readonly planned: number;
  /** How many clients of the workload waited for most of this time. Absent for waits that all of them share. */
  readonly instances?: number;
}

/** True if the publisher had all but finished, and only waits for the confirms of earlier messages. */
export function isAfterStop({ awaited, isLasting, unsent, workload, fromUs }: StatedWait): boolean {
  return (
    awaited === 'confirm' &&
    isLasting === true &&
    unsent === 0 &&
    (workload.stopUs ?? Infinity) - fromUs < LONG_WAIT_US
  );
}

/** Assigns each wait of a publisher or a declaring client to its workload, and marks the waits that never ended. */
export function assignToWorkloads(
  waits: readonly ClientWait[],
  workloads: readonly Workload[],
  endUs: number,
): readonly ClientWait[] {
  const owners = new Map(workloads.flatMap((each) => listClientNames(each).map((name) => [name, each])));
  return waits.map((wait) => {
    const workload = owners.get(wait.clients[0]!);
    if (workload === undefined) return wait;
    // A wait that lasted longer than its client worked has ended with an answer.
    const isLasting = wait.untilUs === endUs || wait.untilUs === workload.stopUs;
    return { owner: workload.name, isLasting, ...wait };
  });
}

export type PublisherFacts = (workload: Workload) => Pick<StatedWait, 'queue' | 'unsent' | 'planned'>;

/** Chooses each workload's longest wait for a confirm, to publish, and for a declaration. Publishers come first. */
export function chooseLongWaits(
  workloads: readonly Workload[],
  waits: readonly ClientWait[],
  endUs: number,
  describePublisher: PublisherFacts,
): readonly StatedWait[] {
  const byClient = groupBy(waits, ({ clients }) => clients[0]);
  const byWorkload = workloads
    .map(
      (workload) =>
        [workload, listClientNames(workload).flatMap((name) => byClient.get(name) ?? [])] as const,
    )
    .filter(([, own]) => own.length > 0);
  return [
    ...byWorkload.flatMap(([workload, own]) => chooseOfPublisher(workload, own, endUs, describePublisher)),
    ...byWorkload.flatMap(([workload, own]): readonly StatedWait[] => {
      const longest = pickLongest(own.filter(({ awaited }) => awaited === 'declaration'));
      if (longest === undefined) return [];
      return [
        {
          ...longest,
          measured: longest,
          awaited: 'declaration',
          workload,
          queue: undefined,
          unsent: 0,
          planned: 0,
        },
      ];
    }),
  ];
}

function chooseOfPublisher(
  workload: Workload,
  waits: readonly ClientWait[],
  endUs: number,
  describePublisher: PublisherFacts,
): readonly StatedWait[] {
  const leastUs = LONG_WAIT_US + computeSlackUs(workload);
  const long = waits.filter(({ fromUs, untilUs, isIdle }) => untilUs - fromUs >= leastUs && !isIdle);
  const select = (awaited: ClientWait['awaited']) => long.filter((wait) => wait.awaited === awaited);
  const countClients = (some: readonly ClientWait[]): number =>
    new Set(some.map(({ clients }) => clients[0])).size;
  const { queue, unsent, planned } = describePublisher(workload);
  const state = (awaited: 'confirm' | 'publish', wait: ClientWait, missing: number): StatedWait => ({
    ...wait,
    measured: wait,
    awaited,
    workload,
    queue,
    planned,
    unsent: missing,
    instances: countClients(
      select(awaited).filter((each) => measureOverlapUs(each, wait) * 2 > wait.untilUs - wait.fromUs),
    ),
  });
  const confirm = pickLongest(select('confirm'));
  const publish = pickLongest(select('publish'));
  if (confirm === undefined) return publish === undefined ? [] : [state('publish', publish, unsent)];
  const open = select('confirm').filter(({ end, untilUs }) => end === 'cut_short' && untilUs === endUs);
  const last = pickLongest(open);
  // Two waits at different times have different reasons.
  const later =
    last !== undefined && last.fromUs >= confirm.untilUs
      ? [{ ...state('confirm', last, 0), instances: countClients(open) }]
      : [];
  return publish !== undefined && measureOverlapUs(confirm, publish) <= 0
    ? [state('confirm', confirm, 0), state('publish', publish, unsent), ...later]
    : [state('confirm', confirm, publish === undefined ? 0 : unsent), ...later];
}

/**
 * Omits the waits that only repeat another. A publisher that gets no confirms soon stops publishing, which does not
 * count as a second wait unless a wait cause states it.
 */
export function omitRepeated(
  waits: readonly ClientWait[],
  stated: readonly StatedWait[],
): readonly ClientWait[] {
  const others = groupBy(
    [...waits.filter(({ awaited, isIdle }) => awaited === 'confirm' && !isIdle), ...stated],
    ({ clients }) => clients[0],
  );
  return waits.filter((wait) => {
    if (wait.awaited !== 'publish') return true;
    const overlapping = others.get(wait.clients[0])?.filter((each) => measureOverlapUs(each, wait) > 0) ?? [];
    return overlapping.length === 0 || overlapping.some(({ awaited }) => awaited === 'publish');
  });
}
