// The node keeps what is typed into a form with data-draft, shortly after the last key.
import {all, closest, create} from '../dom.js';
import {request} from '../request.js';
import {fieldsOf} from './html.js';

const afterTyping = 800, afterFailure = 5000, whileSending = 10000, beforeOtherForm = 3000;

/** The status with which the node refuses a new draft at the limit. Its text says why. */
const tooMany = 429;

/** @type {Map<HTMLFormElement, ReturnType<typeof keepDraft>>} */
const drafts = new Map();

export const saveDrafts = () => Promise.all([...drafts.values()].map(draft => draft.save()));

/** Reports whether the node has, or is about to get, what stands in a box. @param {HTMLTextAreaElement | HTMLInputElement} box */
export function keepsDraft(box) {
  if (!box.form) return false;
  return drafts.get(box.form)?.isAtRisk() === false;
}

/** @param {HTMLFormElement} form */
function keepDraft(form) {
  const line = all('.draft', form)[0], words = /** @type {Record<string, string>} */ (form.dataset);
  let timer = 0, hasFailed = false, isSent = false, saving = Promise.resolve(), stop = new AbortController();
  let isDirty = false, isSaving = false;
  let hasBegun = !('prose' in words) || line.textContent !== '';
  const referrer = location.href; // The draft notes its page from this. A lock changes the address of the tab.

  /** @param {number} [status] It is missing if the node did not answer. @param {string} [text] */
  const finish = (status, text) => {
    isSaving = false;
    if (isSent) return;
    hasFailed = status !== 204;
    isDirty ||= hasFailed;
    const isLost = !status || status >= 500;
    line.textContent = !hasFailed ? words.saved : isLost ? words.lost : words.refused;
    if (status === tooMany) line.replaceChildren(create('a', {href: words.draft, target: '_blank', textContent: text}));
    if (isLost) timer = setTimeout(save, afterFailure); // A refusal is tried again only after the next key.
  };

  const save = (isLeaving = false) => {
    clearTimeout(timer);
    if (!isDirty || isSent) return saving;
    isDirty = false;
    isSaving = true;
    const fields = fieldsOf(form);
    for (const secret of all('[type=password]', form)) fields.delete(/** @type {HTMLInputElement} */ (secret).name);
    stop = new AbortController();
    saving = request(words.draft, {method: 'POST', body: fields, referrer, keepalive: isLeaving, signal: stop.signal})
      .then(answer => finish(answer.status, answer.text), () => finish());
    return saving;
  };

  const noteInput = () => {
    hasBegun ||= [...form.querySelectorAll('textarea')].some(box => /\S/.test(box.value));
    if (!hasBegun) return;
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
  return {save, noteInput, isPending: () => !isSent && !hasFailed && (isDirty || isSaving), isAtRisk: () => hasFailed || (isDirty && isUnreachable())};
}

addEventListener('input', e => {
  const form = /** @type {HTMLFormElement | null} */ (closest(e, 'form[data-draft]'));
  if (!form) return;
  if (!drafts.has(form)) drafts.set(form, keepDraft(form));
  drafts.get(form)?.noteInput();
}, true);

// Another form of the page waits for the last words. Its answer is often the same page, which would show the older draft.
let hasWaited = false;
addEventListener('submit', async e => {
  const form = /** @type {HTMLFormElement} */ (e.target), button = e.submitter;
  const pending = [...drafts].filter(([other, draft]) => other !== form && draft.isPending());
  if (hasWaited || !pending.length || !form.requestSubmit || button?.hasAttribute('data-quick')) return;
  e.preventDefault();
  e.stopImmediatePropagation();
  await Promise.race([Promise.all(pending.map(([, draft]) => draft.save())), new Promise(done => setTimeout(done, beforeOtherForm))]);
  hasWaited = true;
  try { form.requestSubmit(button); } finally { hasWaited = false; }
}, true);
