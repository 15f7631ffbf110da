// A replaced leader can run on for minutes, so the nodes that claim to lead a queue are not its leaders. What people
// see of leaders comes from facts/cluster/states.ts.

const CHECKED = /^(?:sim(?!\/(?:world|rabbitmq)\/)|reports)\//;

/** `facts/` derives the states, and `causes/` explains what a stale leader did to messages. */
const ALLOWED = /^sim\/analysis\/(?:facts|causes)\//;

/** Makes the lint rule. `relativePath` gives the path of a file relative to the repository. */
export function leadersComeFromStates(relativePath) {
  return {
    meta: { type: 'problem', docs: { description: 'Only facts and causes read who claims to lead' } },
    create(context) {
      const file = relativePath(context);
      if (!CHECKED.test(file) || ALLOWED.test(file)) return {};
      const report = (node) =>
        context.report({ node, message: 'claimants include stale leaders: ask facts/cluster/states.ts' });
      return {
        'MemberExpression[property.name="claimants"]': report,
        'ObjectPattern > Property[key.name="claimants"]': report,
      };
    },
  };
}
