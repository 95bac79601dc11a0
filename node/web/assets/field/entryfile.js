// Saves unsent entries as a file, which fieldwork.ParseEntryFile reads. They stay sealed, so it needs no passphrase.
import {el} from './dom.js';
import {inSendingOrder} from './node.js';
import {read} from './store.js';

const format = 'serasi field entries';
const version = 1;
/** The node takes 25 MiB. The rest is room for what stands around the entries. */
const maxBytes = 24 * 1024 * 1024;
const maxEntries = 2000;

/** Returns one file, or several if the node would not take so much at once. */
async function entryFiles() {
  /** @type {{writer: string, sealed: string}[][]} */
  const parts = [];
  let room = 0;
  for (const {id, writer} of inSendingOrder(await read('outbox'))) {
    const [content] = await read('sealed', id);
    if (!content) continue; // it was sent meanwhile
    if (content.sealed.length > room || parts[0].length === maxEntries) {
      parts.unshift([]);
      room = maxBytes;
    }
    parts[0].push({writer, sealed: content.sealed});
    room -= content.sealed.length;
  }
  return parts.reverse().map(entries => new Blob([JSON.stringify({format, version, saved: new Date(), entries})], {type: 'application/json'}));
}

/** The entries stay in the outbox, because only the node's receipt proves that they have arrived. Returns the number of files. */
export async function saveEntries() {
  const files = await entryFiles();
  const time = new Date().toJSON().slice(0, 19).replace(/\D/g, '');
  for (const [i, file] of files.entries()) {
    const href = URL.createObjectURL(file);
    el('a', {href, download: `isian-lapangan-${time}-${i + 1}.json`}).click();
    setTimeout(() => URL.revokeObjectURL(href), 600000);
  }
  return files.length;
}
