// Visits without network. Each is sealed to the node's public key before it is stored, and removed
// when the node has confirmed it. The node takes a seal once, so sending again is always safe.
import {guardLinks} from '../field/links.js';
import {seal} from '../field/seal.js';

const box = document.querySelector('[data-visits]'), data = box.dataset;
const form = box.querySelector('form'), signedIn = document.body.dataset.user;
const status = Object.assign(document.createElement('div'), {className: 'notice noprint', role: 'status', hidden: true});
status.append(document.createElement('p'));
box.prepend(status);
const home = '/lapangan', shelf = 'serasi-visits', prefix = `visit ${data.visits} `;

const stored = start => Object.keys(localStorage).filter(name => name.startsWith(start));
const typing = prefix + 'typing ', kept = () => stored(prefix).filter(name => !name.startsWith(typing));
const keep = sealed => localStorage.setItem(prefix + sealed.slice(0, 24), sealed);
const sealVisit = visit => seal(data.seal, 'serasi visit 1', data.visits, {...visit, at: new Date()});
const typed = () => ({who: form.elements.who.value.trim(), text: form.elements.text.value.trim()});
const longestText = 20000; // that a note holds
const hasOutlivedSignIn = () => (localStorage.writer ?? data.visits) !== data.visits;
// The stored form and old tabs belong to the real balai, also while this browser is in training.
const inTraining = () => document.cookie.includes(data.cookie + '=');

function say(words, withLink) {
  const line = status.firstElementChild;
  status.hidden = false;
  line.textContent = words + ' ';
  if (withLink) line.append(Object.assign(document.createElement('a'), {href: home, textContent: data.open}));
}

let sent = 0, unfiled = 0;

async function sendAll() {
  if (inTraining()) return say(data.training);
  let refusal = 0;
  for (const name of kept()) {
    const sealed = localStorage.getItem(name);
    if (!sealed) continue; // another tab sent it
    try {
      const answer = await fetch(home + '/kirim', {method: 'POST', body: new URLSearchParams({sealed}), redirect: 'error'});
      // The sign-in page of a hotspot answers 200 too, so only the node's own word counts.
      const receipt = answer.ok && await answer.text();
      if (receipt !== 'filed' && receipt !== 'unfiled') { refusal = answer.status; continue; }
      if (localStorage.getItem(name)) receipt === 'filed' ? sent++ : unfiled++;
      localStorage.removeItem(name);
    } catch {
      break; // still no network
    }
  }
  report(refusal);
}

function report(refusal) {
  const counts = [[data.kept, kept().length], [data.sent, sent], [data.unfiled, unfiled], [data.others, stored('visit ').length - stored(prefix).length]];
  const lines = counts.filter(count => count[1]).map(count => `${count[0]} ${count[1]}.`);
  if (refusal) lines.push(refusal === 401 ? data.signin : data.refused);
  if (lines.length) say(lines.join(' '), unfiled || refusal === 401);
}

// setUp stores the empty form with its style and script. That page names nobody.
async function setUp() {
  const page = await fetch(home + '/luring', {redirect: 'error'});
  if (!page.ok) throw page;
  const files = [...new Set((await page.clone().text()).match(/\/aset\/[\w.-]+/g))], cache = await caches.open(shelf);
  await cache.addAll(files);
  await cache.put(home, page);
  await navigator.serviceWorker.register(home + '/pekerja.js', {scope: home});
  await navigator.serviceWorker.ready;
}

async function tearDown() {
  await window.caches?.delete(shelf);
  await (await navigator.serviceWorker?.getRegistration(home))?.unregister();
}

// What is being typed is sealed too, so that it outlasts a closed tab and a sign-out. The tab holds a lock of the same name.
// Once that is free, any page of the same writer sends the text, and the node asks its writer to finish it.
const ownText = typing + crypto.getRandomValues(new Uint32Array(2)).join('-');
let edits = 0;

async function keepTyped() {
  if (inTraining() || hasOutlivedSignIn()) return;
  const edit = ++edits, {who, text} = typed();
  if (!text) return localStorage.removeItem(ownText);
  const sealed = await sealVisit({who: who || '?', text: text.slice(0, longestText), unfinished: true});
  if (edit === edits) localStorage.setItem(ownText, sealed);
}

function dropTyped() {
  edits++;
  localStorage.removeItem(ownText);
}

if (data.seal && form) navigator.locks?.request(ownText, () => new Promise(() => {
  form.addEventListener('input', () => keepTyped().catch(() => {})); // on a full phone, saving says so
}));

for (const name of stored(typing)) navigator.locks?.request(name, () => {
  const sealed = localStorage.getItem(name);
  if (!sealed) return; // it was saved, or another tab has taken it
  keep(sealed);
  localStorage.removeItem(name);
  report();
  sendAll();
});

let sealing = false;
if (data.seal && form && crypto.subtle) form.addEventListener('submit', async e => {
  e.preventDefault();
  status.scrollIntoView({block: 'center'});
  if (inTraining()) return say(data.training);
  if (hasOutlivedSignIn()) return say(data.left);
  const {who, text} = typed();
  if (!who || !text) return say(data.missing);
  if (sealing) return;
  sealing = true;
  try {
    if (text.length > longestText) throw text.length;
    keep(await sealVisit({who, text}));
  } catch {
    return say(data.failed); // the text stays in the form
  } finally {
    sealing = false;
  }
  dropTyped();
  form.reset();
  navigator.storage?.persist?.();
  report();
  sendAll();
});

let warned = false;
document.querySelector('.menu form')?.addEventListener('submit', e => {
  if (warned || !kept().length) return;
  e.preventDefault();
  warned = true;
  document.querySelector('.menu').open = false;
  say(`${data.kept} ${kept().length}. ${data.signout}`);
  status.scrollIntoView({block: 'center'});
});

// The stored form writes for one account. It goes when another signs in here.
async function takeOver() {
  const page = await (await window.caches?.match(home, {ignoreVary: true}))?.text();
  if (!data.seal || page && !page.includes(`data-visits="${data.visits}"`)) await tearDown();
  if (data.seal || localStorage.writer && localStorage.writer !== data.visits) localStorage.writer = data.visits;
  else localStorage.removeItem('writer');
  if (data.seal && 'keep' in data) setUp().then(() => data.ready, () => data.unable).then(words => status.hidden && say(words));
}

// This page lists people, so it is covered like any other. The stored form names nobody, and opens without the node.
if (data.seal && 'keep' in data) addEventListener('covered', () => {
  document.querySelector('main').append(Object.assign(document.createElement('a'), {href: home, textContent: data.stored}));
});

if (signedIn) takeOver();
else if (form) guardLinks(() => { say(data.unreachable); status.scrollIntoView({block: 'center'}); });
addEventListener('online', sendAll);
setInterval(() => kept().length && sendAll(), 60000);
sendAll();
