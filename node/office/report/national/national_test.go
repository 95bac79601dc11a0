package national_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/office/importexport"
	"serasi/node/office/report/national"
	"serasi/node/referrals/directory"
)

// invent makes the people of one balai. Most have no small group, and some have several.
func invent(dice *rand.Rand, next domain.BalaiCode) (people []person) {
	size := func() int { return 5 + dice.IntN(4) }
	if dice.IntN(3) == 0 {
		size = func() int { return dice.IntN(9) }
	}
	for _, p := range []person{
		{in: -40, cluster: "anak", services: []string{"K1", "K4a", "K4b"}},
		{in: -70, cluster: "lansia", services: []string{"K1", "K2"}},
		{in: 3, cluster: "disabilitas", services: []string{"K7"}},
		{in: -9, cluster: "rentan", category: []string{"16", "17"}[dice.IntN(2)]},
		{in: -20, out: 20, cluster: "anak", to: next},
	} {
		people = append(people, slices.Repeat([]person{p}, size())...)
	}
	return people
}

func TestFortyOneBalai(t *testing.T) {
	t.Parallel()
	w, dice := newWorld(t, 36, 5), rand.New(rand.NewPCG(41, 1))
	away, late, faulty := w.members[3], w.members[7], w.members[11]
	truth := map[string]map[string]int{}
	away.away = true
	for i, b := range w.members {
		b.admit(invent(dice, w.members[(i+1)%36].code)...)
		if b != late && b != faulty {
			b.sign(month)
		}
	}
	w.must(faulty.Plant(t.Context(), faulty.statement(national.Figures{"open": {N: 50}, "in": {N: 10}, "out": {N: 5}, "close": {N: 900}}), faulty.key))
	for i := 36; i < 41; i++ {
		id := fmt.Sprintf("rekaan-%d", i+1)
		truth[id] = count(invent(dice, "B01"))
		w.members[i%2].enter(month, w.listed[i].Profile.Name, truth[id])
	}
	w.settle()
	if got := w.members[0].line(string(late.code)); got.State != national.Missing {
		t.Errorf("before it has signed, the late balai is %+v", got)
	}
	late.sign(month)
	late.admit(some(2, "anak")...)
	late.correct()
	w.settle()

	c := w.members[0].country()
	for _, b := range w.members {
		if truth[string(b.code)] = count(b.people); b != away && !reflect.DeepEqual(b.country(), c) {
			t.Fatalf("%s shows other sums than B01", b.code)
		}
	}
	states := map[string][]string{}
	for _, b := range c.Balai {
		states[b.State] = append(states[b.State], b.ID)
	}
	if fmt.Sprint(states[national.Missing], states[national.Flawed], len(states[national.Entered]), c.Total.Counted, c.Total.Expected) != "[B04] [B12] 5 39 41" {
		t.Errorf("%d of %d balai: %v", c.Total.Counted, c.Total.Expected, states)
	}
	if got := w.members[0].line(string(late.code)); got.Revision != 2 || got.Figures[national.Closing] != (national.Count{N: truth[got.ID][national.Closing]}) {
		t.Errorf("the correction: %+v", got)
	}
	compareWithCount(t, c, truth)

	away.away = false
	w.settle()
	if back := away.country(); back.Total.Counted != 40 || !reflect.DeepEqual(back, late.country()) {
		t.Errorf("the balai that was away counts %d, or other sums than the rest", back.Total.Counted)
	}
	for key, row := range away.store.Rows() {
		if key.Table == table.NationalMonths && len(row) > national.MaxStatement/10 {
			t.Errorf("a statement of %d bytes", len(row))
		}
	}
}

// compareWithCount holds each balai, each province, each part of the country and the whole against the cases.
func compareWithCount(t *testing.T, c national.Country, truth map[string]map[string]int) {
	t.Helper()
	exact, bounds := 0, 0
	compare := func(what string, f national.Figures, balai []national.CountryBalai) {
		for code, got := range f {
			want := 0
			for _, b := range balai {
				if b.Counted() {
					want += truth[b.ID][code]
				}
			}
			switch {
			case strings.HasPrefix(code, "to."):
			case got.N > want, !got.Least && got.N != want:
				t.Errorf("%s: %s is %+v, the cases say %d", what, code, got, want)
			case got.Least:
				bounds++
			default:
				exact++
			}
		}
	}
	compare("the country", c.Total.Figures, c.Balai)
	for _, s := range c.Islands {
		compare(s.ID, s.Figures, c.In(s.ID))
	}
	for _, s := range c.Provinces {
		compare(s.Name, s.Figures, c.Where(func(b national.CountryBalai) bool { return b.Province == s.ID }))
	}
	for _, b := range c.Balai {
		compare(b.ID, b.Figures, []national.CountryBalai{b})
	}
	if exact < 2*bounds || bounds < 50 || len(c.Routes) < 20 || c.Total.Figures["cluster.rahasia"].N == 0 || c.Total.Figures["k4"].N == 0 {
		t.Errorf("%d exact figures, %d bounds, %d routes: %v", exact, bounds, len(c.Routes), c.Total.Figures)
	}
}

func TestAMonthOutlivesItsSigner(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 3, 0)
	signer, keeper, newcomer := w.members[0], w.members[1], w.members[2]
	newcomer.away = true
	signer.admit(some(12, "anak")...)
	signer.sign(month.Add(-1))
	signer.sign(month)
	w.settle()
	signer.away, newcomer.away = true, false
	w.settle()
	if c := newcomer.country(); !reflect.DeepEqual(c, keeper.country()) || len(c.Trend) != 2 {
		t.Errorf("it got %+v", c)
	}
}

func TestBesideAnEarlierRelease(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 2, 0)
	b, old := w.members[0], w.members[1]
	old.admit(some(21, "anak")...)
	old.sign(month.Add(-1))
	old.store.Drop(func(k domaintest.Key) bool { return k.Table == table.NationalMonths || k.Table == table.Settings })
	old.older = true
	delete(w.notices, old.code)
	b.start(b.store)
	b.enter(month.Add(-1), "B02", flowOf(20, 0, 0, 20))
	w.settle()
	closing := func() int {
		c, err := b.Country(t.Context(), ministry, "")
		w.must(err)
		return c.Total.Figures[national.Closing].N
	}
	entered := closing()
	old.older = false
	old.start(old.store)
	if w.settle(); entered != 20 || closing() != 21 {
		t.Errorf("%d from its table, and %d after its upgrade", entered, closing())
	}
}

// A restored node has forgotten what it said. Said again as a first statement, the two would show who came since.
func TestARestoredBalaiDoesNotSayAMonthTwice(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 2, 1)
	b, other := w.members[0], w.members[1]
	b.admit(slices.Concat(some(30, "anak"), some(4, "lansia"))...)
	old := b.backup()
	b.sign(month)
	w.settle()
	first := other.line("B01")

	b.away = true
	b.start(old)
	b.admit(some(1, "lansia")...)
	b.sign(month)
	_, err := b.Enter(t.Context(), head, month, []national.BalaiTable{{Balai: "Rekaan 3", Figures: flowOf(20, 0, 0, 20)}})
	if n := b.store.Count(table.NationalMonths); n != 0 || !errors.Is(err, domain.Unavailable) {
		t.Fatalf("with its line down it made %d statements: %v", n, err)
	}
	b.away = false
	w.settle()
	if got := other.line("B01"); !reflect.DeepEqual(got, first) || !reflect.DeepEqual(b.country(), other.country()) {
		t.Fatalf("it was %+v, and is %+v", first, got)
	}
	if own := b.correct(); own.Revision != 2 || own.Sent[national.Closing].N != 35 || !own.Sent["cluster.lansia"].Hidden() {
		t.Errorf("its correction: %+v", own)
	}
}

// The only member that it hears is a newcomer, which holds nothing.
func TestARestoredBalaiWaitsForWhatItsNoticeNames(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 3, 0)
	b, keeper, newcomer := w.members[0], w.members[1], w.members[2]
	newcomer.away = true
	b.admit(slices.Concat(some(30, "anak"), some(4, "lansia"))...)
	old := b.backup()
	b.sign(month)
	w.settle()

	keeper.away, newcomer.away = true, false
	b.start(old)
	b.admit(some(1, "lansia")...)
	b.sign(month)
	if w.settle(); b.store.Count(table.NationalMonths) != 0 {
		t.Fatal("it has said the month again")
	}
	keeper.away = false
	for range 20 {
		w.settle()
	}
	if own := b.correct(); own.Revision != 2 {
		t.Errorf("once it has its month back: %+v", own)
	}
}

func TestAMonthIsFetchedFromTheGoBetween(t *testing.T) {
	t.Parallel()
	for _, helps := range []bool{true, false} {
		w := newWorld(t, 3, 0)
		far, between, signer := w.members[0], w.members[1], w.members[2] // so far asks before the go-between has it
		far.via, between.away = between.code, !helps
		clear(far.asked)
		signer.admit(some(30, "anak")...)
		signer.sign(month)
		w.settle()
		w.settle()
		if far.store.Count(table.NationalMonths) != 1 || (far.asked[signer.code] == 0) != helps {
			t.Errorf("go-between %v: it holds %d months, and asked %v", helps, far.store.Count(table.NationalMonths), far.asked)
		}
	}
}

func TestNoMemberHasTheLastWordOnAnother(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 2, 2)
	b, hostile := w.members[0], w.members[1]
	st := hostile.statement(national.Figures{"open": {N: 50}, "in": {N: 10}, "out": {N: 10}, "close": {N: 50}})
	st.Name = "Sentra Rekaan 4"
	w.must(hostile.Plant(t.Context(), st, hostile.key))
	st.Balai, st.Name, st.Revision, st.At = "rekaan-3", "Sentra Rekaan 3", 50, today.AddDate(0, 6, 0)
	w.must(hostile.Plant(t.Context(), st, hostile.key))
	w.settle()
	if got := b.line("rekaan-3"); got.Revision != 50 {
		t.Fatalf("%+v", got)
	}
	b.enter(month, "Rekaan 3", flowOf(20, 10, 10, 20))
	w.settle()
	if got := hostile.line("rekaan-3"); got.Signer != b.code || b.line("rekaan-4").State != national.Missing {
		t.Errorf("after the last revision: %+v; the balai whose name was taken: %+v", got, b.line("rekaan-4"))
	}
}

// Nine old people, of whom at most five have left, are four or more: the two months together would tell.
func TestAMonthMindsTheOneBesideIt(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1, 2)
	b := w.members[0]
	earlier, later := flowOf(48, 9, 9, 48), flowOf(48, 5, 5, 48)
	earlier["cluster.anak"], earlier["cluster.lansia"], later["cluster.anak"], later["cluster.lansia"] = 39, 9, 44, 4
	b.enter(month.Add(-1), "Rekaan 2", earlier)
	b.enter(month, "Rekaan 2", later)
	if f := b.line("rekaan-2").Figures; !f[national.Out].Hidden() || f[national.Closing].N != 48 {
		t.Errorf("after its month before, it tells %v", f)
	}
	b.enter(month, "Rekaan 3", later)
	b.enter(month.Add(-1), "Rekaan 3", earlier)
	c, err := b.Country(t.Context(), ministry, month.Add(-1))
	w.must(err)
	if line, _ := domain.First(c.Balai, func(b national.CountryBalai) bool { return b.ID == "rekaan-3" }); !line.Figures["cluster.lansia"].Hidden() {
		t.Errorf("after the month that follows it, it tells %v", line.Figures)
	}

	b.store.Drop(func(k domaintest.Key) bool { return k.Table == table.NationalCounts }) // as after a restore
	b.enter(month, "Rekaan 2", later)
	if line := b.line("rekaan-2"); line.Revision != 1 {
		t.Errorf("the same table again is a correction: %+v", line)
	}
}

func TestACorrectionIsTheHeadsAct(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 2, 0)
	b := w.members[0]
	b.admit(some(30, "anak")...)
	b.sign(month)
	if _, err := b.Correct(t.Context(), head, month, ""); !errors.Is(err, domain.Conflict) {
		t.Errorf("a correction of nothing: %v", err)
	}
	b.admit(some(1, "anak")...)
	w.settle()
	seen, err := b.Own(t.Context(), head, month)
	if w.must(err); w.members[1].line("B01").Revision != 1 || seen.Correction[national.Closing].N != 31 {
		t.Errorf("it left by itself, or is not offered: %+v", seen)
	}
	if _, err := b.Correct(t.Context(), actor(domain.Supervisor), month, seen.Hash); !errors.Is(err, domain.Forbidden) {
		t.Errorf("by a supervisor: %v", err)
	}
	b.admit(some(1, "anak")...)
	if _, err := b.Correct(t.Context(), head, month, seen.Hash); !errors.Is(err, domain.Conflict) {
		t.Errorf("one that was not seen: %v", err)
	}
	b.correct()
	if own, err := b.Own(t.Context(), head, month); err != nil || own.Hash != "" || own.Sent["cluster.anak"] != (national.Count{N: 30, Least: true}) {
		t.Errorf("afterwards: %+v, %v", own, err)
	}
}

func TestOnlyAMembersOwnSignatureCounts(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 3, 0)
	rogue, victim, reader := w.members[0], w.members[1], w.members[2]
	figures := national.Figures{"open": {N: 7}, "in": {}, "out": {}, "close": {N: 7}}
	foreign, inItsName := rogue.statement(figures), rogue.statement(figures)
	foreign.Federation = "f1"
	inItsName.Balai, inItsName.Revision = "B02", 50
	for _, st := range []national.Statement{victim.statement(figures), foreign, inItsName} {
		w.must(rogue.Plant(t.Context(), st, rogue.key))
	}
	w.settle()
	if got := reader.line("B02"); reader.store.Count(table.NationalMonths) != 1 || got.State != national.Entered || got.Signer != "B01" {
		t.Errorf("%d statements were taken; B02 is %+v", reader.store.Count(table.NationalMonths), got)
	}
	victim.admit(some(20, "anak")...)
	victim.sign(month)
	w.settle()
	if got := reader.line("B02"); got.State != national.Signed || got.Figures["cluster.anak"].N != 20 {
		t.Errorf("its own word does not win: %+v", got)
	}
}

func TestTablesOfBalaiWithoutANode(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 2, 2)
	b, other := w.members[0], w.members[1]
	b.enter(month.Add(-1), "rekaan 3", flowOf(40, 10, 10, 40))
	b.enter(month, "Sentra Rekaan 3", flowOf(41, 10, 3, 480))
	if got := b.line("rekaan-3"); got.State != national.Flawed || got.Flaw != national.FlawFlow || b.store.Holds(table.NationalMonths, `figures\":{\"close\":{\"n\":480`) {
		t.Errorf("a slip: %+v", got)
	}
	w.settle()
	for range 2 { // the same again is no correction
		other.enter(month, "rekaan-3", flowOf(41, 10, 3, 48))
	}
	w.settle()
	if got := b.line("rekaan-3"); got.State != national.Entered || got.Revision != 2 || !got.Jumps || !got.Figures[national.Out].Hidden() || got.Figures[national.In].N != 7 {
		t.Errorf("mended at another balai: %+v", got)
	}
	w.must(b.Withdraw(t.Context(), head, month, "Rekaan 3"))
	w.settle()
	if got := other.line("rekaan-3"); got.State != national.Missing {
		t.Errorf("taken back: %+v", got)
	}

	b.enter(month, "Rekaan 4", flowOf(9, 0, 0, 9))
	w.listed[1].Profile.Name = "Sentra Terpadu Rekaan 4" // it has joined under a code
	other.admit(some(10, "anak")...)
	other.sign(month)
	w.settle()
	if c := b.country(); c.Total.Expected != 3 || c.Total.Figures[national.Closing].N != 10 {
		t.Errorf("a balai that has joined counts twice: %+v", c.Balai)
	}
	if err := b.Withdraw(t.Context(), head, month, "B02"); !errors.Is(err, domain.NotFound) {
		t.Errorf("taking back another's signature: %v", err)
	}
}

func TestBadTablesAreRefusedWhole(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 2, 2)
	w.members[1].sign(month)
	w.settle()
	with := func(code string, n int) map[string]int {
		figures := flowOf(9, 0, 0, 9)
		figures[code] = n
		return figures
	}
	b, good := w.members[0], national.BalaiTable{Balai: "Rekaan 3", Figures: flowOf(9, 0, 0, 9)}
	for i, tt := range []struct {
		balai, field string
		figures      map[string]int
	}{
		{"Rekan 4", "balai", good.Figures}, {"", "balai", good.Figures}, {"B01", "balai", good.Figures}, {"B02", "balai", good.Figures},
		{"Rekaan 3", "balai", good.Figures}, {"Rekaan 4", "figures.k1", with("k1", -1)}, {"Rekaan 4", "figures", with("hiv", 7)},
		{"Rekaan 4", "figures", with("to.atlantis", 7)}, {"Rekaan 4", "figures.free", with("beds", 7)}, {"Rekaan 4", "figures.open", nil},
	} {
		_, err := b.Enter(t.Context(), head, month, []national.BalaiTable{good, {Balai: tt.balai, Figures: tt.figures}})
		if faults := domain.FieldErrors(err); len(faults) == 0 || faults[0].Field != "tables.1."+tt.field || b.country().Total.Counted != 1 {
			t.Errorf("%d: %v", i, err)
		}
	}
	if _, err := b.Enter(t.Context(), head, month.Add(1), []national.BalaiTable{good}); !errors.Is(err, domain.Conflict) {
		t.Errorf("a month that runs: %v", err)
	}
	if _, err := b.Enter(t.Context(), ministry, month, []national.BalaiTable{good}); !errors.Is(err, domain.Forbidden) {
		t.Errorf("the ministry only reads: %v", err)
	}
	good.Balai, good.Region = "Loka Baru", "Kota Surakarta"
	_, err := b.Enter(t.Context(), head, month.Add(-1), []national.BalaiTable{good})
	if w.must(err); b.line("loka-baru").State != national.Missing || b.line("loka-baru").Province != "33" {
		t.Errorf("a balai that was added is not expected again: %+v", b.line("loka-baru"))
	}
}

func TestTheEmptyTableComesBackFilledIn(t *testing.T) {
	t.Parallel()
	b := newWorld(t, 1, 3).members[0]
	blank, err := b.Blank(t.Context(), head, month, "csv", domain.Indonesian)
	b.w.must(err)
	filled := strings.NewReplacer("Rekaan 2;12", "Rekaan 2;12;1.200;12;9;1203", "Rekaan 3;31.75", "Rekaan 3;31.75;20;lima;0;25").Replace(string(blank.Content))
	_, err = b.EnterFile(t.Context(), head, month, strings.NewReader(filled))
	if faults := domain.FieldErrors(err); len(faults) != 1 || !strings.HasPrefix(faults[0].Field, "rows.") ||
		!strings.HasSuffix(faults[0].Field, ".figures.in") {
		t.Fatalf("a word for a number: %v", err)
	}
	lines, err := b.EnterFile(t.Context(), head, month, strings.NewReader(strings.Replace(filled, "lima", "5", 1)))
	if b.w.must(err); len(lines) != 2 || b.country().Total.Figures[national.Closing] != (national.Count{N: 1228}) {
		t.Errorf("%+v", lines)
	}
	_, err = b.EnterFile(t.Context(), head, month, strings.NewReader("Balai,Opening,In,Out,Closing,To Rekaan 2\nRekaan 4,30,5,8,27,6\n"))
	if routes := b.country().Routes; err != nil || fmt.Sprint(routes) != "[{Sentra Rekaan 4 Sentra Rekaan 2 6 false}]" {
		t.Errorf("routes %v, %v", routes, err)
	}
	for _, bad := range []string{"", "Nama;Umur\nPaimin;7\n", string(blank.Content), strings.Repeat("x", 2<<20)} {
		if _, err := b.EnterFile(t.Context(), head, month, strings.NewReader(bad)); len(domain.FieldErrors(err)) != 1 ||
			domain.FieldErrors(err)[0].Field != "file" {
			t.Errorf("%.20q: %v", bad, err)
		}
	}
}

func TestTheTrendComparesTheSameBalai(t *testing.T) {
	t.Parallel()
	b := newWorld(t, 1, 3).members[0]
	for back, names := range [][]string{{"2", "3", "4"}, {"2", "3"}, {"2", "3", "4"}, {"2"}} {
		for _, n := range names {
			b.enter(month.Add(-back), "Rekaan "+n, flowOf(100-back, 0, 0, 100-back))
		}
	}
	c, err := b.Country(t.Context(), ministry, "")
	var closing []int
	for _, m := range c.Trend {
		closing = append(closing, m.Figures[national.Closing].N)
	}
	if err != nil || c.Month != month || len(c.Months) != 4 || c.TrendBalai != 2 || !slices.Equal(closing, []int{196, 198, 200}) {
		t.Errorf("%s of %v: %v in %d balai, %v", c.Month, c.Months, closing, c.TrendBalai, err)
	}
}

func TestWhoWaitsForADevice(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 2, 0)
	w.listed[0].Profile.Registers.Workshop = []directory.WorkshopQueue{{Device: "kursi_roda", Waiting: 9}, {Device: "kruk", Waiting: 2}}
	w.listed[1].Profile.Registers.Workshop = []directory.WorkshopQueue{{Device: "kursi_roda", Waiting: 3}}
	if got := fmt.Sprint(w.members[0].country().Devices); got != "[{kursi_roda {10 true}}]" {
		t.Error(got)
	}
}

func TestEveryColumnOfTheFilesIsExplained(t *testing.T) {
	t.Parallel()
	b := newWorld(t, 1, 1).members[0]
	b.admit(slices.Concat(some(30, "anak"), some(3, "lansia"))...)
	b.sign(month)
	for format, lang := range map[string]domain.Language{"xlsx": domain.Indonesian, "csv": domain.English} {
		file, err := b.Download(t.Context(), ministry, month, format, lang)
		b.w.must(err)
		sheets, err := importexport.ReadSheets(file.Content)
		b.w.must(err)
		explained, headings := map[string]bool{}, map[string]bool{}
		for _, row := range slices.Concat(sheets...) {
			if len(row) == 3 && len(row[2]) > 10 {
				explained[row[0]] = true
			}
			for _, cell := range row {
				if row[0] == "Bulan" || row[0] == "Month" {
					headings[cell] = len(row) > 3 || headings[cell]
				}
				if cell == "3" {
					t.Errorf("%s: the three are in %q", format, row)
				}
			}
		}
		maps.DeleteFunc(headings, func(_ string, isHeading bool) bool { return !isHeading })
		if len(headings) < 30 || !maps.Equal(headings, explained) {
			t.Errorf("%s: columns %v, explained %v", format, headings, explained)
		}
	}
}

func TestAnybodyChecksTheFile(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 2, 1)
	for _, b := range w.members {
		b.admit(some(30, "anak")...)
		b.sign(month)
	}
	b := w.members[0]
	b.enter(month, "Rekaan 3", flowOf(20, 6, 5, 21))
	w.settle()
	file, err := b.Proof(t.Context(), ministry, month)
	w.must(err)
	c := b.country()
	if v, err := national.Verify(file.Content); err != nil || v.Fingerprint != c.Fingerprint || !maps.Equal(v.Total, c.Total.Figures) || len(v.Keys) != 2 {
		t.Fatalf("%+v, %v", v, err)
	}
	for at := 0; at < len(file.Content); at += 23 {
		changed := bytes.Clone(file.Content)
		changed[at] ^= 1
		if v, err := national.Verify(changed); err == nil && v.Fingerprint == c.Fingerprint {
			t.Errorf("byte %d is changed unseen: %s", at, changed[max(0, at-20):at+1])
		}
	}
	var parts map[string]any
	w.must(json.Unmarshal(file.Content, &parts))
	parts["statements"] = parts["statements"].([]any)[1:]
	shorter, _ := json.Marshal(parts)
	if v, err := national.Verify(shorter); err != nil || v.Fingerprint == c.Fingerprint {
		t.Errorf("one left out: %+v, %v", v, err)
	}
}

const golden = "testdata/national-1.json"

var update = flag.Bool("update", false, "write "+golden)

// Files that people keep must verify for ever, and statements stay as they were signed.
func TestTheFirstFormatStays(t *testing.T) {
	t.Parallel()
	b := newWorld(t, 1, 1).members[0]
	b.admit(slices.Concat(some(30, "anak"), some(3, "lansia"))...)
	b.sign(month)
	b.admit(some(1, "anak")...)
	b.correct()
	b.enter(month, "Rekaan 2", flowOf(20, 6, 5, 21))
	if file, err := b.Proof(t.Context(), ministry, month); *update {
		b.w.must(errors.Join(err, os.WriteFile(golden, file.Content, 0o600)))
	}
	kept, err := os.ReadFile(golden)
	b.w.must(err)
	if v, err := national.Verify(kept); err != nil || v.Statements != 3 || v.Total[national.Closing] != (national.Count{N: 55}) {
		t.Errorf("%+v, %v", v, err)
	}
}

func FuzzVerify(f *testing.F) {
	kept, _ := os.ReadFile(golden)
	f.Add(kept)
	f.Fuzz(func(t *testing.T, content []byte) {
		if _, err := national.Verify(content); err != nil && !errors.Is(err, domain.Invalid) {
			t.Error(err)
		}
	})
}

func FuzzEnterFile(f *testing.F) {
	f.Add([]byte("Balai;Awal;Masuk;Keluar;Akhir;Anak;Ke B01\nRekaan 2;30;5;8;27;27;6\n"))
	f.Fuzz(func(t *testing.T, content []byte) {
		b := newWorld(t, 1, 1).members[0]
		if _, err := b.EnterFile(t.Context(), head, month, bytes.NewReader(content)); err != nil && !errors.Is(err, domain.Invalid) {
			t.Error(err)
		}
		b.country()
	})
}
