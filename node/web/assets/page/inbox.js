// How many things wait in the inbox. The title says it too, so that a hidden tab shows it.
import {all} from './dom.js';
import {loadOnDemand} from './load.js';

/** The count that the page shows. */
export let inbox = Number.parseInt(all('[data-count] .count')[0]?.textContent ?? '0', 10);

/** @param {number} count */
function showInTitle(count) {
  document.title = (count ? `(${count}) ` : '') + document.title.replace(/^\(\d+\) /, '');
}

/** @param {import('./current.js').Update} update */
export async function setInbox(update) {
  showInTitle(update.inbox);
  if (update.inbox !== inbox) (await loadOnDemand()).showInbox(update, inbox);
  inbox = update.inbox;
}

showInTitle(inbox);
addEventListener('beforeprint', () => showInTitle(0));
