// Each contact with the node, also while the page is locked: sends finished entries, takes changes, and says what is left.
/** @import {Pack, Status} from './types.js' */
import {button, buttons, el, notice, Refusal, t} from './dom.js';
import {askStates} from './journal.js';
import {checkIn, home, inSendingOrder, SignInNeeded, send, Unreachable} from './node.js';
import {sendNotes} from './notes.js';
import {notePresence} from './presence.js';
import {allDrafts, read} from './store.js';
import {fetchUpdates} from './updates.js';

/** The node builds and audits every card to compare it, so a timer asks no more often than this. */
const refreshEvery = 5 * 60 * 1000;

export class Outbox {
  element = el('div', {role: 'status', id: 'outbox'});
  sent = 0;
  waiting = 0;
  user = '';
  isSending = false;
  afterSync = () => Promise.resolve();
  /** A request that came during a contact. @type {{forColleagues: boolean} | undefined} */
  next;
  refreshed = 0;
  /** @type {unknown} */
  error;

  /** @param {() => Pack | undefined} pack @param {() => void} onChanged */
  constructor(pack, onChanged) {
    this.pack = pack;
    this.onChanged = onChanged;
  }

  /** For a timer, and for a page that comes back into view. */
  async syncIfDue() {
    if (this.isSending) return;
    const isDue = Math.abs(Date.now() - this.refreshed) >= refreshEvery && (await read('vault')).length > 0;
    if (isDue || (await read('outbox')).length) await this.sync(false, isDue);
  }

  /** @param {boolean} [forColleagues] Their entries then wait at the node for a decision. */
  async sync(forColleagues = false, withRefresh = true) {
    if (this.isSending) {
      this.next = {forColleagues: forColleagues || Boolean(this.next?.forColleagues)};
      return;
    }
    this.isSending = true;
    this.error = undefined;
    try {
      await this.contact(forColleagues, withRefresh);
    } catch (error) {
      this.error = error;
    }
    const {next} = this;
    this.next = undefined;
    this.isSending = false;
    await this.draw();
    this.onChanged();
    await Promise.all([this.afterSync(), next && this.sync(next.forColleagues)]);
  }

  /** @param {boolean} forColleagues @param {boolean} withRefresh */
  async contact(forColleagues, withRefresh) {
    const before = this.sent;
    const status = await this.checkIn();
    sendNotes().catch(() => {}); // the next contact tries again
    // Side by side, so that a short contact carries danger both ways, and neither waits for photos or forms.
    const results = await Promise.allSettled([this.sendAll(forColleagues), withRefresh && this.refresh(status)]);
    const failed = results.find(result => result.status === 'rejected');
    if (failed) throw failed.reason;
    if (this.sent > before) await this.refresh(await this.checkIn());
  }

  async checkIn() {
    const status = await checkIn();
    this.user = status.user;
    this.waiting = status.waiting;
    if (status.forgot) this.onChanged();
    return status;
  }

  /** @param {Status} status */
  async refresh(status) {
    const saveStates = await askStates(status.user);
    await fetchUpdates(status);
    await saveStates();
    this.refreshed = Date.now();
    this.onChanged();
  }

  /** Looks at the outbox anew for each entry, because an urgent one may be finished meanwhile. @param {boolean} forColleagues */
  async sendAll(forColleagues) {
    const tried = new Set();
    for (;;) {
      const entry = inSendingOrder(await read('outbox')).find(e => !tried.has(e.id) && (forColleagues || e.writer === this.user));
      if (!entry) return;
      tried.add(entry.id);
      try {
        if (await send(entry)) this.sent++;
        notePresence();
        if (entry.urgent) this.onChanged();
      } catch (error) {
        if (error instanceof Unreachable || error instanceof SignInNeeded) throw error;
        this.error = error; // one refused entry must not hold up the others
      }
      await this.draw();
    }
  }

  /** @param {number} count @param {number} ofColleagues */
  unsentNotice(count, ofColleagues) {
    const why = this.error instanceof Refusal ? this.error.message : Boolean(this.error) && t('failed');
    const signIn = this.error instanceof SignInNeeded && el('a', {class: 'button', href: `/masuk?kembali=${home}`}, t('signin'));
    return notice('wait',
      el('div', {class: 'brief'},
        el('p', {}, el(this.pack() ? 'a' : 'span', this.pack() && {href: '#isian'}, el('b', {}, t('unsent', count))), ' ', why),
        signIn || button(t('send'), () => this.sync())),
      ofColleagues > 0 && el('p', {}, t('others', ofColleagues)),
      ofColleagues > 0 && buttons(button(t('others.send'), () => this.sync(true))));
  }

  /** Only unsent work gets a box. The rest is plain lines, so that the first screen still shows people. */
  async draw() {
    const entries = await read('outbox');
    const ofColleagues = entries.filter(entry => this.user && entry.writer !== this.user).length;
    const mustSignIn = !entries.length && this.error instanceof SignInNeeded;
    const drafts = await allDrafts();
    const hasUrgentDraft = drafts.some(draft => draft.urgent);
    const isUrgent = hasUrgentDraft || entries.some(entry => entry.urgent);
    const content = el('div', {},
      isUrgent && !this.pack() && notice('urgent', el('p', {}, el('b', {}, t('urgent')), ' ', hasUrgentDraft && t('urgent.draft'))),
      entries.length > 0 && this.unsentNotice(entries.length, ofColleagues),
      this.sent > 0 && el('p', {}, t(entries.length + drafts.length ? 'sent' : 'sent.all', this.sent)),
      mustSignIn && el('p', {}, el('a', {href: `/masuk?kembali=${home}`}, t('signin.update'))),
      this.waiting > 0 && el('p', {}, el('a', {href: '/lapangan/isian'}, el('b', {}, t('waiting', this.waiting)))));
    if (content.outerHTML !== this.element.innerHTML) this.element.replaceChildren(content);
  }
}
