/** The report of a run in which a consumer waits, with two invented parts for that wait. */
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { loadText, simulate } from '../simulation.ts';

const TEXT = `name: slow-return
nodes: [oak]
queues: [{ name: mails, type: quorum }]
workloads:
  - { name: web, publish: { routing_key: mails, rate: 2/s, stop: 40s, confirms: true, reconnect: 1s } }
  - { name: mailer, consume: { queue: mails, reconnect: 24s } }
chaos: [{ at: 5s, kill: oak, for: 1s }]
`;

export function makeDividedRun(): RunReport {
  const report = simulate(loadText('slow-return.yaml', TEXT)[0]!, { forReport: true }).report!('');
  const { result } = report;
  const { from, until } = result.services!.nodes.find(({ name }) => name === 'mailer')!.wait!;
  const reconnect = { key: 'reconnect', path: null, value: '24s', file: 'slow-return.yaml', line: 6 };
  const parts = [
    { from, until: from + 6, kind: 'fault_ended', text: 'until <oak> was back', settings: [] },
    { from: from + 6, until, kind: 'reconnect', text: 'until it reconnected', settings: [reconnect] },
  ];

  const problems = result.answer.problems.map(({ parts: _parts, ...each }) =>
    each.key === 'wait:mailer' ? { ...each, parts } : each,
  );
  return { ...report, result: { ...result, answer: { ...result.answer, problems } } };
}
