/** The settings of `rabbitmq.conf` that spread the members of quorum queues over zones (V44-2). */
import { type BrokerDefaults, PLACEMENT_TAG } from '../../catalog/versions/defaults.ts';

type PlacementSettings = Pick<BrokerDefaults, 'nodeTags' | 'memberPlacementTag'>;

const NODE_TAG_PREFIX = 'node_tags.';

/** Returns null for other keys. */
export function readPlacementSetting(
  key: string,
  value: string,
  below: PlacementSettings,
): PlacementSettings | null {
  if (key === PLACEMENT_TAG.setting) return { memberPlacementTag: value };
  const tag = key.slice(NODE_TAG_PREFIX.length);
  return key.startsWith(NODE_TAG_PREFIX) && /^[\w-]+$/.test(tag)
    ? { nodeTags: { ...below.nodeTags, [tag]: value } }
    : null;
}

export function listPlacementSettings({
  nodeTags = {},
  memberPlacementTag,
}: PlacementSettings): (readonly [key: string, value: string])[] {
  const tags = Object.entries(nodeTags).map(([tag, value]) => [NODE_TAG_PREFIX + tag, value] as const);
  return memberPlacementTag === undefined ? tags : [...tags, [PLACEMENT_TAG.setting, memberPlacementTag]];
}
