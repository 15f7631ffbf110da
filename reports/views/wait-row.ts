/** The row of the times in which clients were blocked or stalled, or queues were unavailable. */
import { formatTime } from '../page/format.ts';
import { renderRowTitle } from '../page/gutter.ts';
import { renderDataTable } from '../page/table.ts';
import { packBars } from './bars.ts';
import type { ChartScene } from './scene.ts';
import { buildEmptyRow, renderTimeRow, type ChartView } from './time-row.ts';

const ROW_TITLE = ['Stalled', 'blocked'] as const;
const TITLE = ROW_TITLE.join(' or ');
const DESCRIBED_MAX = 12;

export function buildWaitsView(scene: ChartScene): ChartView {
  const waitBars = scene.waitBars.filter(({ fromUs, toUs }) => fromUs <= scene.endUs && toUs >= scene.fromUs);
  const view = {
    name: 'stalls',
    heading: TITLE,
    table: () =>
      renderDataTable(
        TITLE,
        ['What', 'Cause', 'From', 'To'],
        waitBars.map(({ sentence, cause, fromUs, toUs }) => [
          sentence,
          cause,
          formatTime(fromUs),
          formatTime(toUs),
        ]),
      ),
  };
  if (waitBars.length === 0) return { ...view, ...buildEmptyRow(scene, ROW_TITLE, 'stalled') };
  const { marks, heightPx, places } = packBars(
    scene,
    waitBars.map((waitBar) => ({ ...waitBar, tone: 'stalled' })),
  );
  return {
    ...view,
    chart: renderTimeRow(scene, heightPx, [marks]),
    heightPx,
    gutter: renderRowTitle(ROW_TITLE, 'stalled'),
    spots: places.map(({ index, ...place }) => ({
      ...place,
      title: waitBars[index]!.sentence,
      subject: waitBars[index]!,
    })),
    description: waitBars
      .slice(0, DESCRIBED_MAX)
      .map(({ sentence }) => sentence)
      .join(' '),
  };
}
