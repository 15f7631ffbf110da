/** The time axis of an incident: its faults, and a lane for each diagnosis. */
import type { DiagnosisReport, IncidentReport, ReportedPeriod } from './report-data.ts';
import type { Html } from '../../../../reports/page/markup.ts';
import { renderLanesFigure } from '../../../../reports/sections/timelines.ts';
import type { Tone } from '../../../output/document/document.ts';
import { capitalise } from '../../../text/phrases.ts';

const DAY_MS = 86_400_000;
/** The axis shows times of day, so it cannot be longer than one. */
const lengthMaxMs = DAY_MS * 0.8;
const marginMinMs = 5_000;
const lanesMax = 8;
const eventsMax = 100;

const tones: Readonly<Record<DiagnosisReport['severity'], Tone>> = {
  critical: 'bad',
  warning: 'unsure',
  info: 'fault',
};

/** Null for logs without dates, and if there is nothing to show. */
export function renderIncidentAxis({ faults, diagnoses, leading, timeline }: IncidentReport): Html | null {
  const lanes = diagnoses.filter(({ role }) => role === 'problem' || role === 'impact').slice(0, lanesMax);
  const anchor = leading?.periods.at(-1) ?? faults[0] ?? lanes[0]?.periods.at(-1);
  if (anchor === undefined) return null;
  const isNear = ({ fromMs, toMs }: ReportedPeriod): boolean =>
    toMs >= anchor.fromMs - lengthMaxMs / 2 && fromMs <= anchor.fromMs + lengthMaxMs / 2;
  const events = timeline
    .filter(({ isFault }) => !isFault)
    .slice(0, eventsMax)
    .map(({ atMs, text }) => ({ fromMs: atMs, toMs: atMs, text }))
    .filter(isNear);
  const shown = [...faults, ...events, ...lanes.flatMap(({ periods }) => periods)].filter(isNear);
  const firstMs = Math.max(Math.min(...shown.map(({ fromMs }) => fromMs)), anchor.fromMs - lengthMaxMs / 2);
  const lastMs = Math.min(Math.max(...shown.map(({ toMs }) => toMs)), anchor.fromMs + lengthMaxMs / 2);
  const marginMs = Math.max(marginMinMs, (lastMs - firstMs) / 10);
  const zeroMs = Math.floor((firstMs - marginMs) / 1_000) * 1_000;
  const range = ({ fromMs, toMs }: ReportedPeriod) => ({
    fromUs: Math.round((Math.max(fromMs, firstMs) - zeroMs) * 1_000),
    toUs: Math.round((Math.min(toMs, lastMs) - zeroMs) * 1_000),
  });
  return renderLanesFigure({
    label: 'Assumed faults, logged events and diagnoses over time',
    endUs: Math.round((lastMs + marginMs - zeroMs) * 1_000),
    clockS: (zeroMs % DAY_MS) / 1_000,
    faults: faults.filter(isNear).map((fault) => ({ ...range(fault), label: `assumed: ${fault.name}` })),
    lanes: [
      ...(events.length === 0
        ? []
        : [
            {
              name: 'Events',
              spans: events.map((each) => ({
                ...range(each),
                label: each.text,
                tone: 'fault' as const,
              })),
            },
          ]),
      ...lanes
        .filter(({ periods }) => periods.some(isNear))
        .map(({ label, severity, periods }) => ({
          name: capitalise(severity),
          spans: periods.filter(isNear).map((period, nth) => ({
            ...range(period),
            label: nth === 0 ? label : '',
            tone: tones[severity],
          })),
        })),
    ],
  });
}
