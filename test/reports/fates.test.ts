import { describe, expect, test } from 'vitest';
import { rankCourses, groupFates } from '../../reports/fates/groups.ts';
import { loadText, simulate } from '../simulation.ts';
import { sampleReport } from './sample.ts';

describe('groups of messages with the same fate', () => {
  test('messages with the same fate are one group, and the worst comes first', () => {
    expect(
      groupFates(sampleReport()).map((group) => [group.outcome, group.confirmed, group.lives.length]),
    ).toEqual([
      ['lost', true, 37],
      ['lost', false, 526],
      ['duplicated', true, 2],
      ['reordered', true, 9],
    ]);
  });

  test('confirmed and unconfirmed messages are never in the same group', () => {
    const sample = sampleReport();
    const messageLives = sample.messageLives
      .slice(0, 6)
      .map((life, index) => ({ ...life, confirmed: index % 2 === 0 }));
    expect(groupFates({ ...sample, messageLives }).map((group) => group.lives.length)).toEqual([3, 3]);
  });

  test('messages with the same cause are one group for four queues, and three groups for three queues', () => {
    const sample = sampleReport();
    const buildGroups = (queues: number) => {
      const messageLives = sample.messageLives
        .slice(0, 12)
        .map((life, index) => ({ ...life, queue: `q${index % queues}` }));
      return groupFates({ ...sample, messageLives }).map((group) => [group.isOfMany, group.lives.length]);
    };
    expect(buildGroups(4)).toEqual([[true, 12]]);

    expect(buildGroups(3)).toEqual([
      [false, 4],
      [false, 4],
      [false, 4],
    ]);
  });

  test('messages that take the same way through different queues share a course, however short the names are', () => {
    const names = ['a', 'e', 'i', 'o'];
    const [scenario] = loadText(
      'vowels.yaml',
      [
        'name: vowels',
        'nodes: [rabbit1]',
        `queues: [${names.map((name) => `{ name: ${name} }`).join(', ')}]`,
        'workloads:',
        `  - { name: shop, publish: { routing_key: [${names.join(', ')}], rate: 4/s, stop: 2s, persistent: false } }`,
        'chaos: [{ at: 5s, kill: rabbit1 }, { at: 6s, start: rabbit1 }]',
      ].join('\n'),
    );
    const { messageLives } = simulate(scenario!, { forReport: true }).report!('');
    expect(new Set(messageLives.map(({ queue }) => queue))).toEqual(new Set(names));
    expect(rankCourses(messageLives)).toHaveLength(1);
  });

  test('messages with different steps take different courses, and different times make no difference', () => {
    const lives = sampleReport().messageLives.filter((life) => life.confirmed && life.outcome === 'lost');
    expect(rankCourses(lives)).toHaveLength(1);
    const [first, ...others] = lives;
    const changed = { ...first!, steps: first!.steps.slice(1) };
    expect(rankCourses([changed, ...others]).map((course) => course.lives.length)).toEqual([36, 1]);
  });
});
