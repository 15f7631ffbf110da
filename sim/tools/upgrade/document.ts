/** An upgrade: the answer, what has to change first, the steps, and what was tried. */
import {
  aside,
  type Blocks,
  code,
  details,
  figure,
  firstScreen,
  flatten,
  group,
  IN_FULL,
  only,
  paragraph,
  pointToMore,
  remark,
  section,
  TERMINAL,
  tint,
} from '../../output/document/blocks.ts';
import type { Block, Document, SectionBlock } from '../../output/document/document.ts';
import { describeAnswer } from '../../output/document/answer.ts';
import { describeChoice, describeIneffective, describeTable } from '../../output/document/tried-changes.ts';
import { formatCounted, formatSeconds } from '../../text/phrases.ts';
import {
  listCostlyMistakes,
  listMistakeCosts,
  describeMistake,
  buildTable,
  type UpgradeAnswer,
} from './answer.ts';
import {
  formatObstacle,
  isBlocker,
  type ObstacleWeight,
  toSentence,
  type UpgradeObstacle,
} from '../rules/index.ts';
import { untriedWithPods } from './pods.ts';
import type { UpgradeStep } from './steps.ts';

const TAGS: Readonly<Record<ObstacleWeight, SectionBlock['tag']>> = {
  refused: { text: 'Blocker', tone: 'bad' },
  lost: { text: 'Message loss', tone: 'lost' },
  changes: { text: 'Behaviour change', tone: 'unsure' },
};

/** `report` is the file of the page. */
export function describeUpgrade(
  upgrade: UpgradeAnswer,
  { rerun, report = null }: { readonly rerun?: string; readonly report?: string | null } = {},
): Document {
  const { answer, plan, how, isBlueGreen, steps, trials } = upgrade;
  const { name, from, series, order, obstacles } = plan;
  const route = `RabbitMQ ${[from, ...(isBlueGreen ? series.slice(-1) : series)].join(' → ')}`;
  const blockers = obstacles.filter(isBlocker);
  const changes = obstacles.filter((each) => !isBlocker(each));
  const firstChange = changes[0] && formatObstacle(changes[0]);
  const moreChanges = changes.length > 1 ? ` See --details for ${changes.length - 1} more.` : '';
  const mistakes = listMistakeCosts(trials);
  const [costliest] = listCostlyMistakes(trials).map(describeMistake);
  const lines = (answer.do_this?.lines ?? []).map(({ text }) => text);
  const describe = (obstacle: UpgradeObstacle): Block =>
    describeObstacle(obstacle, [...blockers, ...changes]);
  return {
    title: name,
    subtitle: `simulated: ${formatCounted(order.length, 'node')}, ${route}`,
    rerun,
    blocks: flatten(
      firstScreen(
        describeAnswer(answer, {
          belowAdvice: only(TERMINAL, code(lines)),
          more: only(
            TERMINAL,
            firstChange !== undefined && remark('Changes in behaviour', firstChange + moreChanges),
            remark('Avoid', costliest ?? ''),
          ),
        }),
        aside(figure('cluster')),
        figure('rehearsal'),
        describeChoice(answer),
        pointToMore(report, rerun, `The report and --details have the ${steps.length} steps.`),
      ),
      only(
        IN_FULL,
        group(only('full', answer.table && describeTable(answer.table)), describeRehearsal(upgrade)),
        section(
          { id: 'first', title: 'Before you begin', shortTitle: 'Change first' },
          blockers.map(describe),
          only('full', changes.map(describe)),
          obstacles.length === 0 && paragraph('The checks found nothing to change.'),
        ),
        details(
          { title: formatCounted(changes.length, 'behaviour change'), summary: firstChange },
          only('page', changes.map(describe)),
        ),
        section(
          { id: 'steps', title: 'Upgrade path', shortTitle: 'Steps' },
          paragraph(
            `${route}${plan.earlyHops.length > 0 ? '' : `, ${how}`}${isBlueGreen ? '' : `: ${order.join(', ')}`}`,
          ),
          steps.map(describeStep),
        ),
        mistakes.length > 0 &&
          details(
            { title: 'Extra cost of common mistakes', summary: costliest ?? 'none with this workload' },
            describeTable(buildTable('Mistake', mistakes, null)),
          ),
      ),
      describeIneffective(answer.table),
    ),
  };
}

/** The downtime of each node, how long a rollback stays possible, and what the rehearsal could not show. */
function describeRehearsal({ plan, trial, trials }: UpgradeAnswer): Blocks {
  const absences = Object.entries(trial?.away ?? {}).map(
    ([node, seconds]) => `${node} ${formatSeconds(seconds)}`,
  );
  const rollback = trial?.way_back ?? null;
  return [
    trials.length > 0 &&
      plan.clients === 0 &&
      paragraph('The scenario has no clients. Add workloads to see which messages an upgrade would lose.'),
    absences.length > 0 && paragraph(`Longest downtime per node: ${absences.join(', ')}.`),
    rollback !== null &&
      paragraph(`You can call off the upgrade ${rollback}. RabbitMQ does not support downgrades.`),
    trial !== null && plan.baseline.statefulSet !== undefined && paragraph(untriedWithPods),
  ];
}

/** Links to a hazard lead to the first of `all` that has it. */
function describeObstacle(obstacle: UpgradeObstacle, all: readonly UpgradeObstacle[]): Block {
  const { weight, remedy, copy, procedure = [], commands = [], place, hazard } = obstacle;
  const isFirst = all.find((each) => each.hazard === hazard) === obstacle;
  const where = place === null ? '' : [place.file, place.line, place.column ?? []].flat().join(':');
  return section(
    { id: isFirst ? hazard : undefined, tag: TAGS[weight], title: formatObstacle(obstacle) },
    paragraph(toSentence(remedy)),
    code([
      ...(copy === undefined ? [] : [copy.text]),
      ...procedure.map(({ text }) => text),
      ...commands.map(({ command }) => `rabbitmqctl ${command}`),
    ]),
    paragraph([tint('muted', `${where} ${hazard === undefined ? '' : `(${hazard})`}`.trim())]),
  );
}

function describeStep(
  { title, on, commands, why, no_way_back: noRollback }: UpgradeStep,
  index: number,
): Block {
  return section(
    { number: index + 1, title: [title, tint('muted', ` (${on})`)] },
    code(commands),
    only('page', paragraph([tint('muted', why)])),
    noRollback !== undefined && { kind: 'alert', label: 'No rollback', text: noRollback },
  );
}
