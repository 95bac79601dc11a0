// Asks before a page is left with prose that the node does not have. It also starts the saving of drafts.
import {all, closest, data} from './dom.js';
import {loadOnDemand, onDemand} from './load.js';

/** @typedef {HTMLTextAreaElement | HTMLInputElement} Box */

// A page that answers a form shows text that was sent and not saved, so its boxes count as typed from the start.
const isAnswer = 'answer' in data;
export const typedIn = new Set(/** @type {Box[]} */ (isAnswer ? all('textarea') : []));

/** The form that is being sent. @type {EventTarget | null} */
let sending = null;
let mayAsk = true, hasAgreed = false;

/** The page has begun to go to another one. It stays if that is a download or the user stops it, and no event tells. */
export let mayBeLeaving = false;

export function leaveWithoutAsking() { mayAsk = false; }

/** A line of text counts as prose from three words on. @param {Box} box */
const holdsProse = box => box.type === 'textarea' ? /\S/.test(box.value) : box.type === 'text' && /\S\s+\S+\s+\S/.test(box.value);

/** @param {Box} box @param {boolean} [isSigningOut] */
function isUnsaved(box, isSigningOut) {
  const form = box.form, isChanged = isAnswer || box.value !== box.defaultValue;
  if (form?.getAttribute('method') !== 'post' || form === sending) return false;
  return isChanged && holdsProse(box) && !onDemand?.keepsDraft(box, isSigningOut);
}

/** @param {boolean} [isSigningOut] */
export const mustAsk = isSigningOut => mayAsk && [...typedIn].some(box => isUnsaved(box, isSigningOut));

/** Loads the drafts, and tells them what was typed meanwhile. Until that succeeds, every typed box asks. @param {Event} e */
async function startDrafts(e) {
  if (onDemand || !closest(e, '[data-draft], [data-max], [data-most]')) return;
  await loadOnDemand().catch(() => {});
  if (onDemand && e.type === 'input' && !sending) e.target?.dispatchEvent(new Event('input', {bubbles: true}));
}

// A page may draw its form in a closed fold, because it does not know that the form has a draft.
for (const fold of all('details')) if (all('[data-prose] .draft:not(:empty)', fold).length) fold.setAttribute('open', '');

addEventListener('focusin', e => closest(e, 'textarea') && startDrafts(e));

addEventListener('input', e => {
  typedIn.add(/** @type {Box} */ (e.target));
  sending = null;
  hasAgreed = false;
  startDrafts(e);
}, true);

addEventListener('submit', e => {
  if (e.defaultPrevented) return;
  sending = e.target;
  mayBeLeaving = true;
  if (!data.live && e.submitter?.hasAttribute('data-quick')) leaveWithoutAsking();
});

/** @param {MouseEvent} e */
function leavesPage(e) {
  const link = /** @type {HTMLAnchorElement | null} */ (closest(e, 'a[href]:not([target], [download], [href^="tel:"], [href^="mailto:"])'));
  if (!link || e.defaultPrevented || e.ctrlKey || e.metaKey || e.shiftKey || e.altKey) return false;
  return !link.hash || link.href.split('#')[0] !== location.href.split('#')[0];
}

// Browsers on an iPhone never fire beforeunload, so links ask by themselves.
addEventListener('click', e => {
  if (!leavesPage(e) || !mustAsk()) return;
  hasAgreed = confirm(data.unsaved);
  if (!hasAgreed) e.preventDefault();
});

addEventListener('beforeunload', e => {
  if (!hasAgreed && mustAsk()) {
    e.preventDefault();
    e.returnValue = true; // Chrome before 119 needs it.
    dispatchEvent(new Event('mayresend'));
  }
  mayBeLeaving = true;
  hasAgreed = false;
  sending = null; // If the user stays, the form was not sent.
});
