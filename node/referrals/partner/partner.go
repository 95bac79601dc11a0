package partner

import (
	"reflect"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
)

// Kinds are what a partner that runs no node may be. They are stored:
// add, never rename.
var Kinds = []string{
	"dinsos", "puskesos", "slrt", "lks", "rumah sakit", "puskesmas", "polisi", "kejaksaan", "pengadilan", "sekolah", "panti provinsi",
	"ipwl", "dukcapil", "uptd ppa", "disnaker", "perusahaan", "olahraga", "uppks", "pemerintah daerah", "lainnya",
}

// ContactRoles are the offices that a contact person may hold. They are stored.
var ContactRoles = []string{"kepala", "koordinator", "petugas", "lurah", "camat", "wali kota"}

// Grades are the grades of an accredited welfare institution.
var Grades = []string{"A", "B", "C"}

// A Partner is an organisation that people are referred to and that runs no
// node. Its contact person is known to this balai only.
type Partner struct {
	Code domain.BalaiCode `json:"code"` // M00001: given by this balai; a consent refers to the partner by it
	Details
	Shared  []SharedMemo    `json:"shared,omitempty" doc:"Agreements that are kept with another partner and name this one"`
	Scans   []AgreementScan `json:"scans,omitempty"`
	Places  FreePlaces      `json:"places,omitzero" doc:"Of an LKS"`
	Version uint64          `json:"version"`
	Changed time.Time       `json:"changed"`
}

var PartnersTable = stored.Table[Partner]{Name: table.Partners}

// Details are what people write about a partner. The store, REST and the page share this
// type, so a new text, day or check box is one line here and one in web/partners/partners.templ.
type Details struct {
	Name       string          `json:"name"`
	Kind       string          `json:"kind" doc:"dinsos, puskesos, slrt, lks, rumah sakit, puskesmas, polisi, ..."`
	Bidang     referral.Bidang `json:"bidang,omitempty" doc:"rehabilitasi, jaminan, pemberdayaan or kemiskinan"`
	Region     string          `json:"region,omitempty" doc:"Code of the region"`
	Village    string          `json:"village,omitempty" doc:"Code of the kelurahan or desa: 33.72.04.1010"`
	Address    string          `json:"address,omitempty"`
	Contact    string          `json:"contact,omitempty"` // office and person
	Phone      string          `json:"phone,omitempty"`
	Contacts   []ContactPerson `json:"contacts,omitempty"`
	Services   string          `json:"services,omitempty"`
	Grade      string          `json:"grade,omitempty" doc:"Of accreditation: A, B or C"`
	GradeNo    string          `json:"gradeNo,omitempty"`
	GradeUntil domain.Day      `json:"gradeUntil,omitempty" doc:"2006-01-02"`
	Agreements []Memo          `json:"agreements,omitempty"`
	Ended      bool            `json:"ended,omitempty" doc:"Nobody is referred there any more"`
}

// A Memo is a memorandum of understanding with a partner.
type Memo struct {
	Number string     `json:"number"`
	Scope  string     `json:"scope,omitempty"`
	From   domain.Day `json:"from"`
	Until  domain.Day `json:"until"`

	Partners []domain.BalaiCode `json:"partners,omitempty" doc:"Further partners of this balai that have signed it"`
	Others   string             `json:"others,omitempty" doc:"Further parties in words, such as other balai"`
}

// A ContactPerson is whom to ask at a partner.
type ContactPerson struct {
	Role  string `json:"role" doc:"kepala, koordinator, petugas, lurah, camat or wali kota"`
	Name  string `json:"name"`
	Phone string `json:"phone,omitempty"`
}

func (p Details) withRegionCodes() Details {
	p.Region, p.Village = domain.RegionCode(p.Region), domain.RegionCode(p.Village)
	return p
}

// Check returns what is wrong with p.
func (p Details) Check() []domain.FieldError {
	var f domain.Checker
	f.Need("name", p.Name, domain.MaxValue)
	f.OneOf("kind", p.Kind, Kinds...)
	f.Region("region", p.Region)
	f.OneOfOrEmpty("grade", p.Grade, Grades...)
	p.Bidang.Check(&f)
	if p.Village != "" && (!domain.IsRegion(p.Village) || strings.Count(p.Village, ".") != 3) {
		f.Addf("village", "is not the code of a kelurahan or desa, such as 33.72.04.1010")
	}
	p.checkTextsAndDays(&f)
	if len(p.Contacts) > domain.MaxCodes {
		f.Addf("contacts", "has %d entries; at most %d are possible", len(p.Contacts), domain.MaxCodes)
		return f
	}
	for i, c := range p.Contacts {
		at := domain.IndexedFieldName("contacts", i)
		f.OneOf(at+".role", c.Role, ContactRoles...)
		f.Need(at+".name", c.Name, domain.MaxValue)
		f.Text(at+".phone", c.Phone, domain.MaxValue)
	}
	if len(p.Agreements) > domain.MaxCodes {
		f.Addf("agreements", "has %d entries; at most %d are possible", len(p.Agreements), domain.MaxCodes)
		return f
	}
	for i, a := range p.Agreements {
		at := domain.IndexedFieldName("agreements", i)
		f.Need(at+".number", a.Number, domain.MaxValue)
		f.Text(at+".scope", a.Scope, domain.MaxValue)
		f.Text(at+".others", a.Others, domain.MaxValue)
		f.Codes(at+".partners", domain.StringsOf(a.Partners...), func(s string) bool {
			return IsPartner(domain.BalaiCode(s))
		})
		f.NeedDay(at+".from", a.From)
		f.NeedDay(at+".until", a.Until)
		f.InOrder(at+".until", a.From, a.Until)
	}
	return f
}

// checkTextsAndDays checks each text and day that has no fault yet, so that a new field is
// never stored unchecked.
func (p Details) checkTextsAndDays(f *domain.Checker) {
	for field, value := range reflect.ValueOf(p).Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if slices.ContainsFunc(*f, func(x domain.FieldError) bool { return x.Field == name }) {
			continue
		}
		switch value := value.Interface().(type) {
		case string:
			f.Text(name, value, domain.MaxValue)
		case domain.Day:
			f.Day(name, value)
		}
	}
}

// IsPartner reports whether code is one that a balai gives to its partners.
func IsPartner(code domain.BalaiCode) bool { return code.IsPartner() }

// ConsentAt returns a consent as it counts at a balai. Each balai gives its own codes to partners,
// so such a code in a consent from elsewhere names nobody here.
func ConsentAt(self domain.BalaiCode, c domain.Consent) domain.Consent {
	if IsPartner(c.Recipient) && c.Balai != "" && c.Balai != self {
		c.Recipient = ""
	}
	return c
}

// ForReferral returns the partner that somebody is to be referred to. The error is
// NotFound, or Invalid if it takes nobody any more.
func ForReferral(tx domain.Tx, code domain.BalaiCode) (p Partner, err error) {
	if p, err = Load(tx, code); err == nil && p.Ended {
		return p, domain.JoinFieldErrors(domain.FieldError{Field: "partner", Words: "takes nobody any more"})
	}
	return p, err
}

// WarningDays is how many days before its end an accreditation or an agreement is
// warned of.
const WarningDays = 60

// Warnings returns what speaks against sending somebody to p on a day. None of
// it is a block.
func (p Details) Warnings(day domain.Day) (words []string) {
	switch {
	case p.Kind == "lks" && p.Grade == "":
		words = append(words, "its accreditation is not recorded")
	case p.GradeUntil != "" && p.GradeUntil < day:
		words = append(words, "its accreditation is over")
	case p.GradeUntil != "" && day.Until(p.GradeUntil) <= WarningDays:
		words = append(words, "its accreditation ends soon")
	}
	live := slices.DeleteFunc(slices.Clone(p.Agreements), func(a Memo) bool { return a.From > day || a.Until < day })
	if len(live) == 0 {
		return append(words, "there is no agreement with it in force")
	}
	if !slices.ContainsFunc(live, func(a Memo) bool { return day.Until(a.Until) > WarningDays }) {
		words = append(words, "the agreement with it ends soon")
	}
	return words
}
