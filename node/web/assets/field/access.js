// The screens that take people along and that unlock the phone.
/** @import {Person} from './types.js' */
/** @import {App} from './main.js' */
import {backLink, button, buttons, checkedValues, choice, el, fold, labelled, Refusal, screen, t} from './dom.js';
import {installFirst} from './install.js';
import {ask, checkIn, storePage} from './node.js';
import {deviceID, freeSlot, read, useSlot, vaults} from './store.js';
import {newSecret, reset, Vault} from './vault.js';

const minPassphrase = 16;

/** @param {string} name */
const passphraseInput = name => el('input', {type: 'password', name, id: name, autocomplete: 'off'});

/** On a shared phone, only the account that is signed in tells whose drafts may go. */
async function slotToReset() {
  const all = await vaults();
  if (all.length === 1) return all[0].slot;
  const {user} = await checkIn();
  const own = all.find(vault => vault.user === user);
  if (!own) throw new Refusal(t('share.unknown'));
  return own.slot;
}

/** @param {App} app @param {string[]} chosen */
export function unlockScreen(app, chosen) {
  const passphrase = passphraseInput('passphrase');
  const unlock = async () => {
    const vault = await Vault.unlock(passphrase.value);
    passphrase.value = '';
    if (!vault) throw new Refusal(t('passphrase.wrong'));
    app.open(vault);
    await app.replace(location.hash.slice(1));
  };
  const startOver = async () => {
    const slot = await slotToReset();
    if (!confirm(t('reset.sure', (await read('drafts', undefined, slot)).length))) return;
    await reset(slot);
    app.open(undefined);
    await app.replace(`tambah=${chosen.join()}`);
  };
  return screen(t('locked'),
    el('form', {}, labelled(t('passphrase'), passphrase), buttons(button(t('unlock'), unlock, 'main'))),
    fold(t('share'), el('p', {}, t('share.hint')), buttons(button(t('share.add'), () => app.replace(`tambah=${chosen.join()}`)))),
    fold(t('reset.why'), el('p', {}, t('reset.hint')), buttons(button(t('reset'), startOver, 'danger'))));
}

/** Asks what a worker needs the first time. */
function firstUse() {
  const label = el('input', {name: 'label', id: 'label', autocomplete: 'off'});
  const passphrase = passphraseInput('passphrase');
  const again = passphraseInput('again');
  const element = el('div', {}, labelled(t('label'), label, t('label.hint')),
    labelled(t('passphrase'), passphrase, t('passphrase.hint', minPassphrase)), labelled(t('passphrase.again'), again));
  const answers = async () => {
    const text = passphrase.value;
    if (!label.value.trim()) throw new Refusal(t('label.missing'));
    if (label.value.length > 60) throw new Refusal(t('label.long'));
    if (text.length < minPassphrase || new Set(text.match(/\p{L}/gu)).size < 6) throw new Refusal(t('passphrase.hint', minPassphrase));
    if (text !== again.value) throw new Refusal(t('passphrase.differs'));
    if (await Vault.find(text)) throw new Refusal(t('share.passphrase'));
    return {label: label.value.trim(), secret: await newSecret(text, await freeSlot())};
  };
  return {element, answers};
}

/** @param {App} app @param {Vault | undefined} vault @param {string[]} chosen @param {Person[]} people */
export function takeScreen(app, vault, chosen, people) {
  const others = people.filter(person => !person.isNew && !chosen.includes(person.case)).map(person => person.case);
  const keep = choice('checkbox', 'keep', 'yes', t('take.keep', others.length), true);
  const first = firstUse();
  const take = async () => {
    const {label, secret} = vault ? {label: vault.pack.label, secret: vault.secret} : await first.answers();
    const {user} = await checkIn();
    if (vault && user !== vault.pack.user) throw new Refusal(t('take.other'));
    if (!vault && (await vaults()).some(other => other.user === user)) throw new Refusal(t('share.exists'));
    await storePage().catch(() => Promise.reject(new Refusal(t('unable'))));
    const cases = checkedValues(keep).length ? [...chosen, ...others] : chosen;
    const pack = await ask('/ambil', {device: await deviceID(), label, cases: cases.join()});
    if (!vault && (await read('vault', 'vault', secret.slot)).length) throw new Refusal(t('locked')); // another tab came first
    useSlot(secret.slot);
    app.open(await Vault.store(secret, {...pack, label}));
    await app.taken(pack.at);
    const isClockWrong = Math.abs(Date.parse(pack.at) - Date.now()) > 3600000;
    const warnings = [pack.leftOut > 0 && t('take.leftout', pack.leftOut), isClockWrong && t('clock')];
    await app.replace('', t('take.done'), warnings.filter(Boolean).join(' '));
  };
  const steps = el('div', {},
    el('p', {}, t('take.what')), !chosen.length && el('p', {class: 'more'}, el('a', {href: '/kasus'}, t('pick'))),
    el('form', {}, !vault && first.element, others.length > 0 && keep, buttons(button(t('take'), take, 'main'))));
  const canGoBack = Boolean(vault) || location.hash.startsWith('#tambah');
  return screen(t('selected', chosen.length), canGoBack && backLink(), vault ? steps : installFirst(steps));
}
