// What the pages do beyond plain links and forms. Every task works without it.
import './page/current.js';
import {all, body, data} from './page/dom.js';
import {loadOnDemand} from './page/load.js';

const say = document.getElementById('kabar');

// The summary of errors is read first.
document.getElementById('salah')?.focus();

// A form goes once. The node sees to that too: here only the person is told.
addEventListener('submit', e => {
  const form = e.target, by = e.submitter;
  if (e.defaultPrevented || form.method !== 'post' || by?.hasAttribute('data-quick')) return;
  if (form.going && form.going === (by || form)) { e.preventDefault(); return; }
  form.going = by || form;
  const words = say.textContent = data.sending || '';
  setTimeout(() => { form.going = null; if (say.textContent === words) say.textContent = ''; }, 10000);
});
const allowResending = () => { for (const form of document.forms) form.going = null; };
addEventListener('pageshow', allowResending);
addEventListener('mayresend', allowResending);

// Any page looks after the drafts and the visits that wait in this browser, and after a visit form that is stored for somebody else.
async function checkStorage() {
  const writer = localStorage.writer, ownEntries = writer === data.user ? 1 : 0;
  const hasWork = localStorage.length > ownEntries || !writer && await window.caches?.has('serasi-visits');
  if (hasWork) await (await loadOnDemand()).lookAfterStorage();
}
if (data.user) checkStorage().catch(() => {}); // the next page tries again

for (const button of all('[data-print]')) {
  button.hidden = false;
  button.onclick = () => print();
}

// A text is copied by one press, where the browser lets pages do so. A live part brings new buttons when it is renewed.
const offerCopies = () => {
  for (const button of all('[data-copy]')) {
    button.hidden = !navigator.clipboard;
    button.onclick = async () => {
      await navigator.clipboard.writeText(document.getElementById(button.dataset.copy).innerText);
      say.textContent = button.dataset.done;
    };
  }
};
offerCopies();
addEventListener('renewed', offerCopies);

// The open menu covers the page, so it closes when the reader turns to something else.
for (const menu of all('.menu')) {
  for (const type of ['click', 'focusin']) addEventListener(type, e => { if (!menu.contains(e.target)) menu.open = false; });
}

// Quick exit: Escape twice locks the session and leaves a neutral page.
const quick = document.querySelector('[data-quick]');
let escaped = 0;
if (quick) addEventListener('keydown', e => {
  if (e.key !== 'Escape') return;
  const now = Date.now();
  if (now - escaped < 800 && quick.isConnected) {
    body.hidden = !data.live; // A signed-in page covers itself: see page/current.js.
    quick.click();
  }
  escaped = now;
});
