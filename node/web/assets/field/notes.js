// The address of the offline note leads to this page, so this page also sends the notes that it has left in the browser.

export const hasNotes = () => Object.keys(localStorage).some(name => name.startsWith('visit '));

let isLoaded = false;

/** Loads the note's own script, as every signed-in page does. It sends them, and says what is left. */
export async function sendNotes() {
  if (isLoaded || !hasNotes()) return;
  const {src, ...data} = await (await fetch('/lapangan/peramban', {redirect: 'error', signal: AbortSignal.timeout(15000)})).json();
  if (isLoaded) return; // by a later contact
  isLoaded = true;
  const box = document.createElement('div');
  Object.assign(box.dataset, data);
  document.querySelector('main')?.prepend(box);
  document.body.append(Object.assign(document.createElement('script'), {src}));
}
