package browser_test

import (
	"testing"

	"serasi/testdata/long"
)

func TestAFileThatIsTooLargeIsNotUploaded(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	srk := startChecked(t, "SRK").Of("SRK")
	p := open(t, srk)
	p.signIn("worker")
	p.visit("/kasus/" + string(srk.Open("Ani Contoh", nil).ID) + "/berkas")
	p.must(`(() => {
		const input = document.querySelector('[data-most]'), chosen = new DataTransfer();
		chosen.items.add(new File([new Uint8Array(Number(input.dataset.most) + 1)], 'besar.pdf'));
		input.files = chosen.files;
		input.dispatchEvent(new Event('input', {bubbles: true}));
	})()`, nil)
	// A submit event that a script makes sends nothing, so it can be repeated until the check has been loaded.
	p.waitFor("the form to be held back", `(input => {
		const isHeldBack = !input.form.dispatchEvent(new SubmitEvent('submit', {bubbles: true, cancelable: true}));
		return isHeldBack && document.getElementById('kabar').textContent === input.dataset.large;
	})(document.querySelector('[data-most]'))`)
}
