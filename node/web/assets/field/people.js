// The list of people and drafts, and the screen of one person.
/** @import {Draft, Line, Person} from './types.js' */
/** @import {Child} from './dom.js' */
/** @import {App} from './main.js' */
/** @import {Vault} from './vault.js' */
import {callLine, dangerText, ownMarks, whomToCall} from './danger.js';
import {backLink, button, buttons, dateText, dotted, el, fold, labelled, labelText, notice, phoneLink, screen, t, timeText} from './dom.js';
import {dangersOf, newDraft, sectionOf, titleOf} from './drafts.js';
import {whoIsIn} from './editor.js';
import {entryList} from './entries.js';
import {forgetPeople} from './vault.js';

const rapidAssessment = 'F2';

/** @param {Vault} vault @param {string[]} refs */
const formsOf = (vault, refs) => refs.flatMap(ref => vault.pack.forms.filter(form => form.ref === ref));

/** @param {string} route @param {string} title @param {string} note @param {boolean} inDanger */
function row(route, title, note, inDanger) {
  const tag = inDanger && el('span', {class: 'tag tag-urgent'}, t('danger'));
  return el('li', {}, el('a', {href: `#${route}`}, el('b', {}, title), ' ', tag, el('span', {class: 'hint'}, note)));
}

/** @param {Draft[]} drafts @param {Person[]} people */
function draftList(drafts, people) {
  const rows = drafts.map(draft => {
    return row(`draf=${draft.id}`, titleOf(draft), dotted(whoIsIn(draft, people), dateText(draft.started)), dangersOf(draft).length > 0);
  });
  return rows.length > 0 && el('section', {}, el('h3', {}, t('drafts')), el('ul', {class: 'taps'}, ...rows));
}

/** @typedef {ReturnType<typeof ownMarks>} Marks */

/** @param {Person} person @param {Marks} marks */
const dangersTo = (person, marks) => [...(person.dangers ?? []), ...marks.filter(mark => mark.case === person.case).flatMap(mark => mark.kinds)];

/** @param {Vault} vault */
const checkedText = ({header}) => t('checked', timeText(header.checked ?? header.taken));

/** Names those of whose danger the balai does not know. @param {Vault} vault @param {Marks} marks @param {Person[]} people @param {Draft[]} drafts */
function untoldAlert(vault, marks, people, drafts) {
  const names = [...new Set(marks.filter(mark => !mark.isTold).map(mark => mark.case))].map(id => {
    const person = people.find(person => person.case === id);
    const draft = drafts.find(draft => draft.id === id);
    return person?.name || (draft && whoIsIn(draft, people)) || t('entry.gone');
  });
  return names.length > 0 && notice('urgent', el('p', {class: 'care'}, t('danger.is', names.join(', '))), callLine(vault.pack));
}

/** @param {Person[]} people @param {Marks} marks @param {Line[]} lines */
function peopleList(people, marks, lines) {
  if (!people.length) return el('p', {class: 'empty'}, t('people.none'));
  const rows = people.map(person => {
    const last = lines.find(line => line.case === person.case)?.at;
    const note = dotted(person.number || t('new'), person.address, last ? t('entry.last', timeText(last)) : '');
    return row(`orang=${person.case}`, person.name || t('unnamed'), note, dangersTo(person, marks).length > 0);
  });
  const search = el('input', {type: 'search', id: 'search', autocomplete: 'off'});
  search.addEventListener('input', () => {
    for (const item of rows) item.hidden = !item.textContent?.toLowerCase().includes(search.value.trim().toLowerCase());
  });
  return el('div', {}, labelled(t('search'), search), el('ul', {class: 'taps'}, ...rows));
}

/** @param {App} app @param {Vault} vault @param {Person[]} people @param {Draft[]} drafts @param {Line[]} lines */
export function homeScreen(app, vault, people, drafts, lines) {
  const rapid = formsOf(vault, vault.pack.current).find(packed => packed.form.code === rapidAssessment);
  const marks = ownMarks(lines, drafts);
  const forget = () => confirm(t('forget.sure')) && forgetPeople(() => true).then(() => app.replace(''));
  return screen(t('people', people.length),
    vault.isClockSetBack() && notice('bad', t('clock')),
    untoldAlert(vault, marks, people, drafts),
    buttons(
      button(t('person.add'), () => app.edit(newDraft('person', undefined, rapid))),
      button(t('lock'), app.lock),
      people.length > 1 && button(t('service.many'), () => app.edit({...newDraft('service'), forMany: true})),
      el('a', {class: 'button', href: '#isian'}, t('entries', lines.length))),
    draftList(drafts, people), peopleList(people, marks, lines),
    people.length > 0 && el('p', {class: 'hint'}, checkedText(vault), ' ', t('expires', dateText(vault.header.expires))),
    fold(t('manage'), el('p', {}, t('install')), buttons(
      el('a', {class: 'button', href: '/kasus'}, t('pick')),
      el('a', {class: 'button', href: '#ambil'}, t('refresh')),
      el('a', {class: 'button', href: '/lapangan?catatan'}, t('note')),
      button(t('forget'), forget))));
}

/** @param {string} label @param {Child[]} values */
function fact(label, ...values) {
  const known = values.filter(Boolean).map(value => el('p', {class: 'text'}, value));
  return known.length > 0 && el('div', {}, el('dt', {}, label), el('dd', {}, ...known));
}

/** @param {Person} person */
function factsOf({address, phone, contacts = [], allergies, goals = [], lastVisit}) {
  return el('dl', {class: 'facts'},
    fact(t('address'), address),
    fact(t('contacts'), phone && phoneLink(phone),
      ...contacts.map(contact => el('span', {}, dotted(contact.name, contact.relation), ' ', contact.phone && phoneLink(contact.phone)))),
    fact(t('allergies'), allergies === undefined ? t('unknown') : allergies || t('allergies.none')),
    fact(t('goals'), ...goals.map(goal => dotted(goal.aim, goal.activity))),
    lastVisit && fact(t('lastvisit', dateText(lastVisit.at)), lastVisit.text, lastVisit.followUp));
}

/** @param {App} app @param {Vault} vault @param {Person} person @param {Draft[]} drafts @param {Line[]} lines */
export function personScreen(app, vault, person, drafts, lines) {
  const marks = ownMarks(lines, drafts).filter(mark => mark.case === person.case);
  const dangers = dangersTo(person, marks);
  const calls = marks.some(mark => !mark.isTold) ? whomToCall(vault.pack) : [];
  const barred = person.barred && t('barred', person.barred.join(', '));
  const warnings = [dangers.length ? dotted(person.name, dangerText(dangers)) : '', person.warning, barred];
  const actions = /** @type {const} */ (['visit', 'service', 'photo', 'consent']).map(kind => {
    return button(labelText(sectionOf(kind).title), () => app.edit(newDraft(kind, person)), kind === 'visit' ? 'main' : '');
  });
  const forms = formsOf(vault, person.isNew ? vault.pack.current : person.forms)
    .map(packed => button(labelText(packed.form.title), () => app.edit(newDraft('form', person, packed))));
  return screen(dotted(person.name, person.number || t('new')), backLink(),
    warnings.some(Boolean) && notice('urgent', ...warnings.map(text => text && el('p', {class: 'care'}, text)), ...calls),
    factsOf(person), draftList(drafts.filter(draft => draft.subjects.some(subject => subject.case === person.case)), [person]),
    buttons(...actions, button(t('incident'), () => app.edit(newDraft('incident', person)), 'danger')),
    fold(t('forms'), buttons(...forms)),
    entryList(t('entries.own'), lines.filter(line => line.case === person.case)),
    !person.isNew && el('p', {class: 'hint'}, checkedText(vault)));
}
