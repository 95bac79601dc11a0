// Decides when people expire. The page cannot tell a clock that jumped ahead from a phone that lay unused, so after a long
// gap it hides the people who seem expired, and leaves the decision to the node.
/** @import {Rows} from './store.js' */
import {read, vaults, write} from './store.js';

const hour = 3600 * 1000;
/** A clock that moved less than this since the page last looked is believed. */
const longestStep = 48 * hour;
/** Hidden people are deleted after this time, because a stolen phone never asks the node. */
const longestDoubt = 7 * 24 * hour;
/** A time zone that was set by hand is no wrong date. */
const tolerance = 3 * hour;

/** Returns the people of all workers, each with their slot. */
async function allPeople() {
  const ofEach = (await vaults()).map(async ({slot}) => (await read('people', undefined, slot)).map(row => ({...row, slot})));
  return (await Promise.all(ofEach)).flat();
}

/** @param {Rows['device']} device @param {number} now @param {boolean} isConfirmed @param {number[]} expiries */
function judge({seen = 0, jump: earlier}, now, isConfirmed, expiries) {
  const jump = earlier && !isConfirmed ? {to: earlier.to, since: Math.min(earlier.since, now)} : undefined;
  const isBelieved = isConfirmed || now - seen <= longestStep;
  /** @param {number} expires */
  const isGone = expires => {
    if (jump && expires <= jump.to) return Math.max(expires, jump.since) + longestDoubt <= now;
    return isBelieved && expires <= now;
  };
  const kept = expiries.filter(expires => !isGone(expires));
  const hasJumped = kept.some(expires => expires <= now && expires > (jump?.to ?? 0));
  if (hasJumped) return {isGone, jump: {to: now, since: now}};
  return {isGone, jump: kept.some(expires => jump && expires <= jump.to) ? jump : undefined};
}

/**
 * Deletes the people who have expired for certain. Those who expire up to hiddenUntil must not be shown.
 * @param {string} [nodeTime] What the node has just given as the time.
 * @returns {Promise<{hiddenUntil: number, changed: boolean}>}
 */
export async function checkClock(nodeTime) {
  return await navigator.locks.request('serasi-field-clock', async () => {
    const now = Date.now();
    const [device] = await read('device');
    if (!device) return {hiddenUntil: now, changed: false};
    const people = await allPeople();
    const isConfirmed = nodeTime !== undefined && Math.abs(Date.parse(nodeTime) - now) <= tolerance;
    const {isGone, jump} = judge(device, now, isConfirmed, people.map(row => row.expires));
    const gone = people.filter(row => isGone(row.expires));
    for (const slot of new Set(gone.map(row => row.slot))) {
      await write(table => {
        for (const row of gone.filter(row => row.slot === slot)) table('people').delete(row.id);
      }, slot);
    }
    const changed = gone.length > 0 || jump?.to !== device.jump?.to;
    if (changed || Math.abs(now - (device.seen ?? 0)) > hour) {
      await write(table => table('device').put({id: device.id, seen: now, jump})).catch(() => {}); // a full phone must still open
    }
    return {hiddenUntil: Math.max(now, jump?.to ?? 0), changed};
  });
}
