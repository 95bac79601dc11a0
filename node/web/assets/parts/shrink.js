// FileField: offers a smaller copy of a phone photo. 2,000 pixels show an A4 page at 170 dpi.
const longestSide = 2000, quality = 0.75, smallEnough = 600e3;

async function shrunk(file) {
  const picture = await createImageBitmap(file);
  const scale = Math.min(1, longestSide / Math.max(picture.width, picture.height));
  const canvas = new OffscreenCanvas(Math.round(picture.width * scale), Math.round(picture.height * scale));
  const context = canvas.getContext('2d');
  context.imageSmoothingQuality = 'high';
  context.drawImage(picture, 0, 0, canvas.width, canvas.height);
  picture.close();
  const blob = await canvas.convertToBlob({type: 'image/jpeg', quality});
  return new File([blob], file.name, {type: blob.type});
}

const megabytes = file => (file.size / 1e6).toLocaleString(document.documentElement.lang, {maximumFractionDigits: 1}) + ' MB';

for (const offer of document.querySelectorAll('[data-shrink]')) {
  const input = document.getElementById(offer.dataset.shrink), wanted = offer.querySelector('input');
  input.addEventListener('change', async () => {
    const original = input.files[0];
    offer.hidden = true;
    if (original?.type !== 'image/jpeg' || original.size <= smallEnough) return;
    const small = await shrunk(original).catch(() => original);
    if (small.size >= original.size || input.files[0] !== original) return;
    wanted.onchange = () => {
      const chosen = new DataTransfer();
      chosen.items.add(wanted.checked ? small : original);
      input.files = chosen.files;
    };
    wanted.onchange();
    offer.querySelector('output').value = `${megabytes(original)} → ${megabytes(small)}`;
    offer.hidden = false;
  });
}
