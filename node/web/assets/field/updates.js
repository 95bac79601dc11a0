// Keeps the cards and forms of a pack current. A locked page has no key for them, so it seals each change to a public key
// of its own. The private half is kept under the passphrase, and the next unlocked page moves the changes into place.
/** @import {Library, Person, Status} from './types.js' */
/** @import {Rows} from './store.js' */
/** @import {Vault} from './vault.js' */
import {ask} from './node.js';
import {newKeyPair, seal, unseal} from './seal.js';
import {activeSlot, read, vaults, write} from './store.js';
import {decrypt, encrypt} from './vault.js';

const purpose = 'serasi field update 1';
const versionLength = 12;

/** @typedef {Rows['vault'] & {slot: string}} Header */

/** @param {string} user */
const headerOf = async user => (await vaults()).find(header => header.user === user);

/** @param {Header} header */
const takenRows = async ({slot}) => (await read('people', undefined, slot)).filter(row => !row.isNew);

/**
 * @template Row
 * @typedef {(stored: Row) => Partial<Row>} Patch It returns the properties to change.
 */

/**
 * Changes rows as they are now, because another tab may have deleted a person or replaced the pack meanwhile.
 * @param {Header} header @param {Patch<Rows['vault']>} ofHeader @param {[string, Patch<Rows['people']>][]} ofPeople
 */
function amend(header, ofHeader, ofPeople) {
  return write(table => {
    const current = table('vault').get('vault');
    current.onsuccess = () => {
      if (current.result?.pack !== header.pack || current.result.inbox?.key !== header.inbox?.key) return;
      table('vault').put({...current.result, ...ofHeader(current.result), id: 'vault'});
      for (const [id, patch] of ofPeople) {
        const row = table('people').get(id);
        row.onsuccess = () => row.result && table('people').put({...row.result, ...patch(row.result), id});
      }
    };
  }, header.slot);
}

/** Updates the pack of whoever is signed in, without their passphrase. @param {Status} status Of the active slot. */
export async function fetchUpdates(status) {
  const header = await headerOf(status.user);
  if (!header?.inbox) return; // it was not unlocked since release 0.5 stored it
  /** @type {Status} */
  const {keep, revoked} = header.slot === activeSlot ? status : await ask(`/keadaan?paket=${header.pack}`);
  if (revoked) return;
  const {key} = header.inbox;
  const rows = await takenRows(header);
  const deleted = keep.filter(id => !rows.some(row => row.id === id)).map(id => id.slice(0, versionLength));
  const have = [header.version, ...rows.map(row => row.version), ...deleted].filter(Boolean);
  /** @type {{people: Person[], library?: Library}} */
  const {people, library} = await ask(`/berubah?paket=${header.pack}&ada=${have.join()}`);
  /** @param {{version?: string}} content */
  const sealed = async content => ({version: content.version, update: await seal(key, purpose, header.pack, content)});
  /** @type {[string, Patch<Rows['people']>][]} */
  const patches = [];
  for (const person of people) {
    const change = await sealed(person);
    patches.push([person.case, () => change]);
  }
  const change = library && (await sealed(library));
  await amend(header, () => ({...change, checked: Date.now()}), patches);
}

/** Gives a pack its key pair, and notes the versions that it came with. @param {Vault} vault @param {Header} header */
async function prepare(vault, header) {
  const pair = await newKeyPair();
  const inbox = {key: pair.key, box: await encrypt(vault.secret, pair.secret)};
  /** @type {[string, Patch<Rows['people']>][]} */
  const patches = [];
  for (const row of await takenRows(header)) {
    const {version} = await decrypt(vault.secret, row.box);
    patches.push([row.id, () => ({version, update: undefined})]);
  }
  await amend(header, () => ({inbox, version: vault.pack.version, update: undefined}), patches);
}

/** Overwrites each card, so that what the office has retracted is gone. @param {Vault} vault */
async function moveIntoPlace(vault) {
  const header = await headerOf(vault.pack.user);
  if (header?.pack !== vault.pack.id) return;
  if (!header.inbox) return prepare(vault, header);
  const secret = await decrypt(vault.secret, header.inbox.box);
  /** A change that arrives meanwhile stays for the next time. @param {string} update @param {object} base */
  const patchFor = async (update, base) => {
    const box = await encrypt(vault.secret, {...base, ...(await unseal(secret, purpose, header.pack, update))});
    return (/** @type {{update?: string}} */ stored) => (stored.update === update ? {box, update: undefined} : {});
  };
  /** @type {[string, Patch<Rows['people']>][]} */
  const patches = [];
  for (const {id, update} of await takenRows(header)) {
    if (update) patches.push([id, await patchFor(update, {pack: header.pack})]);
  }
  if (header.update) Object.assign(vault.pack, await unseal(secret, purpose, header.pack, header.update));
  if (header.update || patches.length) await amend(header, header.update ? await patchFor(header.update, vault.pack) : () => ({}), patches);
  vault.header.checked = header.checked;
}

/** @param {Vault} vault */
export const applyUpdates = vault => vault.enqueue(() => moveIntoPlace(vault));
