/** How the containers that `docker` starts reach the cluster. */
import { networkInterfaces } from 'node:os';
import path from 'node:path';

/** The name of this machine in containers of Docker Desktop, which leads to the loopback address. */
const DESKTOP_HOST = 'host.docker.internal';
/** The network interface of Docker on Linux. Containers of all networks reach its address. */
const BRIDGE = 'docker0';

export interface ContainerHost {
  /** The address on which the cluster has to listen; null for the loopback address. */
  readonly listen: string | null;
  /** This machine, as containers name it. */
  readonly name: string;
}

/** Null if the command starts no containers. */
export function createContainerHost([command = '']: readonly string[]): ContainerHost | null {
  if (!/^docker(?:-compose)?(?:\.exe)?$/.test(path.basename(command))) return null;
  const address = networkInterfaces()[BRIDGE]?.find(({ family }) => family === 'IPv4')?.address;
  return address === undefined ? { listen: null, name: DESKTOP_HOST } : { listen: address, name: address };
}
