// What the phone says about danger.
/** @import {Draft, Line, Pack} from './types.js' */
import {el, notice, phoneLink, setup, t} from './dom.js';
import {unreportedOf} from './drafts.js';

/** @param {string[]} kinds */
export function dangerText(kinds) {
  const known = kinds.map(kind => (setup.dangers.some(danger => danger.kind === kind) ? kind : 'other'));
  const found = setup.dangers.filter(danger => known.includes(danger.kind));
  return [t('danger.is', found.map(danger => danger.name).join(', ')), ...new Set(found.map(danger => danger.advice))].join(' ');
}

/** @param {Pack} pack */
export const callLine = ({rule}) => el('p', {}, el('b', {}, t('danger.unknown')), ' ', t('danger.call', rule.contact), ' ', phoneLink(rule.phone));

/** What to do while the balai does not know. @param {Pack} pack */
export const whomToCall = pack => [
  callLine(pack),
  el('p', {}, t('danger.ambulance'), ' ', phoneLink('119'), ' · ', t('danger.police'), ' ', phoneLink('110')),
  el('p', {}, t('danger.nosignal')),
];

/** @param {string[]} kinds @param {Pack} pack */
export const dangerAlert = (kinds, pack) => notice('urgent', el('p', {class: 'care'}, dangerText(kinds)), ...whomToCall(pack));

/**
 * The dangers that this phone has recorded, until the node's card says what the office has made of them.
 * @param {Line[]} lines @param {Draft[]} drafts @returns {{case?: string, kinds: string[], isTold: boolean}[]}
 */
export function ownMarks(lines, drafts) {
  const open = lines.filter(line => line.state !== 'filed' && line.state !== 'unfiled');
  const marks = [
    ...open.map(line => ({case: line.case, kinds: line.dangers, isTold: line.state === 'sent' || line.state === 'waiting'})),
    ...drafts.map(draft => ({case: draft.subjects[0]?.case ?? draft.id, kinds: unreportedOf(draft), isTold: false})),
  ];
  return marks.filter(mark => mark.kinds.length > 0);
}
