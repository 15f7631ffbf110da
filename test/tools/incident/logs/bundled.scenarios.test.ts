// Promise: the faults of each bundled scenario are found in the logs that its own nodes would have written.
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { load } from '../../../../sim/inputs/load.ts';
import { readBack } from '../../../../bench/incident-cuts/read-back.ts';
import { share } from '../../../share.ts';

const folder = path.join(import.meta.dirname, '../../../../scenarios');
const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.yaml'))
  .toSorted();

/** Logs of these runs fit another explanation just as well. */
const ambiguous: Readonly<Record<string, string>> = {
  'HAZ-06-leader-dies-while-it-synchronises':
    'the end of a connection waits behind the messages of a synchronisation',
  'HAZ-78-autoheal-restarts-again': 'two cuts at once are a partition',
  'autoheal-empties-a-queue': 'two cuts at once are a partition',
  'HAZ-15-false-majority-confirms-alone': 'two cuts, one after the other, look like a partition',
  'HAZ4-Q-09-forced-down-to-one-member': 'a node that is cut off dies before anyone notes the cut',
  'U-HAZ-22-nobody-may-lead': 'a slow link',
  'republishing-makes-duplicates': 'a freeze that ends before anyone times out only delays a line',
  'silent-node-is-detected-by-the-tick': 'a node that freezes and then dies looks like one without power',
  'sync-over-narrow-link': 'a link that is too narrow looks like a cut',
};

const clear = files.filter((file) => !(path.basename(file, '.yaml') in ambiguous));

/** A crash loop, a boot that fails, a death after that of a peer, and a death while peers are stopped. */
const ALWAYS = [
  'hazards/HAZ-83-restart-needs-twice-the-wal.yaml',
  'ha-semantics/1-cluster/forgetting-a-node-deletes-its-queues.yaml',
  'ha-semantics/1-cluster/persistent-messages-survive-a-restart.yaml',
  'ha-semantics/4-promotion/forgetting-a-leader-promotes-a-stopped-mirror.yaml',
].map((file) => path.normalize(file));

test.each([...new Set([...ALWAYS, ...share(clear, 8)])])(
  'the faults of %s are found in the logs of its nodes',
  (file) => {
    const [scenario] = load(path.join(folder, file));
    expect(readBack(scenario!)).toMatchObject({ missed: [], invented: [] });
  },
);
