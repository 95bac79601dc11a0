// Takes a page off the screen while its session is locked or has ended. Its elements stay in memory,
// with all that was typed into them, until the same user is back.
import {body, create, data} from './dom.js';

/** What stands in place of the page while it is hidden. @type {HTMLElement | undefined} */
export let cover;

export let restorePage = () => {};

/** Says on the cover why it offers no sign-in yet. A page of the node replaces it. */
export const coverStatus = create('p', {role: 'status'});

/** The cover needs no request, because the node may be off. */
export function hidePage(heading = data.locked) {
  if (cover) return;
  const nodes = [...body.childNodes], title = document.title, address = location.href, top = scrollY;
  const focused = /** @type {HTMLElement | null} */ (document.activeElement);
  const main = create('main', {className: 'wrap', tabIndex: -1});
  coverStatus.textContent = '';
  main.append(create('h1', {textContent: heading}), coverStatus);
  cover = create('div', {});
  cover.append(main);
  body.replaceChildren(cover);
  main.focus();
  document.title = 'SERASI';
  restorePage = () => {
    cover = undefined;
    body.replaceChildren(...nodes);
    document.title = title;
    history.replaceState(null, '', address);
    focused?.focus();
    scrollTo(0, top);
  };
  dispatchEvent(new Event('covered'));
}
