// The list of people and drafts, and the screen of one person.
/** @import {Draft, Person} from './types.js' */
/** @import {Child} from './dom.js' */
/** @import {App} from './main.js' */
/** @import {Vault} from './vault.js' */
import {dangerAlert, dangerText} from './danger.js';
import {backLink, button, buttons, dateText, dotted, el, fold, labelled, labelText, notice, phoneLink, screen, t} from './dom.js';
import {dangersOf, newDraft, sectionOf, titleOf} from './drafts.js';
import {whoIsIn} from './editor.js';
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

/** @param {Person[]} people */
function peopleList(people) {
  if (!people.length) return el('p', {class: 'empty'}, t('people.none'));
  const rows = people.map(person => {
    const note = dotted(person.number || t('new'), person.address);
    return row(`orang=${person.case}`, person.name || t('unnamed'), note, Boolean(person.dangers?.length));
  });
  const search = el('input', {type: 'search', id: 'search', autocomplete: 'off'});
  search.addEventListener('input', () => {
    for (const item of rows) item.hidden = !item.textContent?.toLowerCase().includes(search.value.trim().toLowerCase());
  });
  return el('div', {}, labelled(t('search'), search), el('ul', {class: 'taps'}, ...rows));
}

/** @param {App} app @param {Vault} vault @param {Person[]} people @param {Draft[]} drafts */
export function homeScreen(app, vault, people, drafts) {
  const rapid = formsOf(vault, vault.pack.current).find(packed => packed.form.code === rapidAssessment);
  const dangers = drafts.flatMap(dangersOf);
  const forget = () => confirm(t('forget.sure')) && forgetPeople(() => true).then(() => app.replace(''));
  return screen(t('people', people.length),
    vault.isClockSetBack() && notice('bad', t('clock')),
    dangers.length > 0 && dangerAlert(dangers, vault.pack),
    people.length > 0 && el('p', {class: 'hint'}, t('expires', dateText(vault.header.expires))),
    buttons(
      button(t('person.add'), () => app.edit(newDraft('person', undefined, rapid))),
      people.length > 1 && button(t('service.many'), () => app.edit({...newDraft('service'), forMany: true})),
      button(t('lock'), app.lock)),
    draftList(drafts, people), peopleList(people),
    fold(t('manage'), el('p', {}, t('install')), buttons(
      el('a', {class: 'button', href: '/kasus'}, t('pick')),
      el('a', {class: 'button', href: '#ambil'}, t('refresh')),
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

/** @param {App} app @param {Vault} vault @param {Person} person @param {Draft[]} drafts */
export function personScreen(app, vault, person, drafts) {
  const barred = person.barred && t('barred', person.barred.join(', '));
  const warnings = [person.dangers?.length ? dangerText(person.dangers) : '', person.warning, barred];
  const actions = /** @type {const} */ (['visit', 'service', 'photo', 'consent']).map(kind => {
    return button(labelText(sectionOf(kind).title), () => app.edit(newDraft(kind, person)), kind === 'visit' ? 'main' : '');
  });
  const forms = formsOf(vault, person.isNew ? vault.pack.current : person.forms)
    .map(packed => button(labelText(packed.form.title), () => app.edit(newDraft('form', person, packed))));
  return screen(dotted(person.name, person.number || t('new')), backLink(),
    warnings.some(Boolean) && notice('urgent', ...warnings.map(text => text && el('p', {class: 'care'}, text))),
    factsOf(person), draftList(drafts.filter(draft => draft.subjects.some(subject => subject.case === person.case)), [person]),
    buttons(...actions),
    fold(t('forms'), buttons(...forms)));
}
