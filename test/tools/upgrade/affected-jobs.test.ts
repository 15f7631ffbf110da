// Which jobs an upgrade is blamed for.
import { expect, test } from 'vitest';
import { listAffectedJobs } from '../../../sim/tools/upgrade/affected-jobs.ts';
import { run } from '../../commands/find/sample-jobs.ts';

test('an upgrade is blamed only for drops beyond those of a run without it', () => {
  const expire = (start: string) => run('x-message-ttl: 100', `start: ${start}`).result;
  const usual = expire('500ms');
  expect(listAffectedJobs(expire('600ms'), usual)).toEqual([]);
  expect(listAffectedJobs(expire('3s'), usual)).toMatchObject([{ state: 'gone', reason: 'expired' }]);
});
