/** Writes a fix as edits of the team's files, in the way that its rule names. */
import { parse } from 'yaml';
import { type DataMap, toList, toMap } from '../../../scenario/text/document.ts';
import { type Cluster, findRule, type Risk } from '../../rules/index.ts';
import { DeploymentEditor, type EditDraft, editAt, joinDrafts } from './deployment-edits.ts';

export function draftEdits(risk: Risk, cluster: Cluster, readText: (file: string) => string): EditDraft {
  if (cluster.deployment === null || risk.needsJudgement === true) return null;
  const editor = new DeploymentEditor(cluster.deployment, readText);
  switch (findRule(risk.kind)?.patch) {
    case 'lines':
      return editor.writeLines(risk);
    case 'setting':
      return editor.replaceSetting(risk);
    case 'budget':
      return editor.addBudget(risk);
    case 'policy':
      return editPolicies(risk, cluster, editor);
    default:
      return null;
  }
}

/** Changes the policies in definitions or topology objects. Unlike arguments, they apply to existing queues. */
function editPolicies(risk: Risk, cluster: Cluster, editor: DeploymentEditor): EditDraft {
  const keys = (risk.fix?.lines ?? []).map(({ place, text }) =>
    place === 'policy' ? (parse(text) as DataMap) : null,
  );
  if (keys.includes(null)) return null;
  const names = new Set(risk.queues);
  const queues = cluster.queues.filter(({ vhost, name }) => vhost === risk.vhost && names.has(name));
  const policies = new Map(queues.map(({ policy }) => [policy?.name, policy]));
  return joinDrafts(
    [...policies.values()].map((policy) => {
      if (!policy?.location) return null;
      const named = editor.locate(policy.location);
      // An export has everything on one line, so the line does not identify the policy.
      const index = toList(editor.read(named, 'policies'))
        .map(toMap)
        .findLastIndex(({ name, vhost = risk.vhost }) => name === policy.name && vhost === risk.vhost);
      const path = editor.read(named, 'kind') === undefined ? ['policies', index] : ['spec'];
      return editor.read(named, ...path, 'name') === policy.name
        ? [editAt(named, [...path, 'definition'], Object.assign({}, ...keys) as DataMap)]
        : null;
    }),
  );
}
