// Installing comes before storing people: an installed page may keep its storage, and on an iPhone it has its own.
import {button, buttons, el, fold, notice, t} from './dom.js';

const offer = el('div');

addEventListener('beforeinstallprompt', event => {
  const {prompt} = /** @type {Event & {prompt(): Promise<unknown>}} */ (event);
  offer.replaceChildren(buttons(button(t('install.now'), () => prompt.call(event).finally(() => offer.replaceChildren()))));
});

/** @param {HTMLElement} steps What follows the installation. */
export function installFirst(steps) {
  if (matchMedia('(display-mode: standalone)').matches) return steps;
  const isSafari = 'standalone' in navigator;
  const advice = notice('wait', el('p', {}, el('b', {}, t('install.first')), ' ', t(isSafari ? 'install.safari' : 'install.how')), offer);
  addEventListener('appinstalled', () => advice.remove());
  return el('div', {}, advice, isSafari ? fold(t('install.skip'), steps) : steps);
}
