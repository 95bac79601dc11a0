// Reads the live parts of a page again. Each has a stamp, by which the node says that it is out of date.
import {all, closest, data} from '../dom.js';
import {request} from '../request.js';
import {parse} from './html.js';

const fewParts = 3, settleTime = 700;
let unsettledUntil = 0;

/** The folds that have been opened or closed since they were drawn. @type {WeakSet<EventTarget>} */
const toggled = new WeakSet();
addEventListener('toggle', e => toggled.add(/** @type {EventTarget} */ (e.target)), true);

addEventListener('click', e => { if (Date.now() < unsettledUntil && closest(e, '[data-stamp] button')) e.preventDefault(); }, true);

/** Names a control or a fold, without the counts in its words. @param {Element} element */
const nameOf = element => element.id || element.getAttribute('href') ||
  (element.querySelector('summary') ?? element).textContent?.replace(/\d/g, '');

/**
 * Finds the element of the fresh part that stands for one of the old part. Elements of the same name keep their order.
 * @param {Element} element @param {HTMLElement} part @param {HTMLElement} fresh
 * @returns {HTMLElement | undefined}
 */
function counterpart(element, part, fresh) {
  const namesakes = (/** @type {HTMLElement} */ within) => all(element.localName, within).filter(other => nameOf(other) === nameOf(element));
  return namesakes(fresh)[namesakes(part).indexOf(/** @type {HTMLElement} */ (element))];
}

/** @param {HTMLElement} part @param {HTMLElement} fresh */
function keepFolds(part, fresh) {
  for (const fold of all('details', part)) {
    const isOpen = fold.hasAttribute('open'), next = counterpart(fold, part, fresh);
    if (!next || !(isOpen || toggled.has(fold))) continue;
    next.toggleAttribute('open', isOpen);
    toggled.add(next);
  }
}

/** @param {HTMLElement} part @param {HTMLElement | null} fresh */
function replace(part, fresh) {
  if (!part.isConnected || part.hasAttribute('aria-busy')) return;
  if (fresh) keepFolds(part, fresh);
  if (fresh?.innerHTML === part.innerHTML) {
    part.dataset.stamp = fresh.dataset.stamp;
    return;
  }
  const height = part.offsetHeight, focused = /** @type {Element} */ (document.activeElement), hadFocus = part.contains(focused);
  if (fresh) {
    fresh.style.minHeight = `${height}px`;
    fresh.tabIndex = -1;
    part.replaceWith(fresh);
    if (hadFocus) (counterpart(focused, part, fresh) ?? fresh).focus({preventScroll: true});
  } else {
    part.remove();
  }
  dispatchEvent(new CustomEvent('renewed', {detail: {part, fresh}}));
  // Another button may have moved under the finger.
  if (fresh?.offsetHeight !== height || part.querySelector('.outcome')) unsettledUntil = Date.now() + settleTime;
}

/** Reads some parts with one request, and throws its status if that fails. @param {HTMLElement[]} parts @param {AbortSignal} signal */
async function read(parts, signal) {
  const source = all('[data-from]')[0], address = new URL(source.dataset.from ?? '', location.href);
  if (parts.length === 1 && parts[0].id.startsWith('pm-')) address.searchParams.set('pm', parts[0].id.slice(3)); // only that row
  const {status, text} = await request(address, {signal});
  if (status !== 200) throw status;
  const page = parse(text);
  if (page.body.dataset.live !== data.live) throw 0; // It was drawn for another user, or in the training.
  dispatchEvent(new Event('renewing'));
  for (const part of parts) replace(part, page.getElementById(part.id));
  const about = page.getElementById('isi')?.dataset.about; // It heads each printed sheet, and has the allergies.
  if (about) all('main')[0].dataset.about = about;
  const notice = page.getElementById('sebab');
  if (notice && !document.getElementById(notice.id)) { // it says why parts have gone
    source.before(notice);
    notice.scrollIntoView({block: 'center'});
    unsettledUntil = Date.now() + settleTime;
  }
}

/** @param {HTMLElement[]} parts @param {AbortSignal} signal */
export async function renew(parts, signal) {
  const outdated = parts.filter(part => part.matches('body :not([aria-busy])'));
  const isOneRead = outdated.length > 1 && outdated.every(part => part.dataset.stamp === outdated[0].dataset.stamp);
  if (outdated.length > fewParts || isOneRead) await read(outdated, signal);
  else for (const part of outdated) await read([part], signal);
}
