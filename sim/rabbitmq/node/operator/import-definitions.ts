/**
 * `rabbitmqctl import_definitions` adds the content of a definitions file to the cluster, one kind of object after the
 * other. Existing objects with the same name stay as they are, except policies, permissions and parameters, which are
 * replaced. An error ends the import with the kind in which it occurs: earlier kinds are imported, later kinds are
 * missing (C4-22). A queue is skipped without a message if it needs a deprecated feature, or if it cannot be created in
 * time (C4-23).
 */
import { formatReplyText } from '../../broker/amqp/reply-codes.ts';
import type { PatternError } from '../../broker/amqp/pattern.ts';
import type { ChannelError } from '../../broker/errors.ts';
import { perform, wait, type Task } from '../../../kernel/task.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { Version } from '../../../catalog/versions/versions.ts';
import { readParameterValue } from '../links/parameter-values.ts';
import type { Done, Refusal } from '../node-commands.ts';
import type { NodeCommands } from '../rabbit-node-commands.ts';
import type { ToolCommand } from './command.ts';
import type { Definitions } from './definitions.ts';
import { validatePolicy } from './policy-validation.ts';
import {
  formatInvalid,
  formatLibraryProblem,
  describePolicyProblem,
  type CommandEnding,
} from './refusals.ts';
import { failure, success } from './results.ts';

const { C4_22, C4_23 } = rulesByName;

/** The reason why an import stopped. */
type ImportProblem =
  | { readonly kind: 'refusal'; readonly refusal: Refusal }
  | { readonly kind: 'declaration'; readonly error: ChannelError }
  /** Too many queues for a virtual host, or a binding without an end. `text` is RabbitMQ's own message. */
  | { readonly kind: 'limit' | 'missing'; readonly text: string }
  /** A policy or parameter is invalid. `component` is null for a policy. */
  | {
      readonly kind: 'setting';
      readonly problem: string | PatternError;
      readonly vhost: string;
      readonly component: string | null;
      readonly name: string;
    };

type Imported = (problem: ImportProblem | null) => void;

/** The import of one or more objects. An import begins when a task waits for its result, the first problem. */
type Import = Task<ImportProblem | null>;

/** The number of objects that are imported at the same time: one for each processor of the host. */
const PROCESSORS = 4;

const STARTED =
  'Successfully started definition import. This process is asynchronous and can take some time.';

export function importDefinitions({ toolWords }: Version): ToolCommand {
  const isOf4 = toolWords === 4;
  return {
    usage: 'import_definitions <file_path> [--format <json | erlang>] [--skip-if-unchanged]',
    banner: ({ arguments: [file] }) => `Importing definitions in JSON from a file at "${file}" ...`,
    run: ({ control, arguments: [file], definitions }, finish) => {
      if (definitions === undefined) return finish(failure(`File ${file} does not exist`));
      perform(importInTurn(listImportSteps(definitions, control, isOf4)), (problem) => {
        // These rules explain the missing objects after an import.
        const cause = problem === null ? C4_23 : C4_22;
        if (isOf4) control.declarations.noteMissing(definitions.queues, definitions.bindings, cause);
        if (problem !== null) finish(isOf4 ? describeProblem4(problem) : describeProblem3(problem));
        else finish(success(isOf4 ? `${STARTED} Watch target node logs for completion.` : STARTED));
      });
    },
  };
}

// --- messages about an import that stopped: Erlang terms in 3.x, sentences in 4.x ------------------------

/** The name of an AMQP error in Erlang. */
function getErrorName({ code }: ChannelError): string {
  return formatReplyText(code).toLowerCase();
}

/** An Erlang string as Elixir prints it. */
function quoteErlangString(text: string): string {
  return `'${text.replaceAll("'", "\\'").replaceAll('\n', '\\n')}'`;
}

function describeProblem3(problem: ImportProblem): CommandEnding {
  switch (problem.kind) {
    case 'declaration':
      return failure(
        `{:amqp_error, :${getErrorName(problem.error)}, ${quoteErlangString(problem.error.text)}, :none}`,
      );
    case 'refusal': {
      const { reason, detail } = problem.refusal;
      return reason === 'no_such_user' ? failure(`{:no_such_user, "${detail}"}`) : problem.refusal;
    }
    case 'limit':
      return failure(`{:vhost_limit_exceeded, ${quoteErlangString(problem.text)}}`);
    case 'setting': {
      const { vhost, component, name } = problem;
      const place = [vhost, ...(component === null ? [] : [component]), name].join('/');
      return failure(`${formatInvalid(describePolicyProblem(problem.problem))} (${place})`);
    }
    default:
      return failure(problem.text);
  }
}

function describeProblem4(problem: ImportProblem): CommandEnding {
  switch (problem.kind) {
    case 'declaration':
      return failure(`${getErrorName(problem.error)}: ${problem.error.text}`);
    case 'refusal': {
      const { reason, detail } = problem.refusal;
      if (reason === 'no_such_vhost')
        return failure(`Please create virtual host "${detail}" prior to importing definitions.`);
      return reason === 'no_such_user' ? failure(`{no_such_user,<<"${detail}">>}`) : problem.refusal;
    }
    case 'setting': {
      const { vhost, component, name } = problem;
      const place =
        component === null
          ? `vhost: "${vhost}" key: "${name}"`
          : `vhost: "${vhost}" / component: "${component}" / key: "${name}"`;
      return failure(`${formatInvalid(formatLibraryProblem(problem.problem))} (${place})`);
    }
    default:
      return failure(problem.text);
  }
}

// --- the import ------------------------------------------------------------------------------------------

/** The steps of an import, by kind of object. `missesBindings`: a binding without an end is an error, not skipped. */
function listImportSteps(definitions: Definitions, control: NodeCommands, missesBindings: boolean): Import[] {
  const { virtualHosts: hosts, declarations, users } = control;
  const { vhosts, permissions, topicPermissions, exchanges, policies, parameters, queues, bindings } =
    definitions;
  const each = <Row>(rows: readonly Row[], begin: (row: Row, done: Done) => void): Import =>
    importConcurrently(rows, (row, done) => begin(row, forwardRefusal(done)));
  return [
    each(definitions.users, ({ name, tags }, done) =>
      users.add(name, (refusal) => {
        if (refusal === null || refusal.reason === 'user_already_exists') users.setTags(name, tags, done);
        else done(refusal);
      }),
    ),
    each(
      definitions.users.filter(({ limits }) => limits !== undefined),
      ({ name, limits = {} }, done) => hosts.setLimits('user', name, limits, done),
    ),
    each(vhosts, ({ name }, done) => hosts.add(name, done)),
    // Versions without a default queue type ignore this setting.
    each(
      control.config.defaultQueueType === undefined
        ? []
        : vhosts.filter((row) => row.defaultQueueType !== undefined),
      ({ name, defaultQueueType = '' }, done) => hosts.setDefaultQueueType(name, defaultQueueType, done),
    ),
    wait((done) => done(checkQueueLimits(definitions, control))),
    each(permissions, (row, done) => hosts.setPermission(row.vhost, row.user, row, done)),
    importConcurrently(exchanges.filter(isOurs), (row, done) =>
      declarations.exchange(row, forwardDeclarationError(done)),
    ),
    each(topicPermissions, (row, done) => hosts.setTopicPermission(row, done)),
    importInTurn(policies.map((policy) => wait((done) => setPolicy(control, policy, done)))),
    each(
      vhosts.filter(({ limits }) => limits !== undefined),
      ({ name, limits = {} }, done) => hosts.setLimits('vhost', name, limits, done),
    ),
    importInTurn(parameters.map((parameter) => wait((done) => setParameter(control, parameter, done)))),
    importConcurrently(queues.filter(isOurs), (row, done) =>
      declarations.queue(row, (error) => {
        // Internal errors are ignored. Only errors in the declaration itself count.
        if (error !== null && 'code' in error && error.code === INTERNAL_ERROR) done(null);
        else forwardDeclarationError(done)(error);
      }),
    ),
    importConcurrently(bindings, (row, done) => {
      const missing = findMissingEnds(control, row);
      if (missing !== null) done(missesBindings ? missing : null);
      else declarations.binding(row, forwardDeclarationError(done));
    }),
  ];
}

/** True if an object is imported. RabbitMQ skips names that are reserved for its own exchanges and queues. */
function isOurs({ name }: { readonly name: string }): boolean {
  return !name.startsWith('amq.');
}

const INTERNAL_ERROR = 541;

function forwardRefusal(done: Imported): Done {
  return (refusal) => done(refusal === null ? null : { kind: 'refusal', refusal });
}

function forwardDeclarationError(done: Imported): (error: ChannelError | Refusal | null) => void {
  return (error) => {
    if (error === null) done(null);
    else done('code' in error ? { kind: 'declaration', error } : { kind: 'refusal', refusal: error });
  };
}

function setPolicy(control: NodeCommands, policy: Definitions['policies'][number], done: Imported): void {
  const { vhost, name, pattern, definition, operator = false } = policy;
  const problem = validatePolicy(pattern, definition, operator, control.config);
  if (problem === null) control.setPolicy(policy, forwardRefusal(done));
  else {
    const component = operator ? 'operator_policy' : null;
    done({ kind: 'setting', problem, vhost, component, name });
  }
}

function setParameter(
  control: NodeCommands,
  parameter: Definitions['parameters'][number],
  done: Imported,
): void {
  const { vhost, component, name, value } = parameter;
  const complaints = readParameterValue(component, value).problems.map(({ message }) => message);
  if (complaints.length === 0) control.links.setParameter(parameter, forwardRefusal(done));
  else done({ kind: 'setting', problem: complaints.join('\n'), vhost, component, name });
}

/** Checks the limits for queues before the import. If one queue would be too many, RabbitMQ creates no queue. */
function checkQueueLimits({ queues }: Definitions, { declarations }: NodeCommands): ImportProblem | null {
  for (const vhost of new Set(queues.map((queue) => queue.vhost))) {
    const there = declarations.queuesIn(vhost);
    if (there === null) return { kind: 'refusal', refusal: { reason: 'no_such_vhost', detail: vhost } };
    const { count, limit } = there;
    const added = queues.filter(
      (queue) => queue.vhost === vhost && !declarations.has('queue', vhost, queue.name),
    ).length;
    if (limit === null || added === 0 || count + added <= limit) continue;
    const text =
      `Adding ${added} queue(s) to virtual host "${vhost}" would exceed the limit of ${limit} queue(s).\n\n` +
      `This virtual host currently has ${count} queue(s) defined.\n\nImport aborted!`;
    return { kind: 'limit', text };
  }
  return null;
}

function findMissingEnds(
  { declarations }: NodeCommands,
  { vhost, source, destination, destinationType }: Definitions['bindings'][number],
): ImportProblem | null {
  const ends = [
    ['exchange', source],
    [destinationType, destination],
  ] as const;
  const missing = ends
    .filter(([kind, name]) => !declarations.has(kind, vhost, name))
    .map(([kind, name]) => `{not_found,{resource,<<"${vhost}">>,${kind},<<"${name}">>}}`);
  return missing.length === 0 ? null : { kind: 'missing', text: `{resources_missing,[${missing.join()}]}` };
}

/** Imports all rows, several at a time, even after a problem. The result is the first problem. */
function importConcurrently<Row>(rows: readonly Row[], begin: (row: Row, done: Imported) => void): Import {
  return wait((done) => importTogether(rows, begin, done));
}

function importTogether<Row>(
  rows: readonly Row[],
  begin: (row: Row, done: Imported) => void,
  done: Imported,
): void {
  let begun = 0;
  let underWay = 0;
  let isBeginning = false;
  let first: ImportProblem | null = null;
  const imported: Imported = (problem) => {
    first ??= problem;
    underWay -= 1;
    goOn();
  };
  const goOn = (): void => {
    // A row that is imported at once must not start the next row from inside this loop.
    if (isBeginning) return;
    isBeginning = true;
    while (underWay < PROCESSORS && begun < rows.length) {
      const row = rows[begun]!;
      begun += 1;
      underWay += 1;
      begin(row, imported);
    }
    isBeginning = false;
    if (underWay === 0) done(first);
  };
  goOn();
}

/** Runs the imports one after the other and stops at the first problem. */
function* importInTurn(imports: readonly Import[]): Import {
  for (const each of imports) {
    const problem = yield* each;
    if (problem !== null) return problem;
  }
  return null;
}
