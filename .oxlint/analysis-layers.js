// The three stages of the analysis, and the order of their folders. Imports of types count, too.

import { readFileSync } from 'node:fs';
import { posix } from 'node:path';

const STAGES = ['facts', 'why', 'verdict'];

/** From the bottom up. A folder may import itself and those before it. A file belongs to the longest match. */
const LAYERS = [
  // Shared by all stages
  'result', // the types of the result, and what follows from a result alone

  // What happened?
  'facts/cluster', // nodes, queues, clients and faults over time
  'facts/messages', // what is known of each message and each copy
  'facts/jobs', // whether each subscriber processed each message
  'facts/waits', // when consumers waited for overdue messages, and messages in outboxes
  'facts/services', // who feeds whom, and where damage began
  'facts/ended-run.ts', // what the engine hands over besides the journal
  'facts/gather-facts.ts',

  // What caused it?
  'why/evidence', // the shape of an explanation, what each record means, and the search for records

  'why/message-fates', // why messages were lost, duplicated, reordered or stuck
  'why/stalls/obstacles', // what a client waited for
  'why/stalls', // what stopped working

  'why/wait-ledger.ts', // measures the waits of a run, and finds its stalls
  'why/ledger.ts', // collects the facts of a run, and gives each message and stall its cause
  'why/chain', // the chain behind "Why"
  'why/factors', // the settings that let those events do damage
  'why/settle-facts.ts',

  // How bad is it, and does it pass?
  'verdict/scorecard', // a run as one row of figures, and the comparison of two runs
  'verdict/notes', // the kinds of notes and gaps, and what each is about
  'verdict/expectations', // `expect` and strict checks
  'verdict/problems', // the one list of what went wrong, which answers and features read
  'verdict/sweep', // statistics of many runs
  'verdict/setup-notes', // surprises in the setup, and what a scenario did not test: strict checks judge by it
  'verdict/reach-verdict.ts',

  // Only for code outside the analysis, so that they cause no cycle within it
  ...STAGES.map((stage) => `${stage}/index.ts`),
];

/** The module of exports through which the file `from` has to reach the file `to`; undefined if it needs none. */
export function findStageIndex(from, to) {
  if (/^sim\/core\/(?:analysis|output)\//.test(from)) return undefined;
  if (/^sim\/core\/output\/(?!words\/)/.test(to)) return 'sim/core/output/index.ts';
  const stage = STAGES.find((each) => to.startsWith(`sim/core/analysis/${each}/`));
  return stage && `sim/core/analysis/${stage}/index.ts`;
}

/** The file from which a module of exports takes a name. */
export function findOrigin(index, name) {
  const source = readFileSync(new URL(`../${index}`, import.meta.url), 'utf8');
  const [, specifier = 'index.ts'] =
    new RegExp(`\\{[^}]*\\b${name}\\b[^}]*\\} from '(.+)'`).exec(source) ?? [];
  return posix.join(index, '..', specifier);
}

/** Why one file of the analysis may not import another, which are paths below sim/; undefined if it may. */
export function analysisLayerError(userPath, usedPath) {
  const [user, used] = [userPath, usedPath].map(findLayer);
  if (user === undefined || used === undefined)
    return 'each file of the analysis belongs in one of the folders that .oxlint/analysis-layers.js lists';
  if (LAYERS.indexOf(used) > LAYERS.indexOf(user))
    return `'${user}' may not import '${used}', which is a higher layer of the analysis`;

  return undefined;
}

function findLayer(path) {
  const matches = LAYERS.filter((layer) => `${path}/`.startsWith(`core/analysis/${layer}/`));
  return matches.toSorted((a, b) => b.length - a.length)[0];
}
