// Shows a new count of the inbox in the menu, and says in one spoken line that more has come.
import {all, create} from '../dom.js';

/** @param {{inbox: number, news: string, reload: string}} update @param {number} before */
export function showInbox({inbox: count, news, reload}, before) {
  const links = all('nav [data-count]');
  for (const link of links) {
    link.querySelector('.count')?.remove();
    if (count) link.append(' ', create('span', {className: 'count', textContent: `${count}`}));
  }
  if (count <= before || !links.length) return;
  all('#kabar')[0].replaceChildren(`${news} `, create('a', {href: location.pathname + location.search, textContent: reload}));
}
