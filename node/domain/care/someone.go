package care

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
)

// The ways by which somebody came to stand around a person. They are stored. Whoever was added by hand has none.
const (
	ByRequest  = "request"  // asked from home
	ByReferral = "referral" // referred the person for a partner
	ByCode     = "code"     // was given a code
	ByIntake   = "intake"   // is named in the intake form
)

// SomeoneDetails are what staff write about somebody around the person.
type SomeoneDetails struct {
	Name     string `json:"name,omitempty"`
	Relation string `json:"relation,omitempty" doc:"To the person, in words"`
	Phone    string `json:"phone,omitempty" doc:"Or another way to reach them"`
	Note     string `json:"note,omitempty"`
	Guardian bool   `json:"guardian,omitempty"`
	Barred   bool   `json:"barred,omitempty" doc:"Must not be contacted, and hears nothing"`
	Unnamed  bool   `json:"unnamed,omitempty" doc:"Reported the person, who must not learn who it was"`
	Removed  bool   `json:"removed,omitempty" doc:"Was added by mistake, or has nothing to do with the person any more"`
}

// Check returns what is wrong with d.
func (d SomeoneDetails) Check() (f domain.Checker) {
	f.Text("name", d.Name, domain.MaxValue)
	f.Text("relation", d.Relation, domain.MaxValue)
	f.Text("phone", d.Phone, domain.MaxValue)
	f.Text("note", d.Note, domain.MaxValue)
	return f
}

// Someone is a row of table.Circle: somebody around the person. It outlives the request or the
// referral that brought them, and travels with the case.
type Someone struct {
	SomeoneDetails
	Came    string   `json:"came,omitempty"`
	Office  string   `json:"office,omitempty"`  // the partner for which they referred
	Numbers []string `json:"numbers,omitempty"` // of their request or referral; the first is the one that they know
	Key     string   `json:"key,omitempty"`     // by which consents name whoever came by a door: see caseload.Outsider
	Ref     string   `json:"ref,omitempty"`     // their request or referral, at the balai of Key
	Code    string   `json:"code,omitempty"`    // the request that was made later to give them a code

	Asked    time.Time    `json:"asked,omitzero"`    // when they asked or referred, and so began to wait for news
	Answered time.Time    `json:"answered,omitzero"` // when the person last said yes or no since then
	Refusal  *NewsRefusal `json:"refusal,omitempty"` // that answer, if it was no. A yes is a consent

	Bans []Ban `json:"bans,omitempty" hidden:"true"` // that the author of this version knew of, also lifted ones
}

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

// Check returns what is wrong with s.
func (s Someone) Check() []domain.Fault {
	f := s.SomeoneDetails.Check()
	f.OneOfOrEmpty("came", s.Came, ByRequest, ByReferral, ByCode, ByIntake)
	f.Text("office", s.Office, domain.MaxValue)
	f.Text("key", s.Key, domain.MaxValue)
	f.ID("ref", s.Ref)
	f.ID("code", s.Code)
	if len(s.Numbers) > domain.MaxCodes {
		f.Addf("numbers", "has %d entries; at most %d are possible", len(s.Numbers), domain.MaxCodes)
	}
	for _, number := range s.Numbers {
		f.Text("numbers", number, domain.MaxValue)
	}
	if len(s.Bans) > domain.MaxCodes {
		f.Addf("bans", "has %d entries; at most %d are possible", len(s.Bans), domain.MaxCodes)
	}
	for _, ban := range s.Bans {
		f.NeedBalai("bans", ban.Balai)
	}
	if s.Refusal != nil {
		f.OneOf("givenBy", s.Refusal.GivenBy, domain.ConsentGivers...)
		f.Need("how", s.Refusal.How, domain.MaxValue)
	}
	return f
}

// InWords names no reporter who asked to stay unnamed.
func (s Someone) InWords() string {
	if s.Unnamed {
		return "Pelapor yang minta dirahasiakan"
	}
	parts := []string{cmp.Or(s.Name, "Tanpa nama"), s.Relation, s.Office, s.Note}
	for _, mark := range []struct {
		holds bool
		words string
	}{
		{!s.Barred, s.Phone},
		{s.Guardian, "wali"},
		{s.Came == ByRequest, "meminta dari rumah"},
		{s.Came == ByReferral, "merujuk"},
		{s.Barred, "jangan dihubungi"},
		{s.Refusal != nil, "tidak boleh dikabari"},
		{s.Removed, "sudah dihapus dari daftar"},
	} {
		if mark.holds {
			parts = append(parts, mark.words)
		}
	}
	return strings.Join(slices.DeleteFunc(parts, func(p string) bool { return p == "" }), "; ")
}

// Private is true, because the family is not for every member of a team.
func (Someone) Private() bool { return true }
