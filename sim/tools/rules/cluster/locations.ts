/** Finds queues, policies and settings in the files of a repository. */
import { toResourceName } from '../../../world/records/resource-name.ts';
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import type { DeclaredEntry } from '../../readers/project/project.ts';

type Locator = (vhost: string, name: string) => FindingLocation | null;

export function createLocator(declared: readonly DeclaredEntry[] = []): Locator {
  const places = new Map(
    declared.map(({ vhost, name, location }) => [toResourceName(vhost, name), location]),
  );
  return (vhost, name) => places.get(toResourceName(vhost, name)) ?? null;
}
