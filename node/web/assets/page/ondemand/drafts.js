// The node keeps what is typed into a form with data-draft, shortly after the last key.
// While the node does not answer, the browser keeps it: see sealeddrafts.js.
import {all, closest, create} from '../dom.js';
import {request} from '../request.js';
import {fieldsOf} from './html.js';
import {SealedDraft} from './sealeddrafts.js';

const afterTyping = 800, afterFailure = 5000, whileSending = 10000, beforeOtherForm = 3000;

/** The status with which the node refuses a new draft at the limit. Its text says why. */
const tooMany = 429;

/** @type {Map<HTMLFormElement, ReturnType<typeof keepDraft>>} */
const drafts = new Map();

export const saveDrafts = () => Promise.all([...drafts.values()].map(draft => draft.save()));

/**
 * Reports whether the node has, or is about to get, what stands in a box. For a sign-out it is enough that the browser keeps it.
 * @param {HTMLTextAreaElement | HTMLInputElement} box @param {boolean} [isSigningOut]
 */
export function keepsDraft(box, isSigningOut) {
  const draft = box.form && drafts.get(box.form);
  if (!draft) return false;
  return !draft.isAtRisk() || (Boolean(isSigningOut) && draft.canBeSealed());
}

/**
 * Keeps in the browser all drafts that the node lacks.
 * @param {Iterable<HTMLTextAreaElement | HTMLInputElement>} typedIn Some may have been typed in before this module could be loaded.
 */
export function sealDrafts(typedIn) {
  for (const {form, value, defaultValue} of typedIn) {
    const wasMissed = form?.matches('[data-draft]') && !drafts.has(form);
    if (form && wasMissed && value !== defaultValue) noteInput(form);
  }
  return Promise.all([...drafts.values()].map(draft => draft.seal()));
}

/** @param {HTMLFormElement} form */
function keepDraft(form) {
  const line = all('.draft', form)[0], words = /** @type {Record<string, string>} */ (form.dataset);
  let timer = 0, hasFailed = false, isSent = false, saving = Promise.resolve(), stop = new AbortController();
  let isDirty = false, isSaving = false, isRefused = false;
  let edits = 0, savedEdits = 0, typedAt = 0;
  let hasBegun = !('prose' in words) || line.textContent !== '';
  // The draft notes its page from this. A lock changes the address of the tab, and takes the form out of the document.
  const referrer = form.isConnected ? location.href : performance.getEntriesByType('navigation')[0].name;
  const sealed = new SealedDraft();
  const isUnreachable = () => !navigator.onLine || all('#terputus:not([hidden])').length > 0;

  const typedFields = () => {
    const fields = fieldsOf(form);
    for (const secret of all('[type=password]', form)) fields.delete(/** @type {HTMLInputElement} */ (secret).name);
    return fields;
  };

  const seal = async () => {
    if (edits > savedEdits && !isSent) await sealed.keep(typedFields(), referrer, typedAt);
  };

  /** @param {number} sentEdits @param {number} [status] It is missing if the node did not answer. @param {string} [text] */
  const finish = (sentEdits, status, text) => {
    isSaving = false;
    if (status === 204) savedEdits = Math.max(savedEdits, sentEdits);
    if (savedEdits === edits) sealed.drop();
    if (isSent) return;
    hasFailed = status !== 204;
    isDirty ||= hasFailed;
    const isLost = !status || status >= 500;
    isRefused = hasFailed && !isLost;
    if (isLost) seal();
    line.textContent = !hasFailed ? words.saved : isLost ? words.lost : words.refused;
    if (status === tooMany) line.replaceChildren(create('a', {href: words.draft, target: '_blank', textContent: text}));
    if (isLost) timer = setTimeout(save, afterFailure); // A refusal is tried again only after the next key.
  };

  const save = (isLeaving = false) => {
    clearTimeout(timer);
    if (!isDirty || isSent) return saving;
    isDirty = false;
    isSaving = true;
    if (isUnreachable()) seal(); // A request to a server without power fails only after many seconds.
    const sentEdits = edits;
    stop = new AbortController();
    saving = request(words.draft, {method: 'POST', body: typedFields(), referrer, keepalive: isLeaving, signal: stop.signal})
      .then(answer => finish(sentEdits, answer.status, answer.text), () => finish(sentEdits));
    return saving;
  };

  const noteInput = () => {
    hasBegun ||= [...form.querySelectorAll('textarea')].some(box => /\S/.test(box.value));
    if (!hasBegun) return;
    edits++;
    typedAt = Date.now();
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
    if (isUnreachable()) seal(); // The browser's error page is about to replace this one.
    isSent = true;
    stop.abort(); // What arrives after the form would stay as a draft.
    setTimeout(() => { isSent = false; }, whileSending);
  });
  addEventListener('pagehide', () => save(true));
  // A phone ends an app in the background without any further event.
  document.addEventListener('visibilitychange', () => document.hidden && save(true));
  addEventListener('covered', seal);
  return {
    save, seal, noteInput,
    isPending: () => !isSent && !hasFailed && (isDirty || isSaving),
    isAtRisk: () => hasFailed || (isDirty && isUnreachable()),
    canBeSealed: () => !isRefused && sealed.canKeep(typedFields()),
  };
}

/** @param {HTMLFormElement} form */
function noteInput(form) {
  if (!drafts.has(form)) drafts.set(form, keepDraft(form));
  drafts.get(form)?.noteInput();
}

addEventListener('input', e => {
  const form = /** @type {HTMLFormElement | null} */ (closest(e, 'form[data-draft]'));
  if (form) noteInput(form);
}, true);

// Another form of the page waits for the last words. Its answer is often the same page, which would show the older draft.
let hasWaited = false;
addEventListener('submit', async e => {
  const form = /** @type {HTMLFormElement} */ (e.target), button = e.submitter;
  const pending = [...drafts].filter(([other, draft]) => other !== form && draft.isPending());
  const hidesPage = button?.hasAttribute('data-quick') || form.closest('.menu'); // Lock screen and Sign out save afterwards.
  if (hasWaited || !pending.length || !form.requestSubmit || hidesPage) return;
  e.preventDefault();
  e.stopImmediatePropagation();
  await Promise.race([Promise.all(pending.map(([, draft]) => draft.save())), new Promise(done => setTimeout(done, beforeOtherForm))]);
  hasWaited = true;
  try { form.requestSubmit(button); } finally { hasWaited = false; }
}, true);
