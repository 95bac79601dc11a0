// Loads ondemand/index.js.
import {data} from './dom.js';

/** It is undefined until it is loaded. @type {typeof import('./ondemand/index.js') | undefined} */
export let onDemand;

let tries = 0;

export async function loadOnDemand() {
  // A browser remembers that an import has failed, so each try has an address of its own.
  const tried = tries;
  try {
    onDemand ??= await import(`${data.more}#${tried}`);
  } catch (error) {
    tries = tried + 1;
    throw error;
  }
  return /** @type {NonNullable<typeof onDemand>} */ (onDemand);
}
