/** Checks runtime parameters as their plugins do: shovels, federation upstreams and upstream sets. */
import { listNewerKeys, readParameterValue } from '../../rabbitmq/node/links/parameter-values.ts';
import { components, isComponent } from '../../rabbitmq/node/links/parameters.ts';
import { readStaticShovel } from '../../rabbitmq/node/links/shovel-definition.ts';
import type { Parameter } from '../model.ts';
import type { FieldTable } from '../model-parts.ts';
import { toShortNodeName } from '../values/values.ts';
import { didYouMean } from '../text/suggest.ts';
import type { Checker } from '../checks/checker.ts';

export function checkParameter(
  row: Checker,
  { component, value }: Pick<Parameter, 'component' | 'value'>,
): void {
  for (const { key, needs } of listNewerKeys(component, value))
    row
      .in('value')
      .in(key)
      .key.needs((version) => version[needs]);
  if (isComponent(component)) report(row.in('value'), readParameterValue(component, value));
  else
    row
      .in('component')
      .unmodelled(
        `the component "${component.slice(0, 60)}" is not modelled`,
        didYouMean(component, components) ?? `${components.join(', ')} are modelled`,
      );
}

export function checkStaticShovel(row: Checker, value: FieldTable): void {
  const { shovel, problems } = readStaticShovel(value);
  const uris = (['source', 'destination'] as const).flatMap((end) =>
    shovel[end].uris.map((uri) => [end, uri] as const),
  );
  report(row, { problems, uris });
}

/** Reports the problems of a parameter and checks its URIs. `at` is the place of its keys. */
function report(at: Checker, { problems, uris }: ReturnType<typeof readParameterValue>): void {
  for (const { key, message, unmodelled, isUnknownKey } of problems) {
    const place = key === '' ? at : at.in(key).key;
    if (unmodelled) place.key.unmodelled(message);
    // An import has only the redacted form of a URI.
    else if (isUnknownKey || key.endsWith('uri')) place.mistake(message);
    else place.refused(message);
  }
  for (const [key, uri] of uris) {
    if (uri.host !== null && uri.host !== at.file.names.service) at.in(key).hosts(toShortNodeName(uri.host));
    if (uri.vhost !== null && uri.vhost !== '/') at.in(key).uses('vhost');
  }
}
