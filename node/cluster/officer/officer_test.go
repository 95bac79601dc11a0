package officer_test

import (
	"bytes"
	"encoding/base64"
	"encoding/hex"
	"os"
	"strings"
	"testing"
	"time"
	"unicode"

	textunicode "golang.org/x/text/encoding/unicode"

	"serasi/node/cluster/membership"
	"serasi/node/cluster/multisig"
	"serasi/node/cluster/officer"
	"serasi/node/domain"
	"serasi/replication/ledger"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

type terms = membership.MotionTerms

func request(act ledger.Act, code domain.BalaiCode, t *terms) officer.Request {
	signed := ledger.Motion{Act: act, Subject: ledger.FederationSubject()}
	if t != nil {
		subject, body, err := officer.BodyOf(act, code, *t)
		signed.Subject, signed.Content = must(subject, err), ledger.ContentOf(body)
	} else if code != "" {
		signed.Subject = ledger.MemberSubject(ledger.NodeID(code))
	}
	motion := membership.Motion{Act: act.String(), Code: code, Terms: t, Content: signed.Content.String(), Bytes: signed.Bytes()}
	return officer.Request{Motions: []membership.Motion{motion}}
}

func words(r officer.Request, language string) string {
	return strings.Join(must(r.Describe(language)).Lines, "\n")
}

// golden reads a file of format 1, which every later release must read too.
func golden(name string) []byte { return must(os.ReadFile("testdata/" + name)) }

func TestEveryDecisionIsPutIntoWords(t *testing.T) {
	id, hash := strings.Repeat("ab", 16), strings.Repeat("cd", 32)
	for want, r := range map[string]officer.Request{
		"as the balai MGL":             request(ledger.Activate, "MGL", nil),
		"Suspend MGL":                  request(ledger.Suspend, "MGL", nil),
		"Revoke MGL":                   request(ledger.Revoke, "MGL", nil),
		"event 7 on (2026-11-02 03:00": request(ledger.Void, "MGL", &terms{Event: 7, EventTime: time.Unix(1793588400, 0)}),
		"time returns":                 request(ledger.SetBack, "", nil),
		"Successor: SRK":               request(ledger.Succeed, "MGL", &terms{Successor: "SRK"}),
		"vote: GWA MGL SRK":            request(ledger.Seat, "", &terms{Voters: []domain.BalaiCode{"SRK", "MGL", "GWA"}}),
		"version 3 ":                   request(ledger.Switch, "", &terms{Version: 3 + 1<<16}), // only 16 bits are signed
		"case " + id + " to SRK":       request(ledger.Reassign, "", &terms{Case: id, To: "SRK"}),
		"referral " + id:               request(ledger.Reassign, "", &terms{Handoff: id, To: "SRK"}),
		"MGL alone, beginning at even": request(ledger.Recover, "MGL", &terms{Event: 7, EventHash: hash}),
		"1 of these 1 officers":        request(ledger.Council, "", &terms{K: 1, Seats: 3, Officers: []string{hash, hash}}),
	} {
		english, indonesian := words(r, "en"), words(r, "id")
		if !strings.Contains(english, want) || english == indonesian || strings.Contains(english+indonesian, "%!") {
			t.Errorf("want %q:\n%s\n%s", want, english, indonesian)
		}
	}
}

func TestNothingIsSignedThatDiffersFromItsWords(t *testing.T) {
	key := must(officer.NewKey())
	release := multisig.Text{Purpose: multisig.ForReleaseIn + "1", Body: "SERASI release 1\nversion v2\n"}
	for name, change := range map[string]func(*officer.Request){
		"another act":     func(r *officer.Request) { r.Motions[0].Act = "switch" },
		"another quorum":  func(r *officer.Request) { r.Motions[0].Terms.K++ },
		"another officer": func(r *officer.Request) { r.Motions[0].Terms.Officers[0] = hex.EncodeToString(key.Public()) },
		"other bytes":     func(r *officer.Request) { r.Motions[0].Bytes = release.Bytes() },
		"a text as well":  func(r *officer.Request) { r.Texts = []multisig.Text{release} },
		"nothing":         func(r *officer.Request) { r.Motions = nil },
		"a second motion": func(r *officer.Request) { r.Motions = append(r.Motions, request(ledger.Revoke, "MGL", nil).Motions...) },
		"an unknown purpose": func(r *officer.Request) {
			*r = officer.Request{Texts: []multisig.Text{{Purpose: "other", Body: release.Body}}}
		},
	} {
		r := request(ledger.Council, "", &terms{K: 1, Seats: 3, Officers: []string{strings.Repeat("ab", 32), strings.Repeat("cd", 32)}})
		must(key.Answer(r))
		change(&r)
		if _, err := key.Answer(r); err == nil {
			t.Errorf("%s: it was signed", name)
		}
	}
}

func TestOnlyAKeyNamesItself(t *testing.T) {
	key, day := must(officer.NewKey()), time.Date(2026, 1, 5, 0, 0, 0, 0, time.UTC)
	first, second := must(key.SignName("Ani", day)), must(key.SignName("Dra. Ani Contoh, M.Si.", day.Add(time.Hour)))
	want := "Dra. Ani Contoh, M.Si. [" + key.ID().String() + "]"
	for _, names := range []officer.Names{officer.FindNames(first, second), officer.FindNames(second + "\r\n" + first)} {
		if got := names.Label(hex.EncodeToString(key.Public())); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	prefix, encoded, _ := strings.Cut(first, ":")
	renamed := append(must(base64.RawURLEncoding.DecodeString(encoded)), "ta"...)
	if names := officer.FindNames(prefix + ":" + base64.RawURLEncoding.EncodeToString(renamed)); len(names) != 0 {
		t.Errorf("a changed name counts: %v", names)
	}
}

func TestFilesAreReadAsPeopleSendThem(t *testing.T) {
	utf16 := textunicode.UTF16(textunicode.LittleEndian, textunicode.UseBOM).NewEncoder()
	for name, send := range map[string]func(string) string{
		"unchanged":  func(s string) string { return s },
		"Notepad":    func(s string) string { return "\ufeff" + strings.ReplaceAll(s, "\n", "\r\n") },
		"PowerShell": func(s string) string { return must(utf16.String(s)) },
		"quoted":     func(s string) string { return "Selamat pagi,\n> " + strings.ReplaceAll(s, "\n", "\n> ") + "\nSalam" },
		"one line":   func(s string) string { return strings.ReplaceAll(s, "\n", " ") },
	} {
		t.Run(name, func(t *testing.T) {
			r, plainJSON, err := officer.ParseRequest([]byte(send(string(golden("v1.permintaan")))))
			if err != nil || plainJSON || !strings.Contains(words(r, "en"), "Goes: Citra Contoh [") {
				t.Fatalf("request: %+v, %v", r, err)
			}
			answers := must(officer.ParseAnswers([]byte(send(string(golden("v1.jawaban"))))))
			public := send(string(golden("v1.pub")))
			signer := officer.FindNames(public).Label(hex.EncodeToString(must(officer.ParsePublic(public))))
			if answers[0].Signer() != signer || !strings.HasPrefix(signer, "Ani Contoh [") || answers[0].Request.Fingerprint() != r.Fingerprint() {
				t.Errorf("answer of %s, key of %s", answers[0].Signer(), signer)
			}
		})
	}
}

func TestAWrongFileIsExplained(t *testing.T) {
	answer := golden("v1.jawaban")
	moved := must(officer.ParseAnswers(answer))[0]
	moved.Request = request(ledger.Revoke, "MGL", nil)
	for want, file := range map[string][]byte{
		"was cut":             answer[:len(answer)/2],
		"or changed":          moved.Encode(),
		"this is the request": golden("v1.permintaan"),
		"newest version":      bytes.ReplaceAll(answer, []byte("ANSWER 1"), []byte("ANSWER 2")),
		"not the answer":      nil,
	} {
		if _, err := officer.ParseAnswers(file); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want %q: %v", want, err)
		}
	}
}

func FuzzFiles(f *testing.F) {
	for _, name := range []string{"v1.permintaan", "v1.jawaban", "v1.pub"} {
		f.Add(golden(name))
	}
	f.Add([]byte(`{"texts":[{"purpose":"withdrawal of a release","body":"SERASI release 1\nversion \u001b[2J\n\u202e"}]}`))
	f.Fuzz(func(t *testing.T, content []byte) {
		body := base64.StdEncoding.EncodeToString(content)
		for _, file := range []string{string(content), "BEGIN SERASI REQUEST 1-" + body, "BEGIN SERASI ANSWER 1-" + body} {
			r, _, _ := officer.ParseRequest([]byte(file))
			description, _ := r.Describe("id")
			shown := description.Word + strings.Join(description.Lines, "")
			answers, _ := officer.ParseAnswers([]byte(file))
			for _, answer := range answers {
				shown += answer.Signer()
			}
			for _, name := range officer.FindNames(file) {
				shown += name.Name
			}
			if strings.ContainsFunc(shown, func(r rune) bool { return !unicode.IsGraphic(r) }) {
				t.Errorf("this would control the terminal: %q", shown)
			}
		}
	})
}
