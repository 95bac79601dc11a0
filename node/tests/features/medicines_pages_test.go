package features_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/html"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/staffing"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/dom"
	"serasi/node/tests/nodetest/virtual"
)

var pageHistories = flag.Int("pages", 20, "how many random histories to play through the pages")

const (
	residentsPerNode = 20
	stepsPerHistory  = 14
	saveDose         = "Simpan catatan obat"
	gaveToo          = "Apakah Anda juga memberikannya?"
)

// giveLabels begin the buttons that record doses as taken with one tap.
var giveLabels = []string{"Catat diberikan", "Berikan ", "Alergi dicek, berikan"}

// products are what a history draws its medicines from. The first two are one substance.
var products = []object{
	order("Haloperidol tablet 5 mg", "1 tablet", "07:00 19:00"),
	order("Haloperidol dekanoat injeksi 50 mg/ml dari RSJD", "1 ampul", "09:00", "everyDays", 28),
	order("Diazepam larutan rektal 5 mg/2,5 ml", "1 tube", "", "asNeededFor", "kejang", "minGap", 10, "maxPer24h", 3),
	order("Parasetamol tablet 500 mg", "1 tablet", "", "asNeededFor", "nyeri"),
	order("Metformin HCl tablet salut selaput 500 mg", "1 tablet", "07:00 13:00 19:00"),
	order("Risperidon tablet salut selaput 2 mg", "1 tablet", "07:00"),
	order("Antasida DOEN I tablet kunyah", "1 tablet", "06:00 10:00 14:00 22:00", "minGap", 45),
	order("Fenitoin Natrium Kapsul 50 mg", "2 kapsul", "23:30", "timeCritical", true),
}

// A ward is a house whose residents each take one step whenever the clock has moved. Its properties know no rule of the
// chart: they compare what a page showed with what is stored afterwards.
type ward struct {
	nurses [2]*browser
	tally  map[string]int
}

// A patient is one history.
type patient struct {
	resident
	*ward
	*rand.Rand
	stay    care.Record[care.Stay]
	isAway  bool
	isDead  bool
	allergy string
	given   map[string]givenDose
}

type givenDose struct {
	at    time.Time
	flags []care.DoseHold
}

func TestThePagesKeepTheirWord(t *testing.T) {
	for seed := 0; seed*residentsPerNode < *pageHistories; seed++ {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			virtual.TestAt(t, jan(2, 5, 0), func(t *testing.T) { playWard(t, uint64(seed)) })
		})
	}
}

func playWard(t *testing.T, seed uint64) {
	first := firstResident(t, nodetest.Start(t, nil, "TMG").Of("TMG"))
	first.assign("rina", staffing.Nurse)
	first.assign("sari", staffing.Nurse)
	w, clock := &ward{tally: map[string]int{}}, rand.New(rand.NewPCG(seed, 0))
	var patients []*patient
	for bed := range residentsPerNode {
		p := &patient{resident: first, ward: w, Rand: rand.New(rand.NewPCG(seed, uint64(bed+1))), stay: care.Record[care.Stay]{Version: 1}}
		if bed > 0 {
			p.resident = first.neighbour(bed)
		}
		p.prescribe()
		patients = append(patients, p)
	}
	now := jan(2, 6, 0)
	for step := range stepsPerHistory {
		now = now.Add(time.Duration([]int{4, 14, 14, 70, 130, 370, 790}[clock.IntN(7)]) * time.Minute)
		first.clock(now)
		w.nurses = [2]*browser{first.browser("rina"), first.browser("sari")}
		for _, p := range patients {
			p.takeStep(step >= stepsPerHistory-2)
		}
	}
	for _, kind := range []string{"tap", "typed", "two nurses", "absence", "return", "allergy", "death"} {
		if w.tally[kind] == 0 {
			t.Errorf("no history has tried %q: %v", kind, w.tally)
		}
	}
	t.Log(w.tally)
}

func (p *patient) prescribe() {
	p.setAllergies(object{})
	var lines []care.ID
	for _, i := range p.Perm(len(products))[:3] {
		in := object{"alongside": lines, "basis": p.chart("").Basis}
		for key, value := range products[i] {
			in[key] = value
		}
		lines = append(lines, p.add(in))
	}
}

func (p *patient) listPath() string { return "/dampingan/" + string(p.id) + "/obat" }
func (p *patient) roundPath() string {
	return "/wisma/" + string(p.house.ID) + "/obat?pm=" + string(p.id)
}

func (p *patient) takeStep(mayDie bool) {
	if p.isDead {
		return
	}
	happened := p.Now()
	switch n := p.IntN(20); {
	case mayDie && n < 8:
		p.die()
	case p.isAway:
		p.comeBack()
	case n < 9:
		p.tap()
	case n < 12:
		happened = happened.Add(-3 * time.Minute)
		p.typeTime(happened)
	case n < 15:
		p.tapTwice()
	case n < 18:
		p.leave()
	default:
		p.learnAllergy()
	}
	p.checkEarlierDoses(happened)
}

// givenDoses returns the doses that count as taken, by their slot.
func (p *patient) givenDoses() map[string]givenDose {
	doses := map[string]givenDose{}
	for day := domain.Day("2027-01-02"); day <= domain.DayOf(p.Now().In(jan(1, 0, 0).Location())).Plus(1); day = day.Plus(1) {
		for _, row := range p.chart(day).Rows {
			for _, s := range row.Slots {
				if last, _ := s.Settled(); last.Outcome == care.DoseTaken {
					doses[fmt.Sprint(s.Name, s.Day, " ", s.Time, s.Extra)] = givenDose{last.GivenAt, s.Flags}
				}
			}
		}
	}
	return doses
}

func (p *patient) checkEarlierDoses(happened time.Time) {
	now := p.givenDoses()
	for slot, was := range p.given {
		isNew := func(flag care.DoseHold) bool { return !slices.Contains(was.flags, flag) }
		if is, stays := now[slot]; !stays || was.at.Before(happened) && slices.ContainsFunc(is.flags, isNew) {
			p.t.Errorf("at %v the earlier dose %s was %v, and is %v", p.Now(), slot, was, is)
		}
	}
	p.given = now
}

// wantStored returns the doses that are new, after checking their time.
func (p *patient) wantStored(page *browser, count int, meant time.Time) (added []givenDose) {
	for slot, dose := range p.givenDoses() {
		if _, isOld := p.given[slot]; !isOld {
			added = append(added, dose)
		}
	}
	isOff := func(d givenDose) bool { return d.at.Sub(meant).Abs() >= time.Minute }
	if len(added) != count || slices.ContainsFunc(added, isOff) {
		p.t.Fatalf("want %d doses at %v, got %v after: %s", count, meant, added, dom.Text(page.page))
	}
	return added
}

// offer opens the list or the round, and returns one of its buttons that give. That is nil if there is none.
func (p *patient) offer(nurse *browser) (button *html.Node, doses int) {
	buttons := nurse.open([]string{p.listPath(), p.roundPath()}[p.IntN(2)]).buttons(giveLabels...)
	if len(buttons) == 0 {
		return nil, 0
	}
	button = buttons[p.IntN(len(buttons))]
	return button, max(1, len(dom.Values(dom.Ancestor(button, "form"))["obat"]))
}

func (p *patient) tap() {
	nurse := p.nurses[p.IntN(2)]
	button, doses := p.offer(nurse)
	if button == nil {
		return
	}
	p.tally["tap"]++
	for _, dose := range p.wantStored(nurse.pressButton(button), doses, p.Now()) {
		if len(dose.flags) > 0 {
			p.t.Errorf("at %v an offered dose is flagged: %v", p.Now(), dose.flags)
		}
	}
}

// save confirms whatever the form of a dose asks, also if it asks again for the typed time.
func save(nurse *browser, pairs ...string) *browser {
	for range 2 {
		nurse.tickAll("despite")
		if nurse.press(saveDose, append(pairs, "outcome", care.DoseTaken)...); len(nurse.inputs("givenAt")) == 0 {
			break
		}
	}
	return nurse
}

// typeTime changes only the time of day in the form of an offered or a rare dose, and means today.
func (p *patient) typeTime(meant time.Time) {
	slots := slices.DeleteFunc(p.chart("").OpenDoses, func(s care.Slot) bool { return !s.Offered && !s.Rare })
	meant = meant.In(jan(1, 0, 0).Location())
	if len(slots) == 0 || meant.Add(5*time.Minute).Day() != meant.Day() {
		return
	}
	s := slots[p.IntN(len(slots))]
	p.tally["typed"]++
	nurse := p.nurses[0].open(fmt.Sprintf("%s/%s/dosis?hari=%s&jam=%s", p.listPath(), s.Medicine, s.Day, s.Time))
	p.wantStored(save(nurse, "givenAt", meant.Format("15.04")), 1, meant)
}

// tapTwice has both nurses give what one page offered.
func (p *patient) tapTwice() {
	first, second := p.nurses[0], p.nurses[1]
	button, doses := p.offer(second)
	if button == nil {
		return
	}
	p.tally["two nurses"]++
	first.open(strings.TrimPrefix(second.at, p.URL()))
	same := slices.IndexFunc(second.buttons(giveLabels...), func(b *html.Node) bool { return b == button })
	first.pressButton(first.buttons(giveLabels...)[same])
	second.pressButton(button).says(gaveToo).follow("Ya, saya juga memberikan")
	added := p.wantStored(save(second), doses+1, p.Now())
	if !slices.ContainsFunc(added, func(d givenDose) bool { return slices.ContainsFunc(d.flags, care.DoseHold.IsDangerous) }) {
		p.t.Errorf("at %v a double dose has no warning: %v", p.Now(), added)
	}
}

// moveBody has no hour in half of the cases.
func (p *patient) moveBody(dayField string) nodetest.At {
	body := object{dayField: domain.DayOf(p.Now().In(jan(1, 0, 0).Location()))}
	if dayField == "from" {
		body["kind"] = []string{"izin", "rumah sakit"}[p.IntN(2)]
	}
	if p.IntN(2) == 0 {
		body["at"] = p.Now()
	}
	return nodetest.At{Version: p.stay.Version, Body: body}
}

func (p *patient) leave() {
	p.tally["absence"]++
	p.post("/stays/away", p.moveBody("from"), &p.stay)
	p.isAway = true
}

func (p *patient) comeBack() {
	p.post("/stays/back", p.moveBody("day"), &p.stay)
	p.isAway = false
	if nurse := p.nurses[0].open(p.listPath() + "/kembali"); len(nurse.inputs("changed")) > 0 {
		p.tally["return"]++
		answerReturn(nurse, []string{care.DoseWithheld, care.DoseUnknown}[p.IntN(2)])
	}
}

// answerReturn says one thing of all doses that were due meanwhile, and that nothing else was given or changed.
func answerReturn(nurse *browser, outcome string) {
	pairs := []string{"changed", "no"}
	for _, choice := range slices.DeleteFunc(nurse.inputs("obat-"), func(n *html.Node) bool { return dom.Attr(n, "value") != outcome }) {
		name, answer := dom.Attr(choice, "name"), outcome
		if !strings.Contains(name, "2027-") {
			answer = care.DoseWithheld
		}
		pairs = append(pairs, name, answer)
	}
	if len(nurse.inputs("others")) > 0 {
		pairs = append(pairs, "others", outcome)
	}
	if len(nurse.send(pairs...).inputs("changed")) > 0 {
		nurse.r.t.Errorf("the return is not saved: %s", dom.Text(nurse.page))
	}
}

func (p *patient) die() {
	p.tally["death"]++
	p.Must("worker", http.MethodPost, p.path("/death"), object{"day": domain.DayOf(p.Now().In(jan(1, 0, 0).Location()))}, nil)
	p.isDead = true
}

func (p *patient) learnAllergy() {
	p.tally["allergy"]++
	p.allergy = strings.TrimPrefix(p.allergy+", "+[]string{"udang", "haloperidol", "parasetamol", "sulfa"}[p.IntN(4)], ", ")
	nurse := p.nurses[0].open(p.listPath()).press("Simpan alergi", "to", p.allergy)
	dose := p.listPath() + "/" + string(p.chart("").List[0].Data.Line)
	for _, path := range []string{p.listPath(), p.roundPath(), "/dampingan/" + string(p.id), dose, dose + "/dosis", p.listPath() + "/sekali"} {
		wantAllergy(nurse.open(path), strings.Split(p.allergy, ", ")...)
	}
}

// wantAllergy fails if a page denies allergies, or lacks one of them.
func wantAllergy(page *browser, allergens ...string) {
	page.r.t.Helper()
	page.says(allergens...).says(deniesAllergy...)
}

var deniesAllergy = []string{"!tidak memiliki alergi", "!Tidak ada alergi", "!tidak ada alergi", "!Alergi belum"}
