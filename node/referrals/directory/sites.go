package directory

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// What the check of a site looks at. The codes are stored and travel: add, never rename.
var (
	AccessItems      = []string{"ramp", "toilet", "ubin_pemandu", "juru_isyarat", "pegangan", "parkir"}
	EnvironmentItems = []string{"sampah", "air", "energi", "ruang_hijau"}
	RoomItems        = []string{
		"asrama", "ruang_keterampilan", "bengkel_kursi_roda", "bengkel_ortosis", "revalidasi", "ruang_seni",
		"instalasi_produksi", "klinik",
	}
	// Conditions are what a check may find.
	Conditions = []string{Good, NeedsRepair, Absent}
)

// The conditions of an item.
const (
	Good        = "baik"
	NeedsRepair = "perlu perbaikan"
	Absent      = "tidak ada"
)

const maxSiteFindings = 60

// A SiteFinding is the condition of one item.
type SiteFinding struct {
	Item      string `json:"item"`
	Condition string `json:"condition" doc:"baik, perlu perbaikan or tidak ada"`
}

// A SiteReport is what staff found at one site. All of it is public.
type SiteReport struct {
	Site     string        `json:"site" doc:"Its name; a report replaces the one of the same name"`
	Day      domain.Day    `json:"day"`
	Findings []SiteFinding `json:"findings" doc:"Each item of access and environment, and the rooms that there are"`
	Remark   string        `json:"remark,omitempty"`
}

// A SiteCheck is the latest report of a site.
type SiteCheck struct {
	ID string `json:"id"`
	SiteReport
}

var SiteChecksTable = stored.Table[SiteCheck]{Name: table.SiteChecks}

// Due is the day by which the site must be checked again.
func (r SiteReport) Due() domain.Day { return r.Day.Months(12) }

// Condition returns what was found of an item, or "".
func (r SiteReport) Condition(item string) string {
	found, _ := domain.First(r.Findings, func(f SiteFinding) bool { return f.Item == item })
	return found.Condition
}

func (r SiteReport) checkShape(f *domain.Checker) {
	f.Need("site", r.Site, domain.MaxValue)
	f.NeedDay("day", r.Day)
	f.Text("remark", r.Remark, domain.MaxValue)
	if len(r.Findings) > maxSiteFindings {
		f.Addf("findings", "has %d rows; at most %d are possible", len(r.Findings), maxSiteFindings)
		return
	}
	for i, found := range r.Findings {
		at := domain.IndexedFieldName("findings", i)
		f.OneOf(at+".condition", found.Condition, Conditions...)
		if slices.ContainsFunc(r.Findings[:i], func(x SiteFinding) bool { return x.Item == found.Item }) {
			f.Addf(at+".item", "is there twice")
		}
	}
}

func (r SiteReport) check(today domain.Day) error {
	var f domain.Checker
	r.checkShape(&f)
	if r.Day.Valid() && r.Day > today {
		f.Addf("day", "must not be after today")
	}
	missing := slices.Concat(AccessItems, EnvironmentItems)
	known := slices.Concat(missing, RoomItems)
	for i, found := range r.Findings[:min(len(r.Findings), maxSiteFindings)] {
		f.OneOf(domain.IndexedFieldName("findings", i)+".item", found.Item, known...)
		missing = slices.DeleteFunc(missing, func(item string) bool { return item == found.Item })
	}
	if len(missing) > 0 {
		f.Addf("findings", "lacks these items: %s", domain.JoinCodes(missing))
	}
	return domain.JoinFieldErrors(f...)
}

// CheckSite keeps the yearly check of a site, for the public and for other balai.
func (d *Directory) CheckSite(ctx context.Context, by domain.Actor, r SiteReport) (SiteCheck, error) {
	c := SiteCheck{ID: d.cfg.NewID(), SiteReport: r}
	return c, d.cfg.Write(ctx, by, domain.SetUp, "site check", func(tx *domain.GuardedTx) error {
		if err := r.check(d.cfg.Today()); err != nil {
			return err
		}
		all, err := SiteChecksTable.Rows(tx, domain.NodeOwner)
		if err != nil {
			return err
		}
		before, found := domain.First(all, func(x SiteCheck) bool { return x.IsOf(r.Site) })
		if found {
			err = tx.Delete(table.SiteChecks, domain.NodeOwner, before.ID)
		} else if len(all) > maxSites { // the main site is not among Profile.Sites
			err = domain.Conflict.Because("there are too many sites; remove one first")
		}
		if err != nil {
			return err
		}
		return SiteChecksTable.Put(tx, domain.NodeOwner, c.ID, c)
	})
}

// IsOf reports whether r is about the site with this name.
func (r SiteReport) IsOf(site string) bool {
	return strings.EqualFold(domain.Visible(r.Site), domain.Visible(site))
}

// DropSiteCheck removes the check of a site that the balai has given up.
func (d *Directory) DropSiteCheck(ctx context.Context, by domain.Actor, id string) error {
	return d.cfg.Write(ctx, by, domain.SetUp, "site check", func(tx *domain.GuardedTx) error {
		if found, err := SiteChecksTable.Get(tx, domain.NodeOwner, id, &SiteCheck{}); err != nil || !found {
			return cmp.Or(err, domain.NotFound.Because("there is no such record"))
		}
		return tx.Delete(table.SiteChecks, domain.NodeOwner, id)
	})
}

func (d *Directory) fillSiteChecks(r *Registers) error {
	return d.cfg.ViewImpersonal(func(tx domain.Tx) (err error) {
		r.SiteChecks, err = SiteChecksTable.Rows(tx, domain.NodeOwner)
		slices.SortFunc(r.SiteChecks, func(a, b SiteCheck) int { return cmp.Compare(a.Site, b.Site) })
		return err
	})
}
