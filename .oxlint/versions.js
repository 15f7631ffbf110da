// Code asks for features of RabbitMQ, not for versions. Outside of the table of versions, code that compares a
// version's name goes wrong with the next version.

const TABLE = 'sim/catalog/versions/';

/** A version such as `4.3`, or the beginning `4.` of a version. */
const VERSION = /^[34]\.\d*$/;

/** Makes the lint rule. `relativePath` gives the path of a file relative to the repository. */
export function featuresNotNames(relativePath) {
  return {
    meta: { type: 'problem', docs: { description: 'Only the table of versions names versions' } },
    create(context) {
      const file = relativePath(context);
      if ((!file.startsWith('sim/') && !file.startsWith('reports/')) || file.startsWith(TABLE)) return {};
      const check = (node, text) => {
        if (typeof text !== 'string' || !VERSION.test(text)) return;
        context.report({
          node,
          message: `ask for a feature of the version, not for '${text}': see ${TABLE}`,
        });
      };
      return {
        Literal: (node) => check(node, node.value),
        TemplateElement: (node) => check(node, node.value.cooked),
      };
    },
  };
}
