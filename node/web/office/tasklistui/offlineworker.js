// The service worker of the offline note and of the field page, each with its own scope. It stores nothing
// itself: when the node does not answer, it shows the empty page that their scripts have stored.
const home = new URL(self.registration.scope).pathname, patience = 6000;

addEventListener('install', () => self.skipWaiting());

addEventListener('fetch', e => {
  const url = new URL(e.request.url);
  if (e.request.method !== 'GET') return;
  if (url.pathname.startsWith('/aset/')) {
    e.respondWith(caches.match(url.pathname, {ignoreVary: true}).then(file => file || fetch(e.request)));
  } else if (url.pathname === home && url.search !== '?salin') {
    const fresh = fetch(e.request), stored = () => caches.match(home, {ignoreVary: true}).then(page => page || fresh);
    const late = new Promise(resolve => setTimeout(resolve, patience)).then(stored);
    e.respondWith(Promise.race([fresh.then(page => page.status > 501 ? stored() : page, stored), late]));
  }
});
