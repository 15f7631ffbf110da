/** Which queues are at risk: a line for each class, with its count and its first names. */
import { countOutcomesByQueue } from '../../analysis/result/job-outcomes.ts';
import type { QueueRisk, QueueSurvey } from '../../analysis/result/queue-risks.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import { capitalise, formatNumber, quote, formatShortList } from '../../text/phrases.ts';
import { type Blocks, field, only, paragraph } from './blocks.ts';

type QueueClass = Pick<QueueRisk, 'label' | 'queues'>;

const PAGE_NAMES_MAX = 6;
/** What a terminal has room for beside a label. */
const LINE_CHARACTERS_MAX = 72;

/** The queues that lost messages in this run, those at risk in any failure, and those that the run did not test. */
export function describeQueuesAtRisk(result: RunResult): Blocks {
  const { queue_risks: risks } = result;
  if (risks === undefined) return null;
  const losing = [...countOutcomesByQueue(result)]
    .filter(([, { lost = 0 }]) => lost > 0)
    .toSorted(([, a], [, b]) => b.lost! - a.lost!)
    .map(([name]) => name);
  const classes = [
    // "Why" names one queue.
    { label: 'lost messages in this run', queues: losing.length > 1 ? losing : [] },
    ...risks.as_written.risks,
    { label: 'untested', queues: risks.untested },
  ];
  return describeQueueClasses('At risk', classes);
}

/** What the rules still find with the advice applied. */
export function describeExposedQueues({ queue_risks: risks }: RunResult): Blocks {
  if (risks?.with_advice === undefined) return null;
  return describeQueueClasses('Exposed', splitByObstacle(risks.with_advice));
}

/** Says why an unreplicated queue was not converted. */
export function splitByObstacle({ queues, risks }: QueueSurvey): readonly QueueRisk[] {
  const obstacles = new Map(queues.map(({ name, quorum_obstacle: obstacle }) => [name, obstacle]));
  return risks.flatMap((risk) => {
    if (risk.kind !== 'unreplicated_queue') return risk;
    return [...new Set(risk.queues.map((name) => obstacles.get(name)))].map((obstacle) => ({
      ...risk,
      label: obstacle === undefined ? risk.label : `${risk.label}, needs ${obstacle}`,
      queues: risk.queues.filter((name) => obstacles.get(name) === obstacle),
    }));
  });
}

export function describeQueueClasses(label: string, all: readonly QueueClass[]): Blocks {
  const classes = all.filter(({ queues }) => queues.length > 0);
  const lines = classes.map((each) => fitLine(`${capitalise(formatCount(each))}: `, each.queues.map(quote)));
  const full = classes.map(
    (each) => `${capitalise(formatCount(each))}: ${each.queues.map(quote).join(', ')}`,
  );
  const onPage = classes.map(
    (each) => `${capitalise(formatCount(each))}: ${formatShortList(each.queues.map(quote), PAGE_NAMES_MAX)}`,
  );
  return [
    only('brief', field(label, '', lines.map(paragraph))),
    only('full', field(label, '', full.map(paragraph))),
    only('page', field(label, '', { kind: 'list', items: onPage })),
  ];
}

function formatCount({ label, queues }: QueueClass): string {
  return `${label} (${formatNumber(queues.length)})`;
}

/** As many items as fit into a line, and at least one. */
function fitLine(opening: string, items: readonly string[]): string {
  const format = (count: number): string =>
    opening + items.slice(0, count).join(', ') + (count < items.length ? ', …' : '');
  let count = 1;
  while (count < items.length && format(count + 1).length <= LINE_CHARACTERS_MAX) count += 1;
  return format(count);
}
