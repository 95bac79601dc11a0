// Sends finished entries, also while the page is locked, and says what is left.
/** @import {Pack} from './types.js' */
import {dangerAlert} from './danger.js';
import {button, buttons, el, notice, Refusal, t} from './dom.js';
import {checkIn, home, inSendingOrder, SignInNeeded, send, Unreachable} from './node.js';
import {read} from './store.js';

export class Outbox {
  element = el('div', {role: 'status', id: 'outbox'});
  sent = 0;
  waiting = 0;
  user = '';
  isSending = false;
  afterSync = () => Promise.resolve();
  /** @type {unknown} */
  error;

  /** @param {() => Pack | undefined} pack @param {() => void} onForgotten */
  constructor(pack, onForgotten) {
    this.pack = pack;
    this.onForgotten = onForgotten;
  }

  /** @param {boolean} [forColleagues] Their entries then wait at the node for a decision. */
  async sync(forColleagues = false) {
    if (this.isSending) return;
    this.isSending = true;
    this.error = undefined;
    try {
      const before = this.sent;
      await this.checkIn();
      await this.sendAll(forColleagues);
      if (this.sent > before) await this.checkIn();
    } catch (error) {
      this.error = error;
    }
    this.isSending = false;
    await this.draw();
    await this.afterSync();
  }

  async checkIn() {
    const status = await checkIn();
    this.user = status.user;
    this.waiting = status.waiting;
    if (status.forgot) this.onForgotten();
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
    return notice('wait', el('p', {}, el('b', {}, t('unsent', count)), ' ', why),
      ofColleagues > 0 && el('p', {}, t('others', ofColleagues)),
      buttons(signIn || button(t('send'), () => this.sync()), ofColleagues > 0 && button(t('others.send'), () => this.sync(true))));
  }

  async draw() {
    const entries = await read('outbox');
    const pack = this.pack();
    const ofColleagues = entries.filter(entry => this.user && entry.writer !== this.user).length;
    const content = el('div', {},
      pack && entries.some(entry => entry.urgent) && dangerAlert([], pack),
      entries.length > 0 && this.unsentNotice(entries.length, ofColleagues),
      this.sent > 0 && notice('good', t(entries.length ? 'sent' : 'sent.all', this.sent)),
      this.waiting > 0 && notice('bad', el('a', {href: '/lapangan/isian'}, t('waiting', this.waiting))));
    if (content.textContent !== this.element.textContent) this.element.replaceChildren(content);
  }
}
