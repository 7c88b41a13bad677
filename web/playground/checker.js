// Checks a draft in stages: a run, a search of single faults, and then the command's default search of pairs.
import {showFix, showOutdated, showRun, showSearch, showStatus} from './results.js';
import {Cancelled, Simulator} from './simulator.js';

/** @typedef {import('./simulator.js').Draft} Draft */

const kTypingPauseMs = 300;

export class Checker {
  #simulator = new Simulator();
  #timer = 0;
  #onRun;
  /** What a fix must repair. @type {{draft: Draft, faults: number, verdict: string} | undefined} */
  #failure;

  /** @param {(run: any) => void} onRun gets each run's result, or its errors */
  constructor(onRun) { this.#onRun = onRun; }

  /** Abandons the work on any earlier draft. @param {Draft} draft */
  check(draft) {
    this.#stop();
    this.#failure = undefined;
    showOutdated();
    showStatus('busy', 'Running…', 'cancel');
    this.#timer = window.setTimeout(() => this.#runStages(draft).catch(error => this.#report(error)), kTypingPauseMs);
  }

  /** @param {Error} error */
  abort(error) {
    this.#stop();
    showOutdated();
    this.#report(error);
  }

  cancel() {
    this.#stop();
    if (this.#failure) showStatus('fail', this.#failure.verdict, 'fix', 'again');
    else showStatus('inconclusive', 'Cancelled. The check is incomplete.', 'again');
  }

  /** @param {(text: string) => void} apply */
  fix(apply) {
    if (!this.#failure) return;
    const {draft, faults, verdict} = this.#failure;
    this.#stop();
    showStatus('busy', 'Looking for a fix…', 'cancel');
    this.#simulator.call('fix', draft, faults).then(fix => {
      showStatus('fail', verdict);
      showFix(fix, apply);
    }, error => this.#report(error));
  }

  #stop() {
    clearTimeout(this.#timer);
    this.#simulator.cancel();
  }

  /** @param {Error} error */
  #report(error) {
    if (!(error instanceof Cancelled)) showStatus('error', error.message, 'again');
  }

  /** @param {Draft} draft */
  async #runStages(draft) {
    const run = await this.#simulator.call('run', draft);
    this.#onRun(run);
    if (run.errors) return showStatus('error', `The scenario has ${run.errors.length === 1 ? 'an error' : run.errors.length + ' errors'}.`);
    showRun(run);
    if (!run.can_search) return showStatus('inconclusive', 'Inconclusive: some values are still open.');
    draft = {...draft, variant: run.variant};
    // A search leaves out the scenario's own faults, so it can pass although the run fails.
    if (run.outcome === 'fail') this.#failure = {draft, faults: 1, verdict: 'This design violates a goal in the scenario’s own run.'};
    let search = await this.#search(draft, 1, 'Trying every single fault…');
    if (search.outcome === 'pass' && !this.#failure) search = await this.#search(draft, 2, 'Single faults pass. Trying pairs of faults…');
    if (this.#failure) showStatus('fail', this.#failure.verdict, 'fix');
    else if (run.outcome === 'pass' && search.outcome === 'pass') showStatus('pass', `This design ${search.verdict}.`);
    else showStatus('inconclusive', 'Inconclusive. The reasons are below.');
  }

  /** @param {Draft} draft @param {number} faults @param {string} progress */
  async #search(draft, faults, progress) {
    showStatus('busy', progress, 'cancel');
    const search = await this.#simulator.call('search', draft, faults);
    showSearch(search);
    if (search.outcome === 'fail') this.#failure ??= {draft, faults, verdict: `This design ${search.verdict}.`};
    return search;
  }
}
