/** The charts of the playground, which are replaced after each run and keep the range that the reader has chosen. */
import type { LiveOutcome } from '../draw-live.ts';
import type { TimeRange } from '../outcomes/time-range.ts';
import type { ChartData } from '../views/chart-data.ts';
import { type FaultPlace, listFaultPlaces } from '../views/faults.ts';
import type { ChartScene } from '../views/scene.ts';
import { ChartStack } from './chart-stack.ts';
import { MomentPanel } from './moment-panel.ts';
import { formatZoom, parsePlace, readChartsPlace } from '../trace/place.ts';

/** The row of faults as it is drawn, for a page that lays its own controls over it. */
export interface DrawnAxis {
  /** The element that holds the row. The next drawing replaces it. */
  readonly plot: HTMLElement;
  readonly fromUs: number;
  readonly endUs: number;
  readonly faults: readonly FaultPlace[];
}

interface PlayedChartsActions {
  /** Called with the moment under the pointer; null if the pointer has left the charts. */
  readonly point: (us: number | null) => void;
  /** Called after the charts have been redrawn for another range or width. */
  readonly redrawn: (axis: DrawnAxis) => void;
  /** Called when the reader has chosen another range. */
  readonly zoomed: () => void;
}

/** Shows the charts of a run in `place`, with zoom and with the values of the moment under the pointer. */
export class PlayedCharts {
  private readonly panel: MomentPanel;
  private data: ChartData | null = null;
  private stack: ChartStack | null = null;
  /** The range as it was chosen, although a shorter run cannot show it. Null: the whole run. */
  private zoom: TimeRange | null = null;

  /** `hint` is displayed while the pointer is elsewhere. */
  constructor(
    private readonly place: HTMLElement,
    hint: string,
    private readonly actions: PlayedChartsActions,
  ) {
    this.panel = new MomentPanel(() => this.data!, hint, null);
  }

  /** Replaces the charts with those of another run. */
  show({ charts, data }: LiveOutcome): DrawnAxis {
    const { place, panel, actions } = this;
    this.data = data;
    place.innerHTML = charts;
    place.append(panel.element);
    const stack = new ChartStack(place.querySelector('.stack')!, () => data, {
      point: (us) => {
        panel.point(us);
        actions.point(us);
      },
      drawn: (scene) => actions.redrawn(this.describeAxis(scene)),
      zoomed: (zoom) => {
        this.zoom = zoom;
        actions.zoomed();
      },
    });
    this.stack = stack;
    stack.showZoom(this.zoom);
    return this.describeAxis(stack.scene);
  }

  /** The chosen range as a part of an address, such as `from=12.5&to=17.5`. Null if the whole run is shown. */
  saveZoom(): string | null {
    return this.zoom && formatZoom(this.zoom);
  }

  /** Shows the range in the part of an address after `#`, or the whole run if it names none. */
  restoreZoom(fragment: string): void {
    this.zoom = readChartsPlace(parsePlace(fragment)).zoom;
    this.stack?.showZoom(this.zoom);
  }

  private describeAxis(scene: ChartScene): DrawnAxis {
    const plot = this.place.querySelector<HTMLElement>('.row-faults .plot')!;
    return { plot, fromUs: scene.fromUs, endUs: scene.endUs, faults: listFaultPlaces(scene) };
  }
}
