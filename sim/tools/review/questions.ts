/** The questions that `audit` and `init` ask about guessed facts: one for each fact, with the line that answers it. */
import { type Blocks, code, field, section } from '../../output/document/blocks.ts';
import { FACTS_FILE, type FactName } from '../readers/cluster-answers.ts';
import type { DecidingFacts } from '../rules/index.ts';
import { lacks, QUORUM_QUEUES } from '../../catalog/versions/old-releases/additions.ts';

export interface FactQuestion {
  readonly fact: FactName;
  readonly question: string;
  /** Why the first of `clusters` leaves it open. */
  readonly reason: string;
  /** One possible answer, with the others in a comment. */
  readonly line: string;
  /** Where the line belongs; null if `--facts` has to name the file. */
  readonly file: string | null;
  readonly clusters: readonly string[];
}

const QUESTIONS: Readonly<Record<FactName, readonly [topic: string, question: string, line: string]>> = {
  nodes: ['the number of nodes', 'How many nodes does the cluster have?', 'nodes: 3'],
  queues: [
    'the queue types',
    'Which type do the queues have?',
    'queues: quorum # or classic, mirrored, stream, or { NAME: TYPE, "*": TYPE }',
  ],
  addresses: [
    "the clients' addresses",
    'Which nodes can each client connect to?',
    'addresses: all # or one, or load_balancer (also for a Kubernetes Service)',
  ],
  reconnect: [
    'whether clients reconnect',
    'Does every client reconnect, or get restarted, when it loses its connection?',
    'reconnect: true # or false',
  ],
};

const BEFORE_QUORUM_QUEUES = 'queues: mirrored # or classic, or { NAME: TYPE, "*": TYPE }';

export function nameTopic(fact: FactName | 'env_example'): string {
  return fact === 'env_example' ? '.env.example' : QUESTIONS[fact][0];
}

export function listQuestions(
  clusters: readonly {
    readonly name: string;
    readonly version?: string | null | undefined;
    readonly facts?: DecidingFacts | undefined;
  }[],
  file: string | null,
): readonly FactQuestion[] {
  return (Object.keys(QUESTIONS) as FactName[]).flatMap((fact) => {
    const open = clusters.filter(({ facts }) => facts?.[fact].origin === 'guessed');
    if (open[0] === undefined) return [];
    const [, question, line] = QUESTIONS[fact];
    const mirrored = fact === 'queues' && open[0].facts!.queues.mirrored;
    return {
      fact,
      question,
      reason: open[0].facts![fact].reason!,
      line:
        fact === 'queues' && open.every(({ version }) => lacks(version ?? '', QUORUM_QUEUES))
          ? BEFORE_QUORUM_QUEUES
          : line,
      ...(mirrored && {
        question: 'Are the classic queues mirrored?',
        line: `queues: ${mirrored} # or classic, if not`,
      }),
      file,
      clusters: open.map(({ name }) => name),
    };
  });
}

/** `namesClusters` is true if the sources have several. */
export function describeQuestions(questions: readonly FactQuestion[], namesClusters = false): Blocks {
  if (questions[0] === undefined) return [];
  const place = questions[0].file ?? `${FACTS_FILE}, pass it with --facts`;
  const hints = [
    `Write the answers in ${place}, and run the command again.`,
    questions.some(({ fact }) => fact === 'queues') &&
      'For the queues, "definitions: FILE" can name an export instead.',
    namesClusters && 'Answers for a single deployment go under "deployments: { NAME: { ... } }".',
  ];
  return section(
    { id: 'questions', title: 'Questions' },
    questions.map(({ question, reason, line, clusters }, nth) =>
      field(
        `Q${nth + 1}`,
        `${question} ${reason}${namesClusters ? ` Open for ${clusters.join(', ')}.` : ''}`,
        code(line),
      ),
    ),
    field('Next', hints.filter(Boolean).join(' ')),
  );
}
