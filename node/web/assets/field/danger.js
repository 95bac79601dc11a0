// What the phone says about danger.
/** @import {Pack} from './types.js' */
import {el, notice, phoneLink, setup, t} from './dom.js';

/** @param {string[]} kinds */
export function dangerText(kinds) {
  const known = kinds.map(kind => (setup.dangers.some(danger => danger.kind === kind) ? kind : 'other'));
  const found = setup.dangers.filter(danger => known.includes(danger.kind));
  return [t('danger.is', found.map(danger => danger.name).join(', ')), ...new Set(found.map(danger => danger.advice))].join(' ');
}

/** @param {string[]} kinds Empty if they are sealed already. @param {Pack} pack */
export function dangerAlert(kinds, {rule}) {
  return notice('urgent',
    el('p', {class: 'care'}, kinds.length ? dangerText(kinds) : t('danger.unsent')),
    el('p', {}, el('b', {}, t('danger.unknown')), ' ', t('danger.call', rule.contact), ' ', phoneLink(rule.phone)),
    el('p', {}, t('danger.ambulance'), ' ', phoneLink('119'), ' · ', t('danger.police'), ' ', phoneLink('110')),
    el('p', {}, t('danger.nosignal')));
}
