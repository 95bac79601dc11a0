// Keeps each part with a stamp current. The node says which stamps are out of date, and those parts are read again.
const retryAfter = 2000, giveUpAfter = 15000, fewParts = 3, settleTime = 700;
const warning = document.getElementById('terputus');
let request, unsettledUntil = 0;

/** @returns {Promise<string>} */
const get = async (/** @type {string} */ address) => {
  const own = request = new AbortController();
  const timer = setTimeout(() => own.abort('late'), giveUpAfter);
  try {
    const answer = await fetch(address, {signal: own.signal, headers: {'Serasi-Refresh': '1'}});
    if (!answer.ok || answer.redirected) throw answer;
    return await answer.text();
  } finally {
    clearTimeout(timer);
  }
};

const replace = (/** @type {HTMLElement} */ part, /** @type {HTMLElement | null} */ fresh) => {
  if (!part.isConnected || part.hasAttribute('aria-busy')) return;
  if (fresh?.innerHTML === part.innerHTML) {
    part.dataset.stamp = fresh.dataset.stamp;
    return;
  }
  const height = part.offsetHeight, hadFocus = part.contains(document.activeElement);
  if (fresh) {
    fresh.style.minHeight = height + 'px';
    fresh.tabIndex = -1;
    part.replaceWith(fresh);
    if (hadFocus) fresh.focus({preventScroll: true});
  } else {
    part.remove();
  }
  dispatchEvent(new CustomEvent('renewed', {detail: {part, fresh}}));
  // Another button may have moved under the finger.
  if (fresh?.offsetHeight !== height || part.querySelector('.outcome')) unsettledUntil = Date.now() + settleTime;
};

const renew = async (/** @type {HTMLElement[]} */ parts) => {
  const address = new URL(warning.dataset.from, location.href);
  if (parts.length === 1 && parts[0].id.startsWith('pm-')) address.searchParams.set('pm', parts[0].id.slice(3)); // only that row
  const page = new DOMParser().parseFromString(await get(address.href), 'text/html');
  dispatchEvent(new Event('renewing'));
  for (const part of parts) replace(part, page.getElementById(part.id));
  const notice = page.getElementById('sebab');
  if (notice && !document.getElementById(notice.id)) { // it says why parts have gone
    warning.before(notice);
    notice.scrollIntoView({block: 'center'});
    unsettledUntil = Date.now() + settleTime;
  }
};

const pause = (/** @type {number} */ time) => new Promise(resolve => setTimeout(resolve, time));

const follow = async () => {
  const parts = [...document.querySelectorAll('[data-stamp]')];
  if (document.hidden || !parts.length) return;
  const answer = await get('/perubahan?cap=' + parts.map(part => part.dataset.stamp).join('.'));
  const outdated = (answer.match(/\d+/g) || []).map(place => parts[place]).filter(part => part.matches('body :not([aria-busy])'));
  const isOneRead = outdated.length > 1 && outdated.every(part => part.dataset.stamp === outdated[0].dataset.stamp);
  if (outdated.length > fewParts || isOneRead) await renew(outdated);
  else for (const part of outdated) await renew([part]);
  warning.hidden = true;
};

// A hidden page keeps no connection.
document.addEventListener('visibilitychange', () => request?.abort('hidden'));
addEventListener('click', e => { if (Date.now() < unsettledUntil && e.target.closest('[data-stamp] button')) e.preventDefault(); }, true);

(async () => {
  while (warning) {
    await pause(300);
    await follow().catch(() => {
      if (request.signal.reason === 'hidden') return;
      warning.hidden = false;
      return pause(retryAfter);
    });
  }
})();
