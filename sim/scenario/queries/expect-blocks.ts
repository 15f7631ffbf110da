import type { Expectations, ExpectBlock } from '../expect-model.ts';

interface LocatedBlock {
  /** The path below `expect`. */
  readonly path: readonly (string | number)[];
  readonly block: ExpectBlock;
}

/** Every block of `expect`, including the nested ones. */
export function listExpectBlocks(expect: Expectations | null): readonly ExpectBlock[] {
  return locateExpectBlocks(expect).map(({ block }) => block);
}

export function locateExpectBlocks(expect: Expectations | null): readonly LocatedBlock[] {
  if (expect === null) return [];
  const sometimes = expect.sometimes === null ? [] : [expect.sometimes, ...(expect.otherSometimes ?? [])];
  return [
    { path: [], block: expect },
    ...expect.anyOf.map((block, index) => ({ path: ['any_of', index], block })),
    ...sometimes.map((block, index) => ({
      path: sometimes.length > 1 ? ['sometimes', index] : ['sometimes'],
      block,
    })),
    ...(expect.hazard?.shows ? [{ path: ['hazard', 'shows'], block: expect.hazard.shows }] : []),
  ];
}
