// Shortcuts, for those who switched them on.
let g = 0;
const go = {h: '/', k: '/kasus', r: '/kotak?pintu=balai', s: '/surat'};
addEventListener('keydown', e => {
  if (e.ctrlKey || e.altKey || e.metaKey || e.target.closest('input,textarea,select,[contenteditable]')) return;
  const links = [...document.querySelectorAll('main [data-item] a, main .rows h3 a, main tbody th a')];
  const at = links.indexOf(document.activeElement);
  if (Date.now() - g < 1000 && go[e.key]) { location.href = go[e.key]; }
  else if (e.key === 'g') { g = Date.now(); return; }
  else if (e.key === 'j') links[Math.min(at + 1, links.length - 1)]?.focus();
  else if (e.key === 'k') links[Math.max(at - 1, 0)]?.focus();
  else if (e.key === '/') { const s = document.querySelector('[type=search]'); if (s) { e.preventDefault(); s.focus(); } else location.href = '/kasus'; }
  else if (e.key === 'c') document.querySelector('main [data-key=c]')?.click();
  else if (e.key === 'r' && location.pathname.startsWith('/kasus/')) document.querySelector('main [data-key=r]')?.click();
  else if (e.key === '?') location.href = '/bantuan#pintasan';
  g = 0;
});
