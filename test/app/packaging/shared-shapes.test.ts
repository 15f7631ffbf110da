import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { shareShapes } from '../../../sim/app/packaging/shared-shapes.ts';

test('a literal that adds to a spread begins with an empty one, and keeps its keys and their order', () => {
  const code = shareShapes(
    'const a = { größe: 1, b: 2 }; JSON.stringify({ ...a, b: { ...{ ...a, c: 3 }, ...a } })',
  );
  expect(code).toContain('{ ...null, ...a, b: { ...null, ...{ ...null, ...a, c: 3 }, ...a } }');
  expect(runInNewContext(code)).toBe('{"größe":1,"b":{"größe":1,"b":2,"c":3}}');
});

test.each(['x = { ...a }', 'x = { b, ...a }', 'x = [...a, b]', 'const { ...a } = b', 'x = "{ ...a, b }"'])(
  'leaves %s as it is',
  (code) => {
    expect(shareShapes(code)).toBe(code);
  },
);
