/** A quorum queue or a stream gets its replicas when it is declared. A node that joins later gets none. */
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import type { ConfSetting } from '../cluster/conf-file.ts';
import { isNodeSetting } from '../cluster/yaml-settings.ts';
import type { TextFile } from '../kubernetes/manifests/cluster-files.ts';
import { importKeys } from './container.ts';
import { findLineNumber } from './provisioning/certain-text.ts';

export const IMPORT_COMMAND = /\bimport_definitions\b|\/api\/definitions|rabbitmqadmin\b.*\bimport\b/;
const JOIN_COMMAND = /\bjoin_cluster\b/;
const GROW_COMMAND = /\brabbitmq-(?:queues|streams)\b.*\b(?:grow|add_member|add_replica)\b/;

/** The command that joins the nodes, if the definitions are imported before it and nothing adds replicas afterwards. */
export function findLateJoin(
  settings: readonly ConfSetting[],
  texts: readonly TextFile[],
): FindingLocation | undefined {
  const isAutomatic = settings.some(
    ({ key, value }) =>
      key === 'cluster_formation.peer_discovery_backend' ||
      (key === 'quorum_queue.continuous_membership_reconciliation.enabled' && value === 'true'),
  );
  if (isAutomatic || settings.filter(isNodeSetting).length < 2) return undefined;
  const joining = texts.filter(({ text }) => JOIN_COMMAND.test(text));
  const script = joining.find(({ file }) => !file.endsWith('.md')) ?? joining[0];
  if (script === undefined || texts.some(({ text }) => GROW_COMMAND.test(text))) return undefined;
  const offset = script.text.search(JOIN_COMMAND);
  const isImported =
    settings.some(({ key }) => importKeys.includes(key)) || IMPORT_COMMAND.test(script.text.slice(0, offset));
  return isImported ? { file: script.file, line: findLineNumber(script.text, offset) } : undefined;
}
