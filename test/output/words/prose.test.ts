import { expect, it } from 'vitest';
import { splitAtNames } from '../../../sim/output/words/prose.ts';

it('splits prose at quoted names, and leaves a stray quote alone', () => {
  expect(splitAtNames('Queue "my orders" is on a 19" rack.')).toEqual([
    { text: 'Queue ', isName: false },
    { text: 'my orders', isName: true },
    { text: ' is on a 19" rack.', isName: false },
  ]);
});
