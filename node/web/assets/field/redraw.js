// Shows newer data without disturbing the reader.

/** Carries over the open folds, the search and the focus. @param {HTMLElement} view @param {HTMLElement} screen */
export function replaceQuietly(view, screen) {
  if (screen.textContent === view.textContent) return;
  const opened = [...view.querySelectorAll('details[open] > summary')].map(summary => summary.textContent);
  for (const fold of screen.querySelectorAll('details')) fold.open = opened.includes(fold.firstElementChild?.textContent ?? '');
  const [typed, search] = [view, screen].map(within => within.querySelector('input'));
  if (typed && search) {
    search.value = typed.value;
    search.dispatchEvent(new Event('input'));
  }
  const focused = view.contains(document.activeElement) ? document.activeElement : null;
  view.replaceChildren(screen);
  const twin = focused && [...screen.getElementsByTagName(focused.tagName)].find(element => element.textContent === focused.textContent);
  if (twin instanceof HTMLElement) twin.focus({preventScroll: true});
}
