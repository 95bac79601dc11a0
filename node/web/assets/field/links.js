// A stored page opens without a connection, but most of its links do not. The offline note uses this too.

/** @param {URL} url */
async function opens(url) {
  if (await caches.match(url.pathname, {ignoreVary: true})) return true;
  const answer = await fetch('/lapangan/pekerja.js', {method: 'HEAD', cache: 'no-store', signal: AbortSignal.timeout(6000)});
  return answer.status < 502;
}

/** Follows a link to the node only if it answers. @param {() => void} onUnreachable */
export function guardLinks(onUnreachable) {
  addEventListener('click', async event => {
    const link = event.target instanceof Element && event.target.closest('a');
    if (!link || event.defaultPrevented || !link.href.startsWith(`${location.origin}/`) || link.getAttribute('href')?.startsWith('#')) return;
    event.preventDefault();
    if (await opens(new URL(link.href)).catch(() => false)) location.assign(link.href);
    else onUnreachable();
  });
}
