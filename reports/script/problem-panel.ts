/** Lets the reader select a problem under "Why", and lists its messages below the lanes. */
import { unpackRows } from '../data/rows.ts';
import { selectRanges } from '../outcomes/ranges.ts';
import type { TimeRange } from '../outcomes/time-range.ts';
import type { PageData } from '../page-data.ts';
import { formatTime } from '../page/format.ts';
import { markUpNames } from '../page/mark-up-names.ts';
import { html } from '../page/markup.ts';
import type { SelectableProblem } from '../sections/problems.ts';
import type { MarkedLanes } from '../views/marked-lanes.ts';
import { renderDamageList } from './damage-list.ts';
import { button, type Child, element, fill, readJson } from './dom.ts';
import type { MessageLists } from './message-list.ts';

interface ProblemActions {
  /** Called with the key of a problem; empty for none. */
  readonly choose: (key: string) => void;
  readonly zoom: (range: TimeRange) => void;
}

/** A sentence of "Why", with the problems of all services that share it. */
interface ProblemStatement {
  readonly problems: readonly SelectableProblem[];
  readonly control: HTMLElement;
}

/** The share of a period that a zoom shows before it, and after it. */
const MARGIN_SHARE = 0.1;

export class ProblemPanel {
  /** The lanes of the selected sentence; null if none is selected. */
  marked: MarkedLanes | null = null;
  private readonly panel = element('section', {
    class: 'problem-panel',
    'aria-label': 'The selected problem',
    tabindex: -1,
    hidden: true,
  });
  private readonly statements: readonly ProblemStatement[];
  private shown = '';

  constructor(
    private readonly page: PageData,
    private readonly lists: MessageLists,
    private readonly actions: ProblemActions,
  ) {
    const all = unpackRows(readJson('problem-data')) as readonly SelectableProblem[];
    const byKey = new Map(all.map((problem) => [problem.key, problem]));
    this.statements = [...document.querySelectorAll<HTMLElement>('.halves [data-problems]')].map((item) => {
      const problems = (JSON.parse(item.dataset['problems']!) as string[]).map((key) => byKey.get(key)!);
      const control = button(
        () => this.toggle(problems),
        { class: 'show-problem', 'aria-pressed': 'false', 'aria-label': `Show: ${problems[0]!.title}` },
        'Show',
      );
      (item.querySelector(':scope > p:first-child') ?? item).prepend(control);
      return { problems, control };
    });
    document.querySelector('.halves')!.before(this.panel);
    this.panel.addEventListener('keydown', ({ key }) => key === 'Escape' && this.close());
  }

  /** Selects the problem with this key and lists its messages. An unknown key clears the selection. */
  show(key: string): void {
    if (key === this.shown) return;
    this.shown = key;
    const statement = this.findStatement();
    for (const each of this.statements) each.control.setAttribute('aria-pressed', String(each === statement));
    this.panel.hidden = statement === undefined;
    this.marked = statement ? joinLanes(statement.problems) : null;
    if (statement === undefined) return fill(this.panel);
    const problem = statement.problems.find((each) => each.key === key)!;
    fill(
      this.panel,
      button(() => this.close(), { class: 'close' }, 'Close'),
      html`<h2>${markUpNames(problem.title)}</h2>`,
      statement.problems.length > 1 && this.createMenu(statement.problems),
      ...this.renderMessages(problem),
    );
  }

  private findStatement(): ProblemStatement | undefined {
    return this.statements.find(({ problems }) => problems.some(({ key }) => key === this.shown));
  }

  private toggle(problems: readonly SelectableProblem[]): void {
    if (problems === this.findStatement()?.problems) return this.close();
    this.actions.choose(problems[0]!.key);
    this.panel.focus({ preventScroll: true });
    // Scrolls to the list, and then to the marked lanes, so that these stay visible if the window is too low for both.
    this.panel.scrollIntoView({ block: 'end' });
    document.querySelector('.lane-mark')?.scrollIntoView({ block: 'nearest' });
  }

  private close(): void {
    const { control } = this.findStatement()!;
    this.actions.choose('');
    control.focus();
  }

  private createMenu(problems: readonly SelectableProblem[]): Child {
    const options = problems.map(({ key, title }) =>
      element('option', { value: key, selected: key === this.shown }, title),
    );
    const menu = element('select', {}, ...options);
    menu.addEventListener('change', () => {
      this.actions.choose(menu.value);
      this.panel.querySelector('select')!.focus({ preventScroll: true });
    });
    return element('p', {}, element('label', {}, `One of ${problems.length}: `, menu));
  }

  private renderMessages({ title, entries, messages, period }: SelectableProblem): readonly Child[] {
    if (entries) return [renderDamageList(title, entries, this.page)];
    if (messages === undefined) return [html`<p class="cut">This problem has no list of messages.</p>`];
    if (period === undefined) return [this.lists.render(messages)];
    const marginUs = Math.round((period.toUs - period.fromUs) * MARGIN_SHARE);
    const range = { fromUs: Math.max(0, period.fromUs - marginUs), toUs: period.toUs + marginUs };
    const { data } = this.lists;
    const hasMessages = selectRanges(data, messages)?.length !== 0;
    return [
      element(
        'p',
        {},
        `From ${formatTime(period.fromUs, 1)} to ${formatTime(period.toUs, 1)}. `,
        hasMessages && 'These messages were published meanwhile. ',
        button(() => this.actions.zoom(range), {}, 'Zoom to this period'),
      ),
      hasMessages && this.lists.render(messages),
    ];
  }
}

function joinLanes(problems: readonly SelectableProblem[]): MarkedLanes {
  const all = problems.map(({ lanes }) => lanes);
  return {
    workloads: all.flatMap(({ workloads }) => workloads),
    heirs: all.flatMap(({ heirs }) => heirs),
    queues: all.flatMap(({ queues }) => queues),
    nodes: all.flatMap(({ nodes }) => nodes),
    outcomes: all.flatMap(({ outcomes }) => outcomes),
  };
}
