// What a draft asks, and the entries that it becomes.
/** @import {Draft, DraftKind, Fault, Outgoing, Pack, PackedForm, Person, Section, Subject, Traits} from './types.js' */
/** @import {Vault} from './vault.js' */
import {labelText, setup, t} from './dom.js';
import {answersTo, check, clean, dangers, missing, one} from './rules.js';
import {seal} from './seal.js';
import {newID, read} from './store.js';
import {encrypt} from './vault.js';

const sealPurpose = 'serasi field entry 1';

/** @param {Date} time */
const dayOf = time => new Date(time.getTime() - time.getTimezoneOffset() * 60000).toJSON().slice(0, 10);

/** @param {DraftKind} kind */
export const sectionOf = kind => /** @type {Section} */ (setup.entries.sections.find(section => section.key === kind));

/** @param {Draft} draft */
export const titleOf = draft => labelText(draft.kind === 'form' ? draft.form?.form.title : sectionOf(draft.kind).title);

/** @param {Person} person @returns {Subject} */
export const subjectOf = person => ({case: person.case, isNew: person.isNew, pack: person.pack, number: person.number});

/** @param {DraftKind} kind @param {Person} [person] @param {PackedForm} [form] @returns {Draft} */
export function newDraft(kind, person, form) {
  const now = new Date();
  const answers = Object.fromEntries((form?.form.sections ?? []).map(section => [section.key, {}]));
  const subjects = person ? [subjectOf(person)] : [];
  const traits = form && person?.traits;
  return {id: newID(), kind, subjects, started: now.toJSON(), values: {day: [dayOf(now)]}, answers, pictures: [], form, traits};
}

/** @param {Draft} draft @returns {Traits} */
export function traitsOf({traits, values}) {
  if (traits) return traits;
  const ppks = answersTo(values, 'ppks');
  /** @param {string} key */
  const dateNumber = key => Number.parseInt(one(values, key).replaceAll('-', ''), 10);
  const isExact = one(values, 'born') !== '';
  const age = isExact ? Math.floor((dateNumber('day') - dateNumber('born')) / 10000) : Number.parseInt(one(values, 'age'), 10);
  const margin = isExact ? 0 : 1; // the node stores an estimated age as two years of birth
  return {
    ppks,
    clusters: answersTo(values, 'cluster'),
    ragam: answersTo(values, 'ragam').length > 0,
    secrecy: ppks.flatMap(code => setup.secrecy[code] ?? []),
    sex: one(values, 'sex'),
    youngest: age >= 0 ? Math.max(age - margin, 0) : 0,
    oldest: age >= 0 ? Math.max(age + margin, 1) : 0,
  };
}

/** @param {Draft['values']} values */
function dangersOfIncident(values) {
  const {serious, ordinary} = setup.incidents[one(values, 'incident')] ?? setup.incidents[''];
  return [one(values, 'serious') === 'yes' ? serious : ordinary].filter(Boolean);
}

/** @param {Draft} draft */
export function dangersOf({kind, form: packed, answers, values}) {
  if (kind === 'incident') return dangersOfIncident(values);
  if (kind === 'visit') return answersTo(values, 'danger').filter(Boolean);
  const kinds = packed?.form.sections.flatMap(section => {
    return dangers(packed.form, section, packed.rules[section.key] ?? {}, clean(section.fields, answers[section.key]));
  }) ?? [];
  return !kinds.length && one(values, 'urgency') === '24h' ? ['other'] : kinds;
}

/** The dangers that were not sent ahead. @param {Draft} draft */
export const unreportedOf = draft => dangersOf(draft).filter(kind => !draft.reported?.kinds.includes(kind));

/** @param {Draft} draft */
export function answersOf({form, answers}) {
  const cleaned = (form?.form.sections ?? []).map(section => [section.key, clean(section.fields, answers[section.key])]);
  return cleaned.filter(([, values]) => Object.keys(values).length);
}

/** @param {Draft} draft */
export const isSigned = draft => draft.kind === 'consent' && one(draft.values, 'how') === 'written';

const shapes = {nik: /^[ .-]*(\d[ .-]*){1,16}$/, phone: /^\+?\d[\d ()-]{2,30}$/, age: /^\d+$/, amount: /^\d+$/, value: /^\d+$/};

/** What the node would refuse, apart from the answers to a form. @param {Draft} draft @returns {Fault[]} */
export function faultsOf({kind, values}) {
  const {fields} = sectionOf(kind);
  const today = dayOf(new Date());
  const faults = check(setup.entries, fields, values, today);
  for (const key of missing(fields, clean(fields, values))) faults.push({key, word: 'missing'});
  for (const [key, shape] of Object.entries(shapes)) {
    if (one(values, key) && !shape.test(one(values, key))) faults.push({key, word: 'digits'});
  }
  if (one(values, 'day') > today) faults.push({key: 'day', word: 'future'});
  if (one(values, 'born') > one(values, 'day')) faults.push({key: 'born', word: 'future'});
  return faults;
}

/** One item for each write at the node. @param {Draft} draft */
function contentsOf(draft) {
  const {kind, pictures} = draft;
  const {day: _day, ...values} = clean(sectionOf(kind).fields, draft.values);
  if (kind === 'visit' && !unreportedOf(draft).length) delete values.danger; // the office may have lifted that mark since
  if (kind === 'consent') values.text = [setup.consentText];
  if (kind === 'service' && draft.subjects.length === 1) values.goal = answersTo(draft.values, 'goal');
  /** @type {({kind: string} & Record<string, unknown>)[]} */
  const contents = kind === 'form' || kind === 'photo' ? [] : [{kind, values}];
  const answers = answersOf(draft);
  if (answers.length) contents.push({kind: 'form', form: draft.form?.ref, answers: Object.fromEntries(answers)});
  for (const picture of pictures) {
    const title = one(values, 'title') || titleOf(draft);
    const ofSignature = `${t('signature')}: ${one(values, 'purpose') || titleOf(draft)}`.slice(0, 200);
    if (kind !== 'consent') contents.push({kind: 'photo', picture, values: {title: [title]}});
    else if (isSigned(draft)) contents.push({kind: 'signature', picture, values: {title: [ofSignature]}});
  }
  return contents;
}

/** The person whom a draft registers. @param {Draft} draft @param {Pack} pack @returns {Person} */
export function newcomerOf(draft, pack) {
  const {values} = draft;
  const address = [one(values, 'domicile'), one(values, 'village')].filter(Boolean).join(', ');
  return {
    case: draft.id, isNew: true, pack: pack.id, number: '', name: one(values, 'name') || t('unnamed'),
    address, phone: one(values, 'phone'), dangers: dangersOf(draft), traits: traitsOf(draft), forms: pack.current,
  };
}

/** What the phone may still tell of an entry. @param {Draft} draft @param {Subject} subject @param {string} kind */
function summaryOf(draft, subject, kind) {
  const form = kind === 'form' ? draft.form?.form.title : undefined;
  return {kind, case: subject.case, isNew: subject.isNew, at: Date.now(), form, dangers: kind === 'photo' ? [] : unreportedOf(draft)};
}

/** @param {Draft} draft @param {Vault} vault */
export async function sealEntries(draft, {pack, secret}) {
  const day = one(draft.values, 'day');
  const times = {at: day === dayOf(new Date(draft.started)) ? draft.started : new Date(`${day}T12:00`), written: new Date()};
  const urgent = unreportedOf(draft).length > 0;
  const last = Math.max(0, ...(await read('outbox')).map(entry => entry.order));
  /** @type {Outgoing[]} */
  const entries = [];
  for (const subject of draft.kind === 'person' ? [newcomerOf(draft, pack)] : draft.subjects) {
    const about = subject.isNew ? {parent: subject.case} : {case: subject.case};
    for (const content of contentsOf(draft)) {
      const id = content.kind === 'person' ? draft.id : newID();
      const sealed = await seal(pack.key, sealPurpose, pack.user, {id, pack: subject.pack, ...about, ...times, ...content});
      const summary = await encrypt(secret, summaryOf(draft, subject, content.kind));
      entries.push({id, writer: pack.user, sealed, summary, urgent, parent: about.parent, order: last + entries.length + 1});
    }
  }
  return entries;
}
