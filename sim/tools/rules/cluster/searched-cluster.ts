/** Lets `find` search a real cluster: its files, a repository or a running cluster. */
import type { ClusterReader, SearchSettings } from '../../../commands/find/index.ts';
import { toReaderOptions } from '../../../inputs/load-options.ts';
import { type ClusterRequest, listDerivedCaveats, readCluster } from '../../readers/read-cluster.ts';

export interface FindRequest extends ClusterRequest, SearchSettings {}

export function createClusterReader(request: ClusterRequest): ClusterReader {
  return async (signal, deadline) => {
    const { scenario, file, real, derived } = await readCluster(
      request,
      deadline ? AbortSignal.any([signal ?? [], deadline.signal].flat()) : signal,
      deadline,
    );
    const isVersionSet = toReaderOptions(request).overrides.some(([key]) => key === 'rabbitmq');
    const caveats = [
      ...(real?.guesses ?? [])
        .filter(({ kind }) => kind !== 'version' || !isVersionSet)
        // Of these, the line `Assumed` says as much.
        .filter(({ kind }) => kind !== 'declarations')
        .map(({ sentence }) => sentence),
      ...(derived === null ? [] : listDerivedCaveats(derived).map(({ message }) => message)),
    ];
    return { scenario, file, caveats };
  };
}
