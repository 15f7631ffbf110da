/**
 * The commands about feature flags, and `list_deprecated_features`: the features that RabbitMQ plans to remove or has
 * removed, and whether this node permits them (C4-21).
 */
import { isDenied } from '../../broker/declarations/deprecated-features.ts';
import type { DeprecatedFeature } from '../../../catalog/versions/version.ts';
import type { FlagRow } from '../node-commands.ts';
import { defineListing, type ToolCommand } from './command.ts';
import { drawn, failure } from './results.ts';

export const featureFlagCommands: readonly ToolCommand[] = [
  defineListing<FlagRow>({
    usage: 'list_feature_flags [<column> ...]',
    arguments: [0, 6],
    banner: () => 'Listing feature flags ...',
    shown: ['name', 'state'],
    columns: {
      name: ({ name }) => name,
      state: ({ state }) => state,
      stability: ({ stability }) => stability,
      provided_by: () => 'rabbit',
      desc: () => '',
      doc_url: () => '',
    },
    ask: ({ control }, done) => done(null, control.featureFlags.list()),
  }),
  {
    usage: 'enable_feature_flag [--opt-in] <all | feature_flag>',
    flags: ['opt-in', 'experimental'],
    banner: ({ arguments: [name] }) =>
      name === 'all' ? 'Enabling all feature flags ...' : `Enabling feature flag "${name}" ...`,
    run: ({ control, arguments: [name = ''], flags }, finish) =>
      control.featureFlags.enable(name, flags.has('opt-in') || flags.has('experimental'), (error) =>
        finish(error === null ? null : failure(error)),
      ),
  },
];

interface DeprecatedRow {
  readonly name: string;
  readonly phase: 'denied_by_default' | 'removed';
  readonly url: string;
  /** True: the feature concerns AMQP 1.0, which is not modelled, and no setting permits it. */
  readonly isOfAmqp1?: true;
}

const ANNOUNCED = 'https://blog.rabbitmq.com/posts/2021/08/4.0-deprecation-announcements/#removal-of-';
const FILTERS =
  'https://docs.oasis-open.org/amqp/core/v1.0/os/amqp-core-messaging-v1.0-os.html#type-filter-set';

const DEPRECATED: readonly DeprecatedRow[] = [
  {
    name: 'amqp_address_v1',
    phase: 'denied_by_default',
    url: 'https://www.rabbitmq.com/docs/amqp#addresses',
    isOfAmqp1: true,
  },
  { name: 'amqp_filter_set_bug', phase: 'denied_by_default', url: FILTERS, isOfAmqp1: true },
  { name: 'classic_queue_mirroring', phase: 'removed', url: `${ANNOUNCED}classic-queue-mirroring` },
  { name: 'global_qos', phase: 'denied_by_default', url: `${ANNOUNCED}global-qos` },
  { name: 'queue_master_locator', phase: 'denied_by_default', url: '' },
  { name: 'ram_node_type', phase: 'removed', url: `${ANNOUNCED}ram-nodes` },
  {
    name: 'transient_nonexcl_queues',
    phase: 'denied_by_default',
    url: `${ANNOUNCED}transient-non-exclusive-queues`,
  },
];

export const listDeprecatedFeatures: ToolCommand = defineListing<DeprecatedRow>({
  usage: 'list_deprecated_features [--used] [<column> ...]',
  arguments: [0, 6],
  banner: ({ flags }) =>
    flags.has('used') ? 'Listing deprecated features in use ...' : 'Listing deprecated features ...',
  shown: ['name', 'deprecation_phase', 'state'],
  columns: {
    name: ({ name }) => name,
    deprecation_phase: ({ phase }) => phase,
    state: ({ name, isOfAmqp1 }, { control }) =>
      isOfAmqp1 === true || isDenied(control.config, name as DeprecatedFeature) ? 'denied' : 'permitted',
    provided_by: () => 'rabbit',
    desc: () => '',
    doc_url: ({ url }) => url,
  },
  // The list of used features is always empty. The real tool calls a module that does not exist and treats the
  // error as an answer.
  ask: ({ flags }, done) => done(null, flags.has('used') ? [] : DEPRECATED),
  print: (_call, columns, rows) => drawn(columns, rows),
});
