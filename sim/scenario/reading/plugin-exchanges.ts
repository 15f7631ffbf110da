/** Puts a modelled exchange in the place of each one of a plugin, before the schema refuses its type. */
import { findPlugin } from '../../catalog/versions/plugins.ts';
import { CONSISTENT_HASH } from '../../rabbitmq/broker/routing/exchange.ts';
import { type Data, type DataMap, isDataMap, type Path, readField } from '../text/document.ts';

/** The binding key that gives each queue of a consistent-hash exchange the same share. */
const EQUAL_WEIGHT = '1';

interface ReplacedExchanges {
  readonly data: Data;
  /** The types as the file has them. */
  readonly replaced: readonly { readonly path: Path; readonly type: string }[];
}

export function replacePluginExchanges(data: Data): ReplacedExchanges {
  const [exchanges, bindings] = [readField(data, 'exchanges'), readField(data, 'bindings')];
  if (!isDataMap(data) || !Array.isArray(exchanges)) return { data, replaced: [] };
  const replaced: { readonly path: Path; readonly type: string }[] = [];
  const hashed: DataMap[] = [];
  const standIns = exchanges.map((row: Data, index) => {
    if (!isDataMap(row) || typeof row['type'] !== 'string') return row;
    const usual = findPlugin('exchange type', row['type'])?.routesLike;
    if (usual === undefined) return row;
    replaced.push({ path: ['exchanges', index, 'type'], type: row['type'] });
    if (usual === CONSISTENT_HASH) hashed.push(row);
    return { ...row, type: usual };
  });
  if (replaced.length === 0) return { data, replaced };
  const weigh = (binding: Data): Data =>
    isDataMap(binding) &&
    hashed.some(({ name, vhost = '/' }) => name === binding['source'] && vhost === (binding['vhost'] ?? '/'))
      ? { ...binding, routing_key: EQUAL_WEIGHT }
      : binding;
  return {
    data: { ...data, exchanges: standIns, ...(Array.isArray(bindings) && { bindings: bindings.map(weigh) }) },
    replaced,
  };
}
