/** The options and operands of commands that read a real cluster. `cluster-options.ts` reads them. */
import { inputPath, inputPaths, otherPath, text } from '../../options.ts';

export const deployment = otherPath(
  'The deployment to examine, if there are several: its name, file or folder',
);

/** For a repository or a running cluster. */
export const sourceFlags = {
  deployment,
  facts: inputPath(
    'Your answers to the questions of audit and init (default: watership-facts.yaml in the folder)',
  ),
  user: text(
    'With a URL: a user with the monitoring tag. Set RABBITMQ_PASSWORD, or enter the password at the prompt',
  ),
  ca: inputPath('With a URL: trust the certificate authorities in this PEM file'),
  timeout: text('With a URL: the time limit for each request (default: 30s)'),
  'save-snapshot': otherPath("With a URL: save the API's replies, without secrets, in this new folder"),
};

/** The files of a real cluster, from which a scenario can be generated. */
export const clusterOptions = {
  definitions: inputPath('A definitions file from "rabbitmqctl export_definitions FILE"'),
  conf: inputPaths(
    'A configuration file: rabbitmq.conf, advanced.config, a RabbitmqCluster manifest or a Compose file; repeatable',
  ),
  nodes: text('Comma-separated node names (default: the nodes in the configuration)'),
  queues: text('Include only queues whose names match this policy-style pattern'),
  ...sourceFlags,
};

export const sources = { least: 0, most: Infinity, name: 'SOURCE', arePaths: true };
