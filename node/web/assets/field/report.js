// Sends a danger ahead of the draft that signals it, as a short visit. Every release of the node files that.
/** @import {Draft, Person, Subject} from './types.js' */
/** @import {Vault} from './vault.js' */
import {t} from './dom.js';
import {dangersOf, newcomerOf, newDraft, sealEntries, sectionOf, subjectOf, traitsOf, unreportedOf} from './drafts.js';
import {one} from './rules.js';
import {newID} from './store.js';

/** Every reader of the case sees a visit, so it names no danger that only a confidential section signals. @param {Draft} draft */
function kindsToSend(draft) {
  const options = sectionOf('visit').fields.find(field => field.key === 'danger')?.options ?? [];
  const sections = draft.form?.form.sections.filter(section => !section.secrecy) ?? [];
  const common = dangersOf({...draft, form: draft.form && {...draft.form, form: {...draft.form.form, sections}}});
  /** @param {string} kind */
  const canName = kind => common.includes(kind) && options.some(option => option.code === kind);
  return [...new Set(unreportedOf(draft).map(kind => (canName(kind) ? kind : 'other')))];
}

/** @param {Draft} draft @param {Subject[]} subjects @returns {Draft[]} */
function visitsAhead(draft, subjects) {
  const text = [t('danger.ahead'), one(draft.values, 'text')].filter(Boolean).join('\n');
  return kindsToSend(draft).map(kind => {
    const visit = newDraft('visit');
    return {...visit, subjects, values: {...visit.values, text: [text], danger: [kind]}};
  });
}

/** @param {Draft[]} drafts @param {Vault} vault */
async function sealInOrder(drafts, vault) {
  const entries = (await Promise.all(drafts.map(draft => sealEntries(draft, vault)))).flat();
  return entries.map((entry, i) => ({...entry, order: entries[0].order + i}));
}

/** Nobody can be marked without a case, so a new person is registered first. Returns the draft of their form, if there is one.
 * @param {Draft} draft @param {Vault} vault @param {Person | undefined} listed */
export async function registerAndReport(draft, vault, listed) {
  const subjects = [subjectOf(newcomerOf(draft, vault.pack))];
  const registration = {...draft, form: undefined};
  const ofForm = {...draft, reported: {entry: '', kinds: dangersOf(registration)}};
  const entries = await sealInOrder([registration, ...visitsAhead(ofForm, subjects)], vault);
  const reported = {entry: entries[entries.length - 1].id, kinds: dangersOf(draft)};
  /** @type {Draft | undefined} */
  const remaining = draft.form && {
    ...draft, id: newID(), kind: 'form', subjects, values: {day: draft.values.day}, traits: traitsOf(draft), reported, urgent: false,
  };
  await vault.endDraft(draft, entries, listed, remaining);
  return remaining;
}

/** @param {Draft} draft @param {Vault} vault */
export async function report(draft, vault) {
  const kinds = [...(draft.reported?.kinds ?? []), ...unreportedOf(draft)];
  const entries = await sealInOrder(visitsAhead(draft, draft.subjects), vault);
  const reported = {entry: entries[entries.length - 1].id, kinds};
  await vault.endDraft(draft, entries, undefined, {...draft, reported, urgent: false});
  draft.reported = reported;
}
