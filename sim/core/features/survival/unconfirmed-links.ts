/** Shovels and federation links that do not wait for confirms. The grid may miss the moment in which they lose. */
import { readShovel, readStaticShovel } from '../../../model/world/rabbitmq/node/links/shovel-definition.ts';
import { readUpstream } from '../../../model/world/rabbitmq/node/links/upstream.ts';
import type { Scenario } from '../../scenario/model.ts';

export function describeUnconfirmedLinks({
  topology: { parameters, shovels = [] },
}: Scenario): readonly string[] {
  const select = (wanted: string) => parameters.filter(({ component }) => component === wanted);
  const links = [
    ...select('shovel').map(({ name, value }) => [`Shovel "${name}"`, readShovel(value).shovel] as const),
    ...shovels.map(({ name, value }) => [`Shovel "${name}"`, readStaticShovel(value).shovel] as const),
    ...select('federation-upstream').map(
      ({ name, value }) =>
        [`Federation from upstream "${name}"`, readUpstream(name, value).upstream] as const,
    ),
  ];
  return links
    .filter(([, { ackMode }]) => ackMode !== 'on-confirm')
    .map(
      ([subject, { ackMode }]) =>
        `${subject} does not wait for confirms (${ackMode}), so a node failure can lose messages. Use on-confirm.`,
    );
}
