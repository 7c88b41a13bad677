// Checks a draft in stages: a run, single faults, the command's default search, and the single faults that those left out.
// If the selected variant passes, the other variants follow.
import {byId, scrollToDamage, showFix, showOutdated, showRun, showSearch, showStatus} from './results.js';
import {Cancelled, Simulator} from './simulator.js';

/** @typedef {import('./simulator.js').Draft} Draft */

const kTypingPauseMs = 300;
const kMostFaults = 2;  // the default of `ackboard search` and `ackboard fix`

/** @param {import('./simulator.js').Progress} progress */
function showCount({stage, done}) {
  byId('count').textContent = `${stage && stage + ': '}${done.toLocaleString('en')}`;
}

export class Checker {
  #simulator = new Simulator();
  #timer = 0;
  #onRun;
  /** What a fix must repair. @type {{draft: Draft, verdict: string, isOfSearch?: boolean} | undefined} */
  #failure;

  /** @param {(run: any) => void} onRun gets each run's result, or its errors */
  constructor(onRun) { this.#onRun = onRun; }

  get failsOnlyInSearch() { return this.#failure?.isOfSearch === true; }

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
    const {draft, verdict} = this.#failure;
    this.#stop();
    showStatus('busy', 'Looking for a fix…', 'cancel');
    this.#simulator.call('fix', draft, kMostFaults, showCount).then(fix => {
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
    if (run.outcome === 'fail') {
      this.#failure = {draft, verdict: 'This design violates a goal in the scenario’s own run.'};
      scrollToDamage('run');
    }
    const search = await this.#search(draft, '');
    showSearch(search);
    if (search.outcome === 'fail' && !this.#failure) {
      this.#failure = {draft, verdict: `This design ${search.verdict}.`, isOfSearch: true};
      scrollToDamage('search');
    }
    if (this.#failure) return showStatus('fail', this.#failure.verdict, 'fix');
    if (run.outcome !== 'pass' || search.outcome !== 'pass') return showStatus('inconclusive', 'Inconclusive. The reasons are below.');
    if (run.expects_failure) return showStatus('inconclusive', 'This design passes now, but the file still expects it to fail.', 'unexpect');
    const objection = await this.#objectionToFile(draft, run.variants);
    if (objection) showStatus(objection.state, `The selected variant passes the search, but variant “${objection.name}” ${objection.text}.`);
    else if (run.search_error) showStatus('inconclusive', run.search_error);
    else showStatus('pass', `This design ${search.verdict}.`);
  }

  /**
   * Finds a variant for which `ackboard run` or `ackboard search` would not pass the file. A failure outranks other reasons.
   * @param {Draft} draft @param {Record<string, any>[]} variants
   * @returns {Promise<{state: 'fail' | 'inconclusive', name: string, text: string} | undefined>}
   */
  async #objectionToFile(draft, variants) {
    let undecided;
    for (const {name, objection, outcome, can_search, must_pass} of variants) {
      if (objection && outcome !== 'inconclusive') return {state: 'fail', name, text: objection};
      if (objection || !can_search) undecided ??= {name, text: objection || 'has open values'};
      if (!must_pass || !can_search || !draft.variant || name === draft.variant) continue;
      const search = await this.#search({...draft, variant: name}, `Variant “${name}”: `);
      if (search.outcome === 'fail') return {state: 'fail', name, text: search.verdict};
      if (search.outcome !== 'pass') undecided ??= {name, text: 'is inconclusive'};
    }
    return undecided && {state: 'inconclusive', ...undecided};
  }

  /**
   * Single faults come first because they find most failures sooner. On long traffic, the preview and the default search
   * try them at chosen jobs. The other jobs can take minutes, so they come last.
   * @param {Draft} draft @param {string} prefix
   */
  async #search(draft, prefix) {
    const preview = await this.#searchWithCount('preview', draft, 1, prefix + 'Trying single faults…');
    if (preview.outcome === 'fail') return preview;
    const soFar = preview.outcome === 'pass' ? 'The single faults that were tried pass. ' : '';
    const pairs = await this.#searchWithCount('search', draft, kMostFaults, `${prefix}${soFar}Trying pairs of faults…`);
    if (pairs.outcome === 'fail' || (preview.outcome === 'pass' && !preview.may_skip_jobs)) return pairs;
    const verdict = pairs.outcome === 'pass' ? 'The default search passes. ' : '';
    const singles = await this.#searchWithCount('search', draft, 1, `${prefix}${verdict}Trying single faults at more jobs…`);
    return singles.outcome === 'fail' ? singles : pairs;
  }

  /** @param {'preview' | 'search'} call @param {Draft} draft @param {number} faults @param {string} status */
  #searchWithCount(call, draft, faults, status) {
    showStatus('busy', status, 'cancel');
    return this.#simulator.call(call, draft, faults, showCount);
  }
}
