package care

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// The ways by which somebody came to stand around a person. They are stored. Whoever was added by hand has none.
const (
	ByRequest  = "request"  // asked from home
	ByReferral = "referral" // referred the person for a partner
	ByCode     = "code"     // was given a code
	ByIntake   = "intake"   // is named in the intake form
)

// RelatedPersonDetails are what staff write about somebody around the person.
type RelatedPersonDetails struct {
	Name     string `json:"name,omitempty"`
	Relation string `json:"relation,omitempty" doc:"To the person, in words"`
	Phone    string `json:"phone,omitempty" doc:"Or another way to reach them"`
	Note     string `json:"note,omitempty"`
	Guardian bool   `json:"guardian,omitempty"`
	Barred   bool   `json:"barred,omitempty" doc:"Must not be contacted, and hears nothing"`
	Unnamed  bool   `json:"unnamed,omitempty" doc:"Reported the person, who must not learn who it was"`
	Removed  bool   `json:"removed,omitempty" doc:"Was added by mistake, or has nothing to do with the person any more"`
}

// Check returns what is wrong with p.
func (p RelatedPersonDetails) Check() (f domain.Checker) {
	f.Text("name", p.Name, domain.MaxValue)
	f.Text("relation", p.Relation, domain.MaxValue)
	f.Text("phone", p.Phone, domain.MaxValue)
	f.Text("note", p.Note, domain.MaxValue)
	return f
}

// RelatedPerson is a row of table.Circle: somebody around the person. It outlives the request or the
// referral that brought them, and travels with the case.
type RelatedPerson struct {
	RelatedPersonDetails
	Came    string   `json:"came,omitempty"`
	Office  string   `json:"office,omitempty"`  // the partner for which they referred
	Numbers []string `json:"numbers,omitempty"` // of their request or referral; the first is the one that they know
	Key     string   `json:"key,omitempty"`     // by which consents name whoever came by a channel: see caseload.Outsider
	Ref     string   `json:"ref,omitempty"`     // their request or referral, at the balai of Key
	Code    string   `json:"code,omitempty"`    // the request that was made later to give them a code

	Asked    time.Time    `json:"asked,omitzero"`    // when they asked or referred, and so began to wait for news
	Answered time.Time    `json:"answered,omitzero"` // when the person last said yes or no since then
	Refusal  *NewsRefusal `json:"refusal,omitempty"` // that answer, if it was no. A yes is a consent

	Bans []Ban `json:"bans,omitempty" hidden:"true"` // that the author of this version knew of, also lifted ones
}

var CircleTable = stored.Table[Record[RelatedPerson]]{Name: table.Circle}

// A Ban names the version of a contact that barred them.
type Ban struct {
	Balai   domain.BalaiCode `json:"balai"`
	Version uint64           `json:"version"`
}

// A NewsRefusal is the person's "no" to news for somebody.
type NewsRefusal struct {
	GivenBy string `json:"givenBy"`
	How     string `json:"how"`
}

// Check returns what is wrong with p.
func (p RelatedPerson) Check() []domain.FieldError {
	f := p.RelatedPersonDetails.Check()
	f.OneOfOrEmpty("came", p.Came, ByRequest, ByReferral, ByCode, ByIntake)
	f.Text("office", p.Office, domain.MaxValue)
	f.Text("key", p.Key, domain.MaxValue)
	f.ID("ref", p.Ref)
	f.ID("code", p.Code)
	if len(p.Numbers) > domain.MaxCodes {
		f.Addf("numbers", "has %d entries; at most %d are possible", len(p.Numbers), domain.MaxCodes)
	}
	for _, number := range p.Numbers {
		f.Text("numbers", number, domain.MaxValue)
	}
	if len(p.Bans) > domain.MaxCodes {
		f.Addf("bans", "has %d entries; at most %d are possible", len(p.Bans), domain.MaxCodes)
	}
	for _, ban := range p.Bans {
		f.NeedBalai("bans", ban.Balai)
	}
	if p.Refusal != nil {
		f.OneOf("givenBy", p.Refusal.GivenBy, domain.ConsentGivers...)
		f.Need("how", p.Refusal.How, domain.MaxValue)
	}
	return f
}

// InWords names no reporter who asked to stay unnamed.
func (p RelatedPerson) InWords() string {
	if p.Unnamed {
		return "Pelapor yang minta dirahasiakan"
	}
	parts := []string{cmp.Or(p.Name, "Tanpa nama"), p.Relation, p.Office, p.Note}
	for _, mark := range []struct {
		holds bool
		words string
	}{
		{!p.Barred, p.Phone},
		{p.Guardian, "wali"},
		{p.Came == ByRequest, "meminta dari rumah"},
		{p.Came == ByReferral, "merujuk"},
		{p.Barred, "jangan dihubungi"},
		{p.Refusal != nil, "tidak boleh dikabari"},
		{p.Removed, "sudah dihapus dari daftar"},
	} {
		if mark.holds {
			parts = append(parts, mark.words)
		}
	}
	return strings.Join(slices.DeleteFunc(parts, func(p string) bool { return p == "" }), "; ")
}

// Private is true, because the family is not for every member of a team.
func (RelatedPerson) Private() bool { return true }
