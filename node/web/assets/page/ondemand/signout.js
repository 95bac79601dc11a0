// Takes a tab away from its page after Sign out. Only a new document removes a page from memory. If the node is off,
// the tab makes that document itself.
import {all, create, data} from '../dom.js';
import {request} from '../request.js';
import {wasUsed} from './coverpage.js';
import {saveDrafts, sealDrafts} from './drafts.js';
import {visitCache} from './visits.js';

// In milliseconds.
const timeForDrafts = 1000, timeToAnswer = 3000, timeToLeave = 3000, afterFailure = 2000;

/** A form that signs out deletes the cookie before the next page has come. Closing this page meanwhile would cancel that one. */
const timeForNextPage = 15000;

/** @typedef {Iterable<HTMLTextAreaElement | HTMLInputElement>} Boxes */

/** @param {number} time @returns {Promise<undefined>} */
const pause = time => new Promise(resolve => setTimeout(resolve, time));

/** This request has the cookie of the sign-out, so it also ends the session. @param {string} address */
const nodeAnswers = address => request(address).then(({status}) => status < 500, () => false);

/** Returns the address of a page that names nobody, and that loads this module to wait for the node. @param {string} next */
function waitingPage(next) {
  const page = document.implementation.createHTMLDocument('SERASI');
  for (const {name, value} of document.documentElement.attributes) page.documentElement.setAttribute(name, value);
  const style = /** @type {HTMLLinkElement} */ (all('link[rel=stylesheet]')[0]);
  const script = create('script', {type: 'module', src: new URL(data.more, next).href});
  page.head.append(...all('head meta[name]').map(meta => meta.cloneNode()), create('link', {rel: 'stylesheet', href: style.href}), script);
  const main = create('main', {className: 'wrap'}), link = create('p', {});
  link.append(create('a', {href: next, textContent: 'SERASI'}));
  main.append(create('h1', {textContent: data.out}), create('p', {textContent: data.off}), link);
  page.body.append(main);
  page.body.dataset.next = next;
  return URL.createObjectURL(new Blob([`<!doctype html>${page.documentElement.outerHTML}`], {type: 'text/html;charset=utf-8'}));
}

/** @param {Boxes} typedIn @param {string} path Where to go once the node answers. */
export async function leaveSignedOut(typedIn, path) {
  const next = location.origin + path;
  await sealDrafts(typedIn);
  if (data.user) await window.caches?.delete(visitCache).catch(() => {}); // Otherwise the next user's first page removes it.
  await Promise.race([saveDrafts(), pause(timeForDrafts)]);
  if (!(await Promise.race([nodeAnswers(next), pause(timeToAnswer)]))) {
    location.replace(waitingPage(next));
    await pause(timeToLeave); // Only a browser that has refused to open that page gets past this line.
  }
  location.replace(next);
}

/**
 * Leaves a page because the node says that its user has signed out, or that another has signed in.
 * @param {Boxes} typedIn @param {HTMLElement} cover @param {string} closedPage @param {boolean} mayBeLeaving
 */
export async function leaveGoneSession(typedIn, cover, closedPage, mayBeLeaving) {
  await sealDrafts(typedIn);
  if (wasUsed(cover)) location.replace('/');
  else setTimeout(() => location.replace(closedPage), mayBeLeaving ? timeForNextPage : 0);
}

/** @param {string} next */
async function waitForNode(next) {
  while (!(await nodeAnswers(next))) await pause(afterFailure);
  location.replace(next);
}

if (data.next) waitForNode(data.next);
