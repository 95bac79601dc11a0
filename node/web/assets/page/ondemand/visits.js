import {all, body, create} from '../dom.js';

/** Starts parts/offline.js on a page that does not load it itself. */
export async function lookAfterVisits() {
  const {src, ...texts} = await (await fetch('/lapangan/peramban')).json(), box = create('div', {});
  Object.assign(box.dataset, texts);
  all('main')[0].prepend(box);
  body.append(create('script', {src}));
}
