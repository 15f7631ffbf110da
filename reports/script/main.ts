/**
 * The script of a report. If the browser lacks a feature, the page stays as it was written and says that the browser is
 * too old.
 */
import { type DecodedFlow, unpackFlow, unpackIdRanges } from '../data/flow.ts';
import { unpackRows } from '../data/rows.ts';
import type { TimeRange } from '../outcomes/time-range.ts';
import type { PageData } from '../page-data.ts';
import { alignRuns } from '../views/align-runs.ts';
import type { ChartData } from '../views/chart-data.ts';
import { ChartStack, type ChartStackActions } from './chart-stack.ts';
import { ClusterView } from './cluster-view.ts';
import { addAnswerButton, addCopyButton, addLinkButton, addPictureButton } from './copying.ts';
import { getById, readJson, whenClicked } from './dom.ts';
import { ExplorerView } from './explorer-view.ts';
import { FilterControls } from './filter-controls.ts';
import { listenForKeys } from './keys.ts';
import { LifeView } from './life-view.ts';
import { MomentPanel } from './moment-panel.ts';
import { reveal, showTab, findAnchorTab, findView, linkSelection } from './tabs.ts';
import {
  formatChartsFragment,
  formatSearchFragment,
  listSelectionParts,
  type ChartsPlace,
  readMessageSearch,
  readChartsPlace,
  type PageLocation,
  parsePlace,
  TAB_OF_VIEW,
  type PageView,
} from '../trace/place.ts';
import type { Tab } from '../page/tab-names.ts';
import { ProblemPanel } from './problem-panel.ts';
import { ReplayView } from './replay-view.ts';
import { addQueueTableControls } from './queue-table.ts';
import { openRuleCards } from './rule-card.ts';
import { isModern, readBytesBlock, sayTooOld, startPlay } from './start-play.ts';
import { covers } from '../replay/periods.ts';
import type { Replay } from '../replay/replay.ts';
import { drawRunPicture, type RunPictureWords } from '../picture/run-picture.ts';
import { type ChartFilter, NO_FILTER, isFiltering } from '../outcomes/select.ts';
import { FilteredParts } from './filtered-parts.ts';
import { MessageLists } from './message-list.ts';
import { type MessageSelection, nameFilter } from '../outcomes/words.ts';
import type { RowListing } from '../../sim/output/report-data/format/run-report.ts';
import { filterFigures } from '../sections/counted-figures.ts';
import { resolveFilter } from '../views/filter.ts';
import { describeZoom } from '../views/scene.ts';
import { addGraphControls } from './graph-controls.ts';
import type { ServiceGraph } from '../../sim/analysis/result/services.ts';

type ChartTab = 'overview' | 'charts';

/** The section that a view stands for within its tab. */
const SECTIONS: Readonly<Partial<Record<PageView, string>>> = {
  story: 'story',
  cluster: 'cluster-views',
  rules: 'rules',
};

class ReportPage {
  private readonly data = readJson('run-data') as PageData;
  private readonly chartData = unpackRows(readJson('chart-data')) as ChartData;
  private readonly runs = alignRuns([
    this.chartData,
    ...['recovered-chart-data', 'fixed-chart-data'].flatMap(readOtherRun),
  ]);
  private readonly incident = this.runs[0]!.incident ?? null;
  private readonly clusterView = new ClusterView(this.data);
  /** A system has none. */
  private readonly replay =
    document.getElementById('replay-data') &&
    new ReplayView(unpackRows(readJson('replay-data')) as Replay, {
      shown: (us) => this.showMoment(us),
      pinned: (us) => this.goToCharts('charts', { pinnedUs: us }),
    });
  private readonly panel = new MomentPanel(
    () => this.chartData,
    'Hover for the values at any moment, click to pin it, and drag to zoom. Press ? for keyboard shortcuts.',
    () => this.goToCharts('charts', { pinnedUs: null }),
  );
  private readonly charts = {
    overview: this.chartsIn('overview', '.run-timelines', this.runs),
    charts: this.chartsIn('charts', '#timeline', [this.chartData], {
      point: (us) => {
        this.panel.point(us);
        this.replay?.preview(us);
      },
      choose: (us) => this.goToCharts('charts', { pinnedUs: us }),
    }),
  };
  private readonly listed = {
    ...this.chartData,
    listings: unpackRows(readJson('listing-data')) as readonly RowListing[],
  };
  private readonly lists = new MessageLists(this.data, this.listed);
  private readonly problems = new ProblemPanel(this.data, this.lists, {
    choose: (problem) => this.goToCharts('overview', { problem, filter: NO_FILTER }),
    zoom: (zoom) => this.goToCharts('overview', { zoom }),
  });
  private readonly graphs = [
    this.data.services?.graph,
    ...(readJson('other-graphs') as readonly (ServiceGraph | null)[]).map((graph) => graph ?? undefined),
  ];
  private readonly parts = new FilteredParts(this.runs, this.graphs, (filter) => this.chooseFilter(filter));
  private readonly menus = ['.run-timelines', '#timeline', '#messages'].map((section) => {
    const menus = new FilterControls(this.chartData, (filter) => this.chooseFilter(filter));
    document.querySelector(`${section} .below-stack`)!.append(menus.element);
    return menus;
  });
  private lifeView: LifeView | null = null;
  private explorerView: ExplorerView | null = null;
  private flow: DecodedFlow | null = null;
  private tab: Tab = 'overview';
  private view: PageView | null = null;
  private place: ChartsPlace = { pinnedUs: null, zoom: null, filter: NO_FILTER };
  /** The range that all tabs show; null for the whole run. */
  private range: TimeRange | null = null;
  private filter = NO_FILTER;
  private isPlayed = false;

  constructor() {
    getById('timeline').querySelector('.below-stack')!.after(this.panel.element);
    for (const source of document.querySelectorAll<HTMLElement>('.mermaid pre, .to-copy dd > code, .command'))
      addCopyButton(source);
    addPictureButton(() =>
      drawRunPicture(
        this.charts.overview.map(({ scene }) => scene),
        this.describePicture(),
      ),
    );
    addLinkButton();
    addAnswerButton(readJson('answer-text') as string);
    if (this.data.services)
      addGraphControls(this.data.services, this.data, readJson('picture-data') as RunPictureWords);
    openRuleCards();
    addQueueTableControls();
    whenClicked(document.body, 'messages', (json) => this.openMessages(JSON.parse(json) as MessageSelection));
    listenForKeys(() => !this.isPlayed);
    addEventListener('click', keepPlace, { capture: true });
    addEventListener('hashchange', () => this.follow());
    document.getElementById('change-it')?.addEventListener('click', () => this.play());
    this.select(null);
    this.follow();
  }

  private chartsIn(
    tab: ChartTab,
    selector: string,
    runs: readonly ChartData[],
    actions: ChartStackActions = {},
  ) {
    const section = document.querySelector(selector)!;
    const boxes = section.querySelectorAll<HTMLElement>('.stack');
    const ofWrittenRun: ChartStackActions = {
      ...actions,
      openMessages: (selection) => this.openMessages(selection),
    };
    // An address without a range opens on the incident, so the whole run needs one.
    const endUs = Math.max(...this.runs.map((run) => run.endUs));
    const wholeRun = this.incident && { fromUs: 0, toUs: endUs };
    return runs.map(
      (run, nth) =>
        new ChartStack(boxes[nth]!, () => run, {
          zoomed: (zoom) => this.goToCharts(tab, { zoom: zoom ?? wholeRun }),
          ...(nth === 0 && ofWrittenRun),
        }),
    );
  }

  private describePicture(): RunPictureWords {
    const { filter, runs, graphs } = this;
    const stack = this.charts.overview[0]!;
    const { second, ...words } = readJson('picture-data') as RunPictureWords;
    return {
      ...words,
      figures: filterFigures(words.figures, runs[0]!, filter, graphs[0]),
      remarks: [
        ...(isFiltering(filter) ? [`The figures and lanes show only ${nameFilter(filter)}.`] : []),
        ...(stack.isZoomed ? [describeZoom(stack.scene)] : []),
        ...words.remarks,
      ],
      ...(second && {
        second: { ...second, figures: filterFigures(second.figures, runs.at(-1)!, filter, graphs.at(-1)) },
      }),
    };
  }

  private openMessages(selection: MessageSelection): void {
    this.lists.open({ filter: this.filter, ...selection });
  }

  private chooseFilter(filter: ChartFilter): void {
    const { tab, range: zoom } = this;
    if (tab === 'overview' || tab === 'charts') return this.goToCharts(tab, { filter, problem: '' });
    history.pushState({ scrollY }, '', formatSearchFragment(this.lifeView!.search, { zoom, filter }));
    this.follow();
  }

  private follow(): void {
    // An address with `#play=` holds this run with a reader's changes, so the playground opens.
    if (location.hash.startsWith('#play=')) this.play();
    if (this.isPlayed) return;
    const place = parsePlace(location.hash.slice(1));
    const view = findView(place);
    const anchor = place.line === null ? place.anchor : `L${place.line}`;
    const isSameView = view === this.view;
    this.view = view;
    this.tab = view === null ? (findAnchorTab(anchor ?? '', this.tab) ?? 'overview') : TAB_OF_VIEW[view];
    showTab(this.tab);
    this.fill(place);
    const section = view === null ? undefined : SECTIONS[view];
    if (view === 'rules') getById('rules').querySelector('details')!.open = true;
    if (view === null && anchor !== null) reveal(anchor);
    else if (section !== undefined && !isSameView) getById(section).scrollIntoView();
    else if (this.tab === 'overview' && (this.range !== null || this.problems.marked !== null))
      document.querySelector('.run-timelines')!.scrollIntoView();
    else if (place.message !== null) getById('life').scrollIntoView();
    else if (section === undefined && place.view === null) scrollTo(0, 0);
    const left = readScrollPosition(history.state);
    if (left !== null) scrollTo(0, left);
  }

  /** Fills the visible tab. The message and event views are made when they are first needed. */
  private fill(place: PageLocation): void {
    const { tab, data } = this;
    const { pinnedUs, zoom, filter: named, problem } = readChartsPlace(place);
    const filter = resolveFilter(this.chartData, named);
    if (tab === 'overview' || tab === 'charts') this.showCharts(tab, { pinnedUs, zoom, filter, problem });
    if (tab === 'life') this.showMessages(place, zoom, filter);
    // A link to a line, a rule or a moment names nothing else, and keeps the selected range and filter.
    if (tab === 'scenario' && place.more.size > 0) this.select(zoom, filter);
    if (tab === 'explorer') {
      if (place.more.size > 0) this.filter = filter;
      this.explorerView ??= new ExplorerView(data, this.readFlow(), (range) => {
        this.select(range);
        return listSelectionParts({ zoom: null, filter: this.filter }, 'explorer');
      });
      this.explorerView.show(place.timeUs, place.more);
    }
  }

  private showMessages(place: PageLocation, zoom: TimeRange | null, filter: ChartFilter): void {
    // A link to a message names nothing else, and keeps the selected range and filter.
    const isLinked = place.message !== null && place.more.size === 0 && history.state === null;
    if (!isLinked) this.select(zoom, filter);
    this.lifeView ??= new LifeView(this.data, this.readFlow(), this.listed, this.lists, () =>
      this.keepSearch(),
    );
    this.lifeView.show(readMessageSearch(place), this.range, this.filter);
    if (isLinked) this.keepSearch();
  }

  private keepSearch(): void {
    const fragment = formatSearchFragment(this.lifeView!.search, { zoom: this.range, filter: this.filter });
    history.replaceState(history.state ?? {}, '', fragment);
  }

  private select(range: TimeRange | null, filter = this.filter): void {
    this.range = range;
    this.filter = filter;
    linkSelection(range, filter);
    for (const menus of this.menus) menus.show(filter);
    this.parts.show(filter);
    this.parts.markWholeRun(range !== null);
  }

  private showCharts(tab: ChartTab, place: ChartsPlace): void {
    const { pinnedUs, zoom, filter } = place;
    const stacks = this.charts[tab];
    this.place = place;
    this.select(zoom, filter);
    const { incident } = this;
    const isElsewhere = incident !== null && pinnedUs !== null && !covers(incident, pinnedUs);
    for (const stack of stacks) {
      stack.showFilter(filter);
      stack.showZoom(zoom ?? (isElsewhere ? null : incident));
    }
    if (tab === 'overview') {
      this.problems.show(place.problem ?? '');
      for (const stack of stacks) stack.showMarks(this.problems.marked);
      return stacks[0]!.showMoment(pinnedUs);
    }
    this.replay?.show(pinnedUs);
    // A pin can lie after the replay's end.
    if (!this.replay || pinnedUs !== null) this.showMoment(pinnedUs ?? (readJson('worst-moment') as number));
    this.parts.markEvents(zoom);
    this.panel.pin(pinnedUs);
  }

  /** The replay, the line on the charts and the status of the nodes always show the same moment. */
  private showMoment(us: number): void {
    this.charts.charts[0]!.showMoment(us);
    this.clusterView.show(us);
  }

  /** Each pinned moment, zoom, filter and problem has an address, so that Back undoes it. The page does not scroll. */
  private goToCharts(tab: ChartTab, change: Partial<ChartsPlace>): void {
    const place = { ...this.place, ...change };
    const fragment = formatChartsFragment(place, tab);
    if (location.hash !== fragment) {
      history.replaceState({ scrollY }, '');
      history.pushState({ scrollY }, '', fragment);
    }
    this.showCharts(tab, place);
  }

  /** The steps of the messages. A million steps take a moment to read. */
  private readFlow(): DecodedFlow {
    if (this.flow !== null) return this.flow;
    return (this.flow = unpackFlow(unpackIdRanges(this.data.flow), readBytesBlock('flow-data')));
  }

  private play(): void {
    if (this.isPlayed) return;
    this.isPlayed = true;
    startPlay();
  }
}

/** The scroll position that this entry of the browser's history holds; null for a new entry. */
function readScrollPosition(state: unknown): number | null {
  return typeof state === 'object' && state !== null && 'scrollY' in state ? Number(state.scrollY) : null;
}

/**
 * Stores the scroll position before a link is followed, so that "Back" leads to the link and not to the top of its
 * view.
 */
function keepPlace(event: MouseEvent): void {
  if (event.target instanceof Element && event.target.closest('a[href^="#"]') !== null)
    history.replaceState({ scrollY }, '');
}

/** Empty if the page does not have that run. */
function readOtherRun(id: string): readonly ChartData[] {
  return document.getElementById(id) === null ? [] : [unpackRows(readJson(id)) as ChartData];
}

if (isModern()) void new ReportPage();
else sayTooOld();
