// All that the page asks of the node.
/** @import {Rows} from './store.js' */
import {Refusal, setup, t} from './dom.js';
import {presenceHeaders} from './presence.js';
import {read, sentPrefix, write} from './store.js';
import {forgetPeople} from './vault.js';

export const home = '/lapangan/bawa';

export class SignInNeeded extends Refusal {}
export class Unreachable extends Refusal {}

const inTraining = () => document.cookie.includes(`${setup.trainingCookie}=`);

/** @param {string} path @param {Record<string, string>} [fields] */
export async function ask(path, fields) {
  if (inTraining()) throw new Refusal(t('training'));
  const post = fields && {method: 'POST', body: new URLSearchParams(fields)};
  const signal = AbortSignal.timeout(fields || path.startsWith('/berubah') ? 120000 : 15000);
  const response = await fetch(home + path, {...post, signal, headers: presenceHeaders(), redirect: 'manual'}).catch(() => undefined);
  if (response?.status === 401 || response?.type === 'opaqueredirect') throw new SignInNeeded(t('signin.needed'));
  const answer = await response?.json().catch(() => undefined);
  if (answer?.error) throw new Refusal(answer.error);
  if (response?.ok && answer) return answer;
  throw response && !response.ok && response.status < 502 ? new Refusal(t('refused')) : new Unreachable(t('unreachable'));
}

/** Asks who is signed in, and deletes the people who may no longer be on the phone. */
export async function checkIn() {
  const [header] = await read('vault');
  /** @type {{user: string, keep: string[], revoked: boolean, waiting: number}} */
  const status = await ask(`/keadaan?paket=${header?.pack ?? ''}`);
  const [current] = await read('vault');
  if (!header || header.pack !== current?.pack) return {...status, forgot: false};
  const unsent = (await read('outbox')).map(entry => entry.id);
  const inDrafts = status.revoked ? [] : (await read('drafts')).flatMap(row => row.newcomers ?? []);
  const needed = [...unsent, ...inDrafts];
  // A new person who has reached the node must be taken along like anybody else, so that the node knows of it.
  const forgot = await forgetPeople(row => {
    return row.isNew ? !needed.includes(row.id) : status.revoked || (status.user === header.user && !status.keep.includes(row.id));
  });
  return {...status, forgot};
}

/** Danger goes first, after the registration of its person. @param {Rows['outbox'][]} entries */
export function inSendingOrder(entries) {
  const first = new Set(entries.filter(entry => entry.urgent).flatMap(entry => [entry.id, entry.parent]));
  return [...entries].sort((a, b) => Number(first.has(b.id)) - Number(first.has(a.id)) || a.order - b.order);
}

/** Deletes the entry only if the answer names its id, which only the node can read. @param {Rows['outbox']} entry */
export async function send({id, writer, summary}) {
  const [content] = await read('sealed', id);
  if (!content) return false; // another tab has sent it
  const receipt = await ask('/kirim', {writer, sealed: content.sealed, clock: new Date().toJSON()});
  if (receipt.entry !== id) throw new Unreachable(t('unreachable'));
  await write(table => {
    table('outbox').delete(id);
    table('sealed').delete(id);
    table('sealed').put({id: sentPrefix + id, writer, sent: Date.now(), state: 'sent', summary});
  });
  return true;
}

/** Stores this page, which names nobody, so that it opens without a connection. */
export async function storePage() {
  if (inTraining()) throw new Refusal(t('training'));
  const page = await fetch(`${home}?salin`, {redirect: 'error'}); // with this query, the service worker stays out of it
  const html = await page.clone().text();
  if (!page.ok || !html.includes('data-field=')) throw new Unreachable(t('unreachable'));
  const files = [...new Set(html.match(/\/aset\/[\w.-]+/g))];
  const cache = await caches.open('serasi-field');
  await cache.addAll(files);
  await cache.put(home, page);
  for (const request of await cache.keys()) {
    if (![home, ...files].includes(new URL(request.url).pathname)) await cache.delete(request);
  }
  await navigator.serviceWorker.register('/lapangan/pekerja.js', {scope: home});
  await navigator.serviceWorker.ready;
}
