package circular_test

import (
	"errors"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/multisig"
	laptop "serasi/node/cluster/officer"
	"serasi/node/domain"
	"serasi/node/office/circular"
)

// signPaper has officers sign what a node has prepared.
func (b *balai) signPaper(p circular.Paper, officers ...byte) circular.Text {
	b.f.t.Helper()
	text, _, err := p.Read()
	if err != nil {
		b.f.t.Fatal(err)
	}
	b.mustSign(text, string(p.File), officers...)
	return text
}

func (b *balai) propose(day string, officers ...byte) circular.Text {
	b.f.t.Helper()
	p, err := b.Propose(b.f.t.Context(), admin, circular.Holidays, "SKB", []byte(holidays(day)))
	if err != nil {
		b.f.t.Fatal(err)
	}
	return b.signPaper(p, officers...)
}

func (b *balai) withdraw(target circular.Text, officers ...byte) circular.Paper {
	b.f.t.Helper()
	p, err := b.ProposeWithdrawal(b.f.t.Context(), admin, target.ID())
	if err != nil {
		b.f.t.Fatal(err)
	}
	b.signPaper(p, officers...)
	return p
}

// hearFromEarlierRelease has b read the list of a member that keeps every signature of today's officers.
func (b *balai) hearFromEarlierRelease(text circular.Text, file string, officers ...byte) {
	b.f.t.Helper()
	b.f.add("OLD").holds(listOf(text, b.f.council.Text(circular.Purpose, text.String()), officers...), file)
	if err := b.Exchange(b.f.t.Context()); err != nil {
		b.f.t.Fatal(err)
	}
	delete(b.f.all, "OLD")
	delete(b.f.stated, "OLD")
}

func TestAProposalLapsesWhenTheCouncilChanges(t *testing.T) {
	file := holidays("2027-03-10")
	for name, tt := range map[string]struct {
		k     int
		ahead time.Duration
	}{"k is lowered": {k: 1}, "k stays": {k: 2}, "the proposer's clock was ahead": {k: 1, ahead: time.Hour}} {
		t.Run(name, func(t *testing.T) {
			f := found(t, "SRK", "MGL")
			left := textOf(t, file, 1)
			left.Made = today.Add(tt.ahead)
			f.all["SRK"].mustSign(left, file, 1)
			f.settle()
			f.appointWith(tt.k, 1, 2, 3)
			f.settle()
			for _, b := range []*balai{f.all["SRK"], f.all["MGL"]} {
				b.start()
				b.hearFromEarlierRelease(left, file, 1)
				if err := b.sign(2, left, file); !errors.Is(err, domain.Conflict) {
					t.Errorf("a late signature: %v", err)
				}
				b.has("[] []")
			}
			f.all["SRK"].propose("2027-03-10", 1, 2)
			f.settle()
			f.all["MGL"].has("[1 published 2] [2027-03-10]")
		})
	}
}

func TestANewcomerTakesOnlyWhatHadEnoughSignaturesInItsSitting(t *testing.T) {
	f, file := found(t), holidays("2027-03-10")
	f.appointWith(1, 1, 2, 3)
	newcomer, text := f.add("MGL"), textOf(t, file, 1)
	newcomer.hearFromEarlierRelease(text, file, 1)
	newcomer.has("[] []")
	newcomer.hearFromEarlierRelease(text, file, 1, 2)
	newcomer.has("[1 published 2] [2027-03-10]")

	text.Version, text.Made = 2, today.AddDate(0, 0, 2)
	if err := newcomer.sign(1, text, file); !errors.Is(err, domain.Conflict) {
		t.Errorf("a date in the future: %v", err)
	}
}

func TestKOfficersWithdrawACircular(t *testing.T) {
	f := found(t, "SRK", "MGL")
	srk, mgl := f.all["SRK"], f.all["MGL"]
	used := func(b *balai, want ...domain.Day) {
		t.Helper()
		f.settle()
		if !slices.Equal(b.days, want) {
			t.Fatalf("%s has used %v, want %v", b.code, b.days, want)
		}
	}
	first, second, third := srk.propose("2027-03-01", 1, 2), srk.propose("2027-03-02", 1, 2), srk.propose("2027-03-03", 1, 2)
	srk.withdraw(second, 1, 2) // it is replaced already
	srk.withdraw(third, 1)
	used(mgl, "2027-03-03")
	mgl.withdraw(third, 3)
	used(mgl, "2027-03-03", "2027-03-01")
	used(srk, "2027-03-01", "2027-03-02", "2027-03-03", "2027-03-01")
	if view, _ := srk.Get(t.Context(), admin, third.ID()); view.State != circular.Withdrawn {
		t.Errorf("it is %s", view.State)
	}
	if !slices.Contains(mgl.told, "[head] Penarikan: SKB") {
		t.Errorf("the head is told %v", mgl.told)
	}

	newcomer := f.add("GWA")
	f.settle()
	newcomer.hearFromEarlierRelease(third, holidays("2027-03-03"), 1, 2)
	newcomer.withdraw(first, 2, 3)
	used(newcomer, "2027-03-01", "built-in 2027")

	f.appoint(1, 2, 4) // those who published still sit, and one who withdrew does not
	mgl.start()
	used(f.add("BTR"))
	if again := newcomer.propose("2027-03-03", 1, 2); again.Version != 4 {
		t.Errorf("published again as version %d", again.Version)
	}
	used(mgl, "2027-03-03", "2027-03-01", "built-in 2027", "2027-03-03")
}

func TestWhatCannotBeWithdrawn(t *testing.T) {
	srk := found(t, "SRK").all["SRK"]
	gone := srk.propose("2027-03-01", 1, 2)
	withdrawal, _, _ := srk.withdraw(gone, 1, 2).Read()
	waiting := srk.propose("2028-03-01", 1)
	for id, want := range map[string]error{
		gone.ID(): domain.Conflict, withdrawal.ID(): domain.Conflict, waiting.ID(): domain.Conflict, "none": domain.NotFound,
	} {
		if _, err := srk.ProposeWithdrawal(t.Context(), admin, id); !errors.Is(err, want) {
			t.Errorf("%s: %v, want %v", id, err, want)
		}
	}
}

func TestAnOfficerIsShownWhatIsWithdrawn(t *testing.T) {
	f := found(t, "SRK")
	srk := f.all["SRK"]
	shown, other := srk.propose("2027-03-01", 1, 2), srk.propose("2028-03-01", 1, 2)
	p := srk.withdraw(shown)
	if want := golden(t, "withdrawal-1", p.Text+string(p.File)); p.Text+string(p.File) != want {
		t.Errorf("the format has changed:\n%s%s", p.Text, p.File)
	}
	describe := func() (laptop.Description, error) {
		return laptop.Request{Texts: []multisig.Text{f.council.Text(circular.Purpose, p.Text)}, File: p.File}.Describe("en")
	}
	if d, err := describe(); err != nil || !strings.HasPrefix(d.Lines[0], "Withdraw the circular “SKB”") || d.Word != "2027" {
		t.Errorf("%+v, %v", d, err)
	}
	p.Text = strings.Replace(p.Text, shown.ID(), other.ID(), 1)
	_, _, atNode := p.Read()
	if _, err := describe(); err == nil || atNode == nil {
		t.Errorf("one circular is shown, and another is named: %v, %v", err, atNode)
	}
}

func golden(t *testing.T, name, made string) string {
	t.Helper()
	if *update {
		os.WriteFile("testdata/"+name, []byte(made), 0o644)
	}
	kept, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(kept)
}
