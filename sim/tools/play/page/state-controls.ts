/** The parts that need no run: the scenario's name, its configuration, the seed, the settings, Undo and the command. */
import { element, fill } from '../../../../reports/script/dom.ts';
import { isChanged } from '../../adapters/playground/experiment.ts';
import { listCells } from '../../adapters/playground/plain-scenario.ts';
import { listConfigurations, listControls } from '../state/actions.ts';
import { chooseFileName, formatCommand } from '../state/saving.ts';
import { isSameRun, isUntouched, loadState, type PlayState, toExperiment } from '../state/state.ts';
import { describeCells } from '../text/descriptions.ts';
import { enable, type PageParts } from './parts.ts';
import { type Choosable, ScenarioPicker } from './scenario-picker.ts';
import { SeedField } from './seed-field.ts';
import { SettingsPanel } from './settings-panel.ts';
import type { PlayStore } from './store.ts';

export class StateControls {
  readonly settings: SettingsPanel;
  private readonly picker: ScenarioPicker;
  private readonly seedField: SeedField;
  private shown: PlayState | null = null;

  constructor(
    private readonly parts: PageParts,
    private readonly store: PlayStore,
    scenarios: readonly Choosable[],
  ) {
    const { settings, scenario, seed, cell, undo, redo, restart } = parts;
    this.settings = new SettingsPanel(settings, (action) => store.act(action));
    this.picker = new ScenarioPicker(scenario, scenarios, (chosen) =>
      store.act({ kind: 'open', experiment: { ...chosen, seed: null } }),
    );
    this.seedField = new SeedField(seed, (chosen) => store.act({ kind: 'seed', seed: chosen }));
    cell.addEventListener('change', () => store.act({ kind: 'configure', cell: Number(cell.value) }));
    undo.addEventListener('click', () => store.undo());
    redo.addEventListener('click', () => store.redo());
    restart.addEventListener('click', () => store.act({ kind: 'restart' }));
    addEventListener('keydown', (event) => this.press(event));
    this.showHistory();
  }

  showHistory(): void {
    const { parts, store } = this;
    enable(parts.undo, store.canUndo);
    enable(parts.redo, store.canRedo);
    enable(parts.restart, !isUntouched(store.state));
  }

  /** Reads the scenario, which takes too long for each key or each step of a drag. */
  show(): void {
    const { state } = this.store;
    if (this.shown !== null && isSameRun(this.shown, state)) return;
    this.shown = state;
    const scenario = loadState(state);
    this.picker.name(state.origin.file);
    this.seedField.show(state.seed ?? scenario?.seed ?? null);
    this.showConfigurations(state);
    document.title = `${chooseFileName(state)}, Watership`;
    if (scenario === null) return;
    this.settings.show(listControls(state));
    fill(
      this.parts.command,
      'Save the scenario, then rerun it from the same folder: ',
      element('code', {}, formatCommand(state)),
      scenario.expect !== null &&
        isChanged(toExperiment(state)) &&
        ' The saved file leaves out any expectation that your changes have broken.',
    );
  }

  private showConfigurations(state: PlayState): void {
    const { cell, cellName } = this.parts;
    const labels = describeCells(listConfigurations(state));
    const isTyped = listCells(state.text).length > 0;
    // After an edit, the label of a cell may no longer be true.
    const isEdited = !isTyped && state.text !== state.written;
    cell.closest('label')!.hidden = labels.length < 2;
    fill(
      cell,
      isEdited && element('option', { value: '', disabled: true }, 'edited'),
      ...labels.map((label, nth) => element('option', { value: nth }, label)),
    );
    cell.value = isEdited ? '' : String(isTyped ? 0 : state.cell);
    // A menu cannot wrap its text, so it lies unseen over this copy.
    cellName.textContent = cell.selectedOptions[0]?.text ?? '';
  }

  private press(event: KeyboardEvent): void {
    const key = event.key.toLowerCase();
    const isRedo = (key === 'z' && event.shiftKey) || (key === 'y' && event.ctrlKey);
    const isInField = event.target instanceof Element && event.target.closest('input') !== null;
    if (!(event.ctrlKey || event.metaKey) || event.altKey || isInField || (key !== 'z' && !isRedo)) return;
    event.preventDefault();
    if (isRedo) this.store.redo();
    else this.store.undo();
  }
}
