/** Finds the Kubernetes resources in documents, such as the lists that `kubectl get -o yaml` prints. */
import type { Part } from '../../../../inputs/manifests/part.ts';
import { locateOffset } from '../../../../scenario/text/document.ts';
import { ScenarioError } from '../../../../scenario/problem.ts';

/** Kinds that are read, or that belong to the same manifests. */
const kinds =
  'RabbitmqCluster StatefulSet Service ConfigMap Secret PodDisruptionBudget Deployment Node StorageClass HelmRelease Application HelmChart List';

const kindOfLetters = new Map(kinds.split(' ').map((kind) => [extractLetters(kind), kind]));

function extractLetters(text: string): string {
  return text
    .normalize('NFKC')
    .replaceAll(/[^a-z]/gi, '')
    .toLowerCase();
}

/** Kubernetes rejects `Statefulset` and the like, so such a kind is a typo rather than a custom resource. */
function refuseMisspelt(resource: Part): void {
  const written = resource.get('kind');
  const meant = written === null ? undefined : kindOfLetters.get(extractLetters(written.text));
  if (written === null || meant === undefined || meant === written.text) return;
  const place = locateOffset(written.origin, written.valueOffset);
  throw new ScenarioError([
    {
      kind: 'invalid',
      ...place,
      message: `unknown Kubernetes kind "${written.text}"`,
      hint: `did you mean "${meant}"?`,
    },
  ]);
}

/** Returns the resources of documents, which can be lists of resources, or templates of OpenShift. */
export function listResources(documents: readonly Part[]): readonly Part[] {
  return documents.flatMap((document) => {
    refuseMisspelt(document);
    const items = document.get(document.textAt('kind') === 'Template' ? 'objects' : 'items');
    return items === null || document.textAt('kind') === '' ? [document] : listResources(items.items);
  });
}
