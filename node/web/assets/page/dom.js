// What the modules of a page share.
export const body = document.body;

/** The texts and addresses that the frame gives to the script: see ui/page.templ. */
export const data = /** @type {Record<string, string>} */ (body.dataset);

/** Says that the page is not being updated. Only the pages of signed-in staff have it. */
export const warning = /** @type {HTMLElement} */ (document.getElementById('terputus'));

/** @param {string} selector @param {ParentNode} [within] */
export const all = (selector, within = document) => /** @type {HTMLElement[]} */ ([...within.querySelectorAll(selector)]);

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag @param {Partial<HTMLElementTagNameMap[Tag]>} properties
 */
export const create = (tag, properties) => Object.assign(document.createElement(tag), properties);

/** Returns the nearest element around the target of an event that matches. @param {Event} event @param {string} selector */
export const closest = (event, selector) => /** @type {Element} */ (event.target).closest?.(selector);
