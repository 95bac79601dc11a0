// Takes a page off the screen while its session is locked or has ended. Its elements stay in memory,
// with all that was typed into them, until the same user is back.
import {body, create} from './dom.js';

/** What stands in place of the page while it is hidden. @type {HTMLElement | undefined} */
export let cover;

export let restorePage = () => {};

export function hidePage() {
  if (cover) return;
  const nodes = [...body.childNodes], title = document.title, address = location.href, top = scrollY;
  const focused = /** @type {HTMLElement | null} */ (document.activeElement);
  cover = create('div', {});
  body.replaceChildren(cover);
  document.title = 'SERASI';
  restorePage = () => {
    cover = undefined;
    body.replaceChildren(...nodes);
    document.title = title;
    history.replaceState(null, '', address);
    focused?.focus();
    scrollTo(0, top);
  };
}
