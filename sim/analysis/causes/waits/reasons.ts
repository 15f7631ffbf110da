/** Finds the reason behind each wait cause, from `reasons-of-nodes.ts` and `reasons-of-clients.ts`. */
import { Identity, type QueueUsers } from './obstacles/identity.ts';
import { BacklogExplainer } from './obstacles/backlog.ts';
import { Obstacles } from './obstacles/obstacles.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { TracedScenario } from '../evidence/traced-scenario.ts';
import { ReasonsOfClients } from './reasons-of-clients.ts';
import { ReasonsOfNodes } from './reasons-of-nodes.ts';

export class Reasons {
  readonly identity: Identity;
  readonly nodes: ReasonsOfNodes;
  readonly clients: ReasonsOfClients;
  readonly obstacles: Obstacles;
  readonly backlogs: BacklogExplainer;

  constructor(
    readonly history: History,
    scenario: TracedScenario,
    users: QueueUsers,
  ) {
    this.identity = new Identity(history, scenario.workloads, users);
    this.nodes = new ReasonsOfNodes(history, scenario);
    this.obstacles = new Obstacles(history, scenario, users);
    this.clients = new ReasonsOfClients(history, scenario, this.obstacles, users.listConsumers);
    this.backlogs = new BacklogExplainer(history, this.obstacles, users.listConsumers);
  }
}
