package main

import (
	"encoding/base64"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/crypto/argon2"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/node/cluster/multisig"
	"serasi/node/cluster/officer"
	"serasi/node/office/circular"
	"serasi/node/platform/vault"
	"serasi/node/tests/nodetest/wait"
)

// A neighbour is one running node of the demo.
type neighbour struct {
	t                   *testing.T
	code                string
	admin, head, worker *client.Client
}

func neighbourIn(t *testing.T, d demoFile, code string) neighbour {
	n := d.Nodes[slices.IndexFunc(d.Nodes, func(n demo.PublishedNode) bool { return n.Balai == code })]
	as := func(role string) *client.Client {
		c := cli.Silent().NewClient(n.URL, demo.KeptConnections)
		c.Token = n.Tokens[role]
		t.Cleanup(c.HTTP.CloseIdleConnections)
		return c
	}
	return neighbour{t, code, as(demo.Admin), as(demo.Head), as(demo.Worker)}
}

func (n neighbour) ok(_ any, err error) {
	n.t.Helper()
	if err != nil {
		n.t.Fatalf("%s: %v", n.code, err)
	}
}

// exchangeEverything uses each feature from both of two balai, whose stories have just handed a case over.
// All is begun first and awaited afterwards, so that it takes as long as the slowest.
func exchangeEverything(t *testing.T, dir, one, other string) {
	d := readDemo(t, dir)
	a, b := neighbourIn(t, d, one), neighbourIn(t, d, other)
	var officers []officer.Key
	for _, name := range []string{"officer-1", "officer-2"} {
		file, err := os.ReadFile(filepath.Join(dir, name))
		a.ok(file, err)
		officers = append(officers, a.unlockOfficer(file, []byte(d.Password)))
	}
	awaited := map[string]func() bool{}
	for i, pair := range [][2]neighbour{{a, b}, {b, a}} {
		from, to := pair[0], pair[1]
		for what, done := range map[string]func() bool{
			"a monthly report":       from.reportsMonth(to, 5+i),
			"a circular":             from.publishes(to, officers, time.Now().Year()+3+i),
			"a missing person":       from.traces(to, []string{"Wagirah Sambung", "Ponijan Lintas"}[i]),
			"a question for a place": from.asksForPlace(to),
			"a restriction":          from.restricts(to, i),
			"a backup":               from.backsUp(to),
		} {
			awaited[what+" from "+from.code] = done
		}
	}
	awaited["a question to all balai"] = a.asksAll(b, officers)
	for patience := wait.Patience(2 * time.Minute); len(awaited) > 0; {
		if !patience.Rest(0, time.Second) {
			t.Fatalf("these did not arrive: %q", slices.Sorted(maps.Keys(awaited)))
		}
		maps.DeleteFunc(awaited, func(_ string, done func() bool) bool { return done() })
	}
}

func (n neighbour) backsUp(at neighbour) (done func() bool) {
	began := time.Now()
	n.opens("Untuk Penyimpan " + at.code)
	n.ok(n.head.ChooseKeepers(n.t.Context(), client.KeeperChoice{Chosen: []string{at.code}}))
	return func() bool {
		all, _ := at.head.ListKeepers(n.t.Context())
		return slices.ContainsFunc(all.Kept, func(c client.KeptCopy) bool { return c.Balai == n.code && c.Until.After(began) })
	}
}

func (n neighbour) reportsMonth(to neighbour, back int) (done func() bool) {
	month := demo.MonthBefore(time.Date(2026, 10, 1, 0, 0, 0, 0, time.UTC), back) // before any that a folder has
	table := demo.InventBalai([]string{"kartini", "efata"})[0].NextMonth()
	n.ok(n.head.EnterBalaiTables(n.t.Context(), month, client.EnterBalaiTablesInput{Tables: []client.BalaiTable{table}}))
	return func() bool {
		country, _ := to.head.GetCountry(n.t.Context(), month)
		return slices.ContainsFunc(country.Balai, func(b client.CountryBalai) bool { return b.ID == "kartini" && b.Signer == n.code })
	}
}

func (n neighbour) publishes(to neighbour, officers []officer.Key, year int) (done func() bool) {
	file := fmt.Appendf(nil, "day,name,kind\n%d-03-10,Contoh,libur nasional\n", year)
	text, err := circular.Compose(circular.Holidays, "Libur dari "+n.code, file, time.Now())
	n.ok(text, err)
	all, err := n.admin.ListCirculars(n.t.Context())
	n.ok(all, err)
	for _, officer := range officers {
		approval := client.OfficerApproval(officer.SignText(multisig.Council(all.Council).Text(circular.Purpose, text.String())))
		n.ok(n.admin.SignCircular(n.t.Context(), client.CircularSignature{Text: text.String(), Approval: approval, File: file}))
	}
	return func() bool {
		told, _ := to.head.ListNotices(n.t.Context())
		return slices.ContainsFunc(told.Items, func(notice client.Notice) bool { return notice.About == text.ID() })
	}
}

// asksAll needs today's program. An older one must pass the circular on, and must not count as an answer.
func (n neighbour) asksAll(older neighbour, officers []officer.Key) (done func() bool) {
	paper, err := n.head.ProposeQuestion(n.t.Context(), client.NewQuestion{Title: "PM menurut usia", Filter: "by=age-group", Repeat: "once"})
	n.ok(paper, err)
	text := multisig.Text{Federation: paper.Federation, Purpose: circular.Purpose, Body: paper.Text}
	var signed client.Circular
	for _, officer := range officers {
		signature := client.CircularSignature{Text: paper.Text, Approval: client.OfficerApproval(officer.SignText(text)), File: paper.File}
		signed, err = n.admin.SignCircular(n.t.Context(), signature)
		n.ok(signed, err)
	}
	return func() bool {
		known, _ := older.admin.ListCirculars(n.t.Context())
		result, _ := n.head.GetQuestion(n.t.Context(), signed.ID)
		isPassedOn := slices.ContainsFunc(known.Items, func(c client.Circular) bool { return c.ID == signed.ID })
		for _, balai := range result.Balai {
			if balai.Code == older.code {
				return isPassedOn && balai.State == "upgrade"
			}
		}
		return false
	}
}

func (n neighbour) opens(name string) string {
	opened, err := n.worker.OpenCase(n.t.Context(), client.IntakeInput{
		Claims:  []client.ClaimInput{{Kind: "name", Value: name, Standing: "stated"}, {Kind: "born", Value: "1955", Standing: "stated"}},
		Cluster: "lansia", PPKS: []string{"08"}, Urgency: "normal", Basis: "vital interest",
	})
	n.ok(opened, err)
	return opened.Case.ID
}

func (n neighbour) traces(at neighbour, name string) (done func() bool) {
	there := at.opens(name)
	n.ok(n.worker.AskForPerson(n.t.Context(), n.opens(name), client.TracingAsking{Basis: "vital interest", Phone: "0271 000"}))
	return func() bool {
		file, _ := at.head.GetTracing(n.t.Context(), there)
		return len(file.Contacts) > 0
	}
}

func (n neighbour) asksForPlace(at neighbour) (done func() bool) {
	id := n.opens("Mencari Tempat " + at.code)
	question, err := n.worker.AskAround(n.t.Context(), id, client.AskAroundInput{To: []string{at.code}})
	n.ok(question, err)
	return func() bool {
		_, _ = at.worker.AnswerInquiry(n.t.Context(), question.ID, client.AnswerInquiryInput{Answer: "no"}) // fails until it has come
		asked, _ := n.worker.ListInquiries(n.t.Context(), id)
		return len(asked.Items) == 1 && asked.Items[0].Asked[0].Answer != nil
	}
}

// restricts takes one of the cases that went between the two, and waits until the other has confirmed.
func (n neighbour) restricts(other neighbour, which int) (done func() bool) {
	all, err := n.head.ListHandoffs(n.t.Context(), client.ListHandoffsQuery{Limit: new(100)})
	n.ok(all, err)
	shared := slices.DeleteFunc(all.Items, func(h client.Handoff) bool {
		return h.Stage != "received" || h.From != other.code && h.To != other.code
	})
	if len(shared) <= which {
		n.t.Fatalf("%s and %s share %d cases", n.code, other.code, len(shared))
	}
	slices.SortFunc(shared, func(a, b client.Handoff) int { return strings.Compare(b.ID, a.ID) })
	id := shared[which].Case
	n.ok(n.head.RestrictCase(n.t.Context(), id, client.NewRestriction{Why: "diminta oleh orangnya"}))
	confirmed := func(l client.WishLine) bool { return l.Holder == other.code && l.State == "done" }
	return func() bool {
		notices, _ := n.head.ListWishes(n.t.Context(), client.ListWishesQuery{})
		return slices.ContainsFunc(notices.Items, func(w client.Wish) bool {
			return w.Case == id && w.Kind == "restriction" && !w.Heard && slices.ContainsFunc(w.Lines, confirmed)
		})
	}
}

// unlockOfficer opens a key that was kept with cheap or real hashes. It locks the key anew, because other
// tests run meanwhile and vault.LockMemory must stay as it is.
func (n neighbour) unlockOfficer(file, password []byte) officer.Key {
	const prefix, headBytes, cheapMemory, realMemory = "serasi-officer-1:", 17, 64, 64 << 10
	locked, err := base64.RawURLEncoding.DecodeString(strings.TrimSpace(strings.TrimPrefix(string(file), prefix)))
	n.ok(locked, err)
	for _, memory := range []uint32{cheapMemory, realMemory} {
		box, err := vault.Box(argon2.IDKey(password, locked[1:headBytes], 3, memory, 2, vault.KeySize))
		n.ok(box, err)
		if seed, err := box.Open(nil, nil, locked[headBytes:], locked[:headBytes]); err == nil {
			locked, err = vault.Lock(password, seed)
			n.ok(locked, err)
			file = []byte(prefix + base64.RawURLEncoding.EncodeToString(locked))
			break
		}
	}
	key, err := officer.Unlock(file, password)
	n.ok(key, err)
	return key
}
