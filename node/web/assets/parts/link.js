// A link for an account carries its code behind the #, where no server sees it.
const link = document.querySelector('[data-link] form');
if (link) {
  const enter = () => {
    if (location.hash.length < 9) return;
    link.elements.link.value = location.hash.slice(1);
    history.replaceState(null, '', location.pathname);
    link.submit();
  };
  enter();
  addEventListener('hashchange', enter);
}
