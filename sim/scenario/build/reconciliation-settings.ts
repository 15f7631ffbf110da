/** Settings by which quorum queues add and remove members (Q4-3). */
import type { BrokerConfig } from '../../rabbitmq/broker/broker-config.ts';
import type { MembershipReconciliation } from '../../catalog/versions/defaults.ts';

const PREFIX = 'quorum_queue.continuous_membership_reconciliation.';

type ReconciliationPatch = Partial<MembershipReconciliation>;

const flags: Readonly<Record<string, (flag: boolean) => ReconciliationPatch>> = {
  enabled: (isEnabled) => ({ isEnabled }),
  auto_remove: (removes) => ({ removes }),
};

const numbers: Readonly<Record<string, (number: number) => ReconciliationPatch>> = {
  interval: (ms) => ({ intervalUs: ms * 1_000 }),
  trigger_interval: (ms) => ({ triggeredUs: ms * 1_000 }),
  target_group_size: (targetSize) => ({ targetSize }),
};

/** Settings that a key changes. Returns null for another key, an invalid value, and a version without these keys. */
export function readReconciliation(
  key: string,
  value: string | number | boolean,
  { membershipReconciliation: below }: BrokerConfig,
): Partial<BrokerConfig> | null {
  if (below === undefined || !key.startsWith(PREFIX)) return null;
  const name = key.slice(PREFIX.length);
  const part = readSetting(name, value);
  return part === undefined ? null : { membershipReconciliation: { ...below, ...part } };
}

function readSetting(
  name: string,
  value: string | number | boolean,
): Partial<MembershipReconciliation> | undefined {
  if (typeof value === 'boolean') return flags[name]?.(value);
  if (typeof value === 'number' && Number.isInteger(value) && value >= 0) return numbers[name]?.(value);
  return undefined;
}

/** Settings as lines of `rabbitmq.conf`; empty if reconciliation is switched off. */
export function formatReconciliationLines(settings: MembershipReconciliation | undefined): readonly string[] {
  if (settings?.isEnabled !== true) return [];
  const { removes, intervalUs, triggeredUs, targetSize } = settings;
  return Object.entries({
    enabled: true,
    auto_remove: removes,
    interval: intervalUs / 1_000,
    trigger_interval: triggeredUs / 1_000,
    ...(targetSize > 0 && { target_group_size: targetSize }),
  }).map(([name, value]) => `${PREFIX}${name} = ${value}`);
}
