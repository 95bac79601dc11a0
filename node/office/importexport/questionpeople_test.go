package importexport_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/importexport"
	"serasi/node/platform/access"
	"serasi/node/tests/featuretest"
)

// namesakes is a balai with two women of one name, and the supervisor's checked import of a third row with that name.
type namesakes struct {
	*world
	granted      domain.Actor
	trail        *featuretest.AuditTrail
	first, other domain.Case
	asking       importexport.Upload
}

const namesakeRow = "Nama;L/P;Umur;Alamat;Tgl Masuk;Alergi\nWarsini;P;68;Dukuh Tegal;2026-10-21;sulfa\n"

func newNamesakes(t *testing.T, file string) *namesakes {
	n := &namesakes{}
	n.world, n.granted = newPilot(t)
	n.trail = &featuretest.AuditTrail{AuditTrail: access.AuditTrail{Clock: n.conf.Clock}}
	n.conf.Trail = n.trail
	var err error
	n.desk, err = importexport.New(n.conf)
	n.must(err)
	n.first = n.register("1959-03-14", domain.Stated, "Jl. Kemuning 4")
	n.other = n.register("1955..1956", domain.Estimated, "Gang Soka 9")
	n.asking = importer{n.world, chief}.check(file)
	return n
}

// register opens a case in the supervisor's unit.
func (n *namesakes) register(born string, standing domain.Standing, address string) domain.Case {
	c, _, _, err := n.cases.Open(n.Context(), worker, domain.Intake{
		Urgency: domain.NotUrgent, Basis: domain.ByPublicTask, Unit: chief.Unit,
		Claims: []domain.IdentityDetail{
			{Kind: domain.DetailName, Value: "Warsini", Standing: domain.Stated},
			{Kind: domain.DetailSex, Value: "P", Standing: domain.Stated},
			{Kind: domain.DetailBorn, Value: born, Standing: standing},
			{Kind: domain.DetailAddress, Value: address, Standing: domain.Stated},
		},
	})
	n.must(err)
	return c
}

func (n *namesakes) changeFirst(change func(*domain.Case)) {
	change(&n.first)
	n.put(table.Cases, n.first.ID, string(n.first.ID), n.first)
}

// look returns the questions about people as by gets them, and the cases that the audit lines of that read name.
func (n *namesakes) look(by domain.Actor) (questions []importexport.ImportQuestion, audited []domain.CaseID) {
	before := len(n.trail.Lines())
	u, err := n.desk.Get(n.Context(), by, n.asking.ID, importexport.GetOptions{People: true})
	n.must(err)
	lines := n.trail.Lines()[before:]
	if len(lines) != 1 || lines[0].User != by.User {
		n.Fatalf("the audit lines of one read: %+v", lines)
	}
	return personQuestions(u), lines[0].Covered()
}

// choiceOf is the zero choice if none has the card of c.
func choiceOf(q importexport.ImportQuestion, c domain.Case) importexport.AnswerChoice {
	choice, _ := domain.First(q.Choices, func(choice importexport.AnswerChoice) bool { return choice.Card != nil && choice.Card.ID == c.ID })
	return choice
}

func (w *world) jsonOf(v any) string {
	text, err := json.Marshal(v)
	w.must(err)
	return string(text)
}

func (w *world) lacks(what, text string, words ...string) {
	w.Helper()
	for _, word := range words {
		if strings.Contains(text, word) {
			w.Errorf("%s has %q: %s", what, word, text)
		}
	}
}

func TestAQuestionTellsNamesakesApart(t *testing.T) {
	n := newNamesakes(t, namesakeRow)
	questions, audited := n.look(chief)
	q := questions[0]
	n.equal("the row", n.jsonOf(q.Person),
		`{"name":"Warsini","sex":"P","age":"67-69","ageEstimated":true,"address":"Dukuh Tegal","intake":"2026-10-21"}`)
	n.equal("the case with a birth date", n.jsonOf(choiceOf(q, n.first).Person),
		`{"name":"Warsini","sex":"P","age":"67","address":"Jl. Kemuning 4","intake":"2026-11-22"}`)
	n.equal("the case with an estimate", n.jsonOf(choiceOf(q, n.other).Person),
		`{"name":"Warsini","sex":"P","age":"69-71","ageEstimated":true,"address":"Gang Soka 9","intake":"2026-11-22"}`)
	n.equal("the audited cases", audited, []domain.CaseID{n.first.ID, n.other.ID})

	before := len(n.trail.Lines())
	answer := importexport.ImportAnswer{Key: q.Key, Answer: choiceOf(q, n.first).Code}
	mapping := importexport.Mapping{Targets: n.asking.Targets, Defaults: n.asking.Defaults, Answers: []importexport.ImportAnswer{answer}}
	mapped, err := n.desk.Map(t.Context(), chief, n.asking.ID, n.asking.Version, mapping)
	checked := importer{n.world, chief}.after(mapped, err)
	listed, err := n.desk.Uploads(t.Context(), chief)
	n.must(err)
	elsewhere := n.jsonOf([]any{mapped, checked, listed}) + n.stored(table.Imports) + n.stored(table.ImportRows)
	n.lacks("what is stored, and the other answers", elsewhere, "Kemuning", "Soka", `"card"`, "card:")
	for _, line := range n.trail.Lines()[before:] {
		n.equal("cases under a read that shows none", line.Covered(), "[]")
	}
	questions, _ = n.look(chief)
	n.equal("an answered question", choiceOf(questions[0], n.first).Person.Address, "Jl. Kemuning 4")
}

func TestAQuestionShowsOnlyTheCardOfACaseThatDoesNotOpen(t *testing.T) {
	for name, change := range map[string]func(*domain.Case){
		"of another unit": func(c *domain.Case) { c.Unit = "lansia" },
		"handed over":     func(c *domain.Case) { c.State, c.To = domain.HandedOver, "MGL" },
	} {
		n := newNamesakes(t, namesakeRow)
		n.changeFirst(change)
		n.look(n.granted) // what the head has seen must not stay
		questions, audited := n.look(chief)
		cards, err := n.cases.Cards(t.Context(), chief, []domain.CaseID{n.first.ID})
		n.must(err)
		choice := choiceOf(questions[0], n.first)
		n.equal(name+": the card", n.jsonOf(choice.Card), n.jsonOf(cards[0]))
		n.lacks(name, n.jsonOf(choice), "Warsini", "Kemuning", `"person"`)
		n.equal(name+": the audited cases", audited, []domain.CaseID{n.other.ID})
	}
}

func TestAQuestionShowsNothingOfACaseThatIsHiddenSince(t *testing.T) {
	for name, hide := range map[string]func(*namesakes){
		"confidential": func(n *namesakes) {
			n.changeFirst(func(c *domain.Case) { c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretHIV} })
			questions, audited := n.look(n.granted)
			n.equal("with the grant", []any{choiceOf(questions[0], n.first).Person.Address, len(audited)}, "[Jl. Kemuning 4 2]")
		},
		"erased": func(n *namesakes) { n.must(n.db.Shred(t.Context(), string(n.first.ID))) },
	} {
		n := newNamesakes(t, namesakeRow)
		hide(n)
		questions, audited := n.look(chief)
		text := n.jsonOf(questions)
		n.lacks(name, text, "Kemuning", n.first.Number, string(n.first.ID))
		n.equal(name+": the choice", strings.Contains(text, `"en":"A person who is registered"}`), true)
		if name == "confidential" { // the row may be hers, so it is hidden with all its candidates
			n.lacks(name, text, "Warsini", "Soka")
			n.equal(name+": the audited cases", audited, "[]")
		} else {
			n.equal(name+": the audited cases", audited, []domain.CaseID{n.other.ID})
		}

		questions, audited = n.look(head) // a colleague without the grant may not read the row
		n.lacks(name+", for a colleague", n.jsonOf(questions), "Warsini", "Tegal", "Soka", `"card"`, n.other.Number)
		n.equal(name+": audited for a colleague", audited, "[]")
	}
}

func TestAQuestionShowsNothingOfAJoinedCaseThatDoesNotOpen(t *testing.T) {
	n := newNamesakes(t, namesakeRow)
	n.done(n.cases.Judge(t.Context(), chief, n.first.ID, n.other.ID, domain.Judgement{Verdict: domain.SameOne, Why: "Satu orang."}))
	n.first = n.file(n.first.ID).Case
	n.changeFirst(func(c *domain.Case) { c.Unit = "lansia" })
	questions, audited := n.look(chief)
	n.lacks("the question", n.jsonOf(questions), "Kemuning")
	n.equal("the case that opens", []any{choiceOf(questions[0], n.other).Person.Address, audited}, []any{"Gang Soka 9", []any{n.other.ID}})
}

func TestManyQuestionsAuditEachCaseOnce(t *testing.T) {
	file := "Nama;L/P;Alamat\n"
	for row := range 600 {
		file += fmt.Sprintf("Warsini;P;Dukuh Tegal %d\n", row)
	}
	n := newNamesakes(t, file)
	questions, audited := n.look(chief)
	n.equal("questions, and audited cases", []any{len(questions), audited}, []any{50, []any{n.first.ID, n.other.ID}})
}

func TestAQuestionStatesNoGuessAsAFact(t *testing.T) {
	w, granted := newPilot(t)
	i := importer{w, granted}
	const headings = "No. Induk;Nama;Tempat Ditemukan;Tgl Keluar\n"
	i.enter(headings + "011/A;Legiman;;\n012/A;Tukiran;Pasar Legi;2026-02-18\n")
	u := i.check(headings + "071/B;Legiman;;2026-03-19\n072/B;Tukiran;;\n")
	u, err := w.desk.Get(t.Context(), granted, u.ID, importexport.GetOptions{People: true})
	w.must(err)
	var people []*importexport.ImportPerson
	for _, q := range personQuestions(u) {
		people = append(people, q.Person, q.Choices[0].Person)
	}
	w.equal("rows and cases without an age, an address or a day of intake", w.jsonOf(people),
		`[{"name":"Legiman","number":"071/B"},{"name":"Legiman","number":"011/A"},`+
			`{"name":"Tukiran","number":"072/B"},{"name":"Tukiran","found":"Pasar Legi","number":"012/A"}]`)
}

func TestAChoiceShowsAnEarlierRowOnlyToItsReaders(t *testing.T) {
	w, granted := newPilot(t)
	const file = "NIK;Nama;Alamat;Jenis PPKS\n" +
		"3372012203480002;Legiman;Jl. Duku 1;Korban NAPZA\n3372012203480002;Tukiran;Jl. Salak 2;Gelandangan\n"
	id := importer{w, chief}.check(file).ID
	for _, by := range []domain.Actor{chief, granted, head} {
		u, err := w.desk.Get(t.Context(), by, id, importexport.GetOptions{People: true})
		w.must(err)
		q := personQuestions(u)[0]
		mayRead := by.User == chief.User || slices.Contains(by.Grants, domain.ConfidentialityGroups[0])
		shown := []any{q.Person.Address, q.Choices[0].EN, strings.Contains(w.jsonOf(q), "Jl. Duku 1")}
		w.equal(fmt.Sprint(by.Roles, by.Grants), shown, []any{"Jl. Salak 2", "The same person as in row 2", mayRead})
	}
}
