/** Queues that an application declares differently from the definitions. */
import { type Data, toMap } from '../../../scenario/text/document.ts';
import { quote } from '../../../text/phrases.ts';
import type { AppQueue } from '../../readers/application-facts.ts';
import { importKeys } from '../../readers/project/container.ts';
import type { DeclaredEntry } from '../../readers/project/project.ts';
import { type CheckedCluster, createProblem, type StaticCheck } from './problem.ts';

interface DeclarationConflict {
  readonly queue: AppQueue;
  readonly defined: DeclaredEntry;
  readonly property: string;
  readonly inCode: Data | undefined;
  readonly inDefinitions: Data | undefined;
}

/** The arguments that every version compares, for both classic and quorum queues. */
const COMPARED = [
  'x-message-ttl',
  'x-expires',
  'x-max-length',
  'x-max-length-bytes',
  'x-dead-letter-exchange',
  'x-dead-letter-routing-key',
  'x-overflow',
  'x-max-priority',
];

/** Code does not show its virtual host, so only a name that the definitions use once is compared. */
export function findConflicts({ declared, application }: CheckedCluster): readonly DeclarationConflict[] {
  return (application?.queues ?? []).flatMap((queue) => {
    const [defined, another] = declared.queues.filter(({ name }) => name === queue.name.text);
    if (defined === undefined || another !== undefined) return [];
    const table = toMap(defined.fields['arguments']);
    const pairs = [
      ...(queue.durable === null
        ? []
        : [
            {
              property: 'durable',
              inCode: queue.durable.value,
              inDefinitions: defined.fields['durable'] !== false,
            },
          ]),
      ...COMPARED.flatMap((property) =>
        queue.arguments === null
          ? []
          : { property, inCode: queue.arguments[property], inDefinitions: table[property] },
      ),
    ];
    const pair = pairs.find(({ inCode, inDefinitions }) => inCode !== inDefinitions);
    return pair === undefined ? [] : { queue, defined, ...pair };
  });
}

function describeValue(value: Data | undefined): string {
  return value === undefined ? 'not set' : JSON.stringify(value);
}

/** If nothing imports the definitions, the advice to import them names the conflict. */
export const checkConflictingDeclarations: StaticCheck = (cluster) =>
  (cluster.settings.some(({ key }) => importKeys.includes(key)) ? findConflicts(cluster) : []).map(
    ({ queue, defined, property, inCode, inDefinitions }) =>
      createProblem({
        kind: 'conflicting_declaration',
        key: property,
        title: `The application declares queue ${quote(defined.name)} differently from the definitions`,
        message: `Here ${property} is ${describeValue(inCode)}, and in ${defined.location.file}:${defined.location.line} it is ${describeValue(inDefinitions)}. In the same virtual host, the broker refuses the declaration with PRECONDITION_FAILED and closes the channel.`,
        location: queue.location,
        queues: [defined],
      }),
  );
