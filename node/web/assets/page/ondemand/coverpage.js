// Shows a page of the node inside the cover: the lock page, or the sign-in.
import {all} from '../dom.js';
import {request} from '../request.js';
import {fieldsOf, parse} from './html.js';

/** The covers whose form somebody has sent, and so is working in this tab. @type {WeakSet<HTMLElement>} */
const used = new WeakSet();

/** @param {HTMLElement} cover */
export const wasUsed = cover => used.has(cover);

/** A redirect means that the session has changed. @param {HTMLElement} cover @param {string} address @param {RequestInit} [init] */
async function load(cover, address, init) {
  const {status, text} = await request(address, init);
  if (!status) return dispatchEvent(new Event('sessionchange'));
  const page = parse(text);
  if (!page.getElementById('isi')) throw status; // A proxy has answered.
  if (!cover.isConnected) return;
  cover.replaceChildren(...page.body.childNodes);
  document.title = page.title;
  all('#salah, main input:not([type=hidden])', cover)[0]?.focus();
}

/** The cover stays as it is if the node cannot be reached, so that the user can press again. */
const stay = () => {};

/** The address of the page that each cover shows. @type {WeakMap<HTMLElement, string>} */
const shown = new WeakMap();

/** Fills the cover, unless it shows the right page already. @param {HTMLElement} cover @param {boolean} isLocked */
export async function fillCover(cover, isLocked) {
  const address = isLocked ? '/masuk' : '/masuk?sesi=habis';
  if (shown.get(cover) === address) return;
  cover.onsubmit = e => {
    const form = /** @type {HTMLFormElement} */ (e.target);
    e.preventDefault();
    if (form.inert) return;
    used.add(cover);
    form.inert = true; // A one-time code that is sent twice would be refused the second time.
    load(cover, form.action, {method: 'POST', body: fieldsOf(form)})
      .catch(stay).then(() => { form.inert = false; });
  };
  await load(cover, address);
  shown.set(cover, address);
}
