// The order of the folders of the analysis. Imports of types count, too.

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
  'facts/routes', // whether messages still get from each publisher to its subscribers at the end
  'facts/stage-watch.ts', // when a message is in which stage, so that a fault can be aimed at it
  'facts/ended-run.ts', // what the engine hands over besides the journal
  'facts/gather-facts.ts',

  // What caused it?
  'causes/evidence', // the shape of an explanation, what each record means, and the search for records

  'causes/messages', // why messages were lost, duplicated, reordered or stuck
  'causes/waits/obstacles', // what a client waited for
  'causes/waits', // what stopped working

  'causes/wait-ledger.ts', // measures the waits of a run
  'causes/ledger.ts', // collects the facts of a run, and gives each message and wait its cause
  'causes/chain', // the chain behind "Why"
  'causes/factors', // the settings that let those events do damage
  'causes/settle-facts.ts',

  // How bad is it, and does it pass?
  'scorecard', // a run as one row of figures, and the comparison of two runs
  'notes', // the kinds of notes and gaps, and what each is about
  'checks', // `expect` and strict checks
  'problems', // the one list of what went wrong, which answers and features read
  'sweep', // statistics of many runs
  'setup-notes', // surprises in the setup, and what a scenario did not test: strict checks judge by it
  'known-gaps', // the limits of the model that a run has met, and whether they leave its check open
  'reach-verdict.ts',
  'measure-result.ts', // the figures and the verdict, as one result
  'diagnosis', // the symptoms of the problems, their causes, and the chain that "Why" begins with
  'analyse-run.ts',
];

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
  const matches = LAYERS.filter((layer) => `${path}/`.startsWith(`analysis/${layer}/`));
  return matches.toSorted((a, b) => b.length - a.length)[0];
}
