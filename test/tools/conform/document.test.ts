import { expect, test } from 'vitest';
import { renderTerminal } from '../../../sim/output/document/terminal/render-terminal.ts';
import { collectEvidence } from '../../../sim/tools/conform/conformance/evidence.ts';
import { describeExperiment } from '../../../sim/tools/conform/document.ts';
import { simulateResult } from '../../language/one-run.ts';

test('a working quorum queue is shown with its leader, and a classic queue without its node as down', () => {
  const evidence = collectEvidence(
    simulateResult(`nodes: [a, b, c]
queues: [{ name: orders, type: quorum, declare_on: a }, { name: mails, declare_on: c }]
chaos: [{ at: 1s, kill: c }]
`),
  );
  const render = (queue: string): string => {
    const name = `at the end: ${queue} as a sees it`;
    const real = evidence.answers[name]!;
    const row = {
      kind: 'fact',
      name,
      real,
      simulated: real,
      verdict: 'chance',
      reason: '',
      isWide: false,
    } as const;
    const recording = { name: 'x', broker: '3.10.8', machine: 'quiet', repeats: 1 } as const;
    return renderTerminal(describeExperiment(recording, 1, [row], [evidence]));
  };
  expect(render('orders')).toMatch(/leader a +leader a/);
  expect(render('mails')).toContain('down');
});
