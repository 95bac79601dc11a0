// One press ticks the choices that the form proposes. A question that has an answer keeps it.
for (const button of document.querySelectorAll('[data-tick]')) {
  const form = button.form;
  button.hidden = false;
  button.addEventListener('click', () => {
    for (const box of form.querySelectorAll('[data-proposed]')) {
      const answered = box.type === 'radio' && [...form.elements].some(other => other.name === box.name && other.checked);
      if (!answered) box.checked = true;
    }
    form.dispatchEvent(new Event('input')); // saves the draft
  });
}
