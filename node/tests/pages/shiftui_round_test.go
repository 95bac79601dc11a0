package pages_test

import (
	"html"
	"regexp"
	"strings"
	"testing"
	"time"

	"serasi/node/care/medicines"
	"serasi/node/domain/care"
	"serasi/node/tests/webtest"
)

var (
	formOfPage  = regexp.MustCompile(`(?s)<form method="post" action="([^"]+)".*?</form>`)
	hiddenField = regexp.MustCompile(`type="hidden" name="([^_"][^"]*)" value="([^"]*)"`)
)

// tap sends the form with that label, as the script of the round does.
func (d *dormitory) tap(page webtest.Answer, label string) webtest.Answer {
	d.T.Helper()
	for _, form := range formOfPage.FindAllStringSubmatch(page.HTML, -1) {
		if !strings.Contains(form[0], label) {
			continue
		}
		var pairs []string
		for _, field := range hiddenField.FindAllStringSubmatch(form[0], -1) {
			pairs = append(pairs, field[1], html.UnescapeString(field[2]))
		}
		return d.Post(form[1]+"?baris=1", pairs...)
	}
	d.T.Fatalf("no button says %q: %s", label, page.Seen())
	return page
}

func (d *dormitory) wantOutcome(page webtest.Answer, kind string, texts ...string) {
	d.T.Helper()
	outcome := webtest.Between(page.HTML, `class="outcome notice-`+kind, "</div>")
	for _, text := range texts {
		if !strings.Contains(outcome, text) {
			d.T.Errorf("no outcome of the kind %s says %q: %s", kind, text, page.Seen())
		}
	}
	if kind != "good" {
		d.SeeNone(page, "notice-good", "tag-good")
	}
}

func (d *dormitory) round() webtest.Answer { return d.Get("/wisma/" + string(d.house.ID) + "/obat") }

func TestTheRoundShowsWhatIsDueAndAnswersEachTap(t *testing.T) {
	d := newDormitory(t)
	d.admit("Agus", "")
	d.admit("Kasmin", "Fenitoin")
	d.Now = d.Base.Today().Plus(1).In(webtest.WIB).Add(7 * time.Hour)
	d.Become(nurse)
	due := d.round()
	d.wantOutcome(d.tap(due, "Berikan 1"), "good", "Tercatat diberikan", "Fenitoin, 1 tablet")
	given := d.round()
	for _, page := range []webtest.Answer{due, given} {
		if !regexp.MustCompile(`(?s)class="roster".*Kasmin.*Penghuni lain.*Agus`).MatchString(page.HTML) {
			t.Errorf("the resident with a dose is not first: %s", page.Seen())
		}
	}
	if !strings.Contains(webtest.Between(given.HTML, "<summary>Diberikan: Fenitoin", "</details>"), "Urungkan") {
		t.Errorf("the given dose and its way back are not folded: %s", given.Seen())
	}

	d.Become(lead)
	d.wantOutcome(d.tap(due, "Berikan 1"), "urgent", "Jangan diberikan lagi", "Yanti")

	d.Become(nurse)
	undone := d.tap(given, "Urungkan")
	d.wantOutcome(undone, "wait", "diurungkan")
	d.See(undone, "Berikan 1")
}

func TestADoseAsNeededIsAnsweredInItsRow(t *testing.T) {
	d := newDormitory(t)
	order := care.Prescription{Name: "Diazepam", Dose: "1 tablet", Prescriber: "dr. Laksmi", MinGap: 8 * 60}
	_, err := medicines.Over(d.Cases).Add(t.Context(), lead, d.admit("Giman", "").ID, medicines.NewPrescription{Prescription: order})
	d.OK(err)
	d.Become(nurse)
	offered := d.round()
	d.wantOutcome(d.tap(offered, "Berikan sekarang"), "good", "Diazepam, 1 tablet")
	d.Now = d.Now.Add(5 * time.Minute)
	d.wantOutcome(d.tap(offered, "Berikan sekarang"), "urgent", "Jangan berikan")
}
