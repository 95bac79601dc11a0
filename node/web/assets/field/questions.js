// The inputs of a form. They write into the values of a draft.
/** @import {Fault, Field, Form, Values} from './types.js' */
import {button, checkedValues, choice, el, labelled, labelText, t} from './dom.js';
import {answersTo, choices, clean, isShown, maxRows, notYet, one, rowsOf} from './rules.js';

/** Reads 12,5 and Rp 1.500.000 as Indonesians mean them. @param {Field} field @param {string} typed */
function plainNumber(field, typed) {
  const text = field.unit === 'Rp' || field.kind === 'scale' ? typed.replace(/^rp\.?\s*|[.,]?-+$|,00$/gi, '') : typed;
  const isGrouped = (field.unit === 'Rp' || field.kind === 'scale') && /^[1-9]\d{0,2}(\.\d{3})+(,\d+)?$/.test(text);
  return (isGrouped ? text.replaceAll('.', '') : text).replace(',', '.');
}

/** @param {Element} box */
function unmark(box) {
  box.querySelector(':scope > .err')?.remove();
  box.classList.remove('bad');
}

/** A second tap does not clear a radio button, so this does. It shows once one is checked. @param {HTMLElement} box */
function clearButton(box) {
  const clear = button(t('choice.clear'), () => {
    const chosen = [...box.querySelectorAll('input')].find(input => input.checked);
    if (!chosen) return;
    chosen.checked = false;
    chosen.focus();
    chosen.dispatchEvent(new Event('input', {bubbles: true}));
  });
  const update = () => {
    clear.hidden = checkedValues(box).length === 0;
  };
  box.addEventListener('input', update);
  update();
  return clear;
}

export class Questions {
  /**
   * @param {Form} form @param {Field[]} fields @param {Values} values @param {string} day
   * @param {string} [section] Of an assessment form, where "not known yet" is an answer.
   */
  constructor(form, fields, values, day, section) {
    this.form = form;
    this.fields = fields;
    this.values = values;
    this.day = day;
    this.prefix = section ? `${section}.` : '';
    /** @type {Map<string, HTMLElement>} */
    this.boxes = new Map();
    this.element = el('div', {}, ...fields.map(field => this.question(field, field.key)));
  }

  /** @param {Field} field @param {string} key @returns {HTMLElement} */
  question(field, key) {
    const label = [labelText(field.label), field.unit && `(${field.unit})`, field.required && t('required')].filter(Boolean).join(' ');
    /** @type {HTMLElement} */
    let box;
    if (field.kind === 'rows') box = this.rows(field, label);
    else if (['yesno', 'choice', 'score', 'multi'].includes(field.kind)) box = this.list(field, key, label);
    else if (field.kind === 'date') box = this.date(field, key, label);
    else box = this.typed(field, key, label);
    box.addEventListener('input', () => unmark(box));
    this.boxes.set(key, box);
    return box;
  }

  /** @param {Field} field @param {string} key @param {string} label */
  list(field, key, label) {
    const isYesNo = field.kind === 'yesno';
    const options = isYesNo ? ['yes', 'no'].map(code => ({code, id: t(code)})) : choices(this.form, field, this.day);
    if (this.prefix) options.push({code: notYet, id: t('unknown')});
    const type = field.kind === 'multi' ? 'checkbox' : 'radio';
    const given = answersTo(this.values, key);
    // An option without a code, such as "no danger", saves nothing. It starts unchecked too, because nobody has said so.
    const inputs = options.map(option => choice(type, this.prefix + key, option.code, labelText(option), given.includes(option.code)));
    const hint = field.hint && el('p', {class: 'hint'}, labelText(field.hint));
    let list = /** @type {HTMLElement} */ (el('div', isYesNo ? {class: 'inline'} : {}, ...inputs));
    if (options.length > 15 && !given.length) list = el('details', {class: 'fold'}, el('summary', {}, t('choose')), list);
    const box = el('fieldset', {class: 'field'}, el('legend', {}, label), hint, list);
    box.addEventListener('input', () => {
      this.values[key] = checkedValues(box).filter(Boolean);
    });
    if (type === 'radio' && options.every(option => option.code)) box.append(clearButton(box));
    return box;
  }

  /** @param {Field} field @param {string} key @param {string} label */
  typed(field, key, label) {
    const name = this.prefix + key;
    const isNumber = field.kind === 'number' || field.kind === 'scale';
    // Without autocomplete=off the browser would save what is typed, unencrypted, to restore the tab.
    const attributes = {name, id: name, autocomplete: 'off', spellcheck: 'false'};
    const input = field.kind === 'longtext' ? el('textarea', {...attributes, rows: '4'}) : el('input', attributes);
    if (isNumber) input.inputMode = 'decimal';
    const given = one(this.values, key);
    if (given !== notYet) input.value = isNumber ? given.replace('.', ',') : given;
    const range = this.prefix && field.kind === 'scale' ? ` (${field.min}–${field.max})` : '';
    const box = labelled(label + range, input, labelText(field.hint));
    if (this.prefix && field.required) box.append(choice('checkbox', `${name}.unknown`, notYet, t('unknown'), given === notYet));
    box.addEventListener('input', () => {
      const text = input.value.trim();
      this.values[key] = text ? [isNumber ? plainNumber(field, text) : text] : checkedValues(box);
    });
    return box;
  }

  /**
   * Three boxes, because a browser's own date box puts the month first if its language is English.
   * @param {Field} field @param {string} key @param {string} label
   */
  date(field, key, label) {
    const name = this.prefix + key, given = one(this.values, key);
    const stored = given === notYet ? [] : given.split('-').reverse();
    const inputs = ['d', 'm', 'y'].map((part, i) => el('input', {
      name: `${name}.${part}`, id: `${name}.${part}`, class: `w-${part}`, inputmode: 'numeric', autocomplete: 'off', value: stored[i] ?? '',
    }));
    const labels = [t('date.day'), t('date.month'), t('date.year')];
    const parts = inputs.map((input, i) => el('div', {}, el('label', {for: input.id}, labels[i]), input));
    const hint = field.hint && el('p', {class: 'hint'}, labelText(field.hint));
    const box = el('fieldset', {class: 'field'}, el('legend', {}, label), hint, el('div', {class: 'date'}, ...parts));
    if (this.prefix && field.required) box.append(choice('checkbox', `${name}.unknown`, notYet, t('unknown'), given === notYet));
    box.addEventListener('input', () => {
      const typed = inputs.map(input => input.value.trim());
      const date = typed.map(part => (part ? part.padStart(2, '0') : '')).reverse().join('-');
      this.values[key] = typed.some(Boolean) ? [date] : checkedValues(box);
    });
    return box;
  }

  /** @param {Field} field @param {string} label */
  rows(field, label) {
    const list = el('div');
    const addRow = () => {
      const n = list.children.length;
      const cells = (field.fields ?? []).map(column => this.question(column, `${field.key}.${n}.${column.key}`));
      list.append(el('fieldset', {class: 'row'}, el('legend', {}, t('row', n + 1)), ...cells));
      more.hidden = n + 1 >= maxRows;
    };
    const more = button(t('row.add'), () => {
      addRow();
      list.dispatchEvent(new Event('input', {bubbles: true}));
    });
    const last = rowsOf(this.values, field.key).at(-1)?.[0] ?? -1;
    while (list.children.length <= last) addRow();
    return el('fieldset', {class: 'field'}, el('legend', {}, label), list, more);
  }

  /** Shows only those of the fields whose condition holds. @param {Field[]} fields */
  show(fields) {
    const values = clean(this.fields, this.values);
    for (const [key, box] of this.boxes) {
      const [name, n, column] = key.split('.');
      const field = fields.find(field => field.key === name);
      const cell = field?.fields?.find(cell => cell.key === column);
      box.hidden = !field || !isShown(field, values);
      if (cell) box.hidden ||= !isShown(cell, clean(field?.fields ?? [], new Map(rowsOf(this.values, name)).get(Number(n)) ?? {}));
    }
  }

  /** Marks the faults of visible questions, and returns their boxes. @param {Fault[]} faults */
  mark(faults) {
    return [...this.boxes].flatMap(([key, box]) => {
      const fault = !box.hidden && faults.find(fault => fault.key === key);
      unmark(box);
      if (!fault) return [];
      box.classList.add('bad');
      box.firstElementChild?.after(el('p', {class: 'err', role: 'alert'}, t(`fault.${fault.word}`, fault.n)));
      return [box];
    });
  }
}
