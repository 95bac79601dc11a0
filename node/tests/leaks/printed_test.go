package leaks_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/html"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/dom"
	"serasi/node/tests/nodetest/virtual"
)

// A letter or a print says only what somebody stated for it. The story gives each remark a marker word. A letter prints
// of a consent only who gave it and how, so each recipient's consent is given in a way of its own, which is its marker.

// statedFor says which papers must print each statement. No other paper may, except those of keepsHistory.
var statedFor = map[string][]string{
	"Qxfirstquestion":  nil,
	"Qxfirstreply":     nil,
	"Qxsecondquestion": nil,
	"Qxsecondreply":    nil,
	"Qxjourney":        nil,
	"Qxfirstwait":      {"answer of MGL: Masuk daftar tunggu"},
	"Qxrefusal":        {"answer of MGL: Ditolak"},
	"Qxsecondwait":     {"answer of GWA: Masuk daftar tunggu"},
	"Qxrecord":         {"handover of GWA"},

	"Perkiraan tersedia": {"answer of MGL: Masuk daftar tunggu", "answer of GWA: Masuk daftar tunggu"},
	"Alasan: penuh":      {"answer of MGL: Ditolak"},

	"cap jempol":          {"referral of SRK to MGL"},
	"video":               {"referral of SRK to RSUD Contoh"},
	"isyarat atau gambar": {"referral of SRK to Dinas Contoh"},
}

// keepsHistory are the papers that show all that was said, each thing with its source.
var keepsHistory = patternsOf("own copy, web/referrals/handoffui/handoffs.go")

// neverStated are results, consents and observations that nobody states in the story.
var neverStated = []string{
	"tercapai", "lisan", "tertulis", "bersyarat", "tanpa keluhan", "tidak memiliki alergi", "tidak ada alergi", "tidak minum obat",
}

// printsWithoutStatements are the source files whose print says nothing that staff or a person state about a case.
var printsWithoutStatements = map[string]string{
	"web/referrals/directoryui/services.go": "the balai's own services",
	"web/office/formeditui/preview.go":      "a blank form",
	"web/office/reportui/office.go":         "one complaint, as it was taken down",
	"web/referrals/partnerui/agent.go":      "a partner's own referral, as they wrote it",
	"web/office/batchui/batch.go":           "names, and a blank column to sign for goods",
}

func TestAPaperPrintsOnlyWhatWasSaidForIt(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		s := newPaperStory(t)
		s.refusedByOneBalai()
		s.referredToPartners()
		s.takenByAnother()
		s.helpedOnTheSpot()
		for _, b := range s.cluster.Balai {
			s.readLetters(b)
		}
		report(t, unstatedFacts(s.papers), missingStatements(s.papers), s.unreadKinds())

		for name, planted := range map[string]string{
			"answer of GWA: Diterima": "Syarat dan saran: Qxsecondquestion",
			"referral of SRK to GWA":  "Persetujuan: Penerima manfaat, cap jempol",
			"own copy":                "capaian tercapai",
		} {
			if _, isRead := s.papers[name]; !isRead || len(unstatedFacts(map[string]string{name: planted})) != 1 {
				t.Errorf("%q in the %s is not noticed", planted, name)
			}
		}
		s.cluster.Check()
	})
}

func unstatedFacts(papers map[string]string) (faults []string) {
	for _, name := range slices.Sorted(maps.Keys(papers)) {
		text := strings.ToLower(papers[name])
		for statement, wanted := range statedFor {
			mayPrint := slices.Contains(wanted, name) || keepsHistory.match(name)
			if strings.Contains(text, strings.ToLower(statement)) && !mayPrint {
				faults = append(faults, fmt.Sprintf("the %s prints %q, which was said for something else", name, statement))
			}
		}
		for _, fact := range neverStated {
			if at := strings.Index(text, fact); at >= 0 {
				faults = append(faults, fmt.Sprintf("the %s prints %q, which nobody said: %.160s", name, fact, text[max(at-80, 0):]))
			}
		}
	}
	return faults
}

// missingStatements also shows that the story has made each statement.
func missingStatements(papers map[string]string) (faults []string) {
	for statement, wanted := range statedFor {
		for _, name := range wanted {
			if !strings.Contains(papers[name], statement) {
				faults = append(faults, fmt.Sprintf("the %s lacks %q: %.600s", name, statement, papers[name]))
			}
		}
	}
	for _, kept := range []string{"Qxformgl", "Qxforhospital", "Qxforoffice", "isyarat atau gambar", "tidak setuju"} {
		if !strings.Contains(papers["own copy"], kept) {
			faults = append(faults, "the person's own copy lacks the answer about consent with "+kept)
		}
	}
	return faults
}

// A paperStory is one person's way through three balai, and the text of each paper that it leaves.
type paperStory struct {
	t       *testing.T
	cluster *nodetest.Cluster
	srk     *nodetest.Balai
	person  domain.CaseID
	papers  map[string]string // a letter by its kind and its ends, and a print by the source file of its page
	kinds   map[letter.Kind]bool
}

func newPaperStory(t *testing.T) *paperStory {
	c := nodetest.StartWithSeats(t, 1, nil, "SRK", "MGL", "GWA")
	s := &paperStory{t: t, cluster: c, srk: c.Of("SRK"), papers: map[string]string{}, kinds: map[letter.Kind]bool{}}
	s.person = s.srk.Open("Sumini Contoh", nil).ID
	return s
}

func (s *paperStory) consent(more object) {
	in := object{"scope": "sharing", "givenBy": "person"}
	maps.Copy(in, more)
	s.srk.Consent(s.person, in)
}

// questionAndWait takes an offer through a question, its reply and the waiting list.
func (s *paperStory) questionAndWait(to *nodetest.Balai, id domain.HandoffID, marker string) {
	to.WaitStage(id, "offered")
	to.Act(id, "ask", object{"text": marker + "question"})
	s.srk.WaitStage(id, "asked")
	s.srk.Act(id, "answer", object{"text": marker + "reply"})
	s.srk.WaitStage(id, "offered")
	to.WaitStage(id, "offered")
	to.Act(id, "wait", object{"text": marker + "wait", "expected": time.Now().AddDate(0, 0, 10)})
	to.WaitStage(id, "waitlisted")
}

func (s *paperStory) refusedByOneBalai() {
	mgl := s.cluster.Of("MGL")
	s.consent(object{"recipient": "MGL", "purpose": "Qxformgl", "how": "thumbprint"})
	h := s.srk.Offer(s.person, "MGL", object{"basis": "consent"})
	s.questionAndWait(mgl, h.ID, "Qxfirst")
	mgl.Act(h.ID, "decline", object{"reason": "penuh", "text": "Qxrefusal"})
	s.srk.WaitStage(h.ID, "declined")
}

func (s *paperStory) referredToPartners() {
	var hospital, office struct{ Code string }
	s.srk.Must("head", http.MethodPost, "/partners", object{"name": "RSUD Contoh", "kind": "rumah sakit"}, &hospital)
	s.srk.Must("head", http.MethodPost, "/partners", object{"name": "Dinas Contoh", "kind": "dinsos"}, &office)
	s.consent(object{"recipient": hospital.Code, "purpose": "Qxforhospital", "how": "video"})
	s.consent(object{"partner": "Dinas Contoh", "purpose": "Qxforoffice", "how": "signs"})
	s.consent(object{"scope": "photo", "purpose": "foto", "how": "thumbprint", "refused": true})
	for _, code := range []string{hospital.Code, office.Code} {
		s.srk.Must("head", http.MethodPost, s.at("outside"), object{"partner": code, "reason": "demam", "wanted": "periksa"}, nil)
	}

	var made domain.Page[struct {
		ID      string
		Version uint64
	}]
	s.srk.Must("worker", http.MethodPost, "/proposals", object{"cases": []any{s.person}, "partner": office.Code, "programme": "PKH"}, &made)
	proposal := made.Items[0]
	s.srk.Must("head", http.MethodPost, "/proposals/"+proposal.ID+"/sign", nodetest.At{Version: proposal.Version, Body: object{}}, nil)
	s.readPrint(s.srk, "head", "web/cases/letterui/proposals.go", "/usulan/"+proposal.ID+"/lampiran")
	s.srk.Must("worker", http.MethodPost, "/letters", object{"kind": "report", "case": s.person}, nil)
}

func (s *paperStory) at(part string) string { return "/cases/" + string(s.person) + "/" + part }

// takenByAnother goes on another legal basis, and is accepted without a word.
func (s *paperStory) takenByAnother() {
	gwa := s.cluster.Of("GWA")
	var dormitory care.Dormitory
	s.srk.Must("head", http.MethodPost, "/houses", object{"name": "Cempaka", "beds": []care.Bed{{Name: "1"}}}, &dormitory)
	s.srk.Must("worker", http.MethodPost, s.at("stays"), care.Admission{Bed: dormitory.Beds[0].ID, From: domain.DayOf(s.srk.Now().UTC())}, nil)
	s.readPrint(s.srk, "worker", "house list", "/wisma/"+string(dormitory.ID)+"/cetak")
	s.readPrint(s.srk, "worker", "medicine cards", "/wisma/"+string(dormitory.ID)+"/kartu-obat")

	h := s.srk.Offer(s.person, "GWA", object{"residential": true})
	s.questionAndWait(gwa, h.ID, "Qxsecond")
	gwa.Act(h.ID, "accept", object{"worker": gwa.Worker()})
	s.srk.WaitStage(h.ID, "accepted")
	s.srk.Act(h.ID, "depart", object{"text": "Qxjourney"})
	gwa.WaitStage(h.ID, "departed")
	s.readPrint(s.srk, "head", "web/referrals/handoffui/driver.go", "/rujukan/pengantar/"+string(h.ID))
	s.readPrint(s.srk, "head", "web/referrals/handoffui/handoffs.go", "/rujukan/cetak?h="+string(h.ID))
	s.readPrint(s.srk, "worker", "web/care/careui/travelsheet.go", "/kasus/"+string(s.person)+"/obat/lembar-jalan")
	s.readLetters(s.srk) // once the person has left, the sender's letters are closed
	gwa.WaitPacket(h.ID)
	gwa.Act(h.ID, "receive", object{"form": object{
		"time": "10.00", "place": "Gowa", "handedBy": "Budi", "receivedBy": "Andi", "condition": "lelah", "belongings": "Qxrecord",
	}})
	gwa.WaitStage(h.ID, "received")
	s.person = gwa.Handoff(h.ID).Case
}

// helpedOnTheSpot ends the case in the way that asks for no result.
func (s *paperStory) helpedOnTheSpot() {
	gwa, page := s.cluster.Of("GWA"), "/kasus/"+string(s.person)
	s.readPrint(gwa, "head", "web/referrals/custodyui/custodies.go", "/tanggung-jawab/"+string(s.person))
	s.readPrint(gwa, "dpo", "web/cases/privacyui/caseaccess.go", page+"/akses/cetak")

	visitor := gwa.Open("Paimin Contoh", nil)
	help := nodetest.At{Version: visitor.Version, Body: object{"given": "makan siang", "destination": "rumah"}}
	gwa.Must("worker", http.MethodPost, "/cases/"+string(visitor.ID)+"/settle", help, nil)
	gwa.Must("worker", http.MethodPost, "/letters", object{"kind": "termination", "case": visitor.ID}, nil)
	s.readOwnCopy(gwa, visitor.ID)
	s.readOwnCopy(gwa, s.person)

	gwa.Must("head", http.MethodPut, s.at("restriction"), object{"why": "diminta oleh PM sendiri"}, nil)
	var notices domain.Page[struct{ ID string }]
	gwa.Must("dpo", http.MethodGet, "/wishes", nil, &notices)
	s.readPrint(gwa, "dpo", "web/cases/datarightsui/onward.go", "/privasi/terusan/"+notices.Items[0].ID+"/lembar")
}

func (s *paperStory) readPrint(b *nodetest.Balai, login, name, path string) {
	s.t.Helper()
	got := signIn(s.t, login, b, login).get(path)
	page, err := html.Parse(bytes.NewReader(got.body))
	if err != nil || !got.ok() {
		s.t.Fatalf("%s answers %d: %v", path, got.status, err)
	}
	s.papers[name] += dom.Text(dom.Elements(page, "main")[0])
}

func (s *paperStory) readOwnCopy(b *nodetest.Balai, id domain.CaseID) {
	got := signIn(s.t, "head", b, "head").post(rest+"/cases/"+string(id)+"/archive", `{"kind":"subject"}`)
	archive, err := zip.NewReader(bytes.NewReader(got.body), int64(len(got.body)))
	if err != nil {
		s.t.Fatalf("the archive: %d %.300s", got.status, got.body)
	}
	index, err := archive.Open("index.html")
	if err != nil {
		s.t.Fatal(err)
	}
	text, err := io.ReadAll(index)
	if err != nil {
		s.t.Fatal(err)
	}
	s.papers["own copy"] += string(text)
}

// readLetters reads the letters that a balai has written, as they are hashed and signed.
func (s *paperStory) readLetters(b *nodetest.Balai) {
	var list domain.Page[letter.Card]
	b.Must("head", http.MethodGet, "/letters?limit=100", nil, &list)
	for _, card := range list.Items {
		var got letter.View
		if err := b.Do("head", http.MethodGet, "/letters/"+string(card.ID), nil, &got); err != nil {
			continue // missingStatements and unreadKinds notice a letter that is never read
		}
		s.kinds[got.Letter.Kind] = true
		s.papers[nameOfLetter(got.Letter)] += string(got.Letter.Canonical())
	}
	s.papers["web/cases/letterui/letterpage.go"] = "" // it shows these letters
}

func nameOfLetter(l letter.Letter) string {
	name := fmt.Sprintf("%s of %s", l.Kind, l.Balai)
	switch {
	case l.Kind == letter.AnswerLetter:
		decision, _ := domain.First(l.Parts, func(p letter.Part) bool { return p.Key == "answer" })
		return name + ": " + decision.Rows[0].Value
	case l.Kind == letter.ReferralLetter && l.To.Balai != "":
		return name + " to " + string(l.To.Balai)
	case l.Kind == letter.ReferralLetter:
		return name + " to " + l.To.Name
	}
	return name
}

// unreadKinds names each kind of letter, and each page that is made for printing, which the story has not read.
func (s *paperStory) unreadKinds() (faults []string) {
	for _, kind := range letter.Kinds() {
		if !s.kinds[kind] {
			faults = append(faults, "the story writes no letter of the kind "+string(kind))
		}
	}
	node := os.DirFS("../..")
	err := fs.WalkDir(node, "web", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(path) != ".go" || strings.HasSuffix(path, "_test.go") {
			return err
		}
		source, err := fs.ReadFile(node, path)
		_, isRead := s.papers[path]
		if bytes.Contains(source, []byte("Print: true")) && !isRead && printsWithoutStatements[path] == "" {
			faults = append(faults, "the story does not read the print of "+path)
		}
		return err
	})
	if err != nil {
		s.t.Fatal(err)
	}
	return faults
}
