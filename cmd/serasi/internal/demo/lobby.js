// Keeps the start page current. Its forms also work without this script.
const refreshEvery = 700;
const lost = document.getElementById('lost'), failure = document.getElementById('failure');

// The banner of the balai's pages leads back to the tab of this name. A tab that has a name already keeps it.
window.name ||= document.body.dataset.tab;

// patch changes only what differs, so that the focus, open folds and a screen reader's place stay.
const patch = (/** @type {Node} */ old, /** @type {Node} */ fresh) => {
  if (old.isEqualNode(fresh)) return;
  if (old.nodeName !== fresh.nodeName || !(old instanceof Element)) return old.replaceWith(fresh);
  for (const name of new Set([...old.getAttributeNames(), ...fresh.getAttributeNames()])) {
    if (name === 'open') continue;
    if (fresh.hasAttribute(name)) old.setAttribute(name, fresh.getAttribute(name));
    else old.removeAttribute(name);
  }
  const before = [...old.childNodes], after = [...fresh.childNodes];
  after.forEach((child, i) => before[i] ? patch(before[i], child) : old.append(child));
  before.slice(after.length).forEach(child => child.remove());
};

const show = (/** @type {string} */ html) => {
  patch(document.querySelector('main'), new DOMParser().parseFromString(html, 'text/html').querySelector('main'));
};

const refresh = async () => {
  try {
    show(await (await fetch(location.href)).text());
    lost.hidden = true;
  } catch {
    lost.hidden = false;
  }
  setTimeout(refresh, refreshEvery);
};
setTimeout(refresh, refreshEvery);

// The second half of a double click would press the opposite button.
addEventListener('click', e => { if (e.detail > 1 && e.target.form?.id === 'power') e.preventDefault(); });

document.getElementById('power').addEventListener('submit', async (/** @type {SubmitEvent} */ e) => {
  e.preventDefault();
  try {
    const action = e.submitter.getAttribute('formaction') ?? e.target.action;
    const answer = await fetch(action, {method: 'POST', body: new URLSearchParams({[e.submitter.name]: e.submitter.value})});
    const text = await answer.text();
    failure.hidden = answer.ok;
    if (answer.ok) show(text);
    else failure.textContent = text;
  } catch {
    lost.hidden = false;
  }
});
