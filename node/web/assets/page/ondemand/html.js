// Reads pages and forms.

/** @param {string} html */
export const parse = html => new DOMParser().parseFromString(html, 'text/html');

/** Returns the fields of a form without its files. @param {HTMLFormElement} form */
export function fieldsOf(form) {
  const fields = new URLSearchParams();
  for (const [name, value] of new FormData(form)) if (typeof value === 'string') fields.append(name, value);
  return fields;
}
