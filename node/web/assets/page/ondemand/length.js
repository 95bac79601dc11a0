// Says when a text is longer than its box takes, and holds the form back. The attribute maxlength would cut pasted text silently.
import {create} from '../dom.js';

addEventListener('input', e => {
  const box = /** @type {HTMLInputElement} */ (e.target), {max, long} = box.dataset;
  if (!max) return;
  const line = document.getElementById(`${box.id}-long`), isTooLong = [...box.value].length > Number(max);
  box.toggleAttribute('data-over', isTooLong);
  if (!isTooLong) line?.remove();
  else if (!line) box.before(create('p', {id: `${box.id}-long`, className: 'err', role: 'alert', textContent: long}));
});

addEventListener('submit', e => {
  const box = /** @type {HTMLElement | null} */ (/** @type {HTMLFormElement} */ (e.target).querySelector('[data-over]'));
  if (!box?.offsetParent) return;
  e.preventDefault();
  e.stopImmediatePropagation();
  box.focus();
}, true);
