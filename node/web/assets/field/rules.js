// The rules of forms, as package forms has them. TestThePhoneAndTheOfficeJudgeAnswersAlike compares the two.
/** @import {DangerRule, Fault, Field, Form, Score, Section, Traits, Values, Whom} from './types.js' */

export const notYet = 'unknown';
export const maxRows = 40;
const maxCodes = 30;
const maxValue = 500;
const maxText = 20000;

/** @param {string[]} [a] @param {string[]} [b] */
const overlaps = (a = [], b = []) => a.some(value => b.includes(value));

/** A question may be called "constructor". @param {Values} values @param {string} key */
export const answersTo = (values, key) => (Object.hasOwn(values, key) ? values[key] : []);

/** @param {Values} values @param {string} key */
export const one = (values, key) => answersTo(values, key)[0] ?? '';

/** @param {Field} field @param {Values} values */
export const isShown = (field, values) => !field.when || overlaps(field.when.is, answersTo(values, field.when.field));

/** @param {string} text */
const toNumber = text => (/^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(text) ? Number(text) : Number.NaN);

/** @param {Values} values @param {string} field @returns {[number, Values][]} */
export function rowsOf(values, field) {
  /** @type {Map<number, Values>} */
  const rows = new Map();
  for (const [key, answers] of Object.entries(values)) {
    const [name, n, column] = key.split('.');
    if (name === field && column) rows.set(Number(n), {...rows.get(Number(n)), [column]: answers});
  }
  return [...rows].sort((a, b) => a[0] - b[0]);
}

/** @param {Field} field @param {Values} values */
const isAnswered = (field, values) => answersTo(values, field.key).length + rowsOf(values, field.key).length > 0;

/** Drops what is empty, repeated or not asked. @param {Field[]} fields @param {Values} values */
export function clean(fields, values) {
  /** @type {Values} */
  const out = {};
  for (const field of fields) {
    if (!isShown(field, out)) continue;
    const rows = rowsOf(values, field.key).map(([, row]) => Object.entries(clean(field.fields ?? [], row)));
    for (const [n, cells] of rows.filter(row => row.length).entries()) {
      for (const [column, answers] of cells) out[`${field.key}.${n}.${column}`] = answers;
    }
    const kept = answersTo(values, field.key).map(text => text.replaceAll('\r\n', '\n').trim()).filter(Boolean);
    if (kept.length) out[field.key] = [...new Set(kept)];
  }
  return out;
}

/** @param {Whom} whom @param {Traits} traits */
function fits({clusters = [], ppks = [], secrecy = [], ragam, under = 0, over = 0}, traits) {
  const isForAll = clusters.length + ppks.length + secrecy.length + under + over === 0 && !ragam;
  const byAge = traits.oldest > 0 && (traits.youngest < under || (over > 0 && traits.oldest >= over));
  const byList = overlaps(clusters, traits.clusters) || overlaps(ppks, traits.ppks) || overlaps(secrecy, traits.secrecy);
  return isForAll || byAge || byList || Boolean(ragam && traits.ragam);
}

/** @param {Field} field @param {Traits} traits */
function applies(field, traits) {
  const {sex, from = 0, under = 0} = field.only ?? {};
  if (sex && (traits.sex === 'L' || traits.sex === 'P') && traits.sex !== sex) return false;
  return traits.oldest === 0 || (traits.oldest >= from && (under === 0 || traits.youngest < under));
}

/** The questions for a person. What was answered stays. @param {Section} section @param {Traits} traits @param {Values} values */
export function asked(section, traits, values) {
  /** @type {Field[]} */
  const kept = [];
  if (!fits(section.for ?? {}, traits) && !Object.keys(values).length) return kept;
  for (const field of section.fields) {
    const follows = !field.when || kept.some(earlier => earlier.key === field.when?.field);
    if ((follows && applies(field, traits)) || isAnswered(field, values)) kept.push(field);
  }
  return kept;
}

/** @param {Form} form @param {Field} field */
const optionsOf = (form, field) => (field.list ? form.lists?.[field.list] : field.options) ?? [];

/** @param {Form} form @param {Field} field @param {string} day */
export const choices = (form, field, day) => optionsOf(form, field).filter(o => (o.from ?? '') <= day && (!o.until || day <= o.until));

/** @typedef {Omit<Fault, 'key'> | undefined} Problem */

/** @param {string} text @param {number} limit @returns {Problem} */
function checkText(text, limit) {
  if ([...text].length > limit) return {word: 'long', n: limit};
  const rest = limit === maxText ? text.replace(/[\n\r\t]/g, '') : text;
  return /[\p{Cc}\u202A-\u202E\u2066-\u2069]/u.test(rest) ? {word: 'control'} : undefined;
}

/** @param {Field} field @param {string} text @returns {Problem} */
function checkNumber(field, text) {
  const n = toNumber(text);
  if (!Number.isFinite(n) || text.length > 20) return {word: 'number'};
  if (field.kind === 'scale' && !Number.isInteger(n)) return {word: 'whole'};
  if (field.min !== undefined && n < field.min) return {word: 'min', n: field.min};
  return field.max !== undefined && n > field.max ? {word: 'max', n: field.max} : undefined;
}

/** @param {string} text */
const isDate = text => text >= '1880' && text < '2201' && new Date(`${text}T00:00:00Z`).toJSON()?.slice(0, 10) === text;

/** @param {Form} form @param {Field} field @param {string} text @param {string} day @returns {Problem} */
function checkValue(form, field, text, day) {
  switch (field.kind) {
    case 'text':
      return checkText(text, maxValue);
    case 'longtext':
      return checkText(text, maxText);
    case 'number':
    case 'scale':
      return checkNumber(field, text);
    case 'date':
      return isDate(text) ? undefined : {word: 'date'};
    case 'yesno':
      return text === 'yes' || text === 'no' ? undefined : {word: 'list'};
    default:
      return choices(form, field, day).some(option => option.code === text) ? undefined : {word: 'list'};
  }
}

/** @param {Form} form @param {Field[]} fields @param {Values} values @param {string} day @returns {Fault[]} */
export function check(form, fields, values, day) {
  return fields.flatMap(field => {
    const {key} = field;
    const answers = answersTo(values, key);
    const rows = rowsOf(values, key);
    const limit = field.kind === 'multi' ? maxCodes : 1;
    if (rows.length > maxRows) return [{key, word: 'many', n: maxRows}];
    const inRows = rows.flatMap(([n, row]) => check(form, field.fields ?? [], row, day).map(f => ({...f, key: `${key}.${n}.${f.key}`})));
    const problems = answers.filter(text => text !== notYet).map(text => checkValue(form, field, text, day));
    const problem = answers.length > limit ? {word: 'many', n: limit} : problems.find(Boolean);
    return problem ? [...inRows, {key, ...problem}] : inRows;
  });
}

/** The keys of required questions without an answer. @param {Field[]} fields @param {Values} values @returns {string[]} */
export function missing(fields, values) {
  return fields.filter(field => isShown(field, values)).flatMap(field => {
    if (field.required && !isAnswered(field, values)) return [field.key];
    return rowsOf(values, field.key).flatMap(([n, row]) => missing(field.fields ?? [], row).map(key => `${field.key}.${n}.${key}`));
  });
}

/** Go rounds a half away from zero. @param {number} n */
const round = n => Math.sign(n) * Math.round(Math.abs(n));

/** @param {Form} form @param {Field} field @param {string} answer */
function pointsOf(form, field, answer) {
  if (field.kind === 'scale' || field.kind === 'number') {
    return {points: toNumber(answer), highest: field.max ?? 0, least: field.min ?? 0, greatest: field.max ?? Infinity};
  }
  const options = optionsOf(form, field);
  const points = options.find(option => option.code === answer)?.points ?? Number.NaN;
  const possible = options.flatMap(option => option.points ?? []);
  const [least, greatest] = possible.length ? [Math.min(...possible), Math.max(...possible)] : [0, 0];
  return {points, highest: Math.max(0, greatest), least, greatest};
}

/**
 * The least and the most that a score can come to with its missing answers, if any is given.
 * @param {Form} form @param {Score} score @param {Section} section @param {Values} values
 */
function scoreRange(form, score, section, values) {
  const fields = score.fields.flatMap(key => section.fields.filter(field => field.key === key));
  const all = fields.map(field => pointsOf(form, field, one(values, field.key)));
  const points = all.map(answer => answer.points).filter(Number.isFinite);
  if (!points.length) return undefined;
  const most = all.reduce((total, answer) => total + answer.highest, 0);
  /** @param {'least' | 'greatest'} missing */
  const valueWith = missing => {
    const sum = all.reduce((total, answer) => total + (Number.isFinite(answer.points) ? answer.points : answer[missing]), 0);
    if (score.how === 'worst') return Math.max(0, ...points);
    if (score.how === 'mean') return round((sum / all.length) * 10) / 10;
    if (score.how !== 'percent') return sum;
    return most > 0 ? round((sum / most) * 100) : 0;
  };
  return {low: valueWith('least'), high: valueWith('greatest'), known: score.how === 'worst' || points.length === score.fields.length};
}

/** The scores for which enough is answered. @param {Form} form @param {Section} section @param {Values} values */
export function scores(form, section, values) {
  return (form.scores ?? []).filter(score => score.section === section.key).flatMap(score => {
    const range = scoreRange(form, score, section, values);
    return range?.known ? [{score, value: range.low, band: score.bands?.findLast(band => range.low >= band.from)}] : [];
  });
}

/** @param {DangerRule} rule @param {string} answer */
function isDangerous({is, atLeast, atMost}, answer) {
  const n = toNumber(answer);
  const isBounded = atLeast !== undefined || atMost !== undefined;
  return is?.includes(answer) || (isBounded && Number.isFinite(n) && n >= (atLeast ?? n) && n <= (atMost ?? n));
}

/** Up to which value a rule and those that adjoin it call a score dangerous. @param {DangerRule} rule @param {DangerRule[]} all @returns {number} */
function reach({atMost = Infinity}, all) {
  const next = all.find(rule => (rule.atLeast ?? Infinity) <= atMost + 1 && (rule.atMost ?? Infinity) > atMost);
  return next ? reach(next, all) : atMost;
}

/** The kinds of danger. @param {Form} form @param {Section} section @param {Record<string, DangerRule[]>} rules @param {Values} values */
export function dangers(form, section, rules, values) {
  const answers = Object.entries(values);
  const byQuestion = new Map(Object.entries(rules));
  const found = answers.flatMap(([key, given]) => {
    const ofQuestion = byQuestion.get(key.replace(/\.\d+\./, '.')) ?? [];
    return ofQuestion.filter(rule => given.some(answer => isDangerous(rule, answer)));
  });
  for (const score of (form.scores ?? []).filter(score => score.section === section.key)) {
    const range = scoreRange(form, score, section, values);
    const all = byQuestion.get(`#${score.key}`) ?? [];
    if (range) found.push(...all.filter(rule => isDangerous(rule, String(range.low)) && range.high <= reach(rule, all)));
  }
  return [...new Set(found.map(rule => rule.kind))];
}
