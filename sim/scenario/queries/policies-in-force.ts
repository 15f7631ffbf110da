/** Finds the policy in force for each queue of a scenario, by the brokers' rules (CLU-26). */
import { compilePattern, matches } from '../../rabbitmq/broker/amqp/pattern.ts';
import {
  appliesToType,
  listUnsupportedKeys,
  createPolicyFinder,
} from '../../rabbitmq/broker/policies/policies.ts';
import { mergeDefinitions } from '../../rabbitmq/broker/policies/operator-policies.ts';
import { toPlainName, getVhost } from '../../world/records/resource-name.ts';
import { getVersion } from '../../catalog/versions/versions.ts';
import { predeclaredExchanges } from '../checks/names.ts';
import type { DeclaredExchange, DeclaredQueue } from '../declared.ts';
import type { Policy } from '../model.ts';
import type { FieldTable, FieldValue } from '../model-parts.ts';

export interface PolicyMatch {
  readonly queue: DeclaredQueue;
  /** Keys that queues of this type do not accept. With such a key the policy does not apply to the queue. */
  readonly keysRefused: readonly string[];
  readonly inForce: Policy | null;
}

/** Returns a function that gives the queues which a policy matches. */
export function createPolicyMatcher(
  policies: readonly Policy[],
  queues: readonly DeclaredQueue[],
  rabbitmq: string | undefined,
): (policy: Policy) => readonly PolicyMatch[] {
  const { queueOptions } = getVersion(rabbitmq).defaults;
  const clusters = new Set(policies.map(({ cluster = '' }) => cluster));
  const finders = new Map(
    [...clusters].map((key) => [
      key,
      createPolicyFinder(
        policies.filter(({ cluster = '' }) => cluster === key),
        queueOptions,
      ),
    ]),
  );
  return (policy) => {
    const { cluster = '', vhost, definition } = policy;
    if (policy.applyTo === 'exchanges') return [];
    const pattern = compilePattern(policy.pattern);
    return queues
      .filter((queue) => queue.cluster === cluster && getVhost(queue.name) === vhost)
      .filter(({ type }) => appliesToType(policy.applyTo, type))
      .filter(({ name }) => pattern.matches(toPlainName(name)))
      .map((queue) => {
        const name = finders.get(cluster)?.(queue)?.name;
        const isInForce = (each: Policy): boolean =>
          each.name === name && each.vhost === vhost && (each.cluster ?? '') === cluster;
        return {
          queue,
          keysRefused: listUnsupportedKeys(queue.type, definition, queueOptions),
          inForce: policies.find(isInForce) ?? null,
        };
      });
  };
}

/** Whether a policy's pattern matches a declared or predeclared exchange. */
export function matchesExchange(policy: Policy, exchanges: readonly DeclaredExchange[]): boolean {
  const { cluster = '', vhost, pattern, applyTo } = policy;
  if (applyTo !== 'all' && applyTo !== 'exchanges') return false;
  const own = exchanges.filter((each) => each.cluster === cluster && getVhost(each.name) === vhost);
  return [...predeclaredExchanges, ...own.map(({ name }) => toPlainName(name))].some((name) =>
    matches(pattern, name),
  );
}

/** Keys of a user's policy whose values an operator policy changes, with the values in force. */
export function findOverruledKeys(
  user: FieldTable,
  operator: FieldTable,
): readonly { readonly key: string; readonly holds: FieldValue | undefined }[] {
  const merged = mergeDefinitions(user, operator);
  return Object.keys(operator)
    .filter((key) => key in user && JSON.stringify(merged[key]) !== JSON.stringify(user[key]))
    .map((key) => ({ key, holds: merged[key] }));
}
