/**
 * A node's view of the cluster: an Erlang expression that a command line tool evaluates on the node, and the parser of
 * its output. Each question has its own time limit, because a queue without its leader, or a busy node monitor, does
 * not answer.
 */
import type { QueueAtEnd } from '../../analysis/result/result.ts';
import type { Questions } from './dialects.ts';

/** One node's view of the cluster. */
export interface RealNodeView {
  readonly state: 'running' | 'stopped' | 'down';
  /** Running members; null if the node did not answer the question. */
  readonly running: readonly string[] | null;
  readonly partitions: readonly string[] | null;
  readonly queues: Readonly<Record<string, QueueAtEnd>>;
}

/** View of a node that no tool can reach. */
export const downView: RealNodeView = { state: 'down', running: null, partitions: null, queues: {} };

const questionMs = 2_000;

/**
 * Erlang expression that prints a line for the node and a line for each queue, with fields separated by tabs. If a part
 * does not answer, the other parts are still printed. Names of queues are printed as lists of code points, so that they
 * cannot contain a separator.
 */
export const buildViewExpression = ({ running, partitions, classicKeys }: Questions): string => `
Ask = fun(F) ->
  {P, R} = spawn_monitor(fun() -> exit({ok, F()}) end),
  receive {'DOWN', R, process, P, {ok, V}} -> V; {'DOWN', R, process, P, _} -> failed
  after ${questionMs} -> exit(P, kill), erlang:demonitor(R, [flush]), failed end
end,
Names = fun(L) when is_list(L) -> lists:join(",", [atom_to_list(N) || N <- L]); (_) -> "?" end,
Nodes = fun(Pids) when is_list(Pids) -> Names(lists:sort([node(P) || P <- Pids])); (_) -> "" end,
Home = fun(P) when is_pid(P) -> atom_to_list(node(P)); ({_, N}) when is_atom(N) -> atom_to_list(N); (_) -> "" end,
Number = fun(N) when is_integer(N) -> integer_to_list(N); (_) -> "0" end,
Points = fun(B) -> lists:join(",", [integer_to_list(C) || C <- binary_to_list(B)]) end,
case Ask(fun() -> rabbit:is_running() end) of
  true ->
    io:format("node\\trunning\\t~s\\t~s~n",
      [Names(Ask(fun() -> lists:sort(${running}) end)),
       Names(Ask(fun() -> lists:sort(${partitions}) end))]),
    Vhosts = case Ask(fun() -> rabbit_vhost:list_names() end) of failed -> [<<"/">>]; Found -> Found end,
    All = fun(List) -> lists:append([case Ask(fun() -> List(V) end) of failed -> []; Qs -> Qs end || V <- Vhosts]) end,
    Up = All(fun rabbit_amqqueue:list/1),
    Down = All(fun rabbit_amqqueue:list_down/1),
    lists:foreach(fun(Q) ->
      {resource, Vhost, queue, Plain} = amqqueue:get_name(Q),
      Name = case Vhost of <<"/">> -> Plain; _ -> <<Vhost/binary, "/", Plain/binary>> end,
      Classic = amqqueue:get_type(Q) =:= rabbit_classic_queue,
      Keys = [state, messages_ready, messages_unacknowledged |
        case Classic of true -> [${classicKeys}]; false -> [leader, members, online] end],
      Of = case lists:member(Q, Down) of
        true -> failed;
        false -> Ask(fun() -> rabbit_amqqueue:info(Q, Keys) end)
      end,
      case {Of, Classic} of
        {failed, _} -> io:format("queue\\t~s\\tdown\\t~s~n", [Points(Name), Home(amqqueue:get_pid(Q))]);
        {_, true} ->
          io:format("queue\\t~s\\tclassic\\t~w\\t~s\\t~s\\t~s\\t~s\\t~s~n", [Points(Name),
            proplists:get_value(state, Of), Home(proplists:get_value(pid, Of)),
            Nodes(proplists:get_value(slave_pids, Of)), Nodes(proplists:get_value(synchronised_slave_pids, Of)),
            Number(proplists:get_value(messages_ready, Of)), Number(proplists:get_value(messages_unacknowledged, Of))]);
        {_, false} ->
          io:format("queue\\t~s\\tquorum\\t~w\\t~w\\t~s\\t~s\\t~s\\t~s~n", [Points(Name),
            proplists:get_value(state, Of), proplists:get_value(leader, Of),
            Names(proplists:get_value(members, Of)), Names(proplists:get_value(online, Of)),
            Number(proplists:get_value(messages_ready, Of)), Number(proplists:get_value(messages_unacknowledged, Of))])
      end
    end, Up ++ Down);
  _ -> io:format("node\\tstopped~n")
end, ok.`;

/** Parses the output of the expression. Other lines, from the tool itself, are ignored. */
export function readView(printed: string): RealNodeView {
  let view: RealNodeView = downView;
  const queues: Record<string, QueueAtEnd> = {};
  for (const line of printed.split('\n')) {
    const fields = line.split('\t');
    if (fields[0] === 'node' && fields[1] === 'stopped') view = { ...downView, state: 'stopped' };
    else if (fields[0] === 'node')
      view = { state: 'running', running: parseNames(fields[2]), partitions: parseNames(fields[3]), queues };
    else if (fields[0] === 'queue') queues[parseQueueName(fields[1])] = readQueue(fields);
  }
  return view;
}

function readQueue([, , type, ...rest]: readonly string[]): QueueAtEnd {
  const [state = '', leader, replicas, upToDate, ready = 0, unacknowledged = 0] =
    type === 'down' ? [type, ...rest] : rest;
  const depths = { messages_ready: Number(ready), messages_unacknowledged: Number(unacknowledged) };
  if (type === 'quorum')
    return {
      type,
      state: 'running',
      leader: parseShortName(leader),
      members: parseNames(replicas) ?? [],
      online: parseNames(upToDate) ?? [],
      ...depths,
    };
  return {
    type: 'classic',
    state: parseQueueState(state),
    master: parseShortName(leader),
    mirrors: parseNames(replicas) ?? [],
    synchronised_mirrors: parseNames(upToDate) ?? [],
    ...depths,
  };
}

function parseQueueState(written: string): QueueAtEnd['state'] {
  if (written.includes('syncing')) return 'syncing';
  const states: readonly QueueAtEnd['state'][] = ['down', 'stopped', 'crashed'];
  return states.find((state) => state === written) ?? 'running';
}

function parseQueueName(points = ''): string {
  const bytes = points.split(',').filter((point) => point !== '');
  return Buffer.from(bytes.map(Number)).toString('utf8');
}

/** Parses a list of node names. Returns null if the question was not answered. */
function parseNames(written = ''): readonly string[] | null {
  if (written === '?') return null;
  return written
    .split(',')
    .filter((name) => name !== '')
    .map((name) => parseShortName(name) ?? '');
}

function parseShortName(written = ''): string | null {
  const name = written.replaceAll("'", '').replace(/^rabbit@/, '');
  return name === '' || name === 'undefined' || name === 'none' ? null : name;
}
