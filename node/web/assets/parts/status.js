// LiveStatus. When a part renews itself, a screen reader is told, the focus stays, and what has moved takes no press for a moment.
{
  const stillFor = 700;
  const controls = () => [...document.querySelectorAll('main :is(a, button, summary)')];
  const nameOf = (/** @type {Element} */ control) => control.getAttribute('href') + control.textContent;
  const placeOf = (/** @type {Element} */ control) => nameOf(control) + Math.round(control.getBoundingClientRect().top);
  const headline = () => document.querySelector('[data-stamp] .what')?.textContent;

  addEventListener('renewing', () => {
    const places = new Set(controls().map(placeOf)), focused = document.activeElement, said = headline();
    queueMicrotask(() => { // after all parts are replaced
      const moved = controls().filter(control => !places.has(placeOf(control)));
      for (const control of moved) control.setAttribute('data-moved', '');
      setTimeout(() => { for (const control of moved) control.removeAttribute('data-moved'); }, stillFor);
      if (!focused.isConnected) /** @type {HTMLElement} */ (controls().find(c => nameOf(c) === nameOf(focused)))?.focus({preventScroll: true});
      if (headline() !== said) document.getElementById('status-baru').textContent = headline();
    });
  });
  addEventListener('click', e => { if (e.detail && e.target.closest('[data-moved]')) e.preventDefault(); }, true);

  // Forms are not renewed, so a renewed part can lead to one that the open page lacks.
  addEventListener('click', e => {
    const link = /** @type {HTMLAnchorElement | null} */ (e.target.closest('[data-stamp] a[href^="#"]'));
    if (!link || e.defaultPrevented) return;
    if (!document.getElementById(link.hash.slice(1))) setTimeout(() => location.reload());
  });
}
