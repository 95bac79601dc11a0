// Requests that a page makes by itself.
const giveUpAfter = 15000;

/**
 * Sends a request that does not keep the session alive. It follows no redirect, and rejects if the node is too slow.
 * @param {string | URL} address @param {RequestInit} [init]
 * @returns {Promise<{status: number, text: string}>} The status of a redirect is 0.
 */
export async function request(address, init) {
  const own = new AbortController(), stop = () => own.abort();
  const timer = setTimeout(stop, giveUpAfter);
  init?.signal?.addEventListener('abort', stop);
  try {
    const answer = await fetch(address, {...init, signal: own.signal, redirect: 'manual', headers: {'Serasi-Refresh': '1'}});
    return {status: answer.status, text: await answer.text()};
  } finally {
    clearTimeout(timer);
  }
}

/** Reports whether asking again would only be refused again. @param {number} status */
export const isRefusal = status => [401, 403, 404, 410].includes(status);
