// The list of a house. Its forms also work without this script.
const texts = document.querySelector('.roster')?.dataset;
const retryAfter = 3000, giveUpAfter = 15000, keepOutcomeFor = 60000;

// post rejects if the server cannot be reached or does not answer in time.
const post = async (address, form) => {
  const body = new URLSearchParams(new FormData(form)), stop = new AbortController();
  body.delete('_tugas'); // the last dose must not lead back to the task list
  setTimeout(() => stop.abort(), giveUpAfter);
  const answer = await fetch(address, {method: 'POST', body, signal: stop.signal});
  if (answer.status > 501 && answer.status < 505) throw answer; // from a proxy
  return answer.text();
};

const warn = (after, words) => {
  const line = Object.assign(document.createElement('p'), {className: 'err', textContent: words});
  line.setAttribute('role', 'alert');
  after.parentElement.querySelector(':scope > .err')?.remove();
  after.after(line);
};

const showProgress = () => {
  const count = selector => document.querySelectorAll(selector).length, done = document.querySelector('[data-done]');
  if (done) done.textContent = count('[data-due]:not([data-open])') + ' / ' + count('[data-due]');
};

const boxOf = (/** @type {Element} */ element) => element.getBoundingClientRect();

/** @typedef {{top: number, button: number, bottom: number, until: number}} Spot  The tapped part of a row, from the row's top. */

/** @returns {Spot} */
const spotOf = (/** @type {HTMLFormElement} */ form, /** @type {HTMLElement} */ row) => {
  const origin = boxOf(row).top, buttons = boxOf(form.parentElement), block = boxOf(form.closest('li > *'));
  return {top: block.top - origin, button: buttons.top - origin, bottom: buttons.bottom - origin, until: Date.now() + keepOutcomeFor};
};

// cover puts the outcome over the place of the buttons, so that a second tap finds nothing to press, however late it comes.
const cover = (/** @type {HTMLElement} */ row, /** @type {HTMLElement} */ outcome, /** @type {Spot} */ spot) => {
  const offset = () => boxOf(outcome).top - boxOf(row).top;
  outcome.remove();
  const next = [...row.querySelectorAll(':scope > h3 ~ *')].find(part => boxOf(part).bottom - boxOf(row).top > spot.top + 1);
  row.insertBefore(outcome, next || null);
  while (offset() > spot.button && !outcome.previousElementSibling.matches('h3')) outcome.previousElementSibling.before(outcome);
  outcome.style.minHeight = spot.bottom - offset() + 'px';
  outcome.spot = spot;
};

// An update of the row must not take the outcome away before it is read.
addEventListener('renewed', (/** @type {CustomEvent} */ {detail: {part, fresh}}) => {
  const outcome = part.querySelector('.outcome');
  if (fresh && Date.now() < outcome?.spot?.until) cover(fresh, outcome, outcome.spot);
  showProgress();
});

// A dose is never sent again by itself: the nurse must be at the bed to hear that a colleague was quicker.
const sendRow = async (form, row) => {
  row.setAttribute('aria-busy', 'true');
  try {
    const page = new DOMParser().parseFromString(await post(form.action + '?baris=1', form), 'text/html');
    const fresh = page.getElementById(row.id);
    if (!fresh) return form.submit(); // shows the sign-in or the error
    const hadFocus = row.contains(document.activeElement), spot = spotOf(form, row), scrolled = scrollY;
    const outcome = fresh.querySelector('.outcome') || document.createElement('div');
    fresh.style.minHeight = row.offsetHeight + 'px'; // or the next person's button would slide under the finger
    row.replaceWith(fresh);
    cover(fresh, outcome, spot);
    scrollTo(scrollX, scrolled); // the browser may have followed a row below
    if (hadFocus) outcome.focus({preventScroll: true});
    // A long refusal may end below the window. Its sentence then stands at its top.
    if (boxOf(outcome).bottom > innerHeight && boxOf(outcome).top > 0) outcome.style.flexDirection = 'column';
    showProgress();
  } catch {
    row.removeAttribute('aria-busy');
    warn(form.parentElement, texts.lost);
  }
};

// Notes leave the page only after the server has them as a draft.
const sendNotes = async form => {
  form.setAttribute('aria-busy', 'true');
  try {
    await post(form.dataset.draft, form);
    form.removeAttribute('aria-busy');
    form.reached = true;
    form.querySelector('button.main').click();
    form.reached = false;
  } catch {
    warn(form.querySelector('button.main').parentElement, texts.waiting);
    setTimeout(sendNotes, retryAfter, form);
  }
};

addEventListener('submit', e => {
  const form = e.target, row = form.closest('.roster li');
  if (!row && (form.reached || !form.querySelector('.roster textarea'))) return;
  e.preventDefault();
  e.stopPropagation();
  if (form.closest('[aria-busy]')) return;
  if (row) sendRow(form, row); else sendNotes(form);
}, true);
