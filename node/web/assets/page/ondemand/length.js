// Says when a text is longer than its box takes, and holds the form back. The attribute maxlength would cut pasted text silently.
import {all, create} from '../dom.js';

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

// A file that is too large is held back too, because the node could refuse it only after a long upload.
addEventListener('submit', e => {
  const inputs = /** @type {HTMLInputElement[]} */ (all('[data-most]', /** @type {HTMLFormElement} */ (e.target)));
  const tooLarge = inputs.find(input => (input.files?.[0]?.size ?? 0) > Number(input.dataset.most));
  if (!tooLarge) return;
  e.preventDefault();
  all('#kabar')[0].textContent = tooLarge.dataset.large ?? '';
}, true);
