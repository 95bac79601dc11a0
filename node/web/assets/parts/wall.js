// The call screen: it waits for the next call, shows it and speaks it. The page reloads itself
// until this script has once succeeded, so a television too old for it still shows the numbers.
// After that it never reloads: the browser would want another click before it plays sound.
const wall = document.querySelector('.wall');
const notice = wall.querySelector('[data-lost]'), usualNotice = notice.textContent;
const soundButton = wall.querySelector('button');
const audio = new AudioContext(), decoded = new Map();

// No request carries a cookie: the screen must not keep a staff session alive.
async function get(address) {
  const answer = await fetch(address, {credentials: 'omit', signal: AbortSignal.timeout(40000)});
  if (!answer.ok) throw new Error(address + ': ' + answer.status);
  return answer;
}

const pause = seconds => new Promise(done => setTimeout(done, seconds * 1000));

async function sound(name) {
  if (!decoded.has(name)) decoded.set(name, await audio.decodeAudioData(await (await get('/layar/suara/' + name)).arrayBuffer()));
  return decoded.get(name);
}

function chime(frequency, at) {
  const tone = new OscillatorNode(audio, {frequency}), volume = new GainNode(audio);
  volume.gain.setValueAtTime(.3, at).exponentialRampToValueAtTime(.001, at + .8);
  tone.connect(volume).connect(audio.destination);
  tone.start(at);
  tone.stop(at + .8);
}

async function speak(names) {
  if (audio.state !== 'running') return;
  const buffers = await Promise.all(names.map(sound));
  chime(659, audio.currentTime);
  chime(523, audio.currentTime + .35);
  let at = audio.currentTime + 1.1;
  for (const buffer of buffers) {
    const word = new AudioBufferSourceNode(audio, {buffer});
    word.connect(audio.destination);
    word.start(at);
    at += buffer.duration;
  }
  await pause(at - audio.currentTime);
}

const shownCalls = () => [...wall.querySelectorAll('[data-serial]')].map(call => call.dataset);
let speaking = Promise.resolve(); // two desks that call at once are spoken in turn

async function renew(atOnce) {
  const last = +(shownCalls()[0]?.serial || 0);
  if (!atOnce) await (await get('/layar/berikut?sesudah=' + last)).text();
  const html = await (await get('/layar')).text();
  const fresh = new DOMParser().parseFromString(html, 'text/html').querySelectorAll('[data-renew]');
  wall.querySelectorAll('[data-renew]').forEach((part, i) => {
    if (!part.isEqualNode(fresh[i])) part.replaceChildren(...fresh[i].childNodes);
  });
  for (const call of shownCalls().reverse()) {
    if (+call.serial > last) speaking = speaking.then(() => speak(call.sounds.split(' '))).catch(console.warn);
  }
}

function stopReloading() {
  const reload = document.querySelector('meta[http-equiv=refresh]');
  if (!reload) return;
  stop(); // taking the element away does not cancel its timer
  reload.remove();
}

async function follow() {
  if (!AbortSignal.timeout) return; // the newest thing that this script needs; the node is not to blame
  for (let lost = false, atOnce = true; ; await pause(lost ? 3 : .2)) {
    atOnce = lost = await renew(atOnce).then(stopReloading).then(() => false, () => true);
    notice.textContent = lost ? notice.dataset.lost : usualNotice;
  }
}

const keepAwake = () => navigator.wakeLock?.request('screen').catch(() => {}); // the system may refuse
audio.onstatechange = () => { soundButton.hidden = audio.state === 'running'; };
audio.onstatechange();
addEventListener('click', () => audio.resume());
document.addEventListener('visibilitychange', keepAwake);
keepAwake();
follow();
