/**
 * The common part of the links of federated exchanges and queues (`rabbit_federation_link_util`): their names and
 * status, the order of their connections (this node first, then the upstream), and their reaction when a connection is
 * lost.
 */
import { HERE } from '../../broker/amqp/uri.ts';
import type { ExitReason } from '../../../world/erlang/message.ts';
import { toPlainName, toDisplayName, getVhost } from '../../../world/records/resource-name.ts';
import { rulesByName, type Rule } from '../../../catalog/rules/registry.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { LinkContext } from './link-context.ts';
import type { LinkMethod, LinkSide } from './link-methods.ts';
import { LinkWorker } from './link-worker.ts';
import type { Upstream } from './upstream.ts';

const { BRK_86 } = rulesByName;

export abstract class FederationLink extends LinkWorker {
  protected readonly upstream: Upstream;
  /** The name of the federated exchange or queue upstream. */
  protected readonly upstreamName: string;
  /** The virtual host of the federated exchange or queue, and its name there. */
  protected readonly vhost: string;
  protected readonly plainName: string;

  /** `name` is the federated exchange or queue, with its virtual host. */
  constructor(
    home: LinkContext,
    recordName: string,
    upstream: Upstream,
    kind: 'exchange' | 'queue',
    name: string,
    decidedBy: Rule,
  ) {
    const vhost = getVhost(name);
    const plainName = toPlainName(name);
    const upstreamName = upstream[kind] ?? plainName;
    super(home, `federation link ${upstream.name} of ${kind} ${toDisplayName(name)}`, {
      name: recordName,
      kind: 'federation',
      decidedBy,
      facts: {
        [kind]: plainName,
        [`upstream_${kind}`]: upstreamName,
        type: kind,
        vhost,
        upstream: upstream.name,
        uri: upstream.uris[0]?.shown ?? '',
      },
      ackMode: upstream.ackMode,
    });
    this.upstream = upstream;
    this.upstreamName = upstreamName;
    this.vhost = vhost;
    this.plainName = plainName;
  }

  /** The link takes the end of its own channels for a failure, so it restarts without waiting for `revive`. */
  disconnectForMaintenance(because: RecordNumber): void {
    if (!this.isRunning) return;
    this.vm.markRule(BRK_86);
    this.deliverUrgent(() => this.terminate('restart', 'maintenance mode', because));
  }

  /** Connects to this node, then to the upstream. */
  protected connectBoth(then: () => void): void {
    this.connect('destination', [{ ...HERE, vhost: this.vhost }], () =>
      this.selectConfirms(() => this.connect('source', [this.pickUri(this.upstream.uris)], then)),
    );
  }

  /** Declares an exchange or a queue upstream, unless it exists there. */
  protected ensureUpstream(declaration: LinkMethod, then: () => void): void {
    this.probe('source', { ...declaration, passive: true } as LinkMethod, then, () =>
      this.rpc('source', declaration, then),
    );
  }

  /** The exit reason after a lost connection. Without its upstream a link restarts, without its own node it crashes. */
  protected override endFor(side: LinkSide, _reason: string): ExitReason {
    return side === 'source' ? 'restart' : 'crash';
  }
}
