package fhir

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"serasi/node/domain"
	"serasi/node/referrals/partnerintake"
)

// An arrival is a bundle in the words of the register.
type arrival struct {
	*bundle
	requests  []*entry
	person    person
	text      partnerintake.ReferralText
	documents []partnerintake.NewDocument
	labels    map[string]string
	warnings  map[*entry]error

	number     identifier // the first of the requests
	numberKind string     // and the type of resource that has it

	today        domain.Day
	lines        []string
	said         map[string]bool
	depth, spent int
	shortened    bool

	past    []string // see partnerintake.Message.Past
	unfiled bool     // the register may not have taken its content
}

// readArrival makes one referral of a bundle. It refuses nothing that can be a note.
func readArrival(b *bundle, us balai, today domain.Day) (a *arrival, err error) {
	a = &arrival{bundle: b, today: today, said: map[string]bool{}, labels: map[string]string{}, warnings: map[*entry]error{}}
	if a.requests, err = b.requests(us); err != nil {
		return nil, err
	}
	a.person, err = b.personOf(a.requests)
	if err := cmp.Or(err, checkConfidentiality(b.root)); err != nil {
		return nil, err
	}
	a.requests = slices.DeleteFunc(a.requests, func(e *entry) bool { return slices.Contains(a.person.others, e) })
	for _, e := range a.requests {
		e.fate = served
	}
	a.leaveOutOthers()
	a.text.Confidentiality = a.confidentiality()
	if a.text.Urgency, err = a.urgency(); err != nil {
		return nil, err
	}
	a.takeSafety()
	for _, e := range a.requests {
		a.noteRequest(e)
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

// The labels that a referral keeps for this API. They are stored, and outlive an erasure like its number.
const (
	codeLabel      = "fhir code"
	ownerLabel     = "fhir owner"
	requesterLabel = "fhir requester"
	encounterLabel = "fhir encounter"
)

func identifierPrefix(kind string) string       { return "fhir " + kind + " " }
func identifierLabel(kind string, i int) string { return fmt.Sprint(identifierPrefix(kind), i) }

const (
	maxIdentifiers = 3   // of each type of resource
	maxLabel       = 200 // bytes
)

var (
	organisation = regexp.MustCompile(`^Organization/[A-Za-z0-9.-]{1,64}$`)
	encounter    = regexp.MustCompile(`^Encounter/[A-Za-z0-9._-]{1,64}$`)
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
			if a.number.Value == "" && id.System != authorSystem {
				a.number, a.numberKind = id, e.kind
			}
			if token, n := id.token(), len(kept[e.kind]); n < maxIdentifiers && len(token) <= maxLabel && id.System != numberSystem && !slices.Contains(kept[e.kind], token) {
				a.labels[identifierLabel(e.kind, n)], kept[e.kind] = token, append(kept[e.kind], token)
			}
		}
		a.takeShape(e)
		if visit := a.encounterOf(e); visit != "" && !isPersonal(identifier{Value: strings.TrimPrefix(visit, "Encounter/")}) {
			a.labels[encounterLabel] = cmp.Or(a.labels[encounterLabel], visit)
		}
	}
	if id := identifierIn(a.root.get("identifier")); !isPersonal(id) && id.Value != "" {
		a.number = cmp.Or(a.number, id)
	}
	if e := a.requests[0]; e.method() == http.MethodPut && e.text("id") != "" && !isPersonal(identifier{Value: e.text("id")}) {
		a.number = cmp.Or(a.number, identifier{e.kind, e.text("id")}) // the next PUT to that id means the same request
	}
	if a.number.System == numberSystem { // the balai gave it to a number that had none
		a.number.System = ""
	}
	a.text.Number = a.number.Value
	if a.text.Number == "" { // then only the very same body is the same referral
		a.text.Number = "FHIR-" + digestOf(a.root.value)
	} else if long := []rune(a.text.Number); len(long) > partnerintake.MaxNumber {
		digest := digestOf(a.text.Number)
		a.text.Number = string(long[:partnerintake.MaxNumber-len(digest)-1]) + "~" + digest
	}
}

func (e *entry) identifiers() (all []identifier) {
	for _, id := range e.list("identifier") {
		all = append(all, identifierIn(id))
	}
	query, _ := e.condition()
	all = append(all, identifierInQuery(query))
	return slices.DeleteFunc(all, func(id identifier) bool { return id.Value == "" })
}

// encounterOf returns the sender's address of the visit that a request comes from, or "".
func (a *arrival) encounterOf(e *entry) string {
	address := keyOf(e.get("encounter"))
	if to := a.resolve(e, e.get("encounter")); to != nil && !strings.HasPrefix(address, "#") {
		address = to.kind + "/" + to.text("id")
	}
	return encounter.FindString(address)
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

// fold returns lines as one text, with the documents. If they are too long for that, all of them become a document.
func (a *arrival) fold(lines []string) (string, []partnerintake.NewDocument) {
	all := joined("\n", slices.Clone(lines)...)
	if a.shortened {
		all += "\n(Keterangan dipotong; mintalah sisanya kepada pengirim.)"
		a.warnings[a.requests[0]] = domain.Invalid.Because("the notes were too long or too deep and were cut; send the rest as a document")
	}
	if utf8.RuneCountInString(all) <= partnerintake.MaxText {
		return all, a.documents
	}
	const title, seeDocument = "Keterangan lengkap", "\n(Selengkapnya ada di dokumen Keterangan lengkap.)"
	whole := partnerintake.NewDocument{Title: title, Content: []byte(title + "\n\n" + all + "\n")}
	return shortened(all, partnerintake.MaxText-len(seeDocument)) + seeDocument, append(slices.Clip(a.documents), whole)
}

func shortened(s string, limit int) string {
	if utf8.RuneCountInString(s) <= limit {
		return s
	}
	return string([]rune(s)[:limit-1]) + "…"
}
