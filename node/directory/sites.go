package directory

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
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
	Day      casework.Day  `json:"day"`
	Findings []SiteFinding `json:"findings" doc:"Each item of access and environment, and the rooms that there are"`
	Remark   string        `json:"remark,omitempty"`
}

// A SiteCheck is the latest report of a site.
type SiteCheck struct {
	ID string `json:"id"`
	SiteReport
}

// Due is the day by which the site must be checked again.
func (r SiteReport) Due() casework.Day { return r.Day.Months(12) }

// Condition returns what was found of an item, or "".
func (r SiteReport) Condition(item string) string {
	found, _ := casework.First(r.Findings, func(f SiteFinding) bool { return f.Item == item })
	return found.Condition
}

func (r SiteReport) checkShape(f *casework.Checker) {
	f.Need("site", r.Site, casework.MaxValue)
	f.NeedDay("day", r.Day)
	f.Text("remark", r.Remark, casework.MaxValue)
	if len(r.Findings) > maxSiteFindings {
		f.Addf("findings", "has %d rows; at most %d are possible", len(r.Findings), maxSiteFindings)
		return
	}
	for i, found := range r.Findings {
		at := casework.Indexed("findings", i)
		f.OneOf(at+".condition", found.Condition, Conditions...)
		if slices.ContainsFunc(r.Findings[:i], func(x SiteFinding) bool { return x.Item == found.Item }) {
			f.Addf(at+".item", "is there twice")
		}
	}
}

func (r SiteReport) check(today casework.Day) error {
	var f casework.Checker
	r.checkShape(&f)
	if r.Day.Valid() && r.Day > today {
		f.Addf("day", "must not be after today")
	}
	missing := slices.Concat(AccessItems, EnvironmentItems)
	known := slices.Concat(missing, RoomItems)
	for i, found := range r.Findings[:min(len(r.Findings), maxSiteFindings)] {
		f.OneOf(casework.Indexed("findings", i)+".item", found.Item, known...)
		missing = slices.DeleteFunc(missing, func(item string) bool { return item == found.Item })
	}
	if len(missing) > 0 {
		f.Addf("findings", "lacks these items: %s", casework.Joined(missing))
	}
	return casework.Faulty(f...)
}

// CheckSite keeps the yearly check of a site, for the public and for other balai.
func (d *Directory) CheckSite(ctx context.Context, by casework.Actor, r SiteReport) (SiteCheck, error) {
	c := SiteCheck{ID: d.cfg.NewID(), SiteReport: r}
	return c, d.cfg.Write(ctx, by, casework.SetUp, "site check", func(tx *casework.Reader) error {
		if err := r.check(d.cfg.Today()); err != nil {
			return err
		}
		all, err := stored.Rows[SiteCheck](tx, table.SiteChecks, casework.NodeOwner)
		if err != nil {
			return err
		}
		before, found := casework.First(all, func(x SiteCheck) bool { return x.IsOf(r.Site) })
		if found {
			err = tx.Delete(table.SiteChecks, casework.NodeOwner, before.ID)
		} else if len(all) > maxSites { // the main site is not among Profile.Sites
			err = casework.Conflict.Because("there are too many sites; remove one first")
		}
		if err != nil {
			return err
		}
		return tx.Put(table.SiteChecks, casework.NodeOwner, c.ID, c)
	})
}

// IsOf reports whether r is about the site with this name.
func (r SiteReport) IsOf(site string) bool {
	return strings.EqualFold(casework.Visible(r.Site), casework.Visible(site))
}

// DropSiteCheck removes the check of a site that the balai has given up.
func (d *Directory) DropSiteCheck(ctx context.Context, by casework.Actor, id string) error {
	return d.cfg.Write(ctx, by, casework.SetUp, "site check", func(tx *casework.Reader) error {
		if found, err := tx.Get(table.SiteChecks, casework.NodeOwner, id, &SiteCheck{}); err != nil || !found {
			return cmp.Or(err, casework.NotFound.Because("there is no such record"))
		}
		return tx.Delete(table.SiteChecks, casework.NodeOwner, id)
	})
}

func (d *Directory) fillSiteChecks(r *Registers) error {
	return d.cfg.Plain(func(tx casework.Tx) (err error) {
		r.SiteChecks, err = stored.Rows[SiteCheck](tx, table.SiteChecks, casework.NodeOwner)
		slices.SortFunc(r.SiteChecks, func(a, b SiteCheck) int { return cmp.Compare(a.Site, b.Site) })
		return err
	})
}
