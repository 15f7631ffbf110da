/**
 * The layout of the page: the timeline, the answer and the editor beside the cluster and the settings, then seeds.
 */
import { fill } from '../../../../reports/script/dom.ts';
import { type Html, html } from '../../../../reports/page/markup.ts';

type Buttons = 'undo' | 'redo' | 'restart' | 'save' | 'link' | 'addFault' | 'removeFault';
type OutcomePartName =
  | 'now'
  | 'was'
  | 'said'
  | 'notice'
  | 'wrong'
  | 'why'
  | 'metrics'
  | 'services'
  | 'keyEvents'
  | 'rules'
  | 'command';
type ToolPartName =
  | 'version'
  | 'cellName'
  | 'picture'
  | 'caption'
  | 'menu'
  | 'charts'
  | 'settings'
  | 'seeds'
  | 'impact'
  | 'editor';

/** The parts by their names in the markup below. `said` is read out by screen readers after a change. */
export interface PageParts extends Readonly<Record<Buttons | OutcomePartName | ToolPartName, HTMLElement>> {
  readonly scenario: HTMLButtonElement;
  readonly cell: HTMLSelectElement;
  readonly seed: HTMLInputElement;
  readonly about: HTMLDetailsElement;
  readonly fault: HTMLSelectElement;
  readonly impactStep: HTMLSelectElement;
}

/** Makes the parts, puts them into `root` and returns them. */
export function createParts(root: HTMLElement): PageParts {
  fill(
    root,
    html`<header class="bar">
        <p class="brand">Watership</p>
        <button type="button" data-part="scenario" title="Choose another scenario"></button>
        <span class="version" data-part="version"></span>
        <label
          >Configuration<span class="wrapping-menu"
            ><select data-part="cell"></select
            ><span data-part="cellName" aria-hidden="true"></span></span
        ></label>
        <label title="Another seed changes the timing, and may change the outcome"
          >Seed<input data-part="seed" type="number" step="1"
        /></label>
        <button type="button" data-part="save" title="Download as YAML">Save scenario</button>
        <button type="button" data-part="link" title="The link contains the whole scenario">Copy link</button>
      </header>
      <details class="about" data-part="about" hidden></details>
      <div class="now">
        <div class="changes">
          <button type="button" data-part="undo" title="Ctrl+Z" aria-disabled="true">Undo</button>
          <button type="button" data-part="redo" title="Ctrl+Shift+Z" aria-disabled="true">Redo</button>
          <button type="button" data-part="restart" title="Discard all changes" aria-disabled="true">
            Start over
          </button>
        </div>
        <header data-part="now"></header>
        <p class="was" data-part="was"></p>
        <p class="notice" data-part="notice" role="status"></p>
        <p class="wrong" data-part="wrong" role="alert" hidden></p>
      </div>
      <p class="unseen" data-part="said" role="status"></p>
      <div class="bench">
        <div class="stage">
          <div class="when">
            ${renderHeading('Timeline', 'drag a fault to move or resize it; click to place the next one')}
            <p class="fault-bar" data-plays>
              <label>Selected fault<select data-part="fault"></select></label>
              <button type="button" data-part="removeFault" aria-disabled="true">Remove</button>
            </p>
            <section id="timeline" data-part="charts" data-plays aria-label="Timeline"></section>
          </div>
          <div data-part="services"></div>
          <div class="text">
            <div class="reasons" data-part="why"></div>
            <section>
              ${renderHeading('Scenario', 'edit the YAML directly')}
              <div data-part="editor"></div>
            </section>
          </div>
          <div class="counts" data-part="metrics"></div>
        </div>
        <div class="beside">
          <div class="cluster" data-plays>
            <div class="replay" data-part="picture"></div>
            <p class="caption" data-part="caption"></p>
            <p class="add-fault">
              <button type="button" data-part="addFault">Add a fault</button> <small>or select a node</small>
            </p>
            <div class="menu" data-part="menu" role="group" hidden></div>
          </div>
          <section class="panel turn" data-plays>
            ${renderHeading('Change a setting', 'each previews its outcome')}
            <div data-part="settings"></div>
          </section>
        </div>
      </div>
      <div class="chance" data-plays>
        <section class="panel">
          ${renderHeading('Other seeds', 'the same scenario, run 30 times')}
          <div data-part="seeds"></div>
        </section>
        <section class="panel">
          ${renderHeading('Impact by fault timing', '')}
          <select data-part="impactStep" aria-label="Fault" hidden></select>
          <div data-part="impact"></div>
        </section>
      </div>
      <section>
        ${renderHeading('What happened', '')}
        <div data-part="keyEvents"></div>
      </section>
      <div data-part="rules"></div>
      <footer class="share"><p data-part="command"></p></footer>`,
  );
  const named = [...root.querySelectorAll<HTMLElement>('[data-part]')];
  return Object.fromEntries(named.map((part) => [part.dataset['part'], part]));
}

/** Turns a button on or off. A button that is off keeps the keyboard's focus, which `disabled` would take away. */
export function enable(button: HTMLElement, isOn: boolean): void {
  button.setAttribute('aria-disabled', String(!isOn));
}

function renderHeading(title: string, words: string): Html {
  return html`<h2>${title} <small>${words}</small></h2>`;
}
