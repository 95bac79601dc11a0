package fhir

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/referrals/partnerintake"
)

var us = balai{"SRK", "Sentra Contoh"}

const someID = "11111111111111111111111111111111"

func someReferral(text partnerintake.ReferralText, labels partnerintake.Labels) heard {
	h := heard{labels: labels, us: us, sighting: sighting{"1", time.Unix(1e9, 0)}}
	h.ID, h.PartnerName, h.State, h.Hears, h.ReferralText = someID, "RSUD Contoh", partnerintake.Sent, true, text
	return h
}

// isRefusal fails the test for an error that would be a fault of the balai.
func isRefusal(t *testing.T, err error) bool {
	if kind, words := domain.Explain(err); err != nil && (kind == domain.Internal || words == "") {
		t.Fatalf("no refusal: %v", err)
	}
	return err != nil
}

// Whatever the API does not refuse, the register takes, and all that is sent back of it is well formed.
func FuzzBundle(f *testing.F) {
	for _, name := range []string{"referral", "approval", "allergy", "reaction", "dosages", "past"} {
		body, err := os.ReadFile("testdata/" + name + ".json")
		if err != nil {
			f.Fatal(err)
		}
		f.Add(body)
	}
	f.Add([]byte(exampleBundle))
	f.Add([]byte(`{"resourceType":"Bundle","type":"transaction","entry":{"resource":{"resourceType":"Task","for":{"display":"A"},"requester":{"reference":"#r"},
		"contained":[{"resourceType":"PractitionerRole","id":"r","practitioner":[{"reference":"#r"},{"reference":"#r"},{"reference":"#r"},{"reference":"#r"}]}]}}}`))
	f.Fuzz(func(t *testing.T, body []byte) {
		root, err := decode(body)
		if isRefusal(t, err) {
			return
		}
		b, err := readBundle(root)
		if isRefusal(t, err) {
			return
		}
		a, err := readArrival(b, us, "2026-03-02")
		if isRefusal(t, err) {
			return
		}
		m, err := a.message()
		if isRefusal(t, err) || isRefusal(t, m.NotFirst) {
			return
		}
		in := m.First
		if err := in.Check("2026-03-02"); err != nil && len(in.Documents) <= partnerintake.MaxDocuments {
			t.Fatalf("the register refuses %+v: %v", in, err)
		}
		for _, kind := range kinds {
			sent, err := json.Marshal(someReferral(in.ReferralText, in.Labels).as(kind))
			if err == nil {
				err = CheckSent(sent)
			}
			if err != nil {
				t.Fatal(err)
			}
		}
	})
}

func FuzzChange(f *testing.F) {
	f.Add([]byte(examplePatch), false)
	f.Add([]byte(`[{"op":"test","path":"/status","value":"requested"},{"op":"replace","path":"/status","value":"cancelled"}]`), false)
	f.Add([]byte(`{"resourceType":"Task","status":"cancelled","statusReason":{"text":"a"},"note":[{"text":"b"}]}`), true)
	f.Fuzz(func(t *testing.T, body []byte, whole bool) {
		h := someReferral(partnerintake.ReferralText{Need: "Catatan: b"}, nil)
		root, err := decode(body)
		if isRefusal(t, err) {
			return
		}
		request := object{"method": http.MethodPut, "url": "Task/" + someID}
		b, err := readPatch(root, h, "Task", request)
		if whole {
			b, err = readAlone(root, "Task", request)
		}
		if isRefusal(t, err) {
			return
		}
		a, err := readArrival(b, us, "2026-03-02")
		if isRefusal(t, err) {
			return
		}
		m, err := a.messageTo(h)
		if isRefusal(t, err) {
			return
		}
		var faults domain.Checker
		faults.Prose("text", m.Later.Text, len(body)+partnerintake.MaxText, false)
		status := b.entries[0].status()
		if len(faults) > 0 || m.To != someID || status != "" && !m.Cancel && !h.couldHaveBeen(status) {
			t.Fatalf("%+v passes: %v", m, faults)
		}
	})
}

func FuzzSearch(f *testing.F) {
	f.Add(`identifier=a|b\,c,d&status:not=requested&_include=Task:focus&_sort=-_lastUpdated&_count=1`)
	f.Add("_lastUpdated=ge2026-03-02T10:00:00.5+07:00&patient:Patient.identifier=1&_cursor=AA&_revinclude=Task")
	f.Fuzz(func(t *testing.T, text string) {
		query, _ := url.ParseQuery(text)
		s, err := readSearch("Task", query, time.UTC)
		if isRefusal(t, err) {
			return
		}
		h := someReferral(partnerintake.ReferralText{Number: "b,c"}, nil)
		page, total, err := s.cut([]heard{h})
		if isRefusal(t, err) {
			return
		}
		if total > 0 && !s.mayMatch(partnerintake.Heading{ID: h.ID, Number: h.Number}) {
			t.Fatal("a match would not have been opened")
		}
		if sent, _ := json.Marshal(s.answer(page, total, "https://balai.example/fhir")); CheckSent(sent) != nil {
			t.Fatalf("something is empty in %s", sent)
		}
	})
}

// CheckSent finds what FHIR forbids in every resource: null, and empty strings, lists and objects.
func CheckSent(body []byte) error {
	var last json.Token
	for in := json.NewDecoder(bytes.NewReader(body)); ; {
		token, err := in.Token()
		if err == io.EOF {
			return nil
		}
		text, isText := token.(string)
		if token == nil || isText && strings.TrimSpace(text) == "" || last == json.Delim('[') && token == json.Delim(']') || last == json.Delim('{') && token == json.Delim('}') {
			return fmt.Errorf("something is empty after %v in %s", last, body)
		}
		last = token
	}
}
