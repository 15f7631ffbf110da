import fc from 'fast-check';
import { expect, test } from 'vitest';
import { MessageSteps, type OtherMessage } from '../../../sim/output/report-data/steps/message-steps.ts';

type Step = readonly [kind: number, timeUs: number, other: OtherMessage | undefined];

const message = fc.tuple(fc.integer({ min: 0, max: 3 }), fc.integer({ min: 0, max: 3_000 }));
const happening = fc.record({
  message,
  kind: fc.integer({ min: 0, max: 65_534 }),
  gapUs: fc.oneof(fc.integer({ min: 0, max: 200 }), fc.integer({ min: 0, max: 2 ** 43 })),
  other: fc.option(message, { nil: undefined }),
});

function read(log: MessageSteps, publisher: number, sequence: number): Step[] {
  return log
    .of(publisher, sequence)
    .map((step) => [log.kinds[step]!, log.timesUs[step]!, log.others.get(step)]);
}

test('a log returns the steps of each message in order, also steps that it took over from another log', () => {
  fc.assert(
    fc.property(
      fc.array(happening, { maxLength: 1_500 }),
      fc.integer({ min: 1, max: 4 }),
      (happenings, nth) => {
        const log = new MessageSteps();
        const expected = new Map<string, Step[]>();
        let timeUs = 0;
        for (const { message: about, kind, gapUs, other } of happenings) {
          timeUs += gapUs;
          const key = about.join(',');
          expected.set(key, [...(expected.get(key) ?? []), [kind, timeUs, other]]);
          log.add(...about, kind, timeUs, other);
        }
        const isKept = (publisher: number, sequence: number): boolean => (publisher + sequence) % nth === 0;
        const some = new MessageSteps();
        some.adopt(log, isKept);
        expect([...some.last.keys()]).toEqual([...log.last.keys()]);
        for (const [key, steps] of expected) {
          const [publisher = 0, sequence = 0] = key.split(',').map(Number);
          expect(read(log, publisher, sequence)).toEqual(steps);
          expect(read(some, publisher, sequence)).toEqual(isKept(publisher, sequence) ? steps : []);
        }
        some.adopt(log, (publisher, sequence) => !isKept(publisher, sequence));
        expect(some.count).toBe(happenings.length);
      },
    ),
  );
});
