/** A button that opens a list of scenarios, which can be searched by name, folder and description. */
import { button as buttonThat, element, whenClicked } from '../../../../reports/script/dom.ts';
import { type Html, html } from '../../../../reports/page/markup.ts';
import type { PlayExperiment } from '../../adapters/playground/experiment.ts';
import { readTopValue, renderDescription, stripHazardId, toSearchText } from '../text/descriptions.ts';
import { extractFirstSentence } from '../../../output/words/prose.ts';
import { arrowsWithin, refill } from './arrows.ts';

export type Choosable = Omit<PlayExperiment, 'seed'>;

interface PickerEntry {
  readonly scenario: Choosable;
  readonly folder: string;
  readonly name: string;
  readonly about: string;
}

export class ScenarioPicker {
  private readonly dialog = element('dialog', { class: 'picker', 'aria-label': 'Choose a scenario' });
  private readonly search = element('input', {
    type: 'search',
    placeholder: 'Search: partition, quorum, HAZ-8 …',
    'aria-label': 'Search scenarios',
  });
  private readonly list = element('div', {
    role: 'group',
    'aria-label': 'Scenarios. Use the arrow keys to move between them.',
  });
  private readonly count = element('p', { class: 'cut', role: 'status' });
  private readonly entries: readonly PickerEntry[];

  constructor(
    private readonly button: HTMLButtonElement,
    scenarios: readonly Choosable[],
    choose: (scenario: Choosable) => void,
  ) {
    this.entries = scenarios.map(toEntry);
    const { dialog, search, list, count } = this;
    const close = buttonThat(() => dialog.close(), {}, 'Close');
    dialog.append(element('div', { class: 'search' }, search, close), count, list);
    button.after(dialog);
    button.hidden = scenarios.length === 0;
    button.setAttribute('aria-haspopup', 'dialog');
    button.addEventListener('click', () => {
      this.show('');
      dialog.showModal();
    });
    whenClicked(list, 'file', (file) => {
      dialog.close();
      choose(scenarios.find((scenario) => scenario.file === file)!);
    });
    // A click beside the dialog counts as one on the dialog itself.
    dialog.addEventListener('click', ({ target }) => {
      if (target === dialog) dialog.close();
    });
    search.addEventListener('input', () => this.show(search.value));
    search.addEventListener('keydown', (event) => {
      const first = list.querySelector('button');
      if (event.key === 'Enter') first?.click();
      else if (event.key === 'ArrowDown') first?.focus();
      else return;
      event.preventDefault();
    });
    arrowsWithin(list);
  }

  name(file: string): void {
    const { name } = toEntry({ file, text: '' });
    this.button.textContent = name;
    this.button.setAttribute('aria-label', `Scenario: ${name}. Choose another`);
  }

  /** Lists the scenarios that have all of these words somewhere. */
  private show(words: string): void {
    this.search.value = words;
    const wanted = toSearchText(words).split(/\s+/);
    const found = this.entries.filter(({ folder, name, scenario: { text } }) => {
      const all = toSearchText(`${folder} ${name} ${text}`);
      return wanted.every((word) => all.includes(word));
    });
    // Scenarios with the words in their name come first.
    const named = found.filter(({ name }) => wanted.every((word) => toSearchText(name).includes(word)));
    const sorted = [...named, ...found.filter((entry) => !named.includes(entry))];
    this.count.textContent = `${found.length} of ${this.entries.length} scenarios`;
    refill(this.list, ...sorted.map(renderOption));
  }
}

function renderOption({ scenario, folder, name, about }: PickerEntry): Html {
  return html`<button type="button" data-file="${scenario.file}">
    <b>${name}</b><small>${folder}</small><span>${renderDescription(about)}</span>
  </button>`;
}

function toEntry(scenario: Choosable): PickerEntry {
  const [folder = '', file = ''] = scenario.file.split('/').slice(-2);
  const about = extractFirstSentence(stripHazardId(readTopValue(scenario.text, 'description')));
  return { scenario, folder, name: (file === '' ? folder : file).replace(/\.ya?ml$/, ''), about };
}
