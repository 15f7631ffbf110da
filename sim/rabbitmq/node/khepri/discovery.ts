/** The cluster of a node with Khepri, for peer discovery and for commands that join it. */
import type { Vm } from '../../../world/erlang/vm.ts';
import { METADATA_GROUP } from '../../metadata/khepri/request.ts';
import { Member } from '../../../world/raft/member.ts';
import type { DiscoveryGroup } from '../peer-discovery.ts';

/** The Raft group of the member on this VM. Null: no member runs here. For remote calls. */
export function groupOn(vm: Vm): DiscoveryGroup | null {
  const member = vm.whereis(METADATA_GROUP);
  return member instanceof Member ? { cluster: member.log.cluster, members: member.state.members } : null;
}
