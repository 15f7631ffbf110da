// "Why" has one name. In the simulated world, the number of a causing record is called `because`, and `vm.why`
// answers questions about processes and nodes. Names such as `lostBecause` or `whyLost` would be further names for it.

/** The code that writes or follows records. Elsewhere `why` may name a sentence. */
const CHECKED = /^sim\/(?:kernel|world|rabbitmq|clients|kubernetes|analysis\/facts\/cluster|engine\/run)\//;

const SECOND_NAME = /[a-z]Because|^(because|why)[A-Z]/;

/** Makes the lint rule. `relativePath` gives the path of a file relative to the repository. */
export function oneNameForWhy(relativePath) {
  return {
    meta: { type: 'problem', docs: { description: 'The record of a cause is called because' } },
    create(context) {
      if (!CHECKED.test(relativePath(context))) return {};
      const reported = new Set();
      const check = (node) => {
        if (!SECOND_NAME.test(node.name) || reported.has(node.name)) return;
        reported.add(node.name);
        context.report({
          node,
          message: `instead of '${node.name}', use a field such as 'loss.because', or ask vm.why (sim/world/erlang/why.ts)`,
        });
      };
      return { Identifier: check, PrivateIdentifier: check };
    },
  };
}
