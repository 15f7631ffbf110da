/** Settings outside the range that RabbitMQ recommends. A short run with little traffic may pass with them. */
import { confSettings } from '../../../scenario/settings/conf-keys.ts';
import { toMap } from '../../../scenario/text/document.ts';
import { findSetting } from '../cluster/definitions.ts';
import { createRisk, type RuleCheck } from '../rule.ts';

/** Leaving a range in any other direction costs little, or is another rule's finding. */
const DANGERS: Readonly<Record<string, string>> = {
  low_heartbeat:
    'A very short timeout closes healthy connections under load, and with 0 a dead one can go unnoticed.',
  low_consumer_timeout:
    'The timeout includes the wait in the prefetch buffer, so a slow dependency is enough to have a consumer cut off and its messages redelivered.',
  'high_vm_memory_high_watermark.relative':
    'The watermark is not a hard limit. Garbage collection and the page cache need room above it, or the node is OOM-killed or swaps.',
};

export const checkRecommendedRanges: RuleCheck = (cluster) =>
  Object.entries(confSettings).flatMap(([key, setting]) => {
    const written = cluster.definitions.settings.findLast((each) => each.key === key);
    if (!written?.value || !('recommended' in setting)) return [];
    const { min, max } = setting.recommended ?? {};
    const value = Number(written.value);
    const isLow = value < Number(min);
    const isOverridden =
      key.endsWith('.relative') && findSetting(cluster, key.replace(/relative$/, 'absolute')) !== undefined;
    if (isOverridden || !(isLow || value > Number(max))) return [];
    const [kind, bound] = isLow ? [`low_${key}`, `at least ${min}`] : [`high_${key}`, `at most ${max}`];
    // For a real cluster, a harmless deviation is not worth a line. The baseline of a scenario tracks every one.
    const isTracked = cluster.scenario !== null && toMap(cluster.model?.written['config'])[key] === value;
    if (!(kind in DANGERS) && !isTracked) return [];
    const title = `The setting ${key} is ${value}, but RabbitMQ recommends ${bound}`;
    return createRisk({
      kind: 'unrecommended_setting',
      key,
      ...(!(kind in DANGERS) && { severity: 'info' }),
      title,
      message: DANGERS[kind] ?? 'That loses no message by itself.',
      location: written.place && { file: written.place.file, line: written.place.line },
      fix: { summary: `Set ${key} to ${bound}.` },
      detail: isTracked ? { storedAs: [{ kind, text: title }] } : {},
    });
  });
