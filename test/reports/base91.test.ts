import fc from 'fast-check';
import { expect, test } from 'vitest';
import { fromBase91, toBase91 } from '../../reports/data/base91.ts';

test('bytes survive base91, and the text cannot end its element', () => {
  fc.assert(
    fc.property(fc.uint8Array({ maxLength: 13 }), (bytes) => {
      expect([...fromBase91(toBase91(bytes))]).toEqual([...bytes]);
      expect(toBase91(bytes)).toMatch(/^[#-;=-~]*$/);
    }),
    {
      seed: 1,
      examples: [1, 2, 3, 4].map((length): [Uint8Array<ArrayBuffer>] => [new Uint8Array(length).fill(255)]),
    },
  );
});
