/**
 * The idle timeouts of links, as rules of the packet filter in the switch. A set holds the connections that have had a
 * packet lately. Only the first packet of a connection may pass without an entry.
 */
import { createLinkLookup } from '../../engine/run/topology.ts';
import type { Scenario } from '../../scenario/model.ts';
import { clientPort, type NodeAddress } from './addresses.ts';

const FLOW = 'ip saddr . tcp sport . ip daddr . tcp dport';
const REVERSE_FLOW = 'ip daddr . tcp dport . ip saddr . tcp sport';
/** Stands for the host that all real clients share. No link of a scenario can name it. */
const ANY_CLIENT = '*';

/** The rules as text; null if no link has an idle timeout. */
export function formatIdleRules(
  scenario: Scenario,
  addresses: ReadonlyMap<string, NodeAddress>,
): string | null {
  const findLink = createLinkLookup(scenario);
  const hosts = [...addresses.values(), { name: ANY_CLIENT, port: clientPort }];
  const rules = hosts.flatMap((from) =>
    hosts.flatMap((to) => {
      const links = [findLink(from.name, to.name), findLink(to.name, from.name)];
      const timeoutUs = Math.min(...links.map(({ idleTimeoutUs = Infinity }) => idleTimeoutUs));
      if (timeoutUs === Infinity) return [];
      const ports = `iifname "${from.port}" oifname "${to.port}"`;
      const refresh = [FLOW, REVERSE_FLOW]
        .map((flow) => `update @flows { ${flow} timeout ${Math.round(timeoutUs / 1_000)}ms }`)
        .join(' ');
      return [
        `${ports} tcp flags & (syn | ack) == syn ${refresh} accept`,
        `${ports} ${FLOW} @flows ${refresh} accept`,
        `${ports} ip protocol tcp drop`,
      ];
    }),
  );
  if (rules.length === 0) return null;
  return [
    'table bridge firewall {',
    '  set flows { type ipv4_addr . inet_service . ipv4_addr . inet_service; flags dynamic, timeout; }',
    '  chain passing {',
    // After the faults, so that a packet that they drop refreshes nothing.
    '    type filter hook forward priority 10; policy accept;',
    ...rules.map((rule) => `    ${rule}`),
    '  }',
    '}',
    '',
  ].join('\n');
}
