/** Decides what is copied from a manifest or from Helm values into a key of `nodes`. */
import { redactCommand, redactPath } from '../../../../inputs/manifests/allowed-commands.ts';
import { type Data, isDataMap } from '../../../../scenario/text/document.ts';
import { isPlainValue, WITHHELD } from '../../../../scenario/redaction/values.ts';

/** Fields below the keys of `nodes`: those of probes, hooks, the update strategy and the budget. */
const fields: ReadonlySet<string> = new Set(
  (
    'exec tcpSocket httpGet port initialDelaySeconds periodSeconds timeoutSeconds failureThreshold successThreshold ' +
    'terminationGracePeriodSeconds type rollingUpdate partition maxUnavailable minAvailable unhealthyPodEvictionPolicy ' +
    'limits memory storage'
  ).split(' '),
);

/** Keys whose values the readers have already reduced to names and versions. */
const names: ReadonlySet<string> = new Set(['machines', 'image', 'kubernetes', 'operator', 'chart']);

export function redactKeyedValue(key: string, value: Data): Data {
  return names.has(key) ? value : redactValue(value);
}

function redactValue(value: Data): Data {
  if (typeof value === 'string') return isPlainValue(value) ? value : WITHHELD;
  if (Array.isArray(value)) return WITHHELD;
  if (!isDataMap(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, redactField(key, each)]));
}

function redactField(key: string, value: Data): Data {
  if (key === 'command') return redactCommand(value);
  if (key === 'path' && typeof value === 'string') return redactPath(value);
  return fields.has(key) ? redactValue(value) : WITHHELD;
}
