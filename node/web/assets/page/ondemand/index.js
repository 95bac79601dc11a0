// The part of the script that a page loads when it first needs it, so that a first page stays small on a slow connection.
// It is bundled by itself, so it may import from the folder above only modules that keep no state.
import './length.js';

export {fillCover} from './coverpage.js';
export {keepsDraft, saveDrafts} from './drafts.js';
export {showInbox} from './inbox.js';
export {renew} from './parts.js';
export {leaveGoneSession, leaveSignedOut} from './signout.js';
export {lookAfterStorage} from './visits.js';
