/** The option `--shard` of `test` and `find`. */
import { UsageError } from '../shared/errors.ts';
import type { Shard } from '../../commands/test/report.ts';
import { SHARDS_MAX } from '../../commands/test/test-plan.ts';

/** Reads a shard: `2/3`. Throws UsageError. */
export function parseShard(written: string | null): Shard | null {
  if (written === null) return null;
  const [, index = '', of = ''] = /^(\d{1,5})\/(\d{1,5})$/.exec(written) ?? [];
  const shard = { index: Number(index), of: Number(of) };
  if (of === '' || shard.index < 1 || shard.of > SHARDS_MAX || shard.index > shard.of)
    throw new UsageError(`--shard ${written} is not a valid shard`, 'the second of three shards is 2/3');
  return shard;
}
