// The phone's database. Only random ids, times and the mark of an urgent entry or draft are stored unencrypted.
//
// Each worker who shares the phone has a slot. The device and finished entries belong to the phone. In every other table,
// read and write reach only the rows of one slot, whose name stands before their keys. The first slot has the empty name.
/** @import {Outgoing} from './types.js' */

/**
 * @typedef {{iv: Uint8Array<ArrayBuffer>, data: ArrayBuffer}} Box
 * @typedef {{salt: Uint8Array<ArrayBuffer>, iterations: number}} Derivation
 *
 * @typedef {object} Rows
 * @property {{id: string, seen?: number, jump?: {to: number, since: number}}} device See clock.js.
 * @property {Derivation & {id: 'vault', user: string, pack: string, taken: number, expires: number, box: Box} & Updated & Inbox} vault
 * @property {{id: string, isNew?: boolean, expires: number, box: Box} & Updated} people
 * @property {{id: string, box: Box, urgent?: boolean, newcomers?: string[]}} drafts
 * @property {Omit<Outgoing, 'sealed'>} outbox
 * @property {{id: string, sealed: string}} sealed Apart from the outbox, so that listing it reads no photo.
 */

const tables = ['device', 'vault', 'people', 'drafts', 'outbox', 'sealed'];

/** @typedef {{put(row: {id: string, [field: string]: unknown}): unknown, get(id: string): IDBRequest, delete(id: string): unknown, clear(): unknown}} Table */

/** @param {string} table */
const isShared = table => ['device', 'outbox', 'sealed'].includes(table);

/** The slot of the worker who unlocked this page last. */
export let activeSlot = '';

/** @param {string} slot */
export function useSlot(slot) {
  activeSlot = slot;
}

/** The name of a further slot begins with a tilde, which sorts after every id. @param {string} slot */
const keysOf = slot => (slot ? IDBKeyRange.bound(slot, `${slot}~`) : IDBKeyRange.upperBound('~', true));

/** @param {IDBObjectStore} store @param {string} slot @param {IDBKeyRange} [keys] All if absent. @returns {Table} */
const within = (store, slot, keys) => ({
  put: row => store.put({...row, id: slot + row.id}),
  get: id => store.get(slot + id),
  delete: id => store.delete(slot + id),
  clear: () => (keys ? store.delete(keys) : store.clear()),
});

/** @template T @param {IDBRequest<T>} request @returns {Promise<T>} */
function resultOf(request) {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

/** The transactions under way. A page that is left may be frozen with them, and they would block the next page for ever. */
const running = new Set();

addEventListener('pagehide', () => {
  for (const tx of running) {
    try {
      tx.abort();
    } catch {} // it is being committed
  }
});

/** Connects for each transaction, because a phone may close the connection of a page in the background. @param {IDBTransactionMode} mode */
async function begin(mode) {
  const request = indexedDB.open('serasi-field', 1);
  request.onupgradeneeded = () => {
    for (const table of tables) request.result.createObjectStore(table, {keyPath: 'id'});
  };
  const database = await resultOf(request);
  const tx = database.transaction(tables, mode, {durability: 'strict'}); // on the disk before the page says so
  database.close();
  running.add(tx);
  for (const end of ['complete', 'abort']) tx.addEventListener(end, () => running.delete(tx));
  return tx;
}

/** @template {keyof Rows} T @param {T} table @param {string} [id] @returns {Promise<Rows[T][]>} */
export async function read(table, id, slot = activeSlot) {
  const store = (await begin('readonly')).objectStore(table);
  if (isShared(table)) return resultOf(store.getAll(id));
  const rows = await resultOf(store.getAll(id === undefined ? keysOf(slot) : slot + id));
  return rows.map(row => ({...row, id: row.id.slice(slot.length)}));
}

/** Returns the header of each worker's vault, with its slot. */
export async function vaults() {
  /** @type {Rows['vault'][]} */
  const rows = await resultOf((await begin('readonly')).objectStore('vault').getAll());
  return rows.filter(row => row.id.endsWith('vault')).map(row => ({...row, slot: row.id.slice(0, -'vault'.length)}));
}

/** The drafts of all workers, for a locked page. @returns {Promise<Rows['drafts'][]>} */
export const allDrafts = async () => resultOf((await begin('readonly')).objectStore('drafts').getAll());

export const freeSlot = async () => ((await vaults()).some(vault => vault.slot === '') ? `~${newID()}/` : '');

/** Saves all changes or none. @param {(table: (name: keyof Rows) => Table) => void} change */
export async function write(change, slot = activeSlot) {
  const tx = await begin('readwrite');
  let readsFirst = false;
  /** @param {keyof Rows} name @returns {Table} */
  const tableOf = name => {
    const table = isShared(name) ? within(tx.objectStore(name), '') : within(tx.objectStore(name), slot, keysOf(slot));
    const get = (/** @type {string} */ id) => {
      readsFirst = true;
      return table.get(id);
    };
    return {...table, get};
  };
  try {
    change(tableOf);
    if (!readsFirst) tx.commit?.(); // it is then saved even if the page is left now
  } catch (error) {
    tx.abort();
    throw error;
  }
  await new Promise((resolve, reject) => {
    tx.oncomplete = resolve;
    tx.onabort = () => reject(tx.error);
  });
}

/**
 * @typedef {{version?: string, update?: string}} Updated See updates.js.
 * @typedef {{inbox?: {key: string, box: Box}, checked?: number}} Inbox
 * @typedef {{id: string, writer: string, sent: number, state: import('./types.js').EntryState, summary?: Box}} Sent
 */

/** Marks the rows of the table "sealed" that are Sent. A table of their own would stop release 0.5 from opening the database. */
export const sentPrefix = 'sent ';

/** @param {string} writer */
export async function sentBy(writer) {
  /** @type {Sent[]} */
  const rows = await resultOf((await begin('readonly')).objectStore('sealed').getAll(IDBKeyRange.bound(sentPrefix, `${sentPrefix}~`)));
  return rows.filter(row => row.writer === writer);
}

export const newID = () => [...crypto.getRandomValues(new Uint8Array(16))].map(byte => byte.toString(16).padStart(2, '0')).join('');

export async function deviceID() {
  const [device] = await read('device');
  if (device) return device.id;
  const id = newID();
  await write(table => table('device').put({id, seen: Date.now()}));
  return id;
}
