package directory

import (
	"encoding/json"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

const (
	maxRegisterRows = 500
	// maxEntry is what gossip carries for one balai, in bytes.
	maxEntry = 63 << 10
)

// Registers are the part of a profile that comes from the records of a balai, so that nobody
// has to keep it up to date. An older node ignores them.
type Registers struct {
	Workshop     []WorkshopQueue `json:"workshop,omitempty"`
	Courses      []OpenCourse    `json:"courses,omitempty"`
	SiteChecks   []SiteCheck     `json:"siteChecks,omitempty"`
	Institutions []Institution   `json:"institutions,omitempty"`
}

// A WorkshopQueue is the waiting list for one kind of device that a balai makes.
type WorkshopQueue struct {
	Device  string `json:"device"`
	Waiting int    `json:"waiting"`
	Days    int    `json:"days" doc:"How long an order of today is likely to take"`
}

// An OpenCourse is a course that has not ended.
type OpenCourse struct {
	Name   string     `json:"name"`
	Trade  string     `json:"trade"`
	From   domain.Day `json:"from"`
	Until  domain.Day `json:"until"`
	Places int        `json:"places"`
	Free   int        `json:"free"`
}

// An Institution is a welfare institution (LKS) that a balai works with.
type Institution struct {
	Name       string     `json:"name"`
	Region     string     `json:"region,omitempty"`
	Services   string     `json:"services,omitempty"`
	Grade      string     `json:"grade,omitempty" doc:"Of accreditation"`
	GradeUntil domain.Day `json:"gradeUntil,omitempty"`
	Total      int        `json:"total,omitempty"`
	Free       int        `json:"free,omitempty"`
	Counted    domain.Day `json:"counted,omitempty" doc:"When the free places were counted"`
}

// IsZero reports whether r has no rows.
func (r Registers) IsZero() bool {
	return len(r.Workshop)+len(r.Courses)+len(r.SiteChecks)+len(r.Institutions) == 0
}

// AddSource lets a feature fill in its part of the Registers. The node calls it before Run.
// fill is called outside any transaction, whenever the own profile is read.
func (d *Directory) AddSource(fill func(*Registers) error) { d.sources = append(d.sources, fill) }

// ownRegisters leaves out what cannot be read: a damaged course must not stop a referral.
func (d *Directory) ownRegisters() (r Registers) {
	for _, fill := range d.sources {
		if err := fill(&r); err != nil {
			d.cfg.Log.Warn("a part of the own profile could not be read", "err", err)
		}
	}
	return r.sound()
}

// sound returns a copy with the rows that may be shown. Unknown codes pass: a newer node may
// know more of them.
func (r Registers) sound() Registers {
	isCount := func(n int) bool { return n >= 0 && n <= 100_000 }
	r.Workshop = soundRows(r.Workshop, func(_ *domain.Checker, q WorkshopQueue) bool {
		return isCapability(q.Device) && isCount(q.Waiting) && isCount(q.Days)
	})
	r.Courses = soundRows(r.Courses, func(f *domain.Checker, c OpenCourse) bool {
		f.Need("name", c.Name, domain.MaxValue)
		return isCapability(c.Trade) && c.From.Valid() && c.Until.Valid() && isCount(c.Places) && isCount(c.Free)
	})
	r.SiteChecks = soundRows(r.SiteChecks, func(f *domain.Checker, c SiteCheck) bool {
		c.checkShape(f)
		return domain.IsID(c.ID)
	})
	r.Institutions = soundRows(r.Institutions, func(f *domain.Checker, i Institution) bool {
		f.Need("name", i.Name, domain.MaxValue)
		f.Region("region", i.Region)
		f.Text("services", i.Services, domain.MaxValue)
		f.Text("grade", i.Grade, 10)
		f.Day("gradeUntil", i.GradeUntil)
		f.Day("counted", i.Counted)
		return isCount(i.Total) && isCount(i.Free)
	})
	return r
}

func soundRows[T any](rows []T, ok func(*domain.Checker, T) bool) (kept []T) {
	for _, row := range rows {
		var f domain.Checker
		if len(kept) < maxRegisterRows && ok(&f, row) && len(f) == 0 {
			kept = append(kept, row)
		}
	}
	return kept
}

// encodeEntry drops rows from the end of the registers until p fits into gossip, so that
// long lists never keep the free beds from travelling.
func encodeEntry(p Profile) ([]byte, error) {
	for r := &p.Registers; ; {
		body, err := json.Marshal(entryBody{p, p.Began, p.ZoneCorrections})
		if err != nil || len(body) <= maxEntry || !shorten(&r.Institutions) && !shorten(&r.SiteChecks) && !shorten(&r.Courses) {
			return body, err
		}
	}
}

func shorten[T any](rows *[]T) bool {
	n := len(*rows)
	*rows = (*rows)[:n*9/10]
	return n > 0
}

// The families of capabilities, which a code of care.Devices or care.Trades follows.
const (
	MakesDevice  = "alat_bantu:"
	TeachesTrade = "vokasional:"
)

// StandardCapabilities returns the names that all balai share. A balai may add its own.
func StandardCapabilities() []string {
	all := []string{
		"terapi_fisik", "terapi_wicara", "terapi_okupasi", "psikolog", "konselor_adiksi", "orientasi_mobilitas",
		"braille", "bahasa_isyarat", "perawatan_lansia", "seni_olahraga",
	}
	for _, device := range care.Devices {
		all = withCapability(all, MakesDevice, device)
	}
	for _, trade := range care.Trades {
		all = withCapability(all, TeachesTrade, trade)
	}
	return all
}

// AllCapabilities returns what p names, and what its workshop and its courses show.
func (p Profile) AllCapabilities() []string {
	all := slices.Clone(p.Capabilities)
	for _, q := range p.Registers.Workshop {
		all = withCapability(all, MakesDevice, q.Device)
	}
	for _, c := range p.Registers.Courses {
		all = withCapability(all, TeachesTrade, c.Trade)
	}
	return all
}

func withCapability(all []string, family, code string) []string {
	if code == care.Other || slices.Contains(all, family+code) {
		return all
	}
	return append(all, family+code)
}
