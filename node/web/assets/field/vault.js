// People and drafts, encrypted under the passphrase. The key exists only in the memory of an unlocked page.
/** @import {Draft, Outgoing, Pack, Person} from './types.js' */
/** @import {Box, Derivation, Rows} from './store.js' */
import {checkClock} from './clock.js';
import {utf8} from './seal.js';
import {activeSlot, read, useSlot, vaults, write} from './store.js';

const iterations = 600000;
const clockSlack = 24 * 3600 * 1000;

/** @typedef {Derivation & {key: CryptoKey, slot: string}} Secret */

/** @param {string} passphrase @param {Derivation & {slot: string}} derivation @returns {Promise<Secret>} */
async function derive(passphrase, {salt, iterations, slot}) {
  const material = await crypto.subtle.importKey('raw', utf8(passphrase.normalize('NFKC')), 'PBKDF2', false, ['deriveKey']);
  const key = await crypto.subtle.deriveKey(
    {name: 'PBKDF2', hash: 'SHA-256', salt, iterations}, material, {name: 'AES-GCM', length: 256}, false, ['encrypt', 'decrypt']);
  return {key, salt, iterations, slot};
}

/** @param {string} passphrase @param {string} slot */
export const newSecret = (passphrase, slot) => derive(passphrase, {salt: crypto.getRandomValues(new Uint8Array(16)), iterations, slot});

/** @param {Secret} secret @param {object} content @returns {Promise<Box>} */
async function encrypt({key, slot}, content) {
  if (slot !== activeSlot) throw new Error('a colleague has unlocked the page'); // a late write must not land among their rows
  const iv = crypto.getRandomValues(new Uint8Array(12));
  return {iv, data: await crypto.subtle.encrypt({name: 'AES-GCM', iv}, key, utf8(JSON.stringify(content)))};
}

/** @param {Secret} secret @param {Box} box */
async function decrypt({key}, {iv, data}) {
  return JSON.parse(new TextDecoder().decode(await crypto.subtle.decrypt({name: 'AES-GCM', iv}, key, data)));
}

export {decrypt, encrypt};

/** @param {Pack} pack */
const lifeOf = pack => Date.parse(pack.expires) - Date.parse(pack.at);

/** @param {Secret} secret @param {Person} person @param {number} expires @returns {Promise<Rows['people']>} */
const personRow = async (secret, person, expires) => ({id: person.case, isNew: person.isNew, expires, box: await encrypt(secret, person)});

/** @param {Secret} secret @param {Draft} draft @returns {Promise<Rows['drafts']>} */
async function draftRow(secret, draft) {
  const newcomers = draft.subjects.filter(subject => subject.isNew).map(subject => subject.case);
  return {id: draft.id, urgent: Boolean(draft.urgent), newcomers, box: await encrypt(secret, draft)};
}

/** Needs no passphrase, and returns whether anybody was deleted. @param {(row: Rows['people']) => boolean} isGone */
export async function forgetPeople(isGone, slot = activeSlot) {
  const gone = (await read('people', undefined, slot)).filter(isGone);
  if (!gone.length) return false;
  await write(table => {
    for (const row of gone) table('people').delete(row.id);
  }, slot);
  return true;
}

/** Returns whether anybody was deleted or has become hidden. */
export const expirePeople = async () => (await checkClock()).changed;

/** Deletes all that the passphrase protects. Finished entries stay. @param {string} slot */
export function reset(slot) {
  return write(table => {
    table('vault').clear();
    table('people').clear();
    table('drafts').clear();
  }, slot);
}

export class Vault {
  /** @param {Secret} secret @param {Rows['vault']} header @param {Pack & {label: string}} pack */
  constructor(secret, header, pack) {
    this.secret = secret;
    this.header = header;
    this.pack = pack;
    /** @type {Promise<unknown>} */
    this.writing = Promise.resolve();
    /** @type {Map<Draft, Promise<void>>} */
    this.queued = new Map();
  }

  /** Tries each worker's vault, because a locked phone does not know their names. @param {string} passphrase */
  static async find(passphrase) {
    for (const {slot, ...header} of await vaults()) {
      const secret = await derive(passphrase, {...header, slot});
      const pack = await decrypt(secret, header.box).catch(() => undefined);
      if (pack) return new Vault(secret, {...header, id: 'vault'}, pack);
    }
    return undefined;
  }

  /** Returns nothing for a wrong passphrase. @param {string} passphrase */
  static async unlock(passphrase) {
    const vault = await Vault.find(passphrase);
    if (vault) useSlot(vault.secret.slot);
    return vault;
  }

  /** Replaces the people from the last pack. @param {Secret} secret @param {Pack & {label: string, people: Person[]}} received */
  static async store(secret, {people, ...pack}) {
    const taken = Date.now();
    const expires = taken + lifeOf(pack); // by the phone's clock, which may differ from the node's
    const {salt, iterations} = secret;
    /** @type {Rows['vault']} */
    const header = {id: 'vault', salt, iterations, user: pack.user, pack: pack.id, taken, expires, box: await encrypt(secret, pack)};
    const rows = await Promise.all(people.map(person => personRow(secret, {...person, pack: pack.id}, expires)));
    const unsent = (await read('people')).filter(row => row.isNew);
    await write(table => {
      table('vault').put(header);
      table('people').clear();
      for (const row of [...rows, ...unsent]) table('people').put(row);
    });
    return new Vault(secret, header, pack);
  }

  /** A dead battery can reset the clock. The people are then hidden, not deleted. */
  isClockSetBack() {
    return Date.now() < this.header.taken - clockSlack;
  }

  /** @returns {Promise<Person[]>} */
  async people() {
    const {hiddenUntil} = await checkClock();
    const rows = this.isClockSetBack() ? [] : (await read('people')).filter(row => row.expires > hiddenUntil);
    const people = await Promise.all(rows.map(row => decrypt(this.secret, row.box)));
    return people.sort((a, b) => a.name.localeCompare(b.name));
  }

  /** @returns {Promise<Draft[]>} */
  async drafts() {
    await this.writing;
    return Promise.all((await read('drafts')).map(row => decrypt(this.secret, row.box)));
  }

  /** Keeps writes in order, so that a slow save cannot bring back a finished draft. @param {() => Promise<void>} task */
  enqueue(task) {
    const done = this.writing.then(task);
    this.writing = done.catch(() => {}); // the caller reports it
    return done;
  }

  /** Changes that come during a save share the next one. @param {Draft} draft */
  saveDraft(draft) {
    const saved = this.queued.get(draft) ?? this.enqueue(async () => {
      this.queued.delete(draft);
      const row = await draftRow(this.secret, draft);
      await write(table => table('drafts').put(row));
    });
    this.queued.set(draft, saved);
    return saved;
  }

  /**
   * Replaces a draft by its entries, and by what remains of it, in one transaction.
   * @param {Draft} draft @param {Outgoing[]} entries @param {Person} [newcomer] @param {Draft} [remaining]
   */
  endDraft(draft, entries, newcomer, remaining) {
    return this.enqueue(async () => {
      const row = newcomer && (await personRow(this.secret, newcomer, Date.now() + lifeOf(this.pack)));
      const kept = remaining && (await draftRow(this.secret, remaining));
      await write(table => {
        for (const {sealed, ...entry} of entries) {
          table('outbox').put(entry);
          table('sealed').put({id: entry.id, sealed});
        }
        if (row) table('people').put(row);
        table('drafts').delete(draft.id);
        if (kept) table('drafts').put(kept);
      });
    });
  }
}
