package fieldwork

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"maps"
	"strconv"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
)

// SealPurpose names the format of an entry in its key derivation. A new format needs a new one, and this one must still open.
const SealPurpose = "serasi field entry 1"

// EntryKind says which use case files an entry.
type EntryKind string

// The kinds of entry. They are stored on phones.
const (
	KindVisit     EntryKind = "visit"
	KindService   EntryKind = "service"
	KindForm      EntryKind = "form"
	KindPhoto     EntryKind = "photo"
	KindConsent   EntryKind = "consent"
	KindSignature EntryKind = "signature"
	KindPerson    EntryKind = "person"
	KindIncident  EntryKind = "incident"
)

var entryKinds = domain.StringsOf(KindVisit, KindService, KindForm, KindPhoto, KindConsent, KindSignature, KindPerson, KindIncident)

// A FieldEntry is one thing that was done for one person.
type FieldEntry struct {
	ID      string        `json:"id" doc:"32 random hex digits"`
	Kind    EntryKind     `json:"kind" doc:"visit, service, form, photo, consent, signature, person or incident"`
	Pack    string        `json:"pack"`
	Case    domain.CaseID `json:"case,omitempty"`
	Parent  string        `json:"parent,omitempty" doc:"In place of case: the entry that registers the person"`
	At      time.Time     `json:"at" doc:"When it happened"`
	Written time.Time     `json:"written" doc:"When it was finished, by the phone's clock"`

	Values  forms.Values            `json:"values,omitempty" doc:"Of all kinds but form"`
	Form    forms.Ref               `json:"form,omitempty"`
	Answers map[string]forms.Values `json:"answers,omitempty" doc:"Of a form, by section"`
	Picture []byte                  `json:"picture,omitempty" doc:"Of a photo or a signature"`
}

var fieldEntriesTable = stored.Table[FieldEntry]{Name: table.FieldEntries}

// ParseEntry checks only what is needed to keep an entry. Its use case checks the content.
func ParseEntry(plain []byte) (e FieldEntry, _ error) {
	if json.Unmarshal(plain, &e) != nil {
		return FieldEntry{}, errNotSealed
	}
	var f domain.Checker
	f.NeedID("id", e.ID)
	f.NeedID("pack", e.Pack)
	f.OneOf("kind", string(e.Kind), entryKinds...)
	if e.Kind == KindPerson {
		e.Case, e.Parent = "", ""
	} else {
		f.NeedID("case", string(e.Case)+e.Parent) // exactly one of the two
		f.ID("parent", e.Parent)
	}
	if _, _, _, ok := e.Form.Split(); e.Kind == KindForm && !ok {
		f.Addf("form", "is not a form such as F3/1")
	}
	if e.At.IsZero() || e.Written.IsZero() {
		f.Addf("at", "is missing")
	}
	stripInvisible(e.Values)
	for values := range maps.Values(e.Answers) {
		stripInvisible(values)
	}
	return e, domain.JoinFieldErrors(f...)
}

func stripInvisible(values forms.Values) {
	for _, list := range values {
		for i := range list {
			list[i] = domain.StripInvisible(list[i])
		}
	}
}

// receiptID keeps the entries of different writers apart, whatever ids their phones choose.
func receiptID(writer domain.UserID, entry string) string {
	if entry == "" {
		return ""
	}
	sum := sha256.Sum256([]byte(string(writer) + " " + entry))
	return hex.EncodeToString(sum[:16])
}

func (e FieldEntry) service(day domain.Day) (care.Service, error) {
	var f domain.Checker
	number := func(key string) int64 {
		n, err := strconv.ParseInt(cmp.Or(e.Values.One(key), "0"), 10, 64)
		if err != nil {
			f.Addf(key, "is not a whole number")
		}
		return n
	}
	one := e.Values.One
	service := care.Service{
		Day: day, Goal: care.ID(one("goal")), Component: one("component"), Base: one("base"), Activity: one("activity"),
		Item: one("item"), Amount: int(number("amount")), Unit: one("unit"), Value: number("value"), Remark: one("remark"),
	}
	return service, domain.JoinFieldErrors(f...)
}

func (e FieldEntry) consent(at time.Time) domain.Consent {
	one := e.Values.One
	return caseload.WithAnswer(one("answer"), domain.Consent{
		At: at, Scope: one("scope"), Partner: one("partner"), Purpose: one("purpose"), How: one("how"),
		GivenBy: one("givenBy"), Name: one("name"), Witness: one("witness"), Text: one("text"),
	})
}

var typedClaims = []domain.DetailKind{
	domain.DetailName, domain.DetailSex, domain.DetailBorn, domain.DetailNIK, domain.DetailMother, domain.DetailPhone,
}

// intake uses the legal bases of an outreach trip. A consent is an entry of its own.
func (e FieldEntry) intake(at time.Time) domain.Intake {
	one := e.Values.One
	in := domain.Intake{
		At: at, Need: one("need"), Cluster: one("cluster"), PPKS: e.Values["ppks"], Ragam: e.Values["ragam"],
		Urgency: cmp.Or(domain.Urgency(one("urgency")), domain.NotUrgent), Basis: domain.ByPublicTask, Source: "penjangkauan-TRC",
	}
	if in.Urgency == domain.Within24h {
		in.Basis = domain.ByVitalInterest
	}
	for _, kind := range typedClaims {
		if value := one(string(kind)); value != "" {
			in.Claims = append(in.Claims, domain.IdentityDetail{Kind: kind, Value: value})
		}
	}
	if place := cmp.Or(one("domicile"), one("village")); place != "" {
		in.Claims = append(in.Claims, domain.IdentityDetail{Kind: domain.DetailDomicile, Value: place, Village: one("village")})
	}
	if age, err := strconv.Atoi(one("age")); err == nil && one("born") == "" {
		years := fmt.Sprintf("%d..%d", at.Year()-age-1, at.Year()-age)
		in.Claims = append(in.Claims, domain.IdentityDetail{Kind: domain.DetailBorn, Value: years, Standing: domain.Estimated})
	}
	return in
}
