/** The figures of tested alert rules: a scorecard, and each failure on a timeline with the alerts that detect it. */
import { chooseTone } from '../../output/document/tone.ts';
import type { Drawings } from '../../../reports/page/render-page.ts';
import { type Html, html } from '../../../reports/page/markup.ts';
import { renderLanesFigure } from '../../../reports/sections/timelines.ts';
import type { Tone } from '../../output/document/document.ts';
import { formatCounted, formatSeconds } from '../../text/phrases.ts';
import { renderScorecard } from '../review/scorecard.ts';
import type { AlertsAnswer, ImpactRow } from './answer.ts';
import { SECOND_US } from '../../time.ts';

/** The timeline has room for this many failures. The table below it lists all. */
const LANES_MAX = 12;

export function drawAlerts(found: AlertsAnswer): Drawings {
  const detections = found.impacts.length > 0 && renderDetectionTimeline(found);
  return { figures: { scorecard: renderAlertsScorecard(found), detections } };
}

function renderAlertsScorecard({ impacts, tried, ownCount, failing }: AlertsAnswer): Html {
  const failures = (status: ImpactRow['status']): number =>
    impacts.filter((row) => row.status === status).length;
  const own = (alerts: readonly number[]): number => new Set(alerts.filter((alert) => alert < ownCount)).size;
  const unchecked = [
    ...tried.notModelled.map(({ alert }) => alert),
    ...failing.flatMap(({ alerts }) => alerts),
  ];
  const isEvaluated = tried.incidents.some(({ error }) => error === null);
  const tiles: readonly (readonly [string, number, Tone])[] = [
    ['undetected', failures('undetected'), 'bad'],
    ['inconclusive', failures('unknown'), 'unsure'],
    ['detected', failures('detected'), 'good'],
    ['can never fire', own(tried.never.map(({ alert }) => alert)), 'bad'],
    ['not fully checked', isEvaluated ? own(unchecked) : ownCount, 'unsure'],
    ['always firing', own(tried.always), 'unsure'],
  ];
  return renderScorecard(
    tiles.map(([label, count, tone], nth) => ({
      count,
      label: `${nth < 3 ? 'failure' : 'alert'}${count === 1 ? '' : 's'} ${label}`,
      tone,
    })),
  );
}

/** Undetected failures come first. */
function renderDetectionTimeline({ impacts, alerts }: AlertsAnswer): Html {
  const rows = impacts.toSorted((a, b) => Number(a.status === 'detected') - Number(b.status === 'detected'));
  const shown = rows.slice(0, LANES_MAX);
  const lanes = shown.map(({ incident, impact, status, alerts: [first] }) => {
    const { problem, isRejected, fromS, untilS } = impact;
    const outcome = { detected: 'detected', undetected: 'no alert', unknown: 'inconclusive' }[status];
    const failure = {
      fromUs: fromS * SECOND_US,
      toUs: (untilS ?? incident.result.duration) * SECOND_US,
      label: outcome,
      tone: isRejected ? 'unsure' : chooseTone(problem),
    } as const;
    if (first === undefined) return { name: incident.name, spans: [failure] };
    const firesUs = (fromS + first.afterS) * SECOND_US;
    const label = `${alerts[first.alert]!.name} after ${formatSeconds(first.afterS)}`;
    return {
      name: incident.name,
      spans: [failure, { fromUs: firesUs, toUs: firesUs, label, tone: 'good' } as const],
    };
  });
  const metric = renderLanesFigure({
    label: 'Each failure, and the first alert that detects it',
    endUs: Math.max(...shown.map(({ incident }) => incident.result.duration * SECOND_US)),

    lanes,
    legend: [
      { label: 'messages lost', tone: 'lost' },
      { label: 'stalled or unavailable', tone: 'stalled' },
      { label: 'other impact', tone: 'unsure' },
      { label: 'first alert fires', tone: 'good' },
    ],
  });
  const hidden = rows.length - shown.length;
  return html`${metric}${hidden > 0 && html`<p class="caption">The table lists ${formatCounted(hidden, 'more failure')}.</p>`}`;
}
