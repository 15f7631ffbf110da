import type { DiagnosisReport, IncidentReport } from '../../../../sim/tools/incident/answer/report-data.ts';

/** 2026-12-22 15:11:10 */
const startMs = 1_797_952_270_000;

const alarm: DiagnosisReport = {
  label: 'Memory alarm',
  severity: 'critical',
  summary: 'mq1 raised a memory alarm, which blocks publishers on every node.',
  cause: 'Memory use passed the high watermark.',
  fix: 'Run "rabbitmq-diagnostics memory_breakdown".',
  prevention: 'Limit queue lengths.',
  status: 'Resolved at 2026-12-22 15:11:50, after 40 s.',
  origin: '',
  delay: '',
  role: 'problem',
  evidence: ['mq1.log:12, once at 2026-12-22 15:11:10'],
  periods: [{ fromMs: startMs, toMs: startMs + 40_000 }],
};
const heartbeats: DiagnosisReport = {
  ...alarm,
  label: 'Missed heartbeats',
  severity: 'warning',
  summary: 'mq1 closed 2 connections after missed heartbeats.',
  delay: '21 s later',
  role: 'impact',
  periods: [{ fromMs: startMs + 21_000, toMs: startMs + 21_000 }],
};

export const sampleIncident: IncidentReport = {
  version: '1.0.0',
  day: '2026-12-22',
  headline: {
    kind: 'autohealed',
    label: 'Split-brain',
    gravity: 'bad',
    sentence: 'mq1 was partitioned for 35 s. Autoheal restarted it.',
    why: 'Packets between the nodes were lost.',
    doThis: 'Start mq1.',
  },
  leading: null,
  alsoHappened: null,
  diagnoses: [heartbeats],
  unrecognized: [{ level: 'error', shape: 'Crash report (badarg)', evidence: 'mq1.log:40, once' }],
  timeline: Array.from({ length: 18 }, (_, nth) => ({
    atMs: startMs + nth * 1_000,
    day: '2026-12-22',
    time: `15:11:${10 + nth}`,
    margin: nth === 0 ? 'between 15:11:10 and 15:11:14' : '',
    source: nth === 0 ? '' : `mq1.log:${nth}`,
    isFault: nth === 0,
    text: `event ${nth + 1}`,
  })),
  others: [{ time: '2026-12-21 09:00:00', sentence: 'mq2 was restarted.', to: '2026-12-21 09:01' }],
  caveats: [],
  remarks: ['The clocks differ by 2 s.'],
  faults: [
    {
      name: 'mq1 is partitioned',
      text: 'mq1 is partitioned',
      because: 'mq2 lost it',
      or: 'mq1 was frozen',
      fromMs: startMs,
      toMs: startMs + 35_000,
    },
  ],
  worstMoment: {
    time: '15:11:10',
    nodes: [
      { name: 'mq1', state: 'running', alarms: ['disk alarm'] },
      { name: 'mq2', state: 'down', alarms: [] },
    ],
    cuts: [['mq1', 'mq2']],
  },
  replay: {
    hasTraffic: true,
    caveats: [],
    likeness: 'The simulation reproduces 1 of the 2 logged events.',
    events: [
      { text: 'mq1 is gone', loggedS: 1, simulatedS: 2 },
      { text: 'mq1 is back', loggedS: null, simulatedS: 9 },
    ],
    impact: 'The simulation loses 260 of 2,715 confirmed messages.',
    why: 'Autoheal restarted mq1.',
    readings: ['The outcome is the same if mq1 was frozen.'],
    remedy: 'Set pause_minority.',
  },
  scenario: 'name: incident',
};

export const diagnosedIncident: IncidentReport = {
  ...sampleIncident,
  headline: {
    ...sampleIncident.headline,
    label: alarm.label,
    sentence: alarm.summary,
    why: alarm.cause,
    doThis: alarm.fix,
  },
  leading: alarm,
  alsoHappened: sampleIncident.headline,
  diagnoses: [alarm, heartbeats],
};
