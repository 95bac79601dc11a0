// What the pages do beyond plain links and forms. Every task works without it.
const body = document.body;
const say = document.getElementById('kabar');

// The summary of errors is read first.
document.getElementById('salah')?.focus();

// A link for an account carries its code behind the #, where no server sees it.
const link = document.querySelector('[data-link] form');
if (link) {
  const enter = () => {
    if (location.hash.length < 9) return;
    link.elements.link.value = location.hash.slice(1);
    history.replaceState(null, '', location.pathname);
    link.submit();
  };
  enter();
  addEventListener('hashchange', enter);
}

// Drafts: the node keeps what is typed, 0.8 s after the last key.
for (const form of document.querySelectorAll('form[data-draft]')) {
  const line = form.querySelector('.draft');
  let timer, dirty = false, sent = false, saving;
  const save = leaving => {
    clearTimeout(timer);
    if (!dirty || sent) return;
    dirty = false;
    const fields = new URLSearchParams();
    for (const [k, v] of new FormData(form)) if (typeof v === 'string') fields.append(k, v);
    for (const p of form.querySelectorAll('[type=password]')) fields.delete(p.name);
    saving = new AbortController();
    fetch(form.dataset.draft, {method: 'POST', body: fields, keepalive: leaving, signal: saving.signal}).then(
      r => { if (r.ok) line.textContent = form.dataset.saved; else throw r; }
    ).catch(r => {
      if (sent) return;
      dirty = true;
      line.textContent = r.status === 401 ? form.dataset.ended : form.dataset.lost;
      if (!leaving) timer = setTimeout(save, 5000);
    });
  };
  form.addEventListener('input', () => { dirty = true; clearTimeout(timer); timer = setTimeout(save, 800); });
  form.addEventListener('submit', e => {
    if (!navigator.onLine) { e.preventDefault(); say.textContent = body.dataset.offline; return; }
    sent = true;
    saving?.abort(); // what arrives after the form would stay as a draft
    setTimeout(() => { sent = false; }, 10000);
  });
  addEventListener('pagehide', () => save(true));
}

// A form goes once. The node sees to that too: here only the person is told.
addEventListener('submit', e => {
  const form = e.target, by = e.submitter;
  if (e.defaultPrevented || form.method !== 'post' || by?.hasAttribute('data-quick')) return;
  for (const f of form.querySelectorAll('[data-most]')) if (f.files[0]?.size > f.dataset.most) { e.preventDefault(); say.textContent = f.dataset.large; return; }
  if (form.going && form.going === (by || form)) { e.preventDefault(); return; }
  form.going = by || form;
  const words = say.textContent = body.dataset.sending || '';
  setTimeout(() => { form.going = null; if (say.textContent === words) say.textContent = ''; }, 10000);
});
addEventListener('pageshow', e => { if (e.persisted) for (const form of document.forms) form.going = null; });

// News: a count, a banner and one spoken line. What is being read stays as it is.
// A medicine round keeps its one connection for the doses.
if (body.dataset.live && window.EventSource && !document.querySelector('.roster [data-stamp]')) {
  let stream, told;
  const news = (words, label) => {
    const again = document.createElement('a');
    again.href = location.pathname + location.search;
    again.textContent = label;
    say.replaceChildren(words + ' ', again);
  };
  const open = () => {
    stream = new EventSource(body.dataset.live);
    stream.addEventListener('inbox', e => {
      const n = +e.data;
      if (told === undefined) { told = n; }
      for (const link of document.querySelectorAll('nav [data-count]')) {
        let c = link.querySelector('.count');
        if (!c && n) { c = document.createElement('span'); c.className = 'count'; link.append(' ', c); }
        if (c) { if (n) c.textContent = n; else c.remove(); }
      }
      document.title = document.title.replace(/^\(\d+\) /, '');
      if (n) document.title = '(' + n + ') ' + document.title;
      if (n > told) news(body.dataset.news, body.dataset.reload);
      told = n;
    });
    stream.addEventListener('state', e => {
      if (e.data !== body.dataset.state) {
        body.dataset.state = e.data;
        news(body.dataset.changed, body.dataset.again);
      }
    });
  };
  open();
  addEventListener('beforeprint', () => { document.title = document.title.replace(/^\(\d+\) /, ''); });
  addEventListener('pagehide', () => stream.close());
  addEventListener('pageshow', e => { if (e.persisted) open(); });
}

// Visits without network: any page looks after those that wait here, and after the form that is stored.
const me = body.dataset.user, shelf = 'serasi-visits';
if (me) {
  document.querySelector('.menu form').addEventListener('submit', e => setTimeout(() => {
    if (!e.defaultPrevented && localStorage.writer) { localStorage.writer = '-'; window.caches?.delete(shelf); }
  }));
  (async () => {
    const last = localStorage.writer, waiting = Object.keys(localStorage).some(name => name.startsWith('visit '));
    if (document.querySelector('[data-visits]') || !waiting && (last === me || !last && !await window.caches?.has(shelf))) return;
    const {src, ...data} = await (await fetch('/lapangan/peramban')).json(), box = document.createElement('div');
    Object.assign(box.dataset, data);
    document.querySelector('main').prepend(box);
    body.append(Object.assign(document.createElement('script'), {src}));
  })().catch(() => {}); // the next page tries again
}

// A text is copied by one press, where the browser lets pages do so.
for (const copy of document.querySelectorAll('[data-copy]')) {
  copy.hidden = !navigator.clipboard;
  copy.addEventListener('click', () => navigator.clipboard.writeText(document.getElementById(copy.dataset.copy).innerText).then(() => { say.textContent = copy.dataset.done; }));
}

for (const button of document.querySelectorAll('[data-print]')) {
  button.hidden = false;
  button.addEventListener('click', () => print());
}

// The open menu covers the page, so it closes when the reader turns to something else.
for (const menu of document.querySelectorAll('.menu')) {
  for (const type of ['click', 'focusin']) addEventListener(type, e => { if (!menu.contains(e.target)) menu.open = false; });
}

// Quick exit: Escape twice locks the session and leaves a neutral page.
const quick = document.querySelector('[data-quick]');
let escaped = 0;
if (quick) addEventListener('keydown', e => {
  if (e.key !== 'Escape') return;
  const now = Date.now();
  if (now - escaped < 800) { body.hidden = true; quick.click(); }
  escaped = now;
});

// A list on the page narrows while one types; Enter still asks the node.
for (const box of document.querySelectorAll('[data-narrows]')) {
  const list = document.getElementById(box.dataset.narrows);
  box.addEventListener('input', () => {
    const want = box.value.toLowerCase();
    for (const row of list?.children || []) row.hidden = !row.textContent.toLowerCase().includes(want);
  });
}
