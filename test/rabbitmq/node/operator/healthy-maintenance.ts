import { NO_RECORD } from '../../../../sim/kernel/record-values.ts';
import type { NodeCommands } from '../../../../sim/rabbitmq/node/rabbit-node-commands.ts';

/** The maintenance functions of a healthy node. maintenance-tools.test.ts tests the real ones. */
export function healthyMaintenance(): NodeCommands['maintenance'] {
  const unused = (): never => {
    throw new Error('not part of this test');
  };
  return {
    machineVersions: () => null,
    isBooting: () => false,
    setListeners: unused,
    drain: unused,
    revive: unused,
    listeners: () => [],
    sees: () => true,
    accepts: () => true,
    askPeers: (done) => done(null),
    findAlarm: () => NO_RECORD,
    alarms: () => [],
    isDrained: () => false,
    partitions: unused,
    mirrorSyncCritical: unused,
    quorumCritical: unused,
    quorumStatus: unused,
    storeStatus: unused,
    rebalance: unused,
    changeMember: unused,
    grow: unused,
    transferLeadership: unused,
    keepOnlyThis: unused,
    shrink: unused,
  };
}
