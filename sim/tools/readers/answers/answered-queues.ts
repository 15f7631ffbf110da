/** Puts the answers about queues into what was read, so that rules and simulations take them as facts. */
import { toMap } from '../../../scenario/text/document.ts';
import { compilePattern } from '../../../rabbitmq/broker/amqp/pattern.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import type { Application, AppPublisher, AppQueue } from '../application-facts.ts';
import { NO_APPLICATION } from '../application/frameworks/settings.ts';
import type { ClusterAnswers } from '../cluster-answers.ts';
import { guessArguments, listUntypedNames, listUsedQueues } from '../cluster/code-queues.ts';
import { readTextField } from '../cluster/definitions.ts';
import { hasValidPattern } from '../cluster/queue-uses.ts';
import type { DeclaredEntry, ProjectDeclarations } from '../project/project.ts';

type QueueAnswers = NonNullable<ClusterAnswers['queues']>;

/** Stands for all queues, if only their type is known. */
const UNNAMED_QUEUE = 'your-queue';

/** Gives a type to the queues that show none, and adds those that only the answers name. */
export function addAnsweredQueues(
  answers: QueueAnswers,
  declared: ProjectDeclarations,
  application: Application = NO_APPLICATION,
): Application {
  const defined = new Set(declared.queues.map(({ name }) => name));
  const used = listUsedQueues(application, defined);
  const untyped = listUntypedNames(used);
  const known = new Set([
    ...defined,
    ...used.flatMap(({ name, isShortLived }) => (isShortLived ? [] : name.text)),
  ]);
  const isOnlyInUnreadCode = (type: string): boolean =>
    application.unread.length > 0 &&
    defined.size + untyped.size === 0 &&
    used.every((queue) => (guessArguments(queue)['x-queue-type'] ?? 'classic') !== type);
  const hasQueueOfType = (type: string): boolean =>
    (known.size > 0 && !isOnlyInUnreadCode(type)) ||
    [...answers].some(([name, { value }]) => name !== '*' && !known.has(name) && value === type);
  const added = [...answers].flatMap(([key, { value, location }]): readonly AppQueue[] => {
    if (key === '*' ? hasQueueOfType(value) : known.has(key)) return [];
    const name = { text: key === '*' ? UNNAMED_QUEUE : key, isLiteral: true };
    return [{ name, location, durable: null, autoDelete: null, arguments: null }];
  });
  const complete = (queue: AppQueue): readonly AppQueue[] => {
    const answer = answers.get(queue.name.text) ?? answers.get('*');
    if (answer === undefined) return application.queues.includes(queue) ? [queue] : [];
    const state = (value: boolean) => ({ value, location: answer.location, evidence: '', advice: '' });
    const type = answer.value === 'mirrored' ? 'classic' : answer.value;
    return [
      { ...queue, type, durable: queue.durable ?? state(true), autoDelete: queue.autoDelete ?? state(false) },
    ];
  };
  const open = [...used.filter(({ name }) => untyped.has(name.text)), ...added];
  return {
    ...application,
    queues: [...application.queues.filter((queue) => !open.includes(queue)), ...open.flatMap(complete)],
  };
}

/** An export lists every queue, so a name that it lacks and that has no type is one of those under another name. */
export function omitUntypedQueues(application: Application, { queues }: ProjectDeclarations): Application {
  const untyped = listUntypedNames(listUsedQueues(application, new Set(queues.map(({ name }) => name))));
  const detach = <Client extends AppPublisher>(client: Client): Client =>
    client.queue !== null && untyped.has(client.queue.text) ? { ...client, queue: null } : client;
  return {
    ...application,
    queues: application.queues.filter(({ name }) => !untyped.has(name.text)),
    publishers: application.publishers.map(detach),
    consumers: application.consumers.map(detach),
  };
}

/** Policies for the queues that are said to be mirrored, although none of `policies` mirrors them. */
export function listAnsweredPolicies(
  answers: QueueAnswers,
  { queues, policies }: ProjectDeclarations,
  application: Application = NO_APPLICATION,
): readonly DeclaredEntry[] {
  const mirroring = policies.filter(
    ({ fields }) => 'ha-mode' in toMap(fields['definition']) && hasValidPattern(fields),
  );
  const unmatched = [
    ...queues.map(({ name, vhost, fields }) => ({
      name,
      vhost,
      type: fields['type'] ?? toMap(fields['arguments'])['x-queue-type'],
    })),
    ...application.queues.map((queue) => ({
      name: queue.name.text,
      vhost: '/',
      type: guessArguments(queue)['x-queue-type'],
    })),
  ].flatMap(({ name, vhost, type = 'classic' }) => {
    const answer = answers.get(name) ?? answers.get('*');
    const isMatched = mirroring.some(
      (policy) =>
        policy.vhost === vhost && compilePattern(readTextField(policy.fields, 'pattern')).matches(name),
    );
    return answer?.value === 'mirrored' && type === 'classic' && !isMatched ? { name, vhost, answer } : [];
  });
  // The safest kind of mirroring adds no finding that the answer does not imply.
  const definition = mirroring[0]?.fields['definition'] ?? { 'ha-mode': 'all', 'ha-sync-mode': 'automatic' };
  return [...groupBy(unmatched, ({ vhost }) => vhost)].map(([vhost, own]) => {
    const { location } = own[0]!.answer;
    const names = new Set(own.map(({ name }) => name.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`)));
    const fields = {
      name: 'your-mirroring',
      vhost,
      pattern: `^(${[...names].join('|')})$`,
      'apply-to': 'queues',
      definition,
    };
    return { name: fields.name, vhost, fields, location, locateKey: () => location };
  });
}
