// Photos and signatures. Both are drawn anew as JPEG, which also drops a photo's GPS position.
/** @import {Draft} from './types.js' */
import {button, buttons, el, labelled, Refusal, showError, t} from './dom.js';

const maxPhotos = 10;
const maxSide = 1600;
const maxLength = 600000; // in base64; once sealed, an entry must fit into a request of 1 MiB
const jpegPrefix = 'data:image/jpeg;base64,';

/** @param {HTMLCanvasElement} canvas */
const jpegOf = canvas => canvas.toDataURL('image/jpeg', 0.75).slice(jpegPrefix.length);

/** @param {HTMLCanvasElement} canvas */
function whiten(canvas) {
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'));
  context.fillStyle = 'white';
  context.fillRect(0, 0, canvas.width, canvas.height);
  return context;
}

/** @param {File} file */
async function shrink(file) {
  const image = await createImageBitmap(file).catch(() => Promise.reject(new Refusal(t('photo.unreadable'))));
  const canvas = el('canvas');
  let scale = Math.min(1, maxSide / Math.max(image.width, image.height));
  let jpeg;
  do {
    canvas.width = Math.ceil(image.width * scale);
    canvas.height = Math.ceil(image.height * scale);
    whiten(canvas).drawImage(image, 0, 0, canvas.width, canvas.height);
    jpeg = jpegOf(canvas);
    scale *= 0.75;
  } while (jpeg.length > maxLength);
  image.close();
  return jpeg;
}

/** @param {Draft} draft @param {() => void} changed */
export function photoPicker(draft, changed) {
  const input = el('input', {type: 'file', id: 'photos', accept: 'image/*', multiple: ''});
  const camera = el('input', {type: 'file', accept: 'image/*', capture: 'environment', hidden: ''});
  const list = el('ul', {class: 'photos'});
  const draw = () => list.replaceChildren(...draft.pictures.map((jpeg, i) => {
    const remove = button(t('photo.remove', i + 1), () => {
      draft.pictures.splice(i, 1);
      draw();
      changed();
    });
    return el('li', {}, el('img', {src: jpegPrefix + jpeg, alt: ''}), remove);
  }));
  /** @param {File[]} files */
  const add = async files => {
    for (const file of files) {
      if (draft.pictures.length >= maxPhotos) throw new Refusal(t('photo.many', maxPhotos));
      draft.pictures.push(await shrink(file));
      draw();
      changed();
    }
  };
  let adding = Promise.resolve();
  for (const source of [input, camera]) {
    source.addEventListener('change', () => {
      const files = [...(source.files ?? [])];
      adding = adding.then(() => add(files)).catch(showError);
      source.value = '';
    });
  }
  draw();
  const take = buttons(button(t('photo.take'), () => camera.click()));
  return {element: el('div', {}, take, camera, labelled(t('photo.add'), input, t('photo.hint')), list), ready: () => adding};
}

/** @param {Draft} draft @param {() => void} changed */
export function signaturePad(draft, changed) {
  const canvas = el('canvas', {width: '600', height: '300', class: 'pad', role: 'img', 'aria-label': t('signature')});
  const context = Object.assign(whiten(canvas), {lineWidth: 3, lineCap: 'round', lineJoin: 'round'});
  for (const jpeg of draft.pictures) {
    const image = el('img', {src: jpegPrefix + jpeg});
    image.onload = () => context.drawImage(image, 0, 0);
  }
  /** @param {PointerEvent} event */
  const extend = event => {
    const scale = canvas.width / canvas.clientWidth;
    context.lineTo(event.offsetX * scale, event.offsetY * scale);
    context.stroke();
  };
  canvas.onpointerdown = event => {
    canvas.setPointerCapture(event.pointerId);
    context.beginPath();
    extend(event);
  };
  canvas.onpointermove = event => {
    if (canvas.hasPointerCapture(event.pointerId)) extend(event);
  };
  canvas.addEventListener('lostpointercapture', () => {
    draft.pictures = [jpegOf(canvas)];
    changed();
  });
  const clear = button(t('signature.clear'), () => {
    whiten(canvas);
    draft.pictures = [];
    changed();
  });
  return el('fieldset', {class: 'field'}, el('legend', {}, t('signature')), canvas, buttons(clear));
}
