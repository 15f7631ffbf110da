/** Entries of definitions that no version of RabbitMQ accepts. Other rules cover what only some versions refuse. */
import { inspectText } from '../../../scenario/load.ts';
import type { Problem } from '../../../scenario/problem.ts';
import { DEFAULT_VERSION, knownVersions } from '../../../catalog/versions/versions.ts';
import { capitalise, quote } from '../../../text/phrases.ts';
import { filledIn, isWithheld } from '../../readers/cluster/allowed-settings.ts';
import { toRowKey } from '../../readers/cluster/definitions.ts';
import type { InvalidRow } from '../../readers/cluster/draft.ts';
import { createProblem, type StaticCheck } from './problem.ts';

/** A plugin can add any type of exchange. */
const NOUNS = [
  ['queues', 'queue'],
  ['policies', 'policy'],
] as const;
/** Of each list. A generated file can repeat one mistake thousands of times. */
const ENTRIES_MAX = 20;

export const checkRefusedDefinitions: StaticCheck = ({ scenario, declared }) =>
  NOUNS.flatMap(([list, noun]) =>
    (scenario?.invalidRows ?? [])
      .filter((row) => row.list === list)
      .slice(0, ENTRIES_MAX)
      .flatMap((row) => {
        const key = toRowKey(row.fields, 'name');
        const entry = declared[list].find(({ fields }) => toRowKey(fields, 'name') === key);
        const mistake = entry && findLastingMistake(row);
        if (!mistake) return [];
        const { message, hint } = mistake;
        return createProblem({
          kind: 'refused_definition',
          key: `${noun} ${key}`,
          title: `The definition of ${noun} ${quote(entry.name)} is invalid: ${message}`,
          message: 'RabbitMQ does not import an invalid entry, and the import can stop there.',
          location: entry.location,
          ...(hint !== undefined && { fix: capitalise(hint) + (hint.endsWith('?') ? '' : '.') }),
        });
      }),
  );

/** A mistake that the row has by itself, at the same place in the oldest model and in the newest. */
function findLastingMistake({ list, fields }: InvalidRow): Problem | undefined {
  const { vhost: _vhost, declare_on: _node, members: _members, ...row } = fields;
  const [oldest, newest] = [DEFAULT_VERSION, knownVersions.at(-1)].map((rabbitmq) => {
    const text = JSON.stringify({
      [list]: [{ ...row, name: 'entry' }],
      name: 'entry',
      nodes: ['node'],
      rabbitmq,
    });
    return inspectText('entry', text).problems.filter(
      ({ kind, column }) => kind === 'invalid' && beginsWithLiteral(text.slice(column - 1)),
    );
  });
  return newest!.find(({ column }) => oldest!.some((each) => each.column === column));
}

/** False for a key, which a plugin may define, and for a value that is withheld or that a script fills in. */
function beginsWithLiteral(json: string): boolean {
  const [, text = '', colon] = /^"((?:[^"\\]|\\.)*)"(:)?/.exec(json) ?? [];
  return colon === undefined && !filledIn.test(text) && !isWithheld(text);
}
