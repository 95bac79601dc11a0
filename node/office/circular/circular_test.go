package circular_test

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/broadcast"
	"serasi/node/cluster/multisig"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/office/circular"
	"serasi/node/platform/access"
	"serasi/node/tests/featuretest"
)

var (
	admin = domain.Actor{User: "admin", Roles: []domain.Role{domain.AdminIT}}
	today = time.Date(2026, 11, 2, 3, 0, 0, 0, time.UTC)
)

var update = flag.Bool("update", false, "write the golden file anew")

func officer(n byte) ed25519.PrivateKey { return ed25519.NewKeyFromSeed(bytes.Repeat([]byte{n}, 32)) }

const services = "component,name,valid_from,valid_until\n"

func holidays(day string) string { return "day,name,kind\n" + day + ",Idulfitri,libur nasional\n" }

// federation is balai that hear each other, under two of three officers.
type federation struct {
	t        *testing.T
	council  multisig.Council
	sittings multisig.Sittings
	all      map[domain.BalaiCode]*balai
	stated   map[domain.BalaiCode][]byte
	fetched  int
}

type balai struct {
	*circular.Service
	f      *federation
	code   domain.BalaiCode
	store  *domaintest.Store
	away   bool
	behind bool // its ledger is
	spoils bool // the files that it passes on
	days   []domain.Day
	told   []string
}

func found(t *testing.T, codes ...domain.BalaiCode) *federation {
	f := &federation{t: t, all: map[domain.BalaiCode]*balai{}, stated: map[domain.BalaiCode][]byte{}}
	f.appoint(1, 2, 3)
	for _, code := range codes {
		f.add(code)
	}
	return f
}

func (f *federation) appoint(officers ...byte) { f.appointWith(2, officers...) }

// appointWith begins a sitting, each a moment after the last.
func (f *federation) appointWith(k int, officers ...byte) {
	f.council = multisig.Council{Federation: "f", K: k, Sitting: f.council.Sitting + "I"}
	began := today.Add(time.Duration(len(f.sittings)) * 1500 * time.Millisecond)
	f.sittings = append(f.sittings, multisig.Sitting{ID: f.council.Sitting, K: k, Began: began})
	for _, n := range officers {
		f.council.Officers = append(f.council.Officers, multisig.Text{}.Sign(officer(n)).Officer)
	}
}

// add starts a balai with an empty store: a newcomer, or one that is restored from before all circulars.
func (f *federation) add(code domain.BalaiCode) *balai {
	b := &balai{f: f, code: code, store: &domaintest.Store{}}
	b.store.Update(context.Background(), func(tx domain.Tx) error {
		return errors.Join(tx.Put(table.Users, "", "head", domain.User{ID: "head", Roles: []domain.Role{domain.Head}}),
			tx.Put(table.Users, "", "worker", domain.User{ID: "worker", Roles: []domain.Role{domain.Worker}}))
	})
	b.start()
	f.all[code] = b
	return b
}

func (b *balai) start() {
	b.Service = circular.New(circular.Config{
		Base: featuretest.Base(b.code, b.store, func() time.Time { return today }), Members: b, Care: b,
		Notify: func(_ domain.Tx, n access.Notice, to ...domain.UserID) error {
			b.told = append(b.told, fmt.Sprint(to, " ", n.By))
			return nil
		},
		AwaitLedger: func(context.Context) (uint64, error) {
			if b.behind {
				return 0, domain.Unavailable
			}
			return 0, nil
		},
	})
}

func (b *balai) TakeDecree(_ domain.Tx, days []care.Holiday) error {
	b.days = append(b.days, days[0].Day)
	return nil
}

func (b *balai) TakeCatalogue(domain.Tx, []care.CatalogueLine) error { return nil }

func (b *balai) DropCatalogue(domain.Tx) error { return nil }

func (b *balai) DropDecree(_ domain.Tx, year string) error {
	b.days = append(b.days, domain.Day("built-in "+year))
	return nil
}

func (b *balai) Sittings() (multisig.Sittings, error) { return b.f.sittings, nil }
func (b *balai) Council() (multisig.Council, error)   { return b.f.council, nil }
func (b *balai) Announce(_ string, body []byte) error { b.f.stated[b.code] = body; return nil }

func (b *balai) Codes() (codes []domain.BalaiCode) {
	for code := range b.f.all {
		codes = append(codes, code)
	}
	return codes
}

func (b *balai) Announcements(string) broadcast.View {
	heard := slices.DeleteFunc(b.Codes(), func(code domain.BalaiCode) bool { return code == b.code || b.f.all[code].away })
	return broadcast.View{Notices: b.f.stated, Heard: heard}
}

func (b *balai) Fetch(ctx context.Context, from domain.BalaiCode, _ peer.Call, name string, _ int64) ([]byte, error) {
	b.f.fetched++
	content, err := b.f.all[from].Give(ctx, peer.Caller{Balai: b.code}, name)
	if err == nil && b.f.all[from].spoils && content[0] != '[' {
		content = bytes.Replace(content, []byte("-03-"), []byte("-04-"), 1)
	}
	return content, err
}

func (f *federation) settle() {
	for range 4 * len(f.all) {
		for _, b := range f.all {
			if !b.away {
				b.Exchange(f.t.Context())
			}
		}
	}
}

func textOf(t *testing.T, file string, version int) circular.Text {
	t.Helper()
	text, err := circular.Compose(circular.Holidays, fmt.Sprint("SKB ", version), []byte(file), today)
	if err != nil {
		t.Fatal(err)
	}
	text.Version = version
	return text
}

func (b *balai) sign(n byte, text circular.Text, file string) error {
	approval := b.f.council.Text(circular.Purpose, text.String()).Sign(officer(n))
	_, err := b.Sign(context.Background(), admin, circular.CircularSignature{Text: text.String(), Approval: approval, File: []byte(file)})
	return err
}

func (b *balai) mustSign(text circular.Text, file string, officers ...byte) {
	b.f.t.Helper()
	for _, n := range officers {
		if err := b.sign(n, text, file); err != nil {
			b.f.t.Fatal(err)
		}
	}
}

// has compares the states of the circulars here, and the days that were put into use.
func (b *balai) has(want string) {
	b.f.t.Helper()
	all, err := b.List(context.Background(), admin)
	var got []string
	for _, c := range all.Items {
		got = append(got, fmt.Sprintf("%d %s %d", c.Version, c.State, c.Signatures))
	}
	if got := fmt.Sprint(got, b.days); got != want || err != nil {
		b.f.t.Errorf("%s has %s, want %s: %v", b.code, got, want, err)
	}
}

func TestKOfficersPublishAtDifferentBalaiAndAllHaveIt(t *testing.T) {
	f := found(t, "SRK", "MGL", "GWA")
	srk, mgl, gwa := f.all["SRK"], f.all["MGL"], f.all["GWA"]
	if f.settle(); len(f.stated) > 0 {
		t.Error("something is stated before the first circular")
	}
	file := holidays("2027-03-10")
	text := textOf(t, file, 1)
	gwa.away = true
	srk.mustSign(text, file, 1, 1)
	f.settle()
	mgl.has("[1 gathering 1] []")
	mgl.mustSign(text, "", 2)
	f.settle()
	srk.has("[1 published 2] [2027-03-10]")
	if all, _ := srk.List(t.Context(), admin); !slices.Equal(all.Differ, []domain.BalaiCode{"GWA"}) {
		t.Errorf("%v differ", all.Differ)
	}
	gwa.away, srk.away = false, true
	f.settle()
	srk.away = false
	gwa.start()
	f.settle()
	gwa.has("[1 published 2] [2027-03-10]")
	if fmt.Sprint(gwa.told) != "[[head] SKB 1]" {
		t.Errorf("told: %v", gwa.told)
	}
	before := f.fetched
	if f.settle(); f.fetched != before {
		t.Errorf("%d packets move on a quiet day", f.fetched-before)
	}

	corrected := holidays("2027-03-11")
	if err := srk.sign(1, textOf(t, corrected, 1), corrected); !errors.Is(err, domain.Conflict) {
		t.Errorf("another text as the same version: %v", err)
	}
	srk.mustSign(textOf(t, corrected, 2), corrected, 1, 3)
	f.settle() // else it may meet a balai that has only the first version, and rightly use that meanwhile
	restored := f.add("MGL")
	f.settle()
	gwa.has("[2 published 2 1 replaced 2] [2027-03-10 2027-03-11]")
	restored.has("[2 published 2 1 replaced 2] [2027-03-11]")
}

func TestNobodyButTheOfficersPublishes(t *testing.T) {
	f := found(t, "SRK", "MGL")
	srk, mgl := f.all["SRK"], f.all["MGL"]
	file := holidays("2027-03-10")
	text := textOf(t, file, 1)
	otherYear := text
	otherYear.Name = "2028"
	for what, err := range map[string]error{
		"a stranger": srk.sign(9, text, file), "another file": srk.sign(1, text, holidays("2027-03-12")), "no file": srk.sign(1, text, ""), "another year": srk.sign(1, otherYear, file),
	} {
		if !errors.Is(err, domain.Invalid) {
			t.Errorf("%s: %v", what, err)
		}
	}
	srk.spoils = true
	srk.mustSign(text, file, 1, 2)
	f.settle()
	mgl.has("[] []")
	srk.spoils, mgl.behind = false, true
	f.settle()
	mgl.has("[] []")
	mgl.behind = false
	for i := range 30 { // with one stolen key
		srk.sign(3, textOf(t, file, 2+i), file)
	}
	f.settle()
	if all, _ := mgl.List(t.Context(), admin); len(all.Items) != 13 || len(mgl.days) != 1 {
		t.Errorf("%d circulars, %v", len(all.Items), mgl.days)
	}
	f.appoint(1, 2, 4)
	f.settle()
	mgl.has("[1 published 2] [2027-03-10]")
}

// holds makes a member give this list and these files, whatever they say.
func (b *balai) holds(list []byte, files ...string) {
	b.f.stated[b.code] = fmt.Appendf(nil, `{"list":%q}`, broadcast.Checksum(list))
	b.store.Update(context.Background(), func(tx domain.Tx) (err error) {
		for _, file := range append(files, string(list)) {
			err = errors.Join(err, tx.Put(table.CircularFiles, "", broadcast.Checksum([]byte(file)), []byte(file)))
		}
		return err
	})
}

// listOf is a list of one text, with the signatures of officers on what they were shown.
func listOf(text circular.Text, shown multisig.Text, officers ...byte) []byte {
	var approvals []multisig.Approval
	for _, n := range officers {
		approvals = append(approvals, shown.Sign(officer(n)))
	}
	list, _ := json.Marshal([]map[string]any{{"text": text.String(), "approvals": approvals}})
	return list
}

func TestWhatAMemberReplaysOrMakesUpChangesNothing(t *testing.T) {
	f := found(t, "SRK", "GWA")
	srk, gwa := f.all["SRK"], f.all["GWA"]
	old, file, broken := holidays("2027-03-01"), holidays("2027-03-10"), "day,name,kind\n2027,,\n"
	srk.mustSign(textOf(t, file, 2), file, 1, 2)
	earlier, later, unreadable := textOf(t, old, 1), textOf(t, old, 3), textOf(t, old, 4)
	unreadable.Checksum = broadcast.Checksum([]byte(broken))
	ours := func(text circular.Text) multisig.Text { return f.council.Text(circular.Purpose, text.String()) }
	for _, list := range [][]byte{
		listOf(earlier, ours(earlier), 1, 2), // a true one, played back
		listOf(later, ours(earlier), 1, 2),
		listOf(later, ours(later), 3, 3, 8, 9),
		listOf(later, f.council.Text("release", later.String()), 1, 2),
		listOf(later, multisig.Text{Federation: "another", Purpose: circular.Purpose, Body: later.String()}, 1, 2),
		listOf(unreadable, ours(unreadable), 1, 2),
		[]byte(`[null,{"text":"SERASI circular 1\n","approvals":[{}]}]`), []byte(`{`),
	} {
		gwa.holds(list, old, broken)
		if err := srk.Exchange(t.Context()); err != nil || fmt.Sprint(srk.days) != "[2027-03-10]" {
			t.Fatalf("%s: the holidays are %v, %v", list, srk.days, err)
		}
	}
	srk.has("[4 unreadable 2 2 replaced 2 1 replaced 2] [2027-03-10]")
	srk.mustSign(textOf(t, old, 5), old, 1, 2)
	srk.has("[5 published 2 4 replaced 2 2 replaced 2] [2027-03-10 2027-03-01]")
}

func TestAFileThatDoesNotComeHoldsBackNoOther(t *testing.T) {
	f := found(t, "SRK", "MGL")
	f.all["SRK"].spoils = true // those of March
	for _, file := range []string{holidays("2027-03-10"), holidays("2028-02-27")} {
		f.all["SRK"].mustSign(textOf(t, file, 1), file, 1, 2)
	}
	f.settle()
	f.all["MGL"].has("[1 published 2] [2028-02-27]")
}

// A restored node believes in the officers of its backup until it has heard the leader.
func TestANodeThatIsBehindTakesNoSignature(t *testing.T) {
	srk, file := found(t, "SRK").all["SRK"], holidays("2027-03-10")
	srk.behind = true
	if err := srk.sign(1, textOf(t, file, 1), file); !errors.Is(err, domain.Unavailable) {
		t.Error(err)
	}
	srk.has("[] []")
}

func TestOneKeyCannotLureOfficersToTheLastVersion(t *testing.T) {
	f := found(t, "SRK", "GWA")
	srk, file := f.all["SRK"], holidays("2027-03-10")
	last := textOf(t, file, 9999)
	f.all["GWA"].holds(listOf(last, f.council.Text(circular.Purpose, last.String()), 3), file)
	srk.Exchange(t.Context())
	srk.has("[9999 gathering 1] []")
	if err := srk.sign(1, last, ""); !errors.Is(err, domain.Conflict) {
		t.Errorf("a second signature: %v", err)
	}
	p, err := srk.Propose(t.Context(), admin, circular.Holidays, "SKB 1", []byte(file))
	if err != nil || p.Text != textOf(t, file, 1).String() {
		t.Errorf("the same file is proposed as %q: %v", p.Text, err)
	}
}

func TestACircularOutlivesItsOfficersWhereItIs(t *testing.T) {
	f := found(t, "SRK")
	srk, file := f.all["SRK"], holidays("2027-03-10")
	srk.mustSign(textOf(t, file, 1), file, 1, 2)
	f.appoint(4, 5, 6)
	newcomer := f.add("MGL")
	f.settle()
	srk.has("[1 published 0] [2027-03-10]")
	newcomer.has("[] []")
	srk.mustSign(textOf(t, file, 1), "", 4, 5)
	f.settle()
	srk.has("[1 published 2] [2027-03-10]")
	newcomer.has("[1 published 2] [2027-03-10]")
}

func TestTwoTextsOfOneVersionEndAlikeEverywhere(t *testing.T) {
	f := found(t, "SRK", "MGL")
	for code, file := range map[domain.BalaiCode]string{"SRK": holidays("2027-03-10"), "MGL": holidays("2027-03-11")} {
		f.all[code].mustSign(textOf(t, file, 1), file, 1, 2)
	}
	f.settle()
	srk, mgl := f.all["SRK"].days, f.all["MGL"].days
	if all, _ := f.all["SRK"].List(t.Context(), admin); srk[len(srk)-1] != mgl[len(mgl)-1] || !all.Items[0].Clash || all.Differ != nil {
		t.Errorf("%v and %v: %+v", srk, mgl, all)
	}
}

// The golden list is what a member gives: two officers' signatures on holidays, and on a kind of a later release.
func TestAListOfFormat1IsReadAndWhatIsUnknownPassedOn(t *testing.T) {
	f := found(t, "SRK", "MGL")
	file, later := holidays("2027-03-10"), "of a later release"
	var lines []string
	for _, text := range []circular.Text{textOf(t, file, 1), {Kind: "tariffs", Name: "K1", Version: 1, Made: today, Title: "Layanan", Checksum: broadcast.Checksum([]byte(later))}} {
		one, two := f.council.Text(circular.Purpose, text.String()).Sign(officer(1)), f.council.Text(circular.Purpose, text.String()).Sign(officer(2))
		lines = append(lines, fmt.Sprintf(`{"text":%q,"approvals":[{"officer":%q,"signature":%q},{"officer":%q,"signature":%q}]}`, text, one.Officer, one.Signature, two.Officer, two.Signature))
	}
	made := "[" + strings.Join(lines, ",") + "]"
	if *update {
		os.WriteFile("testdata/list-1", []byte(made), 0o644)
	}
	golden, err := os.ReadFile("testdata/list-1")
	if string(golden) != made {
		t.Fatalf("%v\n%s", err, made)
	}
	gwa := f.add("GWA")
	gwa.holds(golden, file, later)
	srk := f.all["SRK"]
	if err := srk.Exchange(t.Context()); err != nil {
		t.Fatal(err)
	}
	gwa.away = true
	f.settle()
	f.all["MGL"].has("[1 published 2 1 unreadable 2] [2027-03-10]")
	if again, _ := srk.Give(t.Context(), peer.Caller{Balai: "MGL"}, broadcast.Checksum(golden)); !bytes.Equal(again, golden) || len(srk.told) != 2 {
		t.Errorf("told %v; passed on:\n%s", srk.told, again)
	}
}

func TestWhatIsWrongWithAFileIsSaid(t *testing.T) {
	const laws = "code,title,use,valid_from,valid_until,replaced_by,certainty\n"
	for _, tt := range []struct{ kind, file, want string }{
		{circular.Holidays, "\ufeffday;name;kind\r\n2027-03-10;Idulfitri;libur nasional\r\n", ""},
		{circular.Holidays, "day,name,kind\n", "below the heading day,name,kind"},
		{circular.Holidays, holidays("10/03/2027"), "line 2 day"},
		{circular.Holidays, holidays("2027-01-01"), "not the whole year"},
		{circular.Holidays, holidays("2027-03-10") + "2028-01-01,Tahun Baru,libur nasional\n", "another year"},
		{circular.Holidays, holidays("2027-03-10") + "2027-03-10,Lagi,cuti bersama\n", "twice"},
		{circular.Holidays, holidays("2027-03-10") + "2027-05-05,Ulang tahun,libur balai\n", "line 3 kind"},
		{circular.Laws, laws + "UU 1/2030,Contoh,referral data,2030,2031-01-01,,official\n", ""},
		{circular.Laws, laws + "UU 1/2030,Contoh,rujukan,2030,,,official\n", "line 2 use"},
		{circular.Laws, laws + "UU 1/2030,Contoh,,2030-02-02,2030-01-01,,official\n", "line 2 valid_until"},
		{circular.Form, `{"code":"F3"}`, "sections"},
		{circular.Form, strings.Repeat(" ", circular.MaxFile+1), "at most 256 KiB"},
		{circular.Holidays, holidays("2027-03-10") + strings.Repeat("2027-03-11,Libur,cuti bersama\n", 60), "1 to 60 rows"},
		{circular.Services, services + "K7,skuter,2027-01-01,\nK6,skuter,,\n", ""},
		{circular.Services, services + "K8,skuter,,\n", "line 2 component"},
		{circular.Services, services + "K7,skuter,,\nK7,Skuter,,\n", "twice"},
		{circular.Services, services + "K7,skuter\n", "must be CSV"},
		{circular.Form, "null", "code"},
		{"tariffs", "", "kind"},
	} {
		_, err := circular.Compose(tt.kind, "Judul", []byte(tt.file), today)
		if (err == nil) != (tt.want == "") || err != nil && (!errors.Is(err, domain.Invalid) || !strings.Contains(err.Error(), tt.want)) {
			t.Errorf("%.80q: %v, want %q", tt.file, err, tt.want)
		}
	}
}

func FuzzRead(f *testing.F) {
	laws, _ := os.ReadFile("../../domain/refdata/laws.csv")
	form, _ := os.ReadFile("../../domain/forms/builtin/rk.json")
	for kind, file := range map[string][]byte{circular.Laws: laws, circular.Form: form, circular.Services: []byte(services + "K7,skuter,,\n"), circular.Holidays: []byte(holidays("2027-03-10"))} {
		text, err := circular.Compose(kind, "Judul", file, today)
		if err != nil {
			f.Fatal(kind, err)
		}
		f.Add(kind, text.String(), file)
		f.Add(circular.Withdrawal, "", []byte(text.String()))
	}
	f.Fuzz(func(t *testing.T, kind, text string, file []byte) {
		if parsed, err := circular.ParseText(text); err == nil && parsed.String() != text {
			t.Errorf("%q is read as %q", text, parsed)
		}
		if _, err := circular.Read(kind, file); err != nil && !errors.Is(err, domain.Invalid) {
			t.Error(err)
		}
		if _, err := circular.Compose(kind, "Judul", file, today); err != nil && !errors.Is(err, domain.Invalid) {
			t.Error(err)
		}
	})
}
