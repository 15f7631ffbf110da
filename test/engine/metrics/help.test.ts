// Promise: every metric that a simulated node exposes has a `# HELP` line.
import { expect, test } from 'vitest';
import { families } from '../../../sim/engine/metrics/families/families.ts';
import { formatPrometheusText } from '../../../sim/engine/metrics/text.ts';

test('every modelled metric has a help text', () => {
  const samples = families
    .flatMap(({ metrics }) => metrics)
    .filter(({ isModelled }) => isModelled)
    .map(({ name, type }) => ({ name, type, labels: {}, value: 0 }));
  const text = formatPrometheusText(samples);
  const namesAfter = (word: string) =>
    [...text.matchAll(new RegExp(`^# ${word} (\\w+) \\S`, 'gm'))].map(([, name]) => name);
  expect(namesAfter('TYPE')).toContain('rabbitmq_detailed_queue_messages');
  expect(namesAfter('HELP')).toEqual(namesAfter('TYPE'));
});
