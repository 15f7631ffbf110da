/**
 * Notes on policies that are not in force although the scenario seems to want them, and on operator policies that set
 * other values than the policies of users.
 */
import { matches } from '../../rabbitmq/broker/amqp/pattern.ts';
import { decidesPolicyKey } from '../../scenario/checks/arguments.ts';
import { toPlainName, formatUpstreamQueue } from '../../world/records/resource-name.ts';
import { predeclaredExchanges } from '../../scenario/checks/names.ts';
import { type Declarations, collectDeclarations, type DeclaredQueue } from '../../scenario/declared.ts';
import type { FieldTable, FieldValue, Policy, Scenario } from '../../scenario/model.ts';
import {
  matchesExchange,
  findOverruledKeys,
  createPolicyMatcher,
  type PolicyMatch,
} from '../../scenario/queries/policies-in-force.ts';
import type { Note, NoteOf, NoteOfFile } from '../notes/note.ts';
import { listStepPolicies } from '../../scenario/queries/step-policies.ts';
import type { PerformedStep } from '../../scenario/chaos/row-model.ts';

const POLICY_COMMANDS: ReadonlySet<string> = new Set(['set_policy', 'clear_policy', 'import_definitions']);

export function listPolicyNotes(
  { topology, matrix, rabbitmq }: Scenario,
  declared: Declarations,
): readonly NoteOfFile[] {
  const { policies } = topology;
  const matchesOf = createPolicyMatcher(policies, declared.queues, rabbitmq);
  const varied = Object.keys(matrix);
  // The link of a federated exchange declares its upstream queue when it starts.
  const upstreamQueues = topology.parameters.some(({ component }) => component === 'federation-upstream')
    ? [...predeclaredExchanges, ...declared.exchanges.map(({ name }) => toPlainName(name))].map((name) =>
        formatUpstreamQueue(name, ''),
      )
    : [];
  const hasBothTypes = varied.some((path) => /^queues\..*\.(x-queue-)?type$/.test(path));
  return policies.flatMap((policy, index) => {
    // A matrix that varies a policy, or the type of queues, compares the cluster with and without the policy. Such a
    // policy gets no note.
    if (
      varied.some(
        (path) => path.startsWith(`policies.${policy.name}.`) || path.startsWith(`policies.${index}.`),
      )
    )
      return [];
    const met = matchesOf(policy);
    if (met.length === 0 && upstreamQueues.some((name) => matches(policy.pattern, name))) return [];
    if (met.length > 0)
      return [...(hasBothTypes ? [] : noteRefused(policy, met)), ...noteOverridden(policy, met)];
    return policy.applyTo === 'exchanges' || matchesExchange(policy, declared.exchanges)
      ? []
      : [matchesNothing(policy, declared)];
  });
}

/** Each policy of a step is judged beside the declared ones, unless other steps may have changed those. */
export function listStepPolicyNotes(scenario: Scenario, declared: Declarations): readonly NoteOfFile[] {
  const { topology, chaos } = scenario;
  const isInStep = ({ name }: Policy): boolean =>
    chaos.some(({ action }) => 'words' in action && action.words.includes(name));
  return listStepPolicies(scenario, 'set_policy').flatMap((policy) => {
    const policies = [...topology.policies.filter((each) => !isInStep(each)), policy];
    const notes = listPolicyNotes({ ...scenario, topology: { ...topology, policies } }, declared);
    return notes.filter((note) => 'policy' in note && note.policy === policy.name);
  });
}

/** The declared policies that the first change of policies displaced. After that, others may be in force. */
export function noteDisplacedPolicies(scenario: Scenario, steps: readonly PerformedStep[]): readonly Note[] {
  const step = steps.find(({ action }) => 'words' in action && POLICY_COMMANDS.has(action.words[0]!));
  if (step?.report.outcome !== 'took_effect') return [];
  const added = listStepPolicies(scenario, 'set_policy').find(({ index }) => index === step.row.index);
  if (added === undefined) return [];
  const { topology, rabbitmq } = scenario;
  const before = findPoliciesInForce(topology.policies, collectDeclarations(scenario).queues, rabbitmq);
  const kept = topology.policies.filter(({ name }) => name !== added.name);
  const matchesOf = createPolicyMatcher([...kept, added], [...before.keys()], rabbitmq);
  return kept.flatMap((policy): readonly Note[] => {
    const lost = matchesOf(policy).filter(
      ({ queue, inForce }) => before.get(queue) === policy && inForce === added,
    );
    const keys = lost[0] === undefined ? [] : listMissedKeys(policy, lost[0]);
    if (keys.length === 0 || added.priority <= policy.priority) return [];
    const queues = listNames(lost.map(({ queue }) => queue));
    const { line, name: by } = added;
    return [{ kind: 'policy_displaced', line, policy: policy.name, queues, by, keys, timeUs: step.timeUs }];
  });
}

function matchesNothing(
  { name: policy, pattern, line, definition }: Policy,
  { queues }: Declarations,
): NoteOfFile {
  const keys = Object.keys(definition);
  return { kind: 'policy_matches_nothing', line, policy, pattern, queues: listNames(queues), keys };
}

/** Notes on queue types that do not accept the policy. Quorum queues need no mirrors, and get no note for them. */
function noteRefused(policy: Policy, met: readonly PolicyMatch[]): readonly NoteOfFile[] {
  return (['classic', 'quorum'] as const).flatMap((type) => {
    const missing = met.filter(
      (each) =>
        each.queue.type === type &&
        each.keysRefused.length > 0 &&
        (type === 'classic' || listMissedKeys(policy, each).length > 0),
    );
    const [first] = missing;
    if (first === undefined) return [];
    const queues = listNames(missing.map(({ queue }) => queue));
    const { name, line } = policy;
    return [{ kind: 'policy_refused', line, policy: name, queues, type, keys: first.keysRefused }];
  });
}

/** Notes on other policies that are in force instead and define less, one for each of them. */
function noteOverridden(policy: Policy, met: readonly PolicyMatch[]): readonly NoteOfFile[] {
  const losing = met.filter(
    (each) =>
      each.inForce !== policy && each.keysRefused.length === 0 && listMissedKeys(policy, each).length > 0,
  );
  const winners = new Set(losing.map(({ inForce }) => inForce));
  return [...winners].flatMap((winner) => {
    if (winner === null) return [];
    const losersToWinner = losing.filter(({ inForce }) => inForce === winner);
    const { name, line } = policy;
    const queues = listNames(losersToWinner.map(({ queue }) => queue));
    const by = { by: winner.name, byLine: winner.line, keys: listMissedKeys(policy, losersToWinner[0]!) };
    return [{ kind: 'policy_overridden', line, policy: name, queues, ...by }];
  });
}

/** Keys that the policy defines and the queue would accept, but that the policy in force does not define. */
function listMissedKeys({ definition }: Policy, { keysRefused, inForce }: PolicyMatch): readonly string[] {
  const defined = inForce?.definition ?? {};
  return Object.keys(definition).filter(
    (key) => !keysRefused.includes(key) && !decidesPolicyKey(defined, key),
  );
}

function listNames(queues: readonly { readonly name: string }[]): readonly string[] {
  return [...new Set(queues.map(({ name }) => toPlainName(name)))];
}

/** Notes on overruled policies: one for each pair of an operator policy and a user's policy. */
export function noteOverruledPolicies(scenario: Scenario): readonly Note[] {
  const { rabbitmq, topology } = scenario;
  const { policies, operatorPolicies: declared = [] } = topology;
  const operatorPolicies = [...declared, ...listStepPolicies(scenario, 'set_operator_policy')];
  if (operatorPolicies.length === 0 || policies.length === 0) return [];
  const { queues } = collectDeclarations(scenario);
  const ofUsers = findPoliciesInForce(policies, queues, rabbitmq);
  const ofOperators = findPoliciesInForce(operatorPolicies, queues, rabbitmq);
  const notes = new Map<string, NoteOf<'policy_overruled'>>();
  for (const [queue, operator] of ofOperators) {
    const user = ofUsers.get(queue);
    const values = user === undefined ? [] : listDifferences(user.definition, operator.definition);
    if (user === undefined || values.length === 0) continue;
    const { name: policy, line } = operator;
    const key = `${line} ${user.line}`;
    const others = notes.get(key)?.queues ?? [];
    const queuesSoFar = [...others, toPlainName(queue.name)];
    notes.set(key, { kind: 'policy_overruled', line, policy, over: user.name, queues: queuesSoFar, values });
  }
  return [...notes.values()];
}

function findPoliciesInForce(
  policies: readonly Policy[],
  queues: readonly DeclaredQueue[],
  rabbitmq: Scenario['rabbitmq'],
): ReadonlyMap<DeclaredQueue, Policy> {
  const matchesOf = createPolicyMatcher(policies, queues, rabbitmq);
  const found = new Map<DeclaredQueue, Policy>();
  for (const policy of policies)
    for (const { queue, inForce: holding } of matchesOf(policy))
      if (holding === policy) found.set(queue, policy);
  return found;
}

function listDifferences(user: FieldTable, operator: FieldTable): NoteOf<'policy_overruled'>['values'] {
  return findOverruledKeys(user, operator).map(({ key, holds }) => ({
    key,
    asked: toText(user[key]),
    holds: toText(holds),
  }));
}

function toText(value: FieldValue | undefined): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}
