// Words and elements. Text is only ever added as text, never as HTML.
/** @import {Label, Setup} from './types.js' */

export const root = /** @type {HTMLElement} */ (document.querySelector('[data-field]'));
/** @type {Setup} */
export const setup = JSON.parse(root.dataset.field ?? '');
const language = document.documentElement.lang;

/** @param {string} id @param {string | number} [n] */
export const t = (id, n = '') => setup.words[id].replace('{n}', () => String(n));

/** @param {Label} [label] */
export const labelText = label => (language === 'en' && label?.en) || label?.id || '';

/** @param {string | number} time */
export const dateText = time => new Date(time).toLocaleDateString(language === 'en' ? 'en-GB' : language, {dateStyle: 'long'});

/** @param {number} time */
export const timeText = time => new Date(time).toLocaleString(language === 'en' ? 'en-GB' : language, {dateStyle: 'medium', timeStyle: 'short'});

/** @param {(string | undefined)[]} parts */
export const dotted = (...parts) => parts.filter(Boolean).join(' · ');

/** @typedef {Node | string | false | undefined} Child */

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag @param {Record<string, string>} attributes @param {Child[]} children
 */
export function el(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  element.append(...children.flatMap(child => child || []));
  return element;
}

/** @param {'good' | 'wait' | 'bad' | 'urgent'} kind @param {Child[]} children */
export const notice = (kind, ...children) => el('div', {class: `notice notice-${kind}`}, ...children);

/** @param {Child[]} children */
export const buttons = (...children) => el('div', {class: 'buttons'}, ...children);

/** @param {string} title @param {Child[]} children */
export const fold = (title, ...children) => el('details', {class: 'fold'}, el('summary', {}, title), el('div', {}, ...children));

/** @param {string} title @param {Child[]} children */
export const screen = (title, ...children) => el('section', {}, el('h2', {tabindex: '-1'}, title), ...children);

export const backLink = () => el('p', {class: 'back'}, el('a', {href: '#'}, t('back')));

/** @param {string} number */
export const phoneLink = number => el('a', {href: `tel:${number.replace(/[^+\d]/g, '')}`}, number);

/** @param {string} label @param {HTMLElement} input It needs an id. @param {string} [hint] */
export function labelled(label, input, hint) {
  if (hint) input.setAttribute('aria-describedby', `${input.id}-hint`);
  const help = hint && el('p', {class: 'hint', id: `${input.id}-hint`}, hint);
  return el('div', {class: 'field'}, el('label', {for: input.id}, label), help, input);
}

/** @param {string} type @param {string} name @param {string} value @param {string} label @param {boolean} checked */
export function choice(type, name, value, label, checked) {
  const input = el('input', {type, name, value, autocomplete: 'off', id: `${name}-${value}`.replaceAll(' ', '_')});
  input.checked = checked;
  return el('div', {class: 'choice'}, input, el('label', {for: input.id}, label));
}

/** @param {Element} within */
export const checkedValues = within => [...within.querySelectorAll('input')].filter(input => input.checked).map(input => input.value);

/** Its message is meant for the user. */
export class Refusal extends Error {}

export const alertBox = el('div', {role: 'alert'});

/** @param {unknown} error */
export function showError(error) {
  if (!(error instanceof Refusal)) console.error(error);
  alertBox.replaceChildren(notice('bad', error instanceof Refusal ? error.message : t('failed')));
  alertBox.scrollIntoView({block: 'center'});
}

/** Ignores presses while its action runs. The main button also answers Enter. @param {string} label @param {() => unknown} action */
export function button(label, action, style = '') {
  const element = el('button', {type: style === 'main' ? 'submit' : 'button', class: style}, label);
  element.addEventListener('click', async event => {
    event.preventDefault();
    if (element.hasAttribute('aria-busy')) return;
    element.setAttribute('aria-busy', 'true');
    try {
      await action();
    } catch (error) {
      showError(error);
    }
    element.removeAttribute('aria-busy');
  });
  return element;
}
