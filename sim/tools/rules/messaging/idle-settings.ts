/** The parts of policies and queue arguments that do nothing, although the rest of them is in force. */
import { findMisspelling } from '../../../scenario/text/suggest.ts';
import { toMap } from '../../../scenario/text/document.ts';
import { compilePattern } from '../../../rabbitmq/broker/amqp/pattern.ts';
import { formatDisplayName, getVhost, toPlainName } from '../../../world/records/resource-name.ts';
import { isExchangePolicyKey } from '../../../catalog/rules/setting-purposes.ts';
import { policyKeyNames } from '../../../scenario/checks/arguments.ts';
import { collectDeclarations } from '../../../scenario/declared.ts';
import { ScenarioQueueSettings } from '../../../scenario/queries/queue-settings.ts';
import { list, quote } from '../../../text/phrases.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { hasKnownPattern } from '../cluster/definitions.ts';
import { toText } from '../cluster/scenario-data.ts';
import { createRisk, formatSubjectAndVerb, groupAlike, listNames, type RuleCheck } from '../rule.ts';

const DEAD_LETTER_KEYS = ['dead-letter-exchange', 'dead-letter-strategy', 'dead-letter-routing-key'];

/** A scenario also has the queues of its frameworks and of other clusters, and the policies of its steps. */
function listDeadLetterKeys({ scenario, queues }: Cluster) {
  if (scenario === null)
    return queues
      .filter(({ isPartlyKnown }) => !isPartlyKnown)
      .map(({ name, vhost, location, settings }) => ({
        name,
        vhost,
        location,
        keys: DEAD_LETTER_KEYS.filter((key) => key in settings),
      }));
  const settings = new ScenarioQueueSettings(scenario);
  return collectDeclarations(scenario).queues.map((queue) => {
    const [vhost, name] = [getVhost(queue.name), toPlainName(queue.name)];
    const find = (key = '') => settings.of(formatDisplayName(vhost, name), key)[0];
    const keys = DEAD_LETTER_KEYS.filter((key) => find(key));
    return { name, vhost, location: { file: scenario.source.file, line: find(keys[0])?.line ?? 1 }, keys };
  });
}

export const checkOrphanedKeys: RuleCheck = (cluster) =>
  groupAlike(
    listDeadLetterKeys(cluster).filter(
      ({ keys }) => keys.length > 0 && !keys.includes('dead-letter-exchange'),
    ),
    () => 0,
    ({ keys }) => keys,
  ).map((queues) =>
    createRisk({
      kind: 'no_dead_letter_exchange',
      title: `${formatSubjectAndVerb('queue', queues, 'has', 'have')} a ${list(queues[0].keys)}, but no dead-letter exchange`,
      message: 'Without the exchange, rejected and expired messages are discarded.',
      hazard: 'HAZ-27',
      location: queues[0].location,
      vhost: queues[0].vhost,
      queues: listNames(queues),
    }),
  );

/** Keys that are not modelled may belong to a plugin's exchange. */
export const checkPolicyTargets: RuleCheck = ({ definitions }) =>
  definitions.policies.flatMap(({ name, fields, locate }) => {
    const keys = Object.keys(toMap(fields['definition'])).filter(
      (key) => policyKeyNames.includes(key) && !isExchangePolicyKey(key),
    );
    if (fields['apply-to'] !== 'exchanges' || keys.length === 0) return [];
    return createRisk({
      kind: 'queue_policy_on_exchanges',
      key: name,
      title: `Policy ${quote(name)} applies to exchanges, so it matches no queue`,
      message: `An exchange ignores ${list(keys)}.`,
      location: locate(),
    });
  });

/** A list of plain names, such as `(billing|shipping)`. */
const NAME_LIST = /\((?:\?:)?((?:[\w-]|\\?\.)+(?:\|(?:[\w-]|\\?\.)+)+)\)(?![?*{])/g;

/** The names in a policy's pattern that match nothing, while others do. */
export const checkIdleAlternatives: RuleCheck = ({ scenario, definitions }) => {
  const { queues, exchanges } = scenario === null ? definitions : collectDeclarations(scenario);
  const names = [...queues, ...exchanges].map(({ name }) => toPlainName(name));
  const listMatches = (pattern: string): readonly string[] => {
    const compiled = compilePattern(pattern);
    return names.filter((name) => compiled.matches(name));
  };
  return definitions.policies
    .filter(hasKnownPattern)
    .flatMap(({ name, fields, locate, isOperatorPolicy }) => {
      const pattern = toText(fields['pattern']);
      const lists = [...pattern.matchAll(NAME_LIST)];
      // A name in a negative lookaround is meant to match nothing.
      if (isOperatorPolicy || lists.length === 0 || /\(\?<?!/.test(pattern)) return [];
      const matched = new Set(listMatches(pattern));
      if (matched.size === 0) return [];
      return lists.flatMap(({ 0: group, 1: words, index }) =>
        words!.split('|').flatMap((word) => {
          if (listMatches(pattern.slice(0, index) + word + pattern.slice(index + group.length)).length > 0)
            return [];
          const meant = findMisspelling(
            word,
            names.filter((each) => !matched.has(each)),
          );
          // In a real cluster, a name that resembles no other may be that of a queue to come.
          if (scenario === null && meant === undefined) return [];
          return createRisk({
            kind: 'pattern_matches_nothing',
            key: `${name}:${word}`,
            title: `In the pattern of policy ${quote(name)}, ${quote(word)} matches nothing`,
            message:
              meant === undefined
                ? 'The other names in the pattern do match.'
                : `Did you mean ${quote(meant)}?`,
            location: locate(),
          });
        }),
      );
    });
};
