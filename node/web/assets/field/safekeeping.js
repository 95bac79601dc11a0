// Keeps unsent work from being lost unnoticed: warns about the browser's storage, and tells the node what the phone holds.
import {checkClock} from './clock.js';
import {button, buttons, dateText, dotted, el, fold, notice, Refusal, t} from './dom.js';
import {saveEntries} from './entryfile.js';
import {ask, home} from './node.js';
import {activeSlot, read, vaults} from './store.js';
import {forgetPeople} from './vault.js';

/** @typedef {{label: string, contact: string, unsent: number}} PhoneWithWork */

/** Counts the finished entries and drafts of all workers. */
async function countUnsent() {
  const drafts = await Promise.all((await vaults()).map(({slot}) => read('drafts', undefined, slot)));
  return drafts.flat().length + (await read('outbox')).length;
}

/** Does for the other workers' people what checkIn does for those of the active one. */
async function recallFromColleagues() {
  for (const {slot, pack, user} of (await vaults()).filter(vault => vault.slot !== activeSlot)) {
    const status = await ask(`/keadaan?paket=${pack}`);
    const [current] = await read('vault', 'vault', slot);
    if (current?.pack !== pack) continue;
    const unsent = (await read('outbox')).map(entry => entry.id);
    await forgetPeople(row => {
      return row.isNew ? !unsent.includes(row.id) : status.revoked || (status.user === user && !status.keep.includes(row.id));
    }, slot);
  }
}

function fileOffer() {
  const result = el('p', {role: 'status'});
  const save = async () => result.replaceChildren(t('file.saved', await saveEntries()));
  return fold(t('file.why'), el('p', {}, t('file.hint')), buttons(button(t('file.save'), save)), result);
}

/** @param {PhoneWithWork[]} phones */
function emptiedNotice(phones) {
  const lines = phones.map(phone => el('li', {}, dotted(phone.label, dateText(phone.contact), phone.unsent > 0 ? t('unsent', phone.unsent) : '')));
  return notice('wait', el('p', {}, t('emptied')), el('ul', {}, ...lines), el('p', {}, t('emptied.next')),
    el('p', {}, el('a', {href: '/lapangan/isian/unggah'}, t('file.upload'))));
}

export class Safekeeping {
  notices = el('div', {role: 'status'});
  file = fileOffer();
  element = el('div', {}, this.notices, this.file);
  isRefused = false;
  /** The user's phones that the node knows, if this browser is none of them. @type {PhoneWithWork[]} */
  elsewhere = [];

  /** @param {() => void} onPeopleChanged */
  constructor(onPeopleChanged) {
    this.onPeopleChanged = onPeopleChanged;
    this.file.hidden = true;
    addEventListener('appinstalled', () => this.persist());
  }

  /** Nobody waits for this, because Firefox asks the user. */
  async persist() {
    this.isRefused = !(await navigator.storage?.persist?.().catch(() => false));
    await this.draw();
  }

  /** @param {string} nodeTime */
  async taken(nodeTime) {
    this.persist();
    await checkClock(nodeTime);
  }

  async contact() {
    try {
      const [device] = await read('device');
      /** @type {{now: string, phones: PhoneWithWork[]}} */
      const answer = await ask('/lapor', {device: device?.id ?? '', unsent: String(await countUnsent())});
      this.elsewhere = answer.phones;
      await recallFromColleagues();
      if ((await checkClock(answer.now)).changed) this.onPeopleChanged();
    } catch (error) {
      if (!(error instanceof Refusal)) throw error; // the outbox says why the node does not answer
    }
    await this.draw();
  }

  async draw() {
    const [device] = await read('device');
    const content = el('div', {},
      !device && this.elsewhere.length > 0 && emptiedNotice(this.elsewhere),
      device?.jump && notice('bad', t('clock.ahead'), ' ', el('a', {href: `/masuk?kembali=${home}`}, t('signin'))),
      device && this.isRefused && notice('wait', t('storage.refused')));
    if (content.textContent !== this.notices.textContent) this.notices.replaceChildren(content);
    this.file.hidden = !(await read('outbox')).length;
  }
}
