// The page asks the node by itself now and then. That must not keep the session of an absent worker alive.

const presentFor = 5 * 60 * 1000;

let lastSeen = Date.now();

/** For a touch, and for an upload that gets on. */
export function notePresence() {
  lastSeen = Date.now();
}

/** @returns {Record<string, string>} */
export const presenceHeaders = () => (Math.abs(Date.now() - lastSeen) > presentFor ? {'Serasi-Refresh': '1'} : {});

for (const type of ['pointerdown', 'keydown']) addEventListener(type, notePresence, true);
