/** A capacity plan: the answer, the sizes, and the queues, nodes and method behind them. */
import {
  aside,
  type Blocks,
  countRest,
  details,
  figure,
  firstScreen,
  flatten,
  group,
  numberTable,
  only,
  paragraph,
  pointToMore,
  remark,
} from '../../output/document/blocks.ts';
import { describeAnswer } from '../../output/document/answer.ts';
import {
  describeChoice,
  describeIneffective,
  describeLines,
  describeTried,
} from '../../output/document/tried-changes.ts';
import { describeResources } from '../../output/document/resources.ts';
import type { Document } from '../../output/document/document.ts';
import { findRelease } from '../../scenario/series.ts';
import { formatCounted } from '../../text/phrases.ts';
import type { InternalCapacityResult } from './capacity.ts';
import { findAdvisedChange, describeMethod, QUEUE_COLUMNS, buildQueueRows } from './details.ts';

const QUEUES_SHOWN_MAX = 20;

/** `report` is the file of the page. */
export function describeCapacity(
  internal: InternalCapacityResult['internal'],
  { rerun, report = null }: { readonly rerun?: string; readonly report?: string | null } = {},
): Document {
  const { answer, verdict, setup, outage, also, needs, drain, next } = internal;
  const { name, nodes, rabbitmq } = setup.scenario;
  // Advice already names the sizes that fall short.
  const isSizeNews = outage?.changes.every(({ kind }) => kind === 'safeguard') === true;
  return {
    title: name,
    subtitle: `simulated: ${formatCounted(nodes.length, 'node')}, RabbitMQ ${findRelease({ rabbitmq })}`,
    rerun,
    blocks: flatten(
      firstScreen(
        describeAnswer(answer, {
          tone: verdict === 'blocked' ? 'stalled' : undefined,
          more: aside(
            remark('Also', ...also),
            isSizeNews ? remark('Size', needs) : only(['full', 'markdown', 'page'], remark('Size', needs)),
            remark('Drain', drain.join(' ')),
          ),
        }),
        figure('as it is'),
        describeChoice(answer),
        outage ? pointToMore(report, rerun, next) : only('brief', remark('Next', next)),
        only('full', remark('Next', next)),
      ),
      describeDetails(internal),
    ),
  };
}

function describeDetails(internal: InternalCapacityResult['internal']): Blocks {
  const { answer, outage } = internal;
  if (outage === null) return null;
  const lines = outage.changes.flatMap((change) => change.lines);
  const distinct = new Map(lines.map((line) => [`${line.place} ${line.text}`, line]));
  const advised = findAdvisedChange(internal);
  const queues = buildQueueRows(internal);
  const headings = ['', ...QUEUE_COLUMNS];
  return [
    only('full', describeTried(answer.table), group(describeLines([...distinct.values()]))),
    advised &&
      details(
        { title: 'Memory and disk with the change', summary: advised.names.join(', ') },
        figure('changed'),
      ),
    details(
      { title: 'Queues', summary: 'what arrives, and what limits it' },
      only(
        'full',
        numberTable(headings, queues.slice(0, QUEUES_SHOWN_MAX)),
        countRest(queues.length - QUEUES_SHOWN_MAX, '(see --json)'),
      ),
      only('page', numberTable(headings, queues)),
    ),
    details(
      { title: 'Nodes', summary: 'peaks and limits of the unchanged cluster' },
      describeResources(outage.asItIs.run),
    ),
    describeIneffective(answer.table),
    details(
      { title: 'Method', summary: 'how these figures were simulated' },
      describeMethod(outage).map(paragraph),
    ),
  ];
}
