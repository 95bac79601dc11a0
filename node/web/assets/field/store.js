// The phone's database. Only random ids, times and the mark of an urgent entry are stored unencrypted.
/** @import {Outgoing} from './types.js' */

/**
 * @typedef {{iv: Uint8Array<ArrayBuffer>, data: ArrayBuffer}} Box
 * @typedef {{salt: Uint8Array<ArrayBuffer>, iterations: number}} Derivation
 *
 * @typedef {object} Rows
 * @property {{id: string}} device
 * @property {Derivation & {id: 'vault', user: string, pack: string, taken: number, expires: number, box: Box} & Updated & Inbox} vault
 * @property {{id: string, isNew?: boolean, expires: number, box: Box} & Updated} people
 * @property {{id: string, box: Box}} drafts
 * @property {Omit<Outgoing, 'sealed'>} outbox
 * @property {{id: string, sealed: string}} sealed Apart from the outbox, so that listing it reads no photo.
 */

const tables = ['device', 'vault', 'people', 'drafts', 'outbox', 'sealed'];

/** @template T @param {IDBRequest<T>} request @returns {Promise<T>} */
function resultOf(request) {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

/** Connects for each transaction, because a phone may close the connection of a page in the background. @param {IDBTransactionMode} mode */
async function begin(mode) {
  const request = indexedDB.open('serasi-field', 1);
  request.onupgradeneeded = () => {
    for (const table of tables) request.result.createObjectStore(table, {keyPath: 'id'});
  };
  const database = await resultOf(request);
  const tx = database.transaction(tables, mode, {durability: 'strict'}); // on the disk before the page says so
  database.close();
  return tx;
}

/** @template {keyof Rows} T @param {T} table @param {string | IDBKeyRange} [id] @returns {Promise<Rows[T][]>} */
export async function read(table, id) {
  return resultOf((await begin('readonly')).objectStore(table).getAll(id));
}

/** Saves all changes or none. @param {(table: (name: keyof Rows) => IDBObjectStore) => void} change */
export async function write(change) {
  const tx = await begin('readwrite');
  try {
    change(name => tx.objectStore(name));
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

export const newID = () => [...crypto.getRandomValues(new Uint8Array(16))].map(byte => byte.toString(16).padStart(2, '0')).join('');

export async function deviceID() {
  const [device = {id: newID()}] = await read('device');
  await write(table => table('device').put(device));
  return device.id;
}
