// "Why" has one name. In the rooms of the broker, the number of a causing record is called `because`, and `vm.why`
// answers questions about processes and nodes. Names such as `lostBecause` or `whyLost` would be further names for it.

import { roomOf, ROOMS } from './rooms.js';

/** Rooms that write no records. There `why` may name a sentence. */
const WITHOUT_RECORDS = ['versions', 'rules', 'logs', 'scenario'];
const CHECKED = new Set(
  ROOMS.slice(0, ROOMS.indexOf('run') + 1).filter((room) => !WITHOUT_RECORDS.includes(room)),
);

const SECOND_NAME = /[a-z]Because|^(because|why)[A-Z]/;

/** Makes the lint rule. `relativePath` gives the path of a file relative to the repository. */
export function oneNameForWhy(relativePath) {
  return {
    meta: { type: 'problem', docs: { description: 'The record of a cause is called because' } },
    create(context) {
      if (!CHECKED.has(roomOf(relativePath(context))?.room)) return {};
      const reported = new Set();
      const check = (node) => {
        if (!SECOND_NAME.test(node.name) || reported.has(node.name)) return;
        reported.add(node.name);
        context.report({
          node,
          message: `instead of '${node.name}', use a field such as 'loss.because', or ask vm.why (sim/erlang/why.ts)`,
        });
      };
      return { Identifier: check, PrivateIdentifier: check };
    },
  };
}
