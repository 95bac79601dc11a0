// Keeps a draft in the browser while the node cannot take it. It is encrypted with a key that only the pages of its author
// have, so it outlasts a sign-out and a colleague cannot read it. The author's next page sends it. The node's side is latedraft.go.
import {toBase64, utf8} from '../../field/seal.js';
import {all, create, data} from '../dom.js';
import {request} from '../request.js';

/** As long as the node keeps a draft. */
const keptFor = 30 * 24 * 60 * 60 * 1000;

const ivSize = 12;

/** Browsers encrypt only on HTTPS and on localhost. Pages of the training have no key. */
const canEncrypt = Boolean(data.key && crypto.subtle && navigator.locks);

/** @param {string} text */
const fromBase64 = text => Uint8Array.from(atob(text), c => c.charCodeAt(0));

const userKey = () => crypto.subtle.importKey('raw', fromBase64(data.key), 'AES-GCM', false, ['encrypt', 'decrypt']);

/** @typedef {{fields: string, typedAt: number}} Content */

/** @param {Content} content */
async function encrypt(content) {
  const iv = crypto.getRandomValues(new Uint8Array(ivSize));
  const sealed = await crypto.subtle.encrypt({name: 'AES-GCM', iv}, await userKey(), utf8(JSON.stringify(content)));
  return toBase64(iv) + toBase64(new Uint8Array(sealed)); // Twelve bytes need no padding, so this is one text in base64.
}

/** @param {string} text @returns {Promise<Content>} */
async function decrypt(text) {
  const bytes = fromBase64(text);
  const plain = await crypto.subtle.decrypt({name: 'AES-GCM', iv: bytes.subarray(0, ivSize)}, await userKey(), bytes.subarray(ivSize));
  return JSON.parse(new TextDecoder().decode(plain));
}

/** The browser's copy of one form of this page. */
export class SealedDraft {
  name = `draft ${data.user} ${Date.now()} ${crypto.getRandomValues(new Uint32Array(1))}`;
  version = 0;
  /** @type {Promise<unknown> | undefined} */
  owned;

  /** @param {URLSearchParams} fields @param {string} page @param {number} typedAt */
  async keep(fields, page, typedAt) {
    if (!canEncrypt) return;
    const version = ++this.version, {pathname, search} = new URL(page);
    if (!fields.has('_halaman')) fields.set('_halaman', pathname + search);
    try {
      // The page holds this lock for as long as it lives, so that no other tab sends a text that is still being typed.
      this.owned ??= new Promise((granted, refused) => navigator.locks.request(this.name, () => new Promise(granted)).catch(refused));
      const [sealed] = await Promise.all([encrypt({fields: `${fields}`, typedAt}), this.owned]);
      if (version === this.version) localStorage.setItem(this.name, sealed);
    } catch {
      // The storage is full or switched off. The form already says that its draft is not saved, and Sign out asks canKeep.
    }
  }

  /** Tries the storage with as much text as keep would need, because a sign-out cannot wait for that. @param {URLSearchParams} fields */
  canKeep(fields) {
    try {
      localStorage.setItem('trial', `${fields}`.replace(/./g, '  '));
      localStorage.removeItem('trial');
      return canEncrypt;
    } catch {
      return false;
    }
  }

  drop() {
    if (!this.owned) return;
    this.version++;
    localStorage.removeItem(this.name);
  }
}

/** @param {string} words @param {string} href @param {string} link */
function tell(words, href, link) {
  const line = create('p', {textContent: `${words} `}), notice = create('div', {className: 'notice noprint', role: 'status'});
  line.append(create('a', {href, textContent: link}));
  notice.append(line);
  all('#isi')[0]?.prepend(notice);
}

/** @param {string} name @param {string | null} caseID */
const showsDraft = (name, caseID) => all('form[data-draft]').some(form => {
  const fields = new FormData(/** @type {HTMLFormElement} */ (form));
  return fields.get('_draf') === name && (fields.get('_kasus') ?? '') === (caseID ?? '');
});

/** The node has the text (200, 204), or will never take it: its case is gone (404), or it is too large (422). */
const settled = [200, 204, 404, 422], tooMany = 429;

/** @param {string} name */
async function send(name) {
  const sealed = localStorage.getItem(name);
  if (!sealed) return; // Its page has saved it, or another tab has sent it.
  const {fields, typedAt} = await decrypt(sealed);
  const body = new URLSearchParams(fields);
  body.set('_umur', `${Math.max(Date.now() - typedAt, 0)}`);
  const {status, text} = await request('/draf', {method: 'POST', body});
  if (status === tooMany) tell('', '/draf', text);
  const receipt = status === 200 && JSON.parse(text); // This throws for the sign-in page of a hotspot, and the draft stays.
  if (settled.includes(status)) localStorage.removeItem(name);
  if (!receipt) return;
  tell(receipt.words, receipt.path, receipt.link);
  // This page has drawn the form with the older draft, and the next key would save that over the text that came back.
  if (!('answer' in data) && showsDraft(receipt.form, body.get('_kasus'))) location.reload();
}

/** Sends the drafts of this page's user, and removes the expired ones of anybody. */
export function returnSealedDrafts() {
  for (const name of Object.keys(localStorage)) {
    const [kind, author, begun] = name.split(' ');
    if (kind !== 'draft') continue;
    if (author === data.user && canEncrypt) navigator.locks.request(name, () => send(name)).catch(() => {}); // The next page tries again.
    const hasExpired = Date.now() - Number(begun) > keptFor;
    if (hasExpired) localStorage.removeItem(name);
  }
}
