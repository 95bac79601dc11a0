package familytracing_test

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"serasi/node/cases/familytracing"
	"serasi/node/cases/familytracing/oprf"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

const nik, kk = "3372014107550001", "3372010101050007"

var sutinah = []string{"name", "Sutinah", "born", "1955", "mother", "Karsiyem", "nik", nik, "kk", kk}

func TestAQuestionLeadsToAReunion(t *testing.T) {
	w := newWorld(t)
	here, there := w.srk.open("name", "Mbah Soetinah", "born", "1955", "mother", "Karsijem"), w.bks.open(sutinah...)
	w.equal(w.srk.ask(here).Reach, map[code]string{"BKS": familytracing.Asked, "OLD": familytracing.Older})
	asked := w.bks.contact(there, familytracing.Deciding)
	w.equal([]any{asked.Matched, asked.Basis, asked.Them, w.bks.wants()}, "[[year mother] vital interest {Ratna Contoh 0271 000} [tracing asked]]")
	if w.travelled("tinah") || w.travelled("Ratna") || len(w.srk.file(here).Contacts) > 0 {
		t.Fatalf("something is told before anybody has agreed: %s", w.wire)
	}

	w.bks.agree(there, "rambut putih")
	w.equal([]any{w.srk.contact(here, familytracing.Deciding).Them.Name, w.srk.wants()}, "[Ratna Contoh [tracing offered]]")
	if w.travelled("rambut") {
		t.Fatal("marks travel after one yes")
	}
	w.is(w.srk.Reunite(t.Context(), lead, here, asked.ID, familytracing.Reunion{}), domain.Conflict)
	w.srk.agree(here, "tahi lalat")
	w.equal(w.srk.contact(here, familytracing.Joined).Theirs.Marks, "rambut putih")
	w.equal(w.bks.contact(there, familytracing.Joined).Theirs.Marks, "tahi lalat")

	w.is(w.bks.Reunite(t.Context(), lead, there, asked.ID, familytracing.Reunion{}), domain.Conflict)
	w.is(w.srk.Reunite(t.Context(), lead, here, asked.ID, familytracing.Reunion{Day: "2026-03-03"}), domain.Invalid)
	w.is(w.srk.Reunite(t.Context(), lead, here, asked.ID, familytracing.Reunion{}), nil)
	w.is(w.srk.Reunite(t.Context(), lead, here, asked.ID, familytracing.Reunion{}), domain.Conflict)
	w.settle()
	w.bks.contact(there, familytracing.Reunited)
	w.equal([]any{w.srk.file(here).Questions[0].Ended, w.srk.wants(), w.bks.wants(), w.bks.holds("tahi lalat")}, "[2026-03-02 [] [] false]")
	for b, want := range map[*balai]int{w.srk: 1, w.bks: 0} {
		w.is(b.store.View(func(tx domain.Tx) error {
			counts, err := care.MonthCounts(tx, "2026-03")
			w.equal(counts[familytracing.ReunionFigure], want)
			return err
		}), nil)
	}
}

func TestEachKeyFindsAlone(t *testing.T) {
	w := newWorld(t)
	there := w.bks.open(append(sutinah, "alias", "Nur Hayati")...)
	guessed := w.bks.open("name", "Paimin", "born", "1950..1954")
	for _, tt := range []struct {
		claims []string
		in     domain.CaseID
		want   string
	}{
		{[]string{"nik", "3372 0141 0755 0001"}, there, "nik"},
		{[]string{"kk", kk}, there, "kk"},
		{[]string{"alias", "Nurhajati", "born", "1955-07-01"}, there, "year"},
		{[]string{"name", "Sutinah", "born", "1960", "mother", "Karsiyem"}, there, "mother"},
		{[]string{"name", "Paimin", "born", "1951"}, guessed, "year"},
		{[]string{"name", "Paimen", "born", "1951"}, guessed, ""},
		{[]string{"name", "Sutinah", "born", "1956"}, there, ""},
	} {
		w.srk.ask(w.srk.open(tt.claims...))
		got := ""
		for _, c := range w.bks.file(tt.in).Contacts {
			got += strings.Join(c.Matched, " ")
			w.is(w.bks.End(t.Context(), lead, tt.in, c.ID), nil)
		}
		if got != tt.want {
			t.Errorf("%v matches by %q, want %q", tt.claims, got, tt.want)
		}
	}
}

// byChance are ids and what is random in a message. Their lengths stay.
var byChance = regexp.MustCompile(`[\w+/=]{32,}`)

// holders are the ways in which a balai may have, or not have, the person who is asked for.
var holders = map[string]func(*balai){
	"unknown":           func(b *balai) { b.open("name", "Budi", "born", "1990") },
	"secret":            func(b *balai) { b.hide(b.open(sutinah...)) },
	"a secret category": func(b *balai) { b.edit(b.open(sutinah...), func(c *domain.Case) { c.PPKS = []string{"16"} }) },
	"not classed":       func(b *balai) { b.edit(b.open(sutinah...), func(c *domain.Case) { c.PPKS = nil }) },
	"a secret episode":  func(b *balai) { b.secretEpisode(b.open(sutinah...)) },
	"restricted":        func(b *balai) { b.restrict(b.open(sutinah...)) },
	"handed over":       func(b *balai) { b.edit(b.open(sutinah...), func(c *domain.Case) { c.State = domain.HandedOver }) },
	"erased":            func(b *balai) { b.erase(b.open(sutinah...)) },
	"unwilling": func(b *balai) {
		b.is(b.SetWish(b.Context(), lead, b.open(sutinah...), care.TracingWish{Unwilling: true}), nil)
	},
	"a secret double": func(b *balai) {
		b.open(sutinah...)
		b.doubles = []domain.CaseID{b.open(sutinah...)}
		b.hide(b.doubles[0])
	},
	"known, and nobody decides": func(b *balai) { b.open(sutinah...) },
	"known, and nothing to say": func(b *balai) { b.open(sutinah...) },
}

// The asker's balai is told the same in every world: as many messages, of the same lengths, in the same
// order and with the same answers, the same statements, and the same file of the case.
func TestTheWiresTellNothingOfWhoIsKnown(t *testing.T) {
	told := map[string]string{}
	for name, arrange := range holders {
		w := newWorld(t)
		here := w.srk.open(sutinah...)
		arrange(w.bks)
		w.srk.ask(here)
		if matched := len(w.bks.wants()) > 0; matched != strings.HasPrefix(name, "known") {
			t.Errorf("%s: somebody is asked to decide: %v", name, matched)
		}
		for key := range w.bks.store.Rows() {
			if key.Table == table.TracingContacts && strings.HasSuffix(name, "say") {
				w.is(w.bks.End(t.Context(), lead, domain.CaseID(key.Owner), key.ID), nil)
			}
		}
		var files []byte
		for _, days := range []int{0, 1, familytracing.DecideDays, familytracing.QuestionDays} {
			w.pass(days)
			files = append(files, must(json.Marshal(w.srk.file(here)))...)
		}
		told[name] = byChance.ReplaceAllStringFunc(strings.Join(w.wire, "\n")+string(files), func(s string) string { return fmt.Sprint(len(s)) })
		if w.bks.store.Count(table.TracingContacts) > 0 {
			t.Errorf("%s: a question that nobody agreed to has left a row", name)
		}
	}
	if got := told["unknown"]; strings.Count(got, "SRK says ") != 2 || strings.Count(got, "BKS gives ") != 1 || strings.Contains(got, "BKS says ") {
		t.Errorf("a question is not three steps over the asker's own connection: %s", got)
	}
	for name, got := range told {
		if got != told["unknown"] {
			t.Errorf("%s:\n%s\nunknown:\n%s", name, got, told["unknown"])
		}
	}
}

// No time is measured, because there is none to measure. The question is over for the asker before the holder
// has read a case, and the holder has done the same work by then in every world. The look-up that follows is one
// commit and sends nothing.
func TestTheAnswerDoesNotWaitForTheLookUp(t *testing.T) {
	work := map[string][]string{}
	for name, arrange := range holders {
		w := newWorld(t)
		here := w.srk.open(sutinah...)
		arrange(w.bks)
		must(w.srk.Ask(t.Context(), lead, here, familytracing.Asking{Basis: domain.ByConsent}))
		w.bks.touched = nil
		w.srk.speak()
		w.srk.speak()
		work[name] = w.bks.touched
		if reach := w.srk.file(here).Questions[0].Reach["BKS"]; reach != familytracing.Asked || len(w.bks.wants()) > 0 {
			t.Fatalf("%s: it is %s, and the holder wants %v", name, reach, w.bks.wants())
		}
		w.bks.touched, w.wire = nil, nil
		w.is(w.bks.Match(t.Context()), nil)
		commits := strings.Count(fmt.Sprint(w.bks.touched), "commit")
		if w.settle(); commits != 1 || w.travelled("says") || w.travelled("gives") || len(w.bks.wants()) > 0 != strings.HasPrefix(name, "known") {
			t.Errorf("%s: the look-up made %d commits and %v, and then travelled %v", name, commits, w.bks.wants(), w.wire)
		}
	}
	for name, got := range work {
		if !slices.Equal(got, work["unknown"]) || len(got) == 0 {
			t.Errorf("%s: the holder did %v, and for the unknown %v", name, got, work["unknown"])
		}
	}
	for _, one := range table.All() {
		if slices.Contains(work["unknown"], string(one.Name)) && !strings.HasPrefix(string(one.Name), "courier") &&
			!slices.Contains([]table.Name{table.Settings, table.TracingHeard, table.TracingCounts}, one.Name) {
			t.Errorf("the answer waits for the table %s", one.Name)
		}
	}
}

func TestTheListIsMadeBeforeAnybodyAsks(t *testing.T) {
	w := newWorld(t)
	here := w.srk.open(sutinah...)
	for range 20 {
		w.bks.open("name", "Budi", "born", "1990")
	}
	w.bks.start()
	w.settle()
	w.bks.touched = nil
	w.srk.ask(here)
	if slices.Contains(w.bks.touched, string(table.Persons)) {
		t.Error("the first question after a start has the people read")
	}
}

func TestALineThatBreaksBeforeTheEvaluation(t *testing.T) {
	w := newWorld(t)
	here, there := w.srk.open(sutinah...), w.bks.open(sutinah...)
	must(w.srk.Ask(t.Context(), lead, here, familytracing.Asking{Basis: domain.ByConsent}))
	w.is(w.srk.courier.Deliver(t.Context()), nil)
	w.cut = true
	for range 3 {
		w.pass(1)
	}
	w.cut = false
	w.settle()
	w.bks.contact(there, familytracing.Deciding)
	w.equal(must(w.bks.Budgets(t.Context(), lead))[0].Month, 1)

	w.dropping = true // it is not tried for ever
	w.srk.ask(here)
	w.settle()
	w.equal(w.srk.file(here).Questions[0].Reach["BKS"], familytracing.Unreached)
}

func TestNoQuestionOrNoticeLeavesSomeCases(t *testing.T) {
	w := newWorld(t)
	b := w.srk
	for obstacle, arrange := range map[string]func(domain.CaseID){
		familytracing.Secret:     b.hide,
		familytracing.Restricted: b.restrict,
		familytracing.Unwilling: func(id domain.CaseID) {
			w.is(b.SetWish(t.Context(), lead, id, care.TracingWish{Unwilling: true}), nil)
		},
		familytracing.Unclassed: func(id domain.CaseID) { b.edit(id, func(c *domain.Case) { c.PPKS = nil }) },
		familytracing.NotOpen:   func(id domain.CaseID) { b.edit(id, func(c *domain.Case) { c.State = domain.Closed }) },
	} {
		id := b.open(sutinah...)
		arrange(id)
		w.equal(b.file(id).Obstacle, obstacle)
		_, err := b.Ask(t.Context(), lead, id, familytracing.Asking{Basis: domain.ByConsent})
		w.is(err, domain.Conflict)
		_, err = b.Post(t.Context(), lead, id, b.file(id).Draft)
		w.is(err, domain.Conflict)
	}
	_, err := b.Ask(t.Context(), lead, b.open("name", "Tidak Dikenal"), familytracing.Asking{Basis: domain.ByPublicTask, Year: "2999", Phone: "x"})
	w.equal(len(domain.FieldErrors(err)), 4)
	stranger := domain.Actor{User: domain.UserID(strings.Repeat("2", 32)), Roles: lead.Roles}
	_, err = b.Ask(t.Context(), stranger, b.open(sutinah...), familytracing.Asking{Basis: domain.ByConsent})
	w.is(err, domain.Forbidden)
	if w.settle(); w.travelled("says") {
		t.Error(w.wire)
	}
}

// Staff who may not know of the episode see a question and a notice like any other.
func TestASecretEpisodeSilencesWithoutAWord(t *testing.T) {
	w := newWorld(t)
	here, there := w.srk.open(sutinah...), w.bks.open(sutinah...)
	w.srk.secretEpisode(here)
	w.equal(w.srk.ask(here).Reach["BKS"], familytracing.Asked)
	w.equal(w.bks.wants(), "[]")
	sought, found := w.bks.post(there, familytracing.Sought, "60-74", ""), w.srk.post(here, familytracing.Found, "60-74", "")
	w.equal([]int{len(w.srk.board()), len(w.bks.board())}, "[2 1]")
	w.is(w.srk.Judge(t.Context(), lead, here, found.ID, familytracing.Judgement{Balai: "BKS", Notice: sought.ID, Maybe: true}), nil)
	w.settle()
	w.srk.contact(here, familytracing.Waiting)
	if w.travelled(found.ID) || w.srk.file(here).Obstacle != "" {
		t.Error(w.wire)
	}
}

func TestTheHolderCountsTheBudget(t *testing.T) {
	w := newWorld(t)
	here, restore := w.srk.open(sutinah...), w.srk.backUp()
	for range familytracing.DailyBudget {
		must(w.srk.Ask(t.Context(), lead, here, familytracing.Asking{Basis: domain.ByConsent}))
	}
	_, err := w.srk.Ask(t.Context(), lead, here, familytracing.Asking{Basis: domain.ByConsent})
	w.is(err, domain.TooMany)
	w.settle()
	restore() // it has forgotten its own count
	w.equal(w.srk.ask(here).Reach["BKS"], familytracing.Refused)
	w.equal(must(w.srk.Budgets(t.Context(), lead))[0], familytracing.Budget{Balai: "SRK", Daily: 16, Today: 1, Month: 1, Most: 16, MostAt: "BKS"})
	w.pass(1)
	w.equal(w.srk.ask(here).Reach["BKS"], familytracing.Asked)
	w.pass(familytracing.CountedDays)
	w.equal(must(w.srk.Budgets(t.Context(), lead))[0].Most, 0)
}

// One evaluation buys one look-up, or the budget would count nothing.
func TestAQuestionIsLookedUpOnce(t *testing.T) {
	w := newWorld(t)
	there, id := w.bks.open(sutinah...), w.newID()
	say := func(field string, b []byte) error {
		text := fmt.Sprintf(`{"courier":%q,"kind":"tracing question","body":{"id":%q,%q:%q}}`, w.newID(), id, field, base64.StdEncoding.EncodeToString(b))
		return cmp.Or(w.srk.tell(t.Context(), "BKS", []byte(text)), w.bks.Match(t.Context()))
	}
	w.is(say("sealed", oprf.Decoy()), domain.NotFound)
	w.is(say("blinded", make([]byte, 128)), domain.NotFound)
	request := oprf.NewRequest(slices.Repeat([][]byte{[]byte("nik " + nik)}, oprf.Inputs), oprf.NewSeed())
	w.is(say("blinded", must(request.Blinded())), nil)
	if _, err := w.bks.Give(t.Context(), peer.Caller{Balai: "OLD"}, id); err == nil {
		t.Error("another balai gets the evaluation")
	}
	evaluated, err := w.bks.Give(t.Context(), peer.Caller{Balai: "SRK"}, id)
	var stated struct{ Key []byte }
	w.is(cmp.Or(err, json.Unmarshal(w.stated["BKS"], &stated)), nil)
	sealed := must(oprf.Seal(must(request.Finalize(stated.Key, evaluated)), []byte("consent\n0271\nRatna")))
	for range 2 {
		w.is(say("sealed", sealed), nil)
		w.equal(w.bks.contact(there, familytracing.Deciding).Matched, "[nik]")
	}
}

func TestAQuestionOutlivesANewKey(t *testing.T) {
	w := newWorld(t)
	w.pass(29)
	here, there, old := w.srk.open(sutinah...), w.bks.open(sutinah...), w.stated["BKS"]
	must(w.srk.Ask(t.Context(), lead, here, familytracing.Asking{Basis: domain.ByConsent}))
	w.srk.speak()
	w.now = w.now.AddDate(0, 0, 1) // April; the seal is for the key of March
	w.is(w.bks.Match(t.Context()), nil)
	for range 6 { // and the new statement is slow
		w.srk.speak()
	}
	w.equal(w.srk.file(here).Questions[0].Reach["BKS"], familytracing.Unproven)
	w.settle()
	w.equal(w.srk.file(here).Questions[0].Reach["BKS"], familytracing.Asked)
	w.bks.contact(there, familytracing.Deciding)
	if slices.Equal(old[:40], w.stated["BKS"][:40]) {
		t.Error("the key is that of the last quarter")
	}
}

// fates are what can end all that is under way in a case.
var fates = map[string]func(*balai, domain.CaseID){
	"secret":     (*balai).hide,
	"restricted": (*balai).restrict,
	"an episode": (*balai).secretEpisode,
	"erased":     (*balai).erase,
	"a secret category": func(b *balai, id domain.CaseID) {
		b.edit(id, func(c *domain.Case) { c.PPKS = []string{"16"} })
	},
	"unwilling": func(b *balai, id domain.CaseID) {
		b.is(b.SetWish(b.Context(), lead, id, care.TracingWish{Unwilling: true}), nil)
	},
	"handed over": func(b *balai, id domain.CaseID) {
		raise(b, feature.Handover{Case: b.edit(id, func(c *domain.Case) { c.State = domain.HandedOver })})
	},
}

func TestAFateTakesBackWhatHasLeft(t *testing.T) {
	for name, fate := range fates {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			here, there, namesake := w.srk.open(sutinah...), w.bks.open(sutinah...), w.bks.open(sutinah...)
			w.srk.ask(here)
			w.srk.post(here, familytracing.Found, "60-74", "")
			w.bks.agree(there, "")
			w.srk.agree(here, "tahi lalat")
			restore := w.bks.backUp()
			fate(w.srk, here)
			for _, then := range []func(){w.settle, restore} {
				then()
				w.bks.contact(there, familytracing.Ended)
				w.equal([]any{w.bks.file(namesake).Contacts, w.bks.board(), w.bks.wants(), w.bks.holds("tahi lalat")}, "[[] [] [] false]")
			}
			if w.pass(200); name == "erased" && w.srk.store.Holds(table.TracingMatters, string(here)) {
				t.Error("the id of the erased case stays")
			}
			w.is(feature.TableHooksOf(w.srk.Service, w.bks.Service).Sweep(t.Context()), nil)
			w.equal([]int{w.srk.store.Count(table.TracingMatters), w.bks.store.Count(table.TracingMatters), w.bks.store.Count(table.TracingHeard)}, "[0 0 0]")
		})
	}
}

// The same at the balai that was asked: before its colleague decides, while the yes waits for the line, and after both have agreed.
func TestAFateAtTheHolder(t *testing.T) {
	for name, fate := range fates {
		for _, when := range []string{"matched", "agreed", "joined"} {
			t.Run(name+", "+when, func(t *testing.T) {
				w := newWorld(t)
				here, there := w.srk.open(sutinah...), w.bks.open(sutinah...)
				w.srk.ask(here)
				contact := w.bks.contact(there, familytracing.Deciding).ID
				if w.cut = when == "agreed"; when != "matched" {
					w.bks.agree(there, "rambut putih")
				}
				if when == "joined" {
					w.srk.agree(here, "")
				}
				fate(w.bks, there)
				w.cut, w.wire = false, nil
				w.is(w.bks.courier.Deliver(t.Context()), nil)                                    // before Tidy has looked
				_, _ = w.bks.Agree(t.Context(), lead, there, contact, familytracing.Agreement{}) // refused, or taken in silence
				w.settle()
				if w.travelled("Ratna") || w.srk.holds("rambut") || len(w.srk.wants()) > 0 || when == "matched" && w.travelled("says") {
					t.Errorf("the asker has %+v: %s", w.srk.file(here).Contacts, w.wire)
				}
			})
		}
	}
}

func TestASealThatWaitsForTheLineStaysAtHome(t *testing.T) {
	for name, fate := range fates {
		w := newWorld(t)
		here := w.srk.open(sutinah...)
		w.bks.open(sutinah...)
		must(w.srk.Ask(t.Context(), lead, here, familytracing.Asking{Basis: domain.ByConsent}))
		w.srk.speak()
		fate(w.srk, here)
		w.is(w.srk.courier.Deliver(t.Context()), nil) // before Tidy has looked
		if w.settle(); w.travelled("sealed") {
			t.Errorf("%s: %s", name, w.wire)
		}
	}
}

func TestAfterARestore(t *testing.T) {
	w := newWorld(t)
	here, there := w.srk.open(sutinah...), w.bks.open(sutinah...)
	restoreHolder := w.bks.backUp()
	w.cut = true
	w.equal(w.srk.ask(here).Reach["BKS"], familytracing.Sending)
	w.cut = false
	w.settle()
	restoreHolder()
	w.bks.agree(there, "rambut putih") // it was asked again
	w.srk.agree(here, "")
	notice := w.srk.post(here, familytracing.Found, "60-74", "")

	w.srk.backUp()()
	f := w.srk.file(here)
	w.equal([]any{f.Questions[0].Ended != "", f.Notices[0].Paused, len(w.bks.board()), f.Contacts[0].Theirs.Marks}, "[true true 0 rambut putih]")
	if !slices.Contains(w.srk.wants(), familytracing.WantsRenewal) {
		t.Error("nobody is told that the notice is down")
	}
	w.equal(w.srk.post(here, familytracing.Found, "60-74", "").ID, notice.ID)
	w.equal(len(w.bks.board()), 1)
}
