import { expect, test } from 'vitest';
import { base, loaded, reported } from './a-file.ts';

test('a count may be written as 2k or 1M', () => {
  const {
    workloads,
    seeds,
    expect: expected,
  } = loaded(`${base}seeds: 1k
workloads:
  - { name: w, count: 2k, publish: { routing_key: q, messages: 1M, max_in_flight: 1.5k, confirms: true } }
  - { name: c, consume: { queue: q, prefetch: 1k } }
expect: { messages: { published: 2k, acked: ">= 1M" } }
`);
  expect(seeds).toBe(1000);
  expect(workloads[0]).toMatchObject({
    count: 2000,
    messages: 1_000_000,
    maxInFlight: 1500,
  });
  expect(workloads.at(-1)).toMatchObject({ prefetch: 1000 });
  expect(expected?.messages.flatMap(({ bounds }) => bounds)).toEqual([
    { comparison: '=', than: 2000 },
    { comparison: '>=', than: 1_000_000 },
  ]);
});

test('a count has to be whole, and settings that RabbitMQ reads itself need digits', () => {
  const written = `${base}workloads: [{ name: w, publish: { routing_key: q, messages: 0.5 } }, { name: x, publish: { routing_key: q, messages: 5kB } }]
policies: [{ name: p, pattern: q, definition: { max-length: 10k } }]
`;
  expect(reported(written)).toMatchInlineSnapshot(`
    [
      "5:61 expected an integer, not 0.5",
      "5:118 expected a number such as 20000, 500k or 20M, not "5kB"",
      "6:61 a whole number of messages is needed, at least 0, not "10k" | RabbitMQ takes digits only: 10000",
    ]
  `);
});
