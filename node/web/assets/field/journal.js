// What the worker has finished, and what became of it. A summary holds no answer and no name, and needs the passphrase.
/** @import {EntryState, Line} from './types.js' */
/** @import {Rows} from './store.js' */
/** @import {Vault} from './vault.js' */
import {ask} from './node.js';
import {read, sentBy, sentPrefix, write} from './store.js';
import {decrypt} from './vault.js';

const keepFor = 14 * 24 * 3600 * 1000;
const maxAsked = 50;

/**
 * Asks what became of the sent entries, and returns the function that saves the answer. Call that once the cards are
 * updated, because the danger of a filed entry shows only on the node's card.
 * @param {string} user
 */
export async function askStates(user) {
  const rows = await sentBy(user);
  const open = rows.filter(row => row.state !== 'filed').map(row => row.id.slice(sentPrefix.length));
  /** @type {Map<string, EntryState>} */
  const states = new Map();
  for (let i = 0; i < open.length; i += maxAsked) {
    const {entries} = await ask(`/berubah?isian=${open.slice(i, i + maxAsked).join()}`);
    for (const {entry, state} of entries) states.set(sentPrefix + entry, state);
  }
  return () => write(table => {
    for (const row of rows) {
      const state = states.get(row.id) ?? row.state;
      if (state === row.state && state !== 'waiting' && Date.now() > row.sent + keepFor) table('sealed').delete(row.id);
      else if (state !== row.state) table('sealed').put({...row, state});
    }
  });
}

/** The newest first. @param {Vault} vault @returns {Promise<Line[]>} */
export async function journalOf(vault) {
  /** Release 0.5 wrote none, and one from before a new passphrase does not open. @param {Pick<Rows['outbox'], 'summary'>} row */
  const summaryOf = ({summary}) => summary && decrypt(vault.secret, summary).catch(() => undefined);
  const unsent = (await read('outbox')).filter(row => row.writer === vault.pack.user);
  // An entry that is sent between the two reads is in both.
  const sent = (await sentBy(vault.pack.user)).filter(row => !unsent.some(entry => sentPrefix + entry.id === row.id));
  const lines = await Promise.all([
    ...unsent.map(async row => ({dangers: row.urgent ? ['other'] : [], ...(await summaryOf(row)), state: 'unsent'})),
    ...sent.map(async row => ({dangers: [], at: row.sent, ...(await summaryOf(row)), state: row.state})),
  ]);
  return lines.sort((a, b) => (b.at ?? 0) - (a.at ?? 0));
}
