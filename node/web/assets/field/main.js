// The field page: chooses the screen by the address, and locks when idle.
/** @import {Draft} from './types.js' */
/** @import {Vault} from './vault.js' */
import {takeScreen, unlockScreen} from './access.js';
import {alertBox, el, notice, Refusal, root, showError, t} from './dom.js';
import {editorScreen} from './editor.js';
import {entriesScreen} from './entries.js';
import {journalOf} from './journal.js';
import {guardLinks} from './links.js';
import {home, storePage} from './node.js';
import {hasNotes} from './notes.js';
import {Outbox} from './outbox.js';
import {homeScreen, personScreen} from './people.js';
import {replaceQuietly} from './redraw.js';
import {Safekeeping} from './safekeeping.js';
import {read, vaults} from './store.js';
import {applyUpdates} from './updates.js';
import {expirePeople} from './vault.js';

const idleTime = 5 * 60 * 1000;

/** @type {Vault | undefined} */
let vault;
/** A draft is stored only once something is entered. @type {Draft | undefined} */
let blankDraft;
let lastActive = Date.now();
let renders = 0;

const view = el('div');
const tabs = new BroadcastChannel('serasi-field');
/** It tells of Lock screen and Sign out in another tab: see page/current.js. */
const session = new BroadcastChannel('session');
const outbox = new Outbox(() => vault?.pack, peopleChanged);
const safekeeping = new Safekeeping(peopleChanged);
outbox.afterSync = () => safekeeping.contact();

function forgetSecrets() {
  vault = undefined;
  blankDraft = undefined;
  renders++; // a screen that is being drawn must not appear
  view.replaceChildren();
}

/** @typedef {typeof app} App */
const app = {
  /** Other tabs lock, so that no draft is edited or finished twice. @param {Vault | undefined} unlocked */
  open(unlocked) {
    vault = unlocked;
    lastActive = Date.now();
    tabs.postMessage('lock');
    if (vault) applyUpdates(vault).then(app.sync, showError);
  },
  lock() {
    forgetSecrets();
    render();
  },
  /** @param {string} nodeTime */
  taken: nodeTime => safekeeping.taken(nodeTime),
  /** @param {Draft} draft */
  edit(draft) {
    blankDraft = draft;
    location.hash = `draf=${draft.id}`;
  },
  /** @param {string} route @returns {Promise<void>} */
  replace(route, message = '', warning = '') {
    blankDraft = undefined;
    history.replaceState(null, '', `#${route}`);
    return render(message, warning);
  },
  sync() {
    outbox.sync().catch(showError);
  },
};

/** @param {Vault | undefined} vault @returns {Promise<HTMLElement>} */
async function currentScreen(vault) {
  const [route, id = ''] = location.hash.slice(1).split('=');
  const chosen = ['ambil', 'tambah'].includes(route) ? id.split(',').filter(Boolean) : [];
  if (!vault) return (await vaults()).length && route !== 'tambah' ? unlockScreen(app, chosen) : takeScreen(app, vault, chosen, []);
  await applyUpdates(vault).catch(console.error); // the page then shows the older time of its data
  const people = await vault.people();
  if (route === 'ambil') return takeScreen(app, vault, chosen, people);
  const drafts = await vault.drafts();
  const draft = route === 'draf' && [...drafts, blankDraft].find(draft => draft?.id === id);
  if (draft) return editorScreen(app, vault, draft, people);
  const person = people.find(person => person.case === id);
  const lines = await journalOf(vault);
  if (route === 'isian') return entriesScreen(lines, people);
  return person ? personScreen(app, vault, person, drafts, lines) : homeScreen(app, vault, people, drafts, lines);
}

const isEditing = () => vault !== undefined && location.hash.startsWith('#draf');

let latestRender = Promise.resolve();

function render(message = '', warning = '') {
  latestRender = drawScreen(message, warning);
  return latestRender;
}

/** @param {string} message @param {string} warning */
async function drawScreen(message, warning) {
  const turn = ++renders;
  try {
    const screen = await currentScreen(vault);
    await outbox.draw();
    await safekeeping.draw();
    if (turn !== renders) return; // such as when the page was locked meanwhile
    alertBox.replaceChildren(message && notice('good', message), warning && notice('bad', warning));
    outbox.element.hidden = isEditing();
    safekeeping.element.hidden = isEditing();
    view[vault ? 'after' : 'before'](safekeeping.element); // the locked page has shown it first, and now the people come first
    view.replaceChildren(screen);
    screen.querySelector('h2')?.focus();
    scrollTo(0, 0);
  } catch (error) {
    showError(error);
  }
}

/** Keeps the message, the search and the place of the reader, because a contact may end at any moment. */
async function peopleChanged() {
  view.firstElementChild?.dispatchEvent(new Event('contact'));
  if (!vault || isEditing() || location.hash.startsWith('#ambil')) return;
  const turn = renders;
  await latestRender; // it would otherwise replace this screen, and close a fold that the reader has opened meanwhile
  if (turn !== renders) return;
  const screen = await currentScreen(vault).catch(showError);
  if (screen && turn === renders) replaceQuietly(view, screen);
}

// Timers stop while a phone sleeps, so each event checks the time too.
function lockIfIdle() {
  if (vault && Math.abs(Date.now() - lastActive) > idleTime) app.lock();
}

function noteActivity() {
  lockIfIdle();
  lastActive = Date.now();
}

async function everyMinute() {
  if (await expirePeople()) peopleChanged();
  await outbox.syncIfDue().catch(showError);
}

async function start() {
  root.replaceChildren(alertBox, outbox.element, safekeeping.element, view);
  document.head.append(el('link', {rel: 'manifest', href: `${home}/manifest`}));
  tabs.onmessage = app.lock;
  session.onmessage = message => ['lock', 'out'].includes(message.data) && app.lock();
  for (const type of ['pointerdown', 'keydown', 'input']) addEventListener(type, noteActivity, true);
  document.addEventListener('visibilitychange', lockIfIdle);
  addEventListener('pagehide', forgetSecrets); // it must not read the database: see store.js
  addEventListener('pageshow', event => event.persisted && render());
  addEventListener('hashchange', () => render());
  addEventListener('online', app.sync);
  document.addEventListener('visibilitychange', () => document.hidden || everyMinute());
  guardLinks(() => showError(new Refusal(t('unreachable'))));
  setInterval(lockIfIdle, 5000);
  setInterval(everyMinute, 60000);
  await expirePeople();
  await render();
  if (!(await read('device')).length) return hasNotes() ? app.sync() : safekeeping.contact();
  safekeeping.persist();
  app.sync();
  await storePage().catch(() => {}); // without a connection, the stored copy stays
}

if (window.isSecureContext && 'serviceWorker' in navigator) start().catch(showError);
else root.replaceChildren(notice('bad', t('unable')));
