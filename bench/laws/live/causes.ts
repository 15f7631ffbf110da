/** Part of Live: a broker state that "Why" gives as a cause is in the running model at the stated time. */
import type { RunResult } from '../../../sim/analysis/result/result.ts';
import {
  type WaitCause,
  listWaitCauses,
  listWaitingWorkloads,
  getPeriod,
  lastsToEnd,
} from '../../../sim/analysis/result/wait-cause.ts';
import { createCluster } from '../../../sim/engine/run/create-cluster.ts';
import { OpenExperiment } from '../../../sim/engine/run/experiment.ts';
import { groupBy } from '../../../sim/kernel/get-or-insert.ts';
import { SECOND_US } from '../../../sim/time.ts';
import type { Violation } from '../../checker/violation.ts';
import type { AnswerTrial } from '../trial.ts';
import { ModelReader } from './read-model.ts';
import { STATE_TESTS } from './states.ts';
import { findWorkloadName } from '../../../sim/analysis/result/client-names.ts';

/** "Why" rounds its times to the second. */
const AROUND_US = [-500_000, -1, 1, 50_000, 500_000];
const LOOKS_PER_PERIOD = 40;
/** The reader remembers the Raft members that it has seen, so it has to look before any of them ends. */
const REGULAR_LOOKS = 20;

interface StatedState {
  readonly kind: string;
  readonly text: string;
  /** Empty if the answer's data name none. */
  readonly queues: readonly string[];
  /** It has to hold at one of these moments. */
  readonly momentsUs: readonly number[];
  readonly when: string;
}

/** Does not apply to fast-forward, nor to an answer that states no state of the brokers. */
export function checkLiveCauses(
  { scenario, recording }: Pick<AnswerTrial, 'scenario' | 'recording'>,
  result = recording.run.result,
): readonly Violation[] | null {
  const open = new Set(listStatedStates(result).filter(({ kind }) => STATE_TESTS.has(kind)));
  if (scenario.fastForward || open.size === 0) return null;
  const experiment = new OpenExperiment(scenario, { seed: recording.seed, createCluster });
  const reader = new ModelReader(experiment);
  const looks = groupBy(
    [...open].flatMap((stated) => stated.momentsUs.map((us) => ({ stated, us }))),
    ({ us }) => us,
  );
  const nodes = scenario.nodes.map(({ name }) => name);
  const allQueues = [...recording.run.history.queues.all].map(({ name }) => name);
  const regular = spread(0, result.duration, REGULAR_LOOKS);
  for (const us of [...new Set([1, ...regular, ...looks.keys()])].toSorted((a, b) => a - b)) {
    if (open.size === 0) break;
    while (experiment.nowUs < us && experiment.settleOn(us));
    const sheet = reader.read();
    for (const { stated } of looks.get(us) ?? []) {
      const queues = stated.queues.length > 0 ? stated.queues : allQueues;
      if (STATE_TESTS.get(stated.kind)!(sheet, { queues, nodes })) open.delete(stated);
    }
  }
  return [...open].map(({ kind, text, when }) => ({
    kind: `absent state: ${kind}`,
    claim: text,
    problem: `the model has no such state ${when}`,
  }));
}

function spread(from: number, until: number, count = LOOKS_PER_PERIOD): readonly number[] {
  return Array.from({ length: count }, (_, nth) =>
    Math.round((from + ((nth + 0.5) * (until - from)) / count) * SECOND_US),
  );
}

/** A link is given for its own time, the cause of a wait for that wait, and the cause of an end state for the end. */
function listStatedStates(result: RunResult): readonly StatedState[] {
  const { answer, duration, clients = {} } = result;
  const waitCauses = listWaitCauses(result);
  const { chain, problems } = answer;
  const atEnd = { momentsUs: [Math.round(duration * SECOND_US) - 1], when: 'at the end' };
  const before = (until: number) => ({
    momentsUs: spread(0, until, 5 * LOOKS_PER_PERIOD),
    when: `before ${until} s`,
  });
  const dateEnd = ({ ended_at: ended }: { readonly ended_at?: number }) =>
    ended === undefined ? atEnd : before(ended);
  const isEndState = (waitCause: WaitCause): boolean =>
    lastsToEnd(waitCause) &&
    (listWaitingWorkloads(waitCause).length === 0 ||
      Object.entries(clients).some(
        ([name, ending]) =>
          ending === 'not_recovered' && listWaitingWorkloads(waitCause).includes(findWorkloadName(name)),
      ));
  const effect = answer.lead;
  const waitCause = waitCauses[effect?.waitCause ?? -1];
  const links = chain?.links.filter(({ key }) => key) ?? [];
  const isAboutEnd = waitCause ? isEndState(waitCause) : effect?.column === 'stuck';
  return [
    ...links.map(({ kind, text, time, actor }) => ({
      kind,
      text,
      queues: kind === 'queue_down' ? [actor] : [],
      momentsUs: AROUND_US.map((offsetUs) => Math.max(1, Math.round(time * SECOND_US) + offsetUs)),
      when: `at ${time} s`,
    })),
    ...links
      .filter(({ role }) => isAboutEnd && role === 'impact')
      .map((link) => ({
        ...link,
        queues: waitCause?.kind === 'queue_down' ? waitCause.queues : [],
        ...dateEnd(link),
      })),
    ...problems.flatMap((problem) =>
      problem.causes.flatMap((cause): StatedState | [] => {
        const stated = { ...cause, queues: cause.queues ?? [] };
        if (problem.kind === 'stuck' || problem.kind === 'not_recovered' || problem.end === 'never')
          return { ...stated, ...dateEnd(cause) };
        if (problem.kind === 'late') return { ...stated, ...before(duration) };
        if (problem.kind !== 'wait') return [];
        const { workloads = [], wait } =
          result.services?.nodes.find(({ name }) => name === problem.service) ?? {};
        const waits = waitCauses.filter((each) =>
          listWaitingWorkloads(each).some((name) => workloads.includes(findWorkloadName(name))),
        );
        // A wait can be too short for a stall.
        const momentsUs = [...waits.map(getPeriod), ...(wait ? [wait] : [])].flatMap(({ from, until }) =>
          spread(from, until ?? duration),
        );
        return { ...stated, momentsUs, when: 'during the wait' };
      }),
    ),
  ];
}
