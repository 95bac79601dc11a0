// The lists of a worker's finished entries.
/** @import {Line, Person} from './types.js' */
import {backLink, dotted, el, labelText, screen, t, timeText} from './dom.js';
import {sectionOf} from './drafts.js';

const tags = {
  unsent: {kind: 'wait', text: t('state.unsent')},
  sent: {kind: 'good', text: t('state.sent')},
  filed: {kind: 'good', text: t('state.filed')},
  waiting: {kind: 'bad', text: t('state.waiting')},
  unfiled: {kind: 'bad', text: t('state.unfiled')},
  unknown: {kind: 'bad', text: t('state.unknown')},
};

/** @param {Line} line */
function titleOf({kind, form}) {
  if (kind === 'signature') return t('signature');
  return labelText(form ?? (kind && sectionOf(kind)?.title)) || t('entry');
}

/** @param {Line} line @param {Person[]} people */
function nameIn(line, people) {
  if (!line.case) return '';
  return people.find(person => person.case === line.case)?.name || t(line.isNew ? 'new' : 'entry.gone');
}

/** @param {Line} line @param {string} name */
function item(line, name) {
  const title = titleOf(line);
  const tag = tags[line.state] ?? tags.sent; // a later node may know more states
  const state = el('span', {class: `tag tag-${tag.kind}`}, tag.text);
  return el('li', {}, el('b', {}, dotted(title, name === title ? '' : name)), ' ',
    line.dangers.length > 0 && el('span', {class: 'tag tag-urgent'}, t('danger')),
    el('span', {class: 'hint'}, state, ' ', line.at !== undefined && timeText(line.at)));
}

/** @param {string} title @param {Line[]} lines @param {Person[]} [people] Without them, no line names its person. */
export function entryList(title, lines, people) {
  const items = lines.map(line => item(line, people ? nameIn(line, people) : ''));
  return items.length > 0 && el('section', {}, el('h3', {}, title), el('ul', {class: 'entries'}, ...items));
}

/** @param {Line[]} lines @param {Person[]} people */
export function entriesScreen(lines, people) {
  /** @param {string[]} states */
  const inState = (...states) => lines.filter(line => states.includes(line.state));
  return screen(t('entries', lines.length), backLink(),
    entryList(t('state.unsent'), inState('unsent'), people),
    entryList(t('entries.open'), inState('waiting', 'unfiled', 'unknown'), people),
    entryList(t('state.sent'), inState('sent', 'filed'), people),
    el('p', {class: 'hint'}, t('entries.hint')));
}
