// Keeps a page current: its session, the count of the inbox and its live parts. A visible tab waits in one request until
// something changes. A hidden tab holds no connection, because a browser opens only six to a server over HTTP/1.1.
import {cover, coverStatus, hidePage, restorePage} from './cover.js';
import {all, closest, data, warning} from './dom.js';
import {inbox, setInbox} from './inbox.js';
import {loadOnDemand, onDemand} from './load.js';
import {isIdle, isLocked, isSignedOut, noteTyping, requestLock, requestSignOut, setTimeLeft} from './lock.js';
import {isRefusal, request} from './request.js';
import {leaveWithoutAsking, mayBeLeaving, mustAsk, typedIn} from './unsaved.js';

/**
 * The node's answer: see pageUpdate in updates.go.
 * @typedef {'open' | 'locked' | 'ended' | 'gone'} Session
 * @typedef {{session: Session, left: number, inbox: number, outdated?: number[], news: string, reload: string}} Update
 */

// Pauses between two requests, in milliseconds.
const whileVisible = 300, whileHidden = 60000, afterFailure = 2000, untilWoken = 2 ** 31 - 1;
const reportTypingEvery = 30000, checkCoverEvery = 1000;

/** A locked session takes no drafts, so the other tabs give the tab in which the lock was pressed this long to save. */
const timeForDrafts = 1000;

const closedPage = '/tutup?sesi=lain';

/** A page is whole and idle by then, also on a slow connection. */
const prefetchAfter = 5000;

/** The user for whom the page was drawn. */
const user = new URLSearchParams(data.live?.split('?')[1]).get('untuk');

const hasLiveParts = all('[data-from]').length > 0;

/**
 * Tabs tell each other whose session they have seen, '' for none, 'lock' for Lock screen, or 'out' for Sign out.
 * The channel ends at the port, so each balai has its own.
 */
const otherTabs = new BroadcastChannel('session');

let round = new AbortController(); // ends the present request or pause
let mayWait = true; // whether the node may hold the next request until something changes
let isClosing = false, hasFailed = false, hasTyped = false, typingReported = Date.now();

/** The status that has ended the renewal of the live parts. @type {number | undefined} */
let stoppedBy;

function askNow() {
  mayWait = false;
  round.abort();
}

/** @param {string} words */
function warn(words) {
  if (warning.textContent !== words) warning.textContent = words;
  warning.hidden = !words;
}

/** @param {HTMLElement[]} parts @param {AbortSignal} signal @returns {Promise<Update>} */
async function nextUpdate(parts, signal) {
  let address = `${data.live}&cap=${parts.map(part => part.dataset.stamp).join('.')}`;
  if (mayWait && !document.hidden) address += `&kotak=${inbox}`;
  if (hasTyped) {
    address += '&ketik=1';
    hasTyped = false;
    typingReported = Date.now();
  }
  const {status, text} = await request(address, {signal});
  if (status !== 200) throw status;
  return JSON.parse(text.slice('data:'.length));
}

/** @param {Session} session */
async function followSession(session) {
  if (session === 'open') {
    if (!cover) return;
    restorePage();
    onDemand?.saveDrafts();
    stoppedBy ||= undefined; // The sign-in, whose status is 0, no longer stands in the way.
    return;
  }
  hidePage();
  const shown = /** @type {HTMLElement} */ (cover), module = await loadOnDemand();
  if (session !== 'gone') return module.fillCover(shown, session === 'locked');
  leaveWithoutAsking();
  await module.leaveGoneSession(typedIn, shown, closedPage, mayBeLeaving);
}

/** @param {HTMLElement[]} parts @param {AbortSignal} signal */
async function renewParts(parts, signal) {
  await (await loadOnDemand()).renew(parts, signal).catch(status => {
    if (status !== 0 && !isRefusal(status)) throw status;
    stoppedBy = status; // Each further request would be a refusal in the audit trail. The session is still watched.
  });
}

/** Asks once, and returns the pause before the next time. @param {AbortSignal} signal */
async function update(signal) {
  if (isClosing) return untilWoken;
  if (isLocked()) await onDemand?.saveDrafts();
  const parts = document.hidden || stoppedBy !== undefined || !hasLiveParts ? [] : all('[data-stamp]');
  const news = await nextUpdate(parts, signal);
  const isOlderThanLock = news.session === 'open' && isLocked();
  if (signal.aborted || isClosing || isOlderThanLock) return whileVisible;
  setTimeLeft(news.left);
  await followSession(news.session);
  if (news.session === 'locked') return Math.min(news.left * 1000, whileHidden); // Once it has ended, the sign-in needs a user name.
  if (news.session !== 'open') return untilWoken;
  await setInbox(news);
  if (news.outdated) await renewParts(news.outdated.map(place => parts[place]), signal);
  warn(stoppedBy === undefined ? '' : data.stopped);
  hasFailed = false;
  mayWait = !signal.aborted;
  return document.hidden ? whileHidden : whileVisible;
}

/** Says that the page is not being updated, and returns the pause before the next try. @param {any} cause A status or an error. */
function onFailure(cause) {
  if (round.signal.aborted) return 0;
  mayWait = false;
  if (isRefusal(cause)) {
    warn(data.stopped);
    return untilWoken;
  }
  // A browser also breaks a request off when a download begins or the page is left. That is no reason for a warning.
  const isFirstBreak = !hasFailed && cause instanceof TypeError;
  hasFailed = true;
  if (isFirstBreak) return whileVisible;
  warn(data.lost);
  if (coverStatus.textContent !== data.waiting) coverStatus.textContent = data.waiting;
  return document.hidden && !cover ? whileHidden : afterFailure;
}

/** @param {number} time @returns {Promise<unknown>} */
const pause = time => new Promise(resolve => {
  const timer = setTimeout(resolve, round.signal.aborted ? 0 : time);
  round.signal.onabort = () => resolve(clearTimeout(timer));
});

async function follow() {
  for (let time = document.hidden ? whileHidden : whileVisible; ; ) {
    await pause(time);
    round = new AbortController();
    time = await update(round.signal).catch(onFailure);
  }
}

/** Lock screen keeps the page in its tab, because leaving it would lose what is typed there. @param {SubmitEvent} e */
function lockInPlace(e) {
  if (!e.submitter?.hasAttribute('data-quick')) return;
  e.preventDefault();
  hidePage();
  otherTabs.postMessage('lock');
  requestLock();
  history.replaceState(null, '', '/tutup');
  askNow();
}

/** Removes the page from memory after a sign-out. @param {string} next Where the tab goes once the node answers. */
function closePage(next) {
  if (isClosing) return;
  isClosing = true;
  hidePage(data.out);
  leaveWithoutAsking();
  round.abort();
  // Without the module and the node, the browser's own error page takes the place of this one.
  loadOnDemand().then(module => module.leaveSignedOut(typedIn, next)).catch(() => location.replace(next));
}

/** @param {SubmitEvent} e */
function signOutInPlace(e) {
  if (e.defaultPrevented || !closest(e, '.menu')) return;
  e.preventDefault();
  if (mustAsk(true) && !confirm(data.unsaved)) return;
  requestSignOut();
  otherTabs.postMessage('out');
  closePage('/masuk');
  if (data.user) localStorage.writer &&= '-'; // The stored visit form now writes for nobody: see parts/offline.js.
}

/** Also covers a tab that has missed the message, because it was asleep, still loading or in the back-forward cache. */
function coverIfDue() {
  if (isSignedOut()) closePage(closedPage);
  if (cover || !(isLocked() || isIdle())) return;
  hidePage();
  askNow();
}

if (user || 'closed' in data) {
  otherTabs.postMessage(user ?? '');
  // Drafts and Sign out need the module during an outage. The sign-in page puts it into the cache while the password is typed.
  setTimeout(() => request(data.more).catch(() => {}), user ? prefetchAfter : 0);
}

if (user) {
  otherTabs.onmessage = message => {
    if (message.data === 'out') closePage(closedPage);
    if (message.data !== user) hidePage();
    if (cover) setTimeout(askNow, message.data === 'lock' ? timeForDrafts : 0);
  };
  addEventListener('sessionchange', () => {
    otherTabs.postMessage(user); // The other tabs are covered too, so they ask the node who is there now.
    askNow();
  });
  addEventListener('input', () => {
    coverIfDue();
    hasTyped = !cover;
    if (hasTyped) noteTyping();
    if (hasTyped && Date.now() - typingReported > reportTypingEvery) askNow();
  });
  addEventListener('submit', lockInPlace);
  addEventListener('submit', signOutInPlace);
  addEventListener('online', askNow);
  addEventListener('pageshow', e => e.persisted && askNow());
  document.addEventListener('visibilitychange', askNow);
  for (const type of ['pageshow', 'visibilitychange', 'beforeprint']) addEventListener(type, coverIfDue, true);
  setInterval(coverIfDue, checkCoverEvery);
  follow();
}
