// A member that returns from a partition either replays what it missed, or gets a snapshot.
import { expect, test } from 'vitest';
import { summariseWaitCauses } from '../../../analysis/summarise-wait-causes.ts';
import { consumer, publisher, run } from './run.ts';

test.each([
  ['3.13', 10],
  ['4.0.7', 10],
  ['4.0.8', 0],
  ['4.1', 0],
  ['4.2', 0],
])('QQ-56: on %s, a returning follower repeats %i deliveries', (rabbitmq, duplicated) => {
  const { messages } = run({
    rabbitmq,
    workloads: [
      publisher('rabbit1', { rate: '10/s', stop: '30s' }),
      consumer('rabbit2'),
      consumer('rabbit3'),
    ],
    chaos: [{ at: '3050ms', partition: ['rabbit3'], for: '20s' }],
  });
  expect(messages).toMatchObject({ duplicated, confirmed_lost: 0 });
});

test('QQ-56: a queue that is never empty takes no early snapshot', () => {
  const { rules } = run({
    rabbitmq: '4.2',
    workloads: [publisher('rabbit1'), consumer('rabbit2', { processing_time: '1s' })],
    drain: false,
  });
  expect(rules).not.toContain('QQ-56');
});

test.each([
  [25, false],
  [40, true],
])('QQ-56: after %i messages, the log is long enough for an early snapshot: %s', (messages, isTaken) => {
  const { rules } = run({
    rabbitmq: '4.2',
    workloads: [publisher('rabbit1', { rate: '5/s', messages, stop: undefined }), consumer('rabbit2')],
  });
  expect(rules.includes('QQ-56')).toBe(isTaken);
});

test('QQ-7: a snapshot replaces the entries that a former leader could not commit', () => {
  const { causes, rules } = run({
    rabbitmq: '4.2',
    workloads: [
      publisher('rabbit1', { rate: '2/s', confirms: false }),
      publisher('rabbit2', { rate: '10/s', stop: '30s' }),
      consumer('rabbit2'),
    ],
    chaos: [
      { at: '5s', partition: ['rabbit1'], for: '20s' },
      { at: '18s', kill_client: 'to-rabbit1' },
    ],
  });
  expect(rules).toContain('QQ-56');
  expect(causes.map(({ rule }) => rule)).toEqual(['QQ-7']);
});

test('QQ-61: a consumer beside a former leader that ignores its snapshot waits for two minutes', () => {
  const runs = [1, 2, 3, 4, 5, 6].map((seed) =>
    run(
      {
        rabbitmq: '4.2',
        workloads: [
          publisher('rabbit1', { rate: '20/s', stop: '30s' }),
          publisher('rabbit2', { rate: '3/s', stop: '40s' }),
          consumer('rabbit2', { stop: '33s' }),
          consumer('rabbit1', { start: '35s' }),
        ],
        chaos: [{ at: '5s', partition: ['rabbit1'], for: '25s' }],
        settle: undefined,
      },
      seed,
    ),
  );
  const endings = runs.map((result) => {
    const { rules, messages } = result;
    const waitCause = summariseWaitCauses(result).find(({ clients }) => clients.includes('from-rabbit1'));
    const isLong = waitCause !== undefined && waitCause.until! - waitCause.from > 110;
    return `${rules.includes('QQ-61')} ${isLong} ${waitCause?.rule} ${messages.drained}`;
  });
  expect(new Set(endings)).toEqual(new Set(['true true QQ-61 0', 'false false undefined 0']));
});
