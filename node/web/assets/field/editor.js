// The screen of a draft. Every change is saved at once.
/** @import {Draft, Form, Person, Section} from './types.js' */
/** @import {App} from './main.js' */
/** @import {Vault} from './vault.js' */
import {dangerAlert, dangerText} from './danger.js';
import {
  backLink, button, buttons, checkedValues, choice, dotted, el, fold, labelText, notice, Refusal, screen, setup, showError, t,
} from './dom.js';
import {
  answersOf, dangersOf, faultsOf, isSigned, newcomerOf, sealEntries, sectionOf, subjectOf, titleOf, traitsOf, unreportedOf,
} from './drafts.js';
import {photoPicker, signaturePad} from './pictures.js';
import {Questions} from './questions.js';
import {registerAndReport, report} from './report.js';
import {asked, check, clean, missing, one, scores} from './rules.js';
import {read} from './store.js';

const maxSealed = 900000; // the node takes 1 MiB, and URL encoding adds a little

/** @param {Draft} draft @param {Person[]} people */
export function whoIsIn(draft, people) {
  if (draft.kind === 'person') return one(draft.values, 'name');
  if (draft.subjects.length !== 1) return t('selected', draft.subjects.length);
  const [subject] = draft.subjects;
  return dotted(people.find(person => person.case === subject.case)?.name, subject.number);
}

/** @param {Draft} draft @param {Form} form @param {Section} section */
function formSection(draft, form, section) {
  const values = draft.answers[section.key];
  const questions = new Questions(form, section.fields, values, one(draft.values, 'day'), section.key);
  const state = el('span', {class: 'soft'});
  const results = el('div', {role: 'status'});
  const hint = section.hint && el('p', {class: 'hint'}, labelText(section.hint));
  const element = fold(labelText(section.title), hint, questions.element, results);
  element.firstElementChild?.append(' ', state);
  element.open = section === form.sections[0];
  const update = () => {
    const cleaned = clean(section.fields, values);
    const fields = asked(section, traitsOf(draft), cleaned);
    const open = missing(fields, cleaned).length;
    element.hidden = !fields.length;
    questions.show(fields);
    state.textContent = open ? t('section.missing', open) : '';
    const lines = scores(form, section, cleaned)
      .map(({score, value, band}) => dotted(labelText(score.title), String(value), labelText(band)));
    if (lines.join('') !== results.textContent) results.replaceChildren(...lines.map(line => el('p', {}, el('b', {}, line))));
  };
  return {element, update, mark: () => questions.mark(check(form, section.fields, values, one(draft.values, 'day')))};
}

/** @param {Draft} draft @param {Person[]} people */
function recipientPicker(draft, people) {
  const expired = draft.subjects.filter(subject => !people.some(person => person.case === subject.case));
  const all = [...people.map(subjectOf), ...expired];
  const inputs = all.map((subject, i) => {
    const isChosen = draft.subjects.some(chosen => chosen.case === subject.case);
    return choice('checkbox', 'who', subject.case, dotted(people[i]?.name, subject.number) || t('new'), isChosen);
  });
  const box = el('fieldset', {class: 'field'}, el('legend', {}, t('recipients')), ...inputs);
  box.addEventListener('input', () => {
    const chosen = checkedValues(box);
    draft.subjects = all.filter(subject => chosen.includes(subject.case));
  });
  const selectAll = button(t('recipients.all'), () => {
    for (const input of box.querySelectorAll('input')) input.checked = true;
    box.dispatchEvent(new Event('input', {bubbles: true}));
  });
  box.firstElementChild?.after(buttons(selectAll));
  return box;
}

/** A service for one person may serve a goal of their plan. @param {Draft} draft @param {Person[]} people */
function serviceInputs(draft, people) {
  if (draft.forMany) return recipientPicker(draft, people);
  const goals = people.find(person => person.case === draft.subjects[0].case)?.goals ?? [];
  const options = [...goals.map(goal => ({code: goal.id, id: goal.aim})), {code: '', id: t('goal.none')}];
  const field = {key: 'goal', kind: 'choice', label: {id: t('goals')}, options};
  return goals.length > 0 && new Questions(setup.entries, [field], draft.values, '').element;
}

/** @param {Draft} draft */
function checkComplete(draft) {
  if (draft.kind !== 'person' && !draft.subjects.length) throw new Refusal(t('recipients.missing'));
  if (draft.kind === 'photo' && !draft.pictures.length) throw new Refusal(t('photo.missing'));
  if (isSigned(draft) && !draft.pictures.length) throw new Refusal(t('signature.missing'));
  if (draft.kind === 'form' && !answersOf(draft).length) throw new Refusal(t('answers.missing'));
}

/** @param {Draft} draft */
const isConfidential = draft => draft.kind === 'person' && Boolean(traitsOf(draft).secrecy?.length);

/** The new person whom the phone may list. @param {Draft} draft @param {Vault} vault */
const listedNewcomer = (draft, vault) => (draft.kind === 'person' && !isConfidential(draft) ? newcomerOf(draft, vault.pack) : undefined);

/** @param {App} app @param {Vault} vault @param {Draft} draft */
async function finish(app, vault, draft) {
  checkComplete(draft);
  const entries = await sealEntries(draft, vault);
  if (entries.some(entry => entry.sealed.length > maxSealed)) throw new Refusal(t('large'));
  const newcomer = listedNewcomer(draft, vault);
  await vault.endDraft(draft, entries, newcomer);
  const next = draft.forMany ? undefined : (newcomer ?? draft.subjects[0]);
  await app.replace(next ? `orang=${next.case}` : '', t(isConfidential(draft) ? 'finished.confidential' : 'finished'));
  app.sync();
}

/** @param {App} app @param {Vault} vault @param {Draft} draft */
async function registerNow(app, vault, draft) {
  const remaining = await registerAndReport(draft, vault, listedNewcomer(draft, vault));
  await app.replace(remaining ? `draf=${remaining.id}` : '');
  app.sync();
}

/**
 * Shows a new danger right below the answer that signals it, and whether the balai has it.
 * @param {Draft} draft @param {Vault} vault @param {() => Promise<void>} confirmed
 */
function dangerWatch(draft, vault, confirmed) {
  const element = el('div', {role: 'alert'});
  let shown = '';
  let arrived = '';

  /** @param {string[]} kinds */
  function content(kinds) {
    const isUnreported = unreportedOf(draft).length > 0;
    const hasArrived = !isUnreported && arrived === draft.reported?.entry;
    if (hasArrived) return notice('urgent', el('p', {class: 'care'}, dangerText(kinds)), el('p', {}, t('danger.arrived')));
    const alert = dangerAlert(kinds, vault.pack);
    const hint = el('p', {}, t(draft.kind === 'person' ? 'danger.confirm.person' : 'danger.confirm.hint'));
    if (isUnreported) alert.firstElementChild?.after(hint, buttons(button(t('danger.confirm'), confirmed, 'main')));
    else alert.firstElementChild?.after(el('p', {}, t('danger.queued')));
    return alert;
  }

  /** @param {EventTarget | null} [input] */
  function update(input) {
    const kinds = dangersOf(draft);
    const state = [kinds, draft.reported?.entry, arrived].join();
    if (state === shown) return;
    shown = state;
    if (input instanceof Element) input.closest('.field')?.after(element);
    element.replaceChildren(kinds.length ? content(kinds) : '');
    if (input && kinds.length) element.scrollIntoView({block: 'nearest'});
  }

  async function checkArrival() {
    const entry = draft.reported?.entry;
    if (entry && !(await read('outbox', entry)).length) arrived = entry;
    update();
  }

  return {element, update, checkArrival};
}

/** @param {App} app @param {Vault} vault @param {Draft} draft @param {Person[]} people */
export function editorScreen(app, vault, draft, people) {
  const {fields, hint} = sectionOf(draft.kind);
  const form = draft.form?.form;
  const questions = new Questions(setup.entries, fields, draft.values, '');
  const sections = form?.sections.map(section => formSection(draft, form, section)) ?? [];
  const danger = dangerWatch(draft, vault, reportNow);
  const saved = el('p', {class: 'draft'});
  const photos = draft.kind === 'photo' || draft.kind === 'visit' ? photoPicker(draft, changed) : undefined;
  const pad = draft.kind === 'consent' && signaturePad(draft, changed);
  let isEnding = false;
  let changes = 0;

  /** @param {Event} [event] */
  function update(event) {
    questions.show(fields);
    for (const section of sections) section.update();
    if (pad) pad.hidden = !isSigned(draft);
    danger.update(event?.target);
  }

  /** @param {Event} [event] */
  function changed(event) {
    if (isEnding) return;
    update(event);
    draft.urgent = unreportedOf(draft).length > 0;
    const change = ++changes;
    saved.textContent = t('saving');
    vault.saveDraft(draft).then(() => {
      if (change === changes) saved.textContent = t('saved');
    }, showError);
  }

  /** @param {() => Promise<void>} action */
  async function end(action) {
    isEnding = true;
    try {
      await action();
    } catch (error) {
      isEnding = false;
      throw error;
    }
  }

  /** Returns whether there are any. @param {Element[]} faulty */
  function showFaults(faulty) {
    for (const box of faulty) box.closest('details')?.setAttribute('open', '');
    faulty[0]?.scrollIntoView({block: 'center'});
    return faulty.length > 0;
  }

  async function submit() {
    await photos?.ready();
    const faulty = [...questions.mark(faultsOf(draft)), ...sections.flatMap(section => section.mark())];
    if (!showFaults(faulty)) await end(() => finish(app, vault, draft));
  }

  async function reportNow() {
    if (draft.kind === 'person') {
      if (!showFaults(questions.mark(faultsOf(draft)))) await end(() => registerNow(app, vault, draft));
      return;
    }
    await report(draft, vault);
    changed(); // a save that began meanwhile lacks the report
    app.sync();
  }

  const discard = () => confirm(t('discard.sure')) && end(() => vault.endDraft(draft, []).then(() => app.replace('')));
  const element = screen(dotted(titleOf(draft), draft.forMany ? '' : whoIsIn(draft, people)),
    backLink(), danger.element, hint && el('p', {}, labelText(hint)), questions.element,
    draft.kind === 'service' && serviceInputs(draft, people),
    draft.kind === 'person' && form && el('h3', {}, labelText(form.title)),
    ...sections.map(section => section.element), photos?.element, pad,
    el('p', {class: 'hint'}, t('finish.hint')), buttons(button(t('finish'), submit, 'main'), button(t('discard'), discard)), saved);
  element.addEventListener('input', changed);
  element.addEventListener('contact', danger.checkArrival);
  update();
  danger.checkArrival().catch(showError);
  return element;
}
