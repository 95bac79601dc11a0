// What a page knows about its session without asking the node. The node's side is lock.go.
import {data} from './dom.js';

/**
 * A lock or a sign-out is a cookie, so that every tab sees it, and the browser's next request takes it to the node.
 * @param {'new' | 'out'} value
 */
function setCookie(value) {
  // biome-ignore lint/suspicious/noDocumentCookie: The Cookie Store API is asynchronous, and needs HTTPS.
  document.cookie = `${data.lock}=${value}; path=/; samesite=lax${data.lock.startsWith('__Host-') ? '; secure' : ''}`;
}

export const requestLock = () => setCookie('new'), requestSignOut = () => setCookie('out');

export const isSignedOut = () => document.cookie.includes(`${data.lock}=out`);

/** The node deletes the cookie once the session is open again. */
export const isLocked = () => document.cookie.includes(`${data.lock}=`);

const idleTime = Number(data.left) * 1000;
let timeLeft = idleTime, heardAt = Date.now(), typedAt = heardAt;

/** @param {number} seconds How long the session lasts from now on, as the node says. */
export function setTimeLeft(seconds) {
  timeLeft = seconds * 1000;
  heardAt = Date.now();
}

export function noteTyping() { typedAt = Date.now(); }

/** It uses the time of day, because timers stop while a computer sleeps. That clock may also be set back. @param {number} time */
const since = time => Math.abs(Date.now() - time);

/** Typing counts even if the node has not heard of it, so that an outage takes no page from somebody who is writing. */
export const isIdle = () => since(heardAt) > timeLeft && since(typedAt) > idleTime;
