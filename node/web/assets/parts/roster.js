// The list of a house. Its forms also work without this script.
const texts = document.querySelector('.roster')?.dataset;
const retryAfter = 3000, giveUpAfter = 15000, settleTime = 700;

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
addEventListener('renewed', showProgress);

// A dose is never sent again by itself: the nurse must be at the bed to hear that a colleague was quicker.
const sendRow = async (form, row) => {
  row.setAttribute('aria-busy', 'true');
  try {
    const page = new DOMParser().parseFromString(await post(form.action + '?baris=1', form), 'text/html');
    const fresh = page.getElementById(row.id);
    if (!fresh) return form.submit(); // shows the sign-in or the error
    const hadFocus = row.contains(document.activeElement);
    fresh.style.minHeight = row.offsetHeight + 'px'; // or the next person's button would slide under the finger
    row.replaceWith(fresh);
    fresh.tabIndex = -1;
    if (hadFocus) fresh.focus({preventScroll: true});
    fresh.settlesAt = Date.now() + settleTime;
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

let typed = false;
addEventListener('input', e => { typed = typed || e.target.matches('.roster textarea'); });
addEventListener('beforeunload', e => {
  const form = document.querySelector('form[data-draft]');
  if (typed && (!navigator.onLine || form.querySelector('.draft').textContent === form.dataset.lost)) e.preventDefault();
});

addEventListener('submit', e => {
  const form = e.target, row = form.closest('.roster li');
  if (!row && (form.reached || !form.querySelector('.roster textarea'))) { typed = false; return; }
  e.preventDefault();
  e.stopPropagation();
  if (form.closest('[aria-busy]') || Date.now() < row?.settlesAt) return; // a double tap must not hit the row's next button
  if (row) sendRow(form, row); else sendNotes(form);
}, true);
