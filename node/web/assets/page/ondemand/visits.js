import {all, body, create, data} from '../dom.js';
import {returnSealedDrafts} from './sealeddrafts.js';

/** The cache that holds the visit form for work without the node. */
export const visitCache = 'serasi-visits';

export async function lookAfterStorage() {
  returnSealedDrafts();
  if (document.querySelector('[data-visits]')) return;
  const writer = localStorage.writer, hasVisits = Object.keys(localStorage).some(name => name.startsWith('visit '));
  const isOthersForm = writer ? writer !== data.user : await window.caches?.has(visitCache);
  if (hasVisits || isOthersForm) await lookAfterVisits();
}

/** Starts parts/offline.js on a page that does not load it itself. */
async function lookAfterVisits() {
  const {src, ...texts} = await (await fetch('/lapangan/peramban')).json(), box = create('div', {});
  Object.assign(box.dataset, texts);
  all('main')[0].prepend(box);
  body.append(create('script', {src}));
}
