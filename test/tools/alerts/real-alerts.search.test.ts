// Promise: during a kill, a cut and an alarm, the same alerts fire on simulated nodes as on real ones, within two
// scrapes. `watership conform FILE --rules docs/alerts/silent-harms.yml --repeat 1 --out RECORDING` made the
// recordings.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { renderTerminal } from '../../../sim/output/document/terminal/render-terminal.ts';
import { asRecording } from '../../../sim/tools/conform/conformance/recording.ts';
import { AlertsOfBoth } from '../../../sim/app/cli/tools/conform/conform-alerts.ts';
import { spawnSync } from '../../../bench/shared/processes.ts';
import { loadFile } from '../../simulation.ts';

const hasPromtool = spawnSync('promtool', ['--version']).status === 0;
const folder = 'test/tools/alerts/real';

/** An alert that fired, in the table of alerts. */
const FIRED = /^(\w+) +\d.* to .* agrees$/gm;

test.skipIf(!hasPromtool).each([
  ['kill', ['RabbitMQNodeDoesNotAnswer', 'RabbitMQLinksAreMissing', 'RabbitMQUnroutable']],
  ['cut', ['RabbitMQLinksAreMissing', 'RabbitMQNoConfirms']],
  ['alarm', ['RabbitMQPublishersBlocked']],
])('the same alerts fire on simulated and on real nodes during this failure: %s', async (name, alerts) => {
  const [scenario] = loadFile(`${folder}/${name}.yaml`);
  const { metrics } = asRecording(JSON.parse(readFileSync(`${folder}/${name}.observed.json`, 'utf8')));
  const both = await AlertsOfBoth.of(scenario!, 'docs/alerts/silent-harms.yml', {
    environment: {},
    onInterrupt: () => () => undefined,
  });
  both.simulate(1);
  const { blocks, agrees } = await both.compare(metrics!);
  const text = renderTerminal(blocks);
  expect([...text.matchAll(FIRED)].map(([, alert]) => alert)).toEqual(alerts);
  expect(agrees).toBe(true);
});
