// A finished run should leave nothing behind. V8 creates a function literal in old space if the code assigns it to a
// property at once, and so it does with the prototype of a generator function. The frequent, cheap garbage collections
// then keep everything that the function refers to: the whole run. This costs a tenth of the time of a short run.

/** The code that exists while a run does. */
const CHECKED =
  /^sim\/(?:catalog|kernel|world|rabbitmq|clients|kubernetes|scenario|analysis|engine|commands\/find)\//;

/** Makes the lint rule. `relativePath` gives the path of a file relative to the repository. */
export function runsAreForgotten(relativePath) {
  return {
    meta: { type: 'problem', docs: { description: 'No function literal is assigned to a property' } },
    create(context) {
      if (!CHECKED.test(relativePath(context))) return {};
      const checkGenerator = (node) => {
        if (!node.generator || node.parent.type === 'MethodDefinition' || !isInFunction(node)) return;
        context.report({
          node,
          message: 'make this generator a function of the file, or V8 keeps the finished run in memory',
        });
      };
      return {
        FunctionDeclaration: checkGenerator,
        FunctionExpression: checkGenerator,
        AssignmentExpression({ left, right }) {
          if (left.type !== 'MemberExpression' || !right.type.endsWith('FunctionExpression')) return;
          context.report({
            node: right,
            message:
              'name this function before you assign it to a property, or V8 keeps the finished run in memory',
          });
        },
      };
    },
  };
}

function isInFunction(node) {
  for (let outer = node.parent; outer; outer = outer.parent) if (/Function/.test(outer.type)) return true;
  return false;
}
