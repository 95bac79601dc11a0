// A text is copied by one press, where the browser lets pages do so.
for (const copy of document.querySelectorAll('[data-copy]')) {
  copy.hidden = !navigator.clipboard;
  copy.addEventListener('click', () => navigator.clipboard.writeText(document.getElementById(copy.dataset.copy).innerText).then(() => { document.getElementById('kabar').textContent = copy.dataset.done; }));
}
