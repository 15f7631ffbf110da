import { runInNewContext } from 'node:vm';
import { rolldown } from 'rolldown';
import { expect, test } from 'vitest';
import { makeExportsPlain } from '../../../sim/app/packaging/plain-exports.ts';

/** Bundles two entries that share this module, and returns the exports of the shared chunk. */
async function loadShared(shared: string): Promise<PropertyDescriptor[]> {
  const entry = "import { limit, count, raise } from 'shared'; console.log(limit, count, raise);";
  const bundle = await rolldown({
    input: ['a', 'b'],
    plugins: [{ name: 'sources', resolveId: (id) => id, load: (id) => (id === 'shared' ? shared : entry) }],
  });
  const { output } = await bundle.generate({
    format: 'cjs',
    topLevelVar: true,
    minifyInternalExports: false,
  });
  const { code } = output.filter((file) => file.type === 'chunk').find(({ isEntry }) => !isEntry)!;
  const exports = {};
  runInNewContext(makeExportsPlain(code), { exports });
  return ['limit', 'count', 'raise'].map((name) => Object.getOwnPropertyDescriptor(exports, name)!);
}

test.each(['count += 1', 'count++', '[count] = [1]', '({ count } = { count: 1 })', 'for (count of [1]);'])(
  'constants become properties, and a variable stays live after %s',
  async (change) => {
    const [limit, count, raise] = await loadShared(
      `export const limit = ['größte']; export let count = 0; export function raise() { ${change} }`,
    );
    expect(limit!.value).toEqual(['größte']);
    (raise!.value as () => void)();
    expect(count!.get!()).toBe(1);
  },
);
