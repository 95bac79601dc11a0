// The node keeps what is typed into a form with data-draft, shortly after the last key.
import {all, closest} from '../dom.js';
import {request} from '../request.js';
import {fieldsOf} from './html.js';

const afterTyping = 800, afterFailure = 5000, whileSending = 10000;

/** @type {Map<HTMLFormElement, ReturnType<typeof keepDraft>>} */
const drafts = new Map();

export const saveDrafts = () => Promise.all([...drafts.values()].map(draft => draft.save()));

/** Reports whether the node has, or is about to get, what stands in a box. @param {HTMLTextAreaElement | HTMLInputElement} box */
export function keepsDraft(box) {
  if (!box.form || box.hasAttribute('data-nodraft')) return false;
  return drafts.get(box.form)?.isAtRisk() === false;
}

/** @param {HTMLFormElement} form */
function keepDraft(form) {
  const line = all('.draft', form)[0], words = /** @type {Record<string, string>} */ (form.dataset);
  let timer = 0, hasFailed = false, isSent = false, saving = Promise.resolve(), stop = new AbortController();
  let isDirty = false;
  const referrer = location.href; // The draft notes its page from this. A lock changes the address of the tab.

  /** @param {number} [status] It is missing if the node did not answer. */
  const finish = status => {
    if (isSent) return;
    hasFailed = status !== 204;
    isDirty ||= hasFailed;
    const isLost = !status || status >= 500;
    line.textContent = !hasFailed ? words.saved : isLost ? words.lost : words.refused;
    if (isLost) timer = setTimeout(save, afterFailure); // A refusal is tried again only after the next key.
  };

  const save = (isLeaving = false) => {
    clearTimeout(timer);
    if (!isDirty || isSent) return saving;
    isDirty = false;
    const fields = fieldsOf(form);
    for (const secret of all('[type=password]', form)) fields.delete(/** @type {HTMLInputElement} */ (secret).name);
    stop = new AbortController();
    saving = request(words.draft, {method: 'POST', body: fields, referrer, keepalive: isLeaving, signal: stop.signal})
      .then(answer => finish(answer.status), () => finish());
    return saving;
  };

  const noteInput = () => {
    isDirty = true;
    isSent = false;
    clearTimeout(timer);
    timer = setTimeout(save, afterTyping);
  };
  form.addEventListener('submit', e => {
    if (e.defaultPrevented) return;
    if (!navigator.onLine) {
      e.preventDefault();
      all('#kabar')[0].textContent = words.offline;
      return;
    }
    isSent = true;
    stop.abort(); // What arrives after the form would stay as a draft.
    setTimeout(() => { isSent = false; }, whileSending);
  });
  addEventListener('pagehide', () => save(true));
  // A phone ends an app in the background without any further event.
  document.addEventListener('visibilitychange', () => document.hidden && save(true));
  const isUnreachable = () => !navigator.onLine || all('#terputus:not([hidden])').length > 0;
  return {save, noteInput, isAtRisk: () => hasFailed || (isDirty && isUnreachable())};
}

addEventListener('input', e => {
  const form = /** @type {HTMLFormElement | null} */ (closest(e, 'form[data-draft]'));
  if (!form) return;
  if (!drafts.has(form)) drafts.set(form, keepDraft(form));
  drafts.get(form)?.noteInput();
}, true);
