package fhir

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"serasi/node/casework"
	"serasi/node/district"
)

// An arrival is a bundle in the words of the register.
type arrival struct {
	*bundle
	requests  []*entry
	person    person
	text      district.ReferralText
	documents []district.NewDocument
	labels    map[string]string
	warnings  map[*entry]error

	today        casework.Day
	lines        []string
	said         map[string]bool
	depth, spent int
	shortened    bool
}

// readArrival makes one referral of a bundle. It refuses nothing that can be a note.
func readArrival(b *bundle, us balai, today casework.Day) (a *arrival, err error) {
	a = &arrival{bundle: b, today: today, said: map[string]bool{}, labels: map[string]string{}, warnings: map[*entry]error{}}
	if a.requests, err = b.requests(us); err != nil {
		return nil, err
	}
	a.person, err = b.personOf(a.requests)
	if err := cmp.Or(err, checkSecrecy(b.root)); err != nil {
		return nil, err
	}
	a.requests = slices.DeleteFunc(a.requests, func(e *entry) bool { return slices.Contains(a.person.others, e) })
	for _, e := range a.requests {
		e.fate = served
	}
	a.text.Urgency, a.text.Secrecy = casework.NotUrgent, secrecyIn(b.root)
	for _, e := range a.requests {
		a.noteRequest(e)
		if u, known := urgencies[e.text("priority")]; known && u.Rank() < a.text.Urgency.Rank() {
			a.text.Urgency = u
		}
	}
	a.takePerson(a.person)
	a.noteContext()
	a.noteConfidential()
	if err := a.takeDocuments(); err != nil {
		return nil, err
	}
	a.takeNumbers()
	return a, nil
}

var urgencies = map[string]casework.Urgency{"stat": casework.Within24h, "asap": casework.Within24h, "urgent": casework.Within3d}

// The labels that a referral keeps for this door. They are stored, and outlive an erasure like its number.
const (
	codeLabel      = "fhir code"
	ownerLabel     = "fhir owner"
	requesterLabel = "fhir requester"
)

func identifierLabel(kind string, i int) string { return fmt.Sprintf("fhir %s %d", kind, i) }

const (
	maxIdentifiers = 3   // of each type of resource
	maxLabel       = 200 // bytes
)

var (
	organisation = regexp.MustCompile(`^Organization/[A-Za-z0-9.-]{1,64}$`)
	// Hospitals also put the person's number of insurance among the identifiers of a ServiceRequest.
	personalSystem = regexp.MustCompile(`(?i)/id/(nik|ihs-number|kk|paspor)|/mr/|subscriber|peserta`)
)

// takeNumbers keeps what the hospital calls the referral, so that it finds it again by that.
func (a *arrival) takeNumbers() {
	personal := map[string]bool{}
	for _, id := range a.person.identifiers() {
		personal[id.Value] = true
	}
	isPersonal := func(id identifier) bool {
		return personal[id.Value] || personalSystem.MatchString(id.System) || a.text.NIK != "" && strings.Contains(id.Value, a.text.NIK)
	}
	kept := map[string][]string{}
	for _, e := range a.requests {
		for _, id := range e.identifiers() {
			if isPersonal(id) {
				a.note("Nomor lain", id.Value)
				continue
			}
			a.text.Number = cmp.Or(a.text.Number, id.Value)
			if token, n := id.token(), len(kept[e.kind]); n < maxIdentifiers && len(token) <= maxLabel && id.System != numberSystem && !slices.Contains(kept[e.kind], token) {
				a.labels[identifierLabel(e.kind, n)], kept[e.kind] = token, append(kept[e.kind], token)
			}
		}
		a.takeShape(e)
	}
	if id := identifierIn(a.root.get("identifier")); !isPersonal(id) {
		a.text.Number = cmp.Or(a.text.Number, id.Value)
	}
	if a.text.Number == "" { // then only the very same body is the same referral
		a.text.Number = "FHIR-" + digestOf(a.root.value)
	} else if long := []rune(a.text.Number); len(long) > district.MaxNumber {
		digest := digestOf(a.text.Number)
		a.text.Number = string(long[:district.MaxNumber-len(digest)-1]) + "~" + digest
	}
}

func (e *entry) identifiers() (all []identifier) {
	for _, id := range e.list("identifier") {
		all = append(all, identifierIn(id))
	}
	all = append(all, identifierInQuery(e.request.text("ifNoneExist")), identifierOfReference(element{object{"reference": e.request.text("url")}}))
	return slices.DeleteFunc(all, func(id identifier) bool { return id.Value == "" })
}

func (a *arrival) takeShape(e *entry) {
	label := func(name, value string, holds bool) {
		if holds && a.labels[name] == "" {
			a.labels[name] = value
		}
	}
	owner, requester := keyOf(e.get("owner")), keyOf(e.get("requester"))
	label(ownerLabel, owner, organisation.MatchString(owner))
	label(requesterLabel, requester, organisation.MatchString(requester))
	label(codeLabel, asksApproval, e.kind == "Task" && e.get("code").hasCode(asksApproval))
}

func digestOf(v any) string {
	content, _ := json.Marshal(v) // it was JSON before
	return fmt.Sprintf("%.7X", sha256.Sum256(content))
}

// delivery is the arrival as a new referral. The error is Invalid if it only points to the person of another.
func (a *arrival) delivery() (district.Delivery, error) {
	for _, m := range a.person.mentions {
		id, _ := strings.CutPrefix(m.key, "Patient/")
		if a.person.patient == nil && a.text.Name == "" && casework.IsID(id) {
			return district.Delivery{}, at(a.requests[0].at, casework.Invalid.Because("a Patient here belongs to one referral; send the Patient along with each"))
		}
	}
	a.text.Need = a.fold()
	return district.Delivery{ReferralText: a.text, Documents: a.documents, Labels: a.labels}, nil
}

// approved returns the referral whose CarePlan the arrival is based on. At SATUSEHAT a ServiceRequest
// follows the approval, and is no second referral.
func (a *arrival) approved() (id district.ID) {
	for _, e := range a.requests {
		if e.kind != "ServiceRequest" || len(a.text.Secrecy) > 0 { // a secret must not go into a referral that is none
			return ""
		}
		for _, ref := range e.list("basedOn") {
			if plan, ok := strings.CutPrefix(keyOf(ref), "CarePlan/"); ok && casework.IsID(plan) {
				id = district.ID(plan)
			}
		}
	}
	return id
}

// addition is the arrival as more words about a referral that is there.
func (a *arrival) addition() district.Addition {
	t := a.text
	a.lines = slices.Insert(a.lines, 0, "Rujukan diterbitkan dengan nomor "+t.Number+".")
	a.note("Orangnya", joined(", ", t.Name, t.Born, t.NIK, t.Address, t.Phone))
	text := a.fold()
	return district.Addition{Number: t.Number, Text: text, Documents: a.documents, Labels: a.labels}
}

// fold returns the notes as one text. If they are too long for that, all of them become a document.
func (a *arrival) fold() string {
	if a.shortened {
		a.lines = append(a.lines, "(Keterangan dipotong; mintalah sisanya kepada pengirim.)")
		a.warnings[a.requests[0]] = casework.Invalid.Because("the notes were too long or too deep and were cut; send the rest as a document")
	}
	all := cmp.Or(strings.Join(a.lines, "\n"), "Rujukan tanpa keterangan.")
	if utf8.RuneCountInString(all) <= district.MaxText {
		return all
	}
	const title, seeDocument = "Keterangan lengkap", "\n(Selengkapnya ada di dokumen Keterangan lengkap.)"
	a.documents = append(a.documents, district.NewDocument{Title: title, Content: []byte(title + "\n\n" + all + "\n")})
	return shortened(all, district.MaxText-len(seeDocument)) + seeDocument
}

func shortened(s string, limit int) string {
	if utf8.RuneCountInString(s) <= limit {
		return s
	}
	return string([]rune(s)[:limit-1]) + "…"
}
