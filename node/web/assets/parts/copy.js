// A text is copied by one press, where the browser lets pages do so. A live part brings new buttons when it is renewed.
const offerCopies = () => {
  for (const copy of document.querySelectorAll('[data-copy]')) {
    copy.hidden = !navigator.clipboard;
    copy.onclick = async () => {
      await navigator.clipboard.writeText(document.getElementById(copy.dataset.copy).innerText);
      document.getElementById('kabar').textContent = copy.dataset.done;
    };
  }
};
offerCopies();
addEventListener('renewed', offerCopies);
